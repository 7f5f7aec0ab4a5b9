import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { pairDoubted } from '../../core/penduduk/search/second-holder.ts'

/**
 * The records that get no aid yet: a file of proposals has made them, and nobody has said whether they are somebody who was
 * known. A pair that can't be judged any more holds nobody.
 */
export async function findHeldRecords({ tx }: Act, kode_kabkota: string): Promise<Set<string>> {
  const { rows } = await sql<{ ditahan_id: string }>`
    select t.ditahan_id from pasangan t
    where t.kode_kabkota = ${kode_kabkota} and t.ditahan_id is not null and t.status in ('terbuka', 'ragu')
      and (select count(*) from individu i
        where i.individu_id in (t.individu_id, t.individu_id_lain) and i.kode_kabkota = ${kode_kabkota}
          and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) > 0) = 0`.execute(tx)
  return new Set(rows.map(({ ditahan_id }) => ditahan_id))
}

/** The open proposals of those records. */
export async function findHeldUsulan(act: Act, kode_kabkota: string): Promise<Set<string>> {
  const records = await findHeldRecords(act, kode_kabkota)
  if (records.size === 0) return new Set()
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where individu_id = any (${[...records]}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and jenis = 'usulan' and tenggat is not null`.execute(act.tx)
  return new Set(rows.map(({ perkara_id }) => perkara_id))
}

/** After a merge: whoever may be the merged record is compared with the one that remains. */
export async function passHolds(
  act: Act,
  { individu_id, kode_kabkota }: { individu_id: string; kode_kabkota: string },
  dikenal_id: string,
): Promise<void> {
  const { rows } = await sql<{ ditahan_id: string }>`
    select ditahan_id from pasangan
    where kode_kabkota = ${kode_kabkota} and ${individu_id} in (individu_id, individu_id_lain)
      and ditahan_id not in (${individu_id}, ${dikenal_id}) and status in ('terbuka', 'ragu')`.execute(act.tx)
  await pairDoubted(
    act,
    rows.map(({ ditahan_id }) => ({ individu_id: ditahan_id, dikenal_id, kode_kabkota })),
  )
}
