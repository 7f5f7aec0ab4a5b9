import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { pairDoubted } from '../../core/penduduk/search/second-holder.ts'

/**
 * Those of these records that get no aid yet: a file of proposals has made them, and nobody has said whether they are somebody
 * who was known.
 */
export function findHeldRecords(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Set<string>> {
  return findHeld(act, kode_kabkota, sql`r.ditahan_id = any (${ids}::uuid[])`)
}

/** The open proposals of all such records. */
export async function findHeldUsulan(act: Act, kode_kabkota: string): Promise<Set<string>> {
  const records = await findHeld(act, kode_kabkota, sql`true`)
  if (records.size === 0) return new Set()
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where individu_id = any (${[...records]}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and jenis = 'usulan' and tenggat is not null`.execute(act.tx)
  return new Set(rows.map(({ perkara_id }) => perkara_id))
}

/** Before a merge: whoever may be the merged record is compared with the one that remains. */
export async function passHolds(
  act: Act,
  { individu_id, kode_kabkota }: { individu_id: string; kode_kabkota: string },
  dikenal_id: string,
): Promise<void> {
  const held = await findHeld(
    act,
    kode_kabkota,
    sql`r.dikenal_id = ${individu_id} and r.ditahan_id <> ${dikenal_id}`,
  )
  await pairDoubted(
    act,
    [...held].map((ditahan_id) => ({ ditahan_id, dikenal_id, kode_kabkota })),
  )
}

/** A doubt `r` holds before a job has made its pair too. One that can't be judged any more holds nobody. */
async function findHeld(
  { tx }: Act,
  kode_kabkota: string,
  condition: RawBuilder<unknown>,
): Promise<Set<string>> {
  const { rows } = await sql<{ ditahan_id: string }>`
    select r.ditahan_id from pasangan_ragu r
    where r.kode_kabkota = ${kode_kabkota} and ${condition}
      and (select count(*) from pasangan t
        where t.individu_id = least(r.ditahan_id, r.dikenal_id) and t.individu_id_lain = greatest(r.ditahan_id, r.dikenal_id)
          and t.kode_kabkota = ${kode_kabkota} and t.status in ('sama', 'beda')) = 0
      and (select count(*) from individu i
        where i.individu_id in (r.ditahan_id, r.dikenal_id) and i.kode_kabkota = ${kode_kabkota}
          and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) > 0) = 0`.execute(tx)
  return new Set(rows.map(({ ditahan_id }) => ditahan_id))
}
