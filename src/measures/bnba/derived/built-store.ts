import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { VERSI } from '../../../platform/lib/installation/version.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { PLAN_ONCE } from '../../../platform/db/statements/plan-once.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { listByUnit } from '../programs.ts'

/** What the rows depend on besides the register and the month. */
const BENTUK = uuidFrom(VERSI, JSON.stringify([listByUnit('individu'), listByUnit('keluarga')]))

/** The number of a regency's last fill. Null unless its rows were built for this month, release and set of programmes. */
export async function findBuilt({ tx, now }: Act, kode_kabkota: string): Promise<number | null> {
  const { rows } = await sql<{ versi: number }>`${PLAN_ONCE}
    select versi from ringkas_kabkota
    where kode_kabkota = ${kode_kabkota} and periode = ${periodeOf(now)} and bentuk = ${BENTUK}`.execute(tx)
  return rows[0]?.versi ?? null
}

/** The regencies whose rows were built for something else. */
export async function listOutdated({ tx, now }: Act): Promise<string[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select kode_kabkota from ringkas_kabkota where periode <> ${periodeOf(now)} or bentuk <> ${BENTUK}`.execute(
    tx,
  )
  return rows.map(({ kode_kabkota }) => kode_kabkota)
}

/** Another fill of the regency waits from here until the commit. */
export async function recordRebuild({ tx, now }: Act, kode_kabkota: string): Promise<void> {
  await sql`
    insert into ringkas_kabkota (periode, bentuk, versi, kode_kabkota) values (${periodeOf(now)}, ${BENTUK}, 1, ${kode_kabkota})
    on conflict (kode_kabkota) do update
    set periode = excluded.periode, bentuk = excluded.bentuk, versi = ringkas_kabkota.versi + 1`.execute(tx)
}

/** Another fill of the regency waits from here until the commit. */
export async function recordRefill({ tx }: Act, kode_kabkota: string): Promise<void> {
  await sql`update ringkas_kabkota set versi = versi + 1 where kode_kabkota = ${kode_kabkota}`.execute(tx)
}
