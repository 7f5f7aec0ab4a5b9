import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { statementsSql } from '../../core/kepesertaan/ask/statements.ts'

interface TypedUsulan {
  perkara_id: string
  individu_id: string
  keluarga_id: string | null
  kode_kabkota: string
  diketik_pada: string
  ranked: string | null
}

/** For each of these proposals that was typed into SIKS-NG: when, and whether a later list has named its family. */
export async function describeTypedUsulan(
  { tx }: Act,
  cases: readonly { perkara_id: string; status: string }[],
): Promise<ReadonlyMap<string, string>> {
  const ids = cases.flatMap(({ perkara_id, status }) => (status === 'diketik' ? perkara_id : []))
  if (ids.length === 0) return new Map()
  const { rows } = await sql<TypedUsulan>`
    select p.perkara_id, p.individu_id, p.kode_kabkota, a.keluarga_id, u.diketik_pada,
      (select max(d.tanggal) from desil d where d.kode_kabkota = p.kode_kabkota and d.keluarga_id = a.keluarga_id
        and d.desil is not null and d.tanggal > u.diketik_pada) as ranked
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    left join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where p.perkara_id = any (${ids}::uuid[]) and ${inRegency(tx, 'p')}`.execute(tx)
  const about = {
    people: rows.map((row) => row.individu_id),
    families: rows.flatMap((row) => row.keluarga_id ?? []),
  }
  const listed = await sql<{ holder_id: string; tanggal_sumber: string }>`
    select holder_id, tanggal_sumber from (${statementsSql(rows[0]?.kode_kabkota ?? '', about)}) s
    where status = 'ikut' and is_from_file order by tanggal_sumber`.execute(tx)
  return new Map(
    rows.map((row) => {
      const own = listed.rows.filter(({ holder_id }) =>
        [row.individu_id, row.keluarga_id].includes(holder_id),
      )
      return [
        row.perkara_id,
        formatTyped(row, own.find((one) => one.tanggal_sumber > row.diketik_pada)?.tanggal_sumber),
      ]
    }),
  )
}

function formatTyped({ diketik_pada, ranked }: TypedUsulan, aided: string | undefined): string {
  const later = aided ?? ranked
  return say('register_desa.diketik', {
    hari: formatTanggal(diketik_pada),
    hal: aided ? 'penerima' : ranked ? 'desil' : 'belum',
    daftar: later ? formatTanggal(later) : '',
  })
}
