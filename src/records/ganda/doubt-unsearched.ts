import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { type Doubt, pairDoubted } from '../../core/penduduk/search/second-holder.ts'
import { openModelIndividu } from '../linkage/model-individu.ts'
import { SEJAK_HARI } from './ganda-jobs.ts'
import { loadRecords } from './record-store.ts'

/**
 * A form's proposal can be ready for a list before the nightly search has seen its person. So such a person is compared now with
 * earlier records of the same birth date. A file's rows were compared when it was stored.
 */
export async function doubtUnsearched(act: Act, kode_kabkota: string): Promise<void> {
  const since = new Date(act.now.getTime() - SEJAK_HARI * DAY_MS)
  const { rows } = await sql<Doubt>`
    select distinct i.individu_id as ditahan_id, o.individu_id as dikenal_id, i.kode_kabkota, true as tersembunyi
    from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    join individu o on o.tanggal_lahir = i.tanggal_lahir and o.kode_kabkota = i.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'usulan' and p.tenggat is not null
      and p.status in ('layak', 'lolos_daerah') and p.kanal <> 'impor'
      and i.created_at >= ${since} and i.terdaftar_sejak is null and o.created_at < i.created_at and o.kunci_cari && i.kunci_cari
      and num_nonnulls(i.digabung_ke, o.digabung_ke, o.batal_id, o.dihapus_pada) = 0
      and (select count(*) from pasangan t where t.kode_kabkota = ${kode_kabkota}
        and t.individu_id = least(i.individu_id, o.individu_id) and t.individu_id_lain = greatest(i.individu_id, o.individu_id)) = 0
    order by 1, 2`.execute(act.tx)
  if (rows.length === 0) return
  const records = await loadRecords(act, [
    ...new Set(rows.flatMap((row) => [row.ditahan_id, row.dikenal_id])),
  ])
  const model = openModelIndividu()
  const alike = rows.filter(({ ditahan_id, dikenal_id }) => {
    const [one, other] = [records.get(ditahan_id), records.get(dikenal_id)]
    return one && other && model.score(model.encode(one), model.encode(other)).padan
  })
  await pairDoubted(act, alike)
}
