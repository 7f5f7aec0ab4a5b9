import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { isDisputedSql } from '../../../core/penduduk/kematian/bantahan-kematian.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { isMove } from '../bpjs/held-rows.ts'
import { hasHidingCaseSql } from '../../../core/perkara/protection/hiding-case.ts'

/** An insured person who has died or left the regency. */
export interface Gone {
  individu_id: string
  status_hidup: 'meninggal' | 'pindah'
  isSealed: boolean
  /** When the register learnt it. */
  sejak: Date
  kode_desa: string
}

/** Whom BPJS has still to be told of, oldest first. It is derived from the register, so it finds old deaths too. */
export function findGone(act: Act, kode_kabkota: string): Promise<Gone[]> {
  return withScope(act, SCOPE.allCases, async () => {
    const records = await findRecords(act, kode_kabkota)
    if (records.length === 0) return []
    const individuIds = records.map(({ record_id }) => record_id)
    const words = await findReceives(act, { kode_kabkota, program: 'PBI', individuIds })
    const insured = new Set(words.filter(({ status }) => status === 'ikut').map((one) => one.individu_id))
    const gone = records.filter(({ record_id }) => insured.has(record_id))
    return [...new Map(gone.map((one) => [one.individu_id, one])).values()]
  })
}

/** Their records, also merged ones, that may be insured. Leaving out what BPJS has ended keeps the list short. */
async function findRecords(
  { tx, now }: Act,
  kode_kabkota: string,
): Promise<(Gone & { record_id: string })[]> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const mayBeInsured = sql`(exists (select from pbi_tempat t where t.individu_id = r.record_id and t.${here})
    or exists (select from kepesertaan b
      where b.individu_id = r.record_id and b.${here} and b.program = 'PBI' and b.status = 'ikut'
        and not exists (select from kepesertaan n where n.individu_id = b.individu_id and n.${here}
          and n.dasar_ke = 'nonaktif' and n.tanggal_sumber > b.tanggal_sumber and n.created_at >= k.waktu)))`
  const mayLive = sql`(${isDisputedSql('i')} or exists (select from perawatan w
    where w.individu_id = i.individu_id and w.${here} and w.sampai >= ${dateOf(now)}::date))`
  // a report on her, or on a child who went with her, would help to find her
  const hiddenMoves = sql`select h.pindah_id from individu h where h.${here} and h.pindah_id is not null
    and (h.protection_level = 'tersegel' or ${hasHidingCaseSql('h')})`
  const { rows } = await sql<Gone & { record_id: string }>`
    select r.record_id, i.individu_id, i.status_hidup, i.protection_level = 'tersegel' as "isSealed", i.kode_desa,
      coalesce(k.waktu, m.selesai_pada, m.waktu) as sejak
    from individu i
    cross join lateral (select i.individu_id as record_id
      union all select o.individu_id from individu o where o.digabung_ke = i.individu_id and o.${here}) r
    left join kematian k on k.kematian_id = i.kematian_id and k.kode_kabkota = i.kode_kabkota and k.${here}
    left join pindah m on m.pindah_id = i.pindah_id and m.kode_kabkota = i.kode_kabkota and m.${here}
    where i.${here} and i.status_hidup in ('meninggal', 'pindah') and i.digabung_ke is null and i.dihapus_pada is null
      and ${mayBeInsured}
      and case when i.status_hidup = 'meninggal' then not ${mayLive} else i.pindah_id not in (${hiddenMoves}) end
      and not exists (select from perkara p where p.individu_id = i.individu_id and p.${here} and p.jenis = 'pbi'
        and p.jalur in ('tambah', 'hapus') and (p.tenggat is not null or ${isMove}))
    order by sejak, i.individu_id`.execute(tx)
  return rows
}
