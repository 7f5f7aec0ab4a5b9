import { sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { inReach } from '../../platform/db/outage.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { type ActDeps, type Act, runAct } from '../../platform/audit/act.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { commitPanggilan, drawPanggilan, isPromised, type Draw } from './callback/draw-callbacks.ts'

export const CALLBACK_JOB = 'pendamping.undi'

/** How many missed days the job catches up on after an outage. */
const DAYS_BACK = 7

/**
 * Runs shortly after midnight (WIB), for each regency with companions: commits the seed of the new day, and draws the
 * call-backs of past days. The seed is derived from the keystore, so nobody without the keys can predict it.
 */
export async function drawAllCallbacks(setara: ActDeps, sistem: Actor): Promise<void> {
  const regencies = await runAct(setara, sistem, findPendampingRegencies)
  for (const kode_kabkota of regencies)
    for (let back = DAYS_BACK; back >= 0; back--) {
      await runAct(setara, sistem, (act) => commitPanggilan(act, drawOf(act, kode_kabkota, back)))
      if (back > 0) await runAct(setara, sistem, (act) => drawDay(act, drawOf(act, kode_kabkota, back)))
    }
}

/** When the seed of a day was committed only just now, the draw waits until the next night. */
async function drawDay(act: Act, undian: Draw): Promise<void> {
  if (await isPromised(act, undian)) await drawPanggilan(act, undian)
}

function drawOf(act: Act, kode_kabkota: string, back: number): Draw {
  const hari = dateOf(new Date(act.now.getTime() - back * DAY_MS))
  const benih = act.keystore.blindIndex('undian', `${kode_kabkota}/${hari}`).toString('hex')
  return { kode_kabkota, hari, benih }
}

/** Those that have an organisation. */
export async function findPendampingRegencies(act: Act): Promise<string[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from lembaga where ${inReach(act.tx)} order by kode_kabkota`.execute(act.tx)
  return rows.map((row) => row.kode_kabkota)
}
