import type { Actor } from '../../../platform/db/transaction.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { nextPeriode } from '../../../core/periode/periode.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { findFirstMonth, findPublished } from '../../indikator/indikator-store.ts'
import { type MonthCounts, publishAngka } from './angka.ts'
import { countAngka, findPeriodeAngka, findFirstPeriode, insertAngka } from './angka-store.ts'

export const ANGKA_JOB = 'angka.hitung'

/**
 * Job angka.hitung: counts each finished month that has no numbers yet, oldest month first, one regency at a time. Only what may be
 * published is stored.
 */
export async function runAngka(setara: ActDeps, sistem: Actor): Promise<void> {
  const { awal, ada, kini } = await runAct(setara, sistem, async (act) => ({
    awal: await findFirstPeriode(act, await findFirstMonth(act)),
    ada: await findPeriodeAngka(act),
    kini: periodeOf(act.now),
  }))
  if (awal === null) return
  for (let periode = awal; periode < kini; periode = nextPeriode(periode))
    if (!ada.has(periode)) await countMonth(setara, sistem, periode)
}

async function countMonth(setara: ActDeps, sistem: Actor, periode: string): Promise<void> {
  const months: MonthCounts[] = []
  for (const kode_kabkota of await runAct(setara, sistem, findPublished))
    months.push(await runAct(setara, sistem, (act) => countAngka(act, periode, kode_kabkota)))
  await runAct(setara, sistem, (act) => insertAngka(act, periode, publishAngka(months)))
}
