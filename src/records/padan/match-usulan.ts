import { sql } from 'kysely'
import { type Act, runAct } from '../../platform/audit/act.ts'
import type { Database } from '../../platform/db/pool.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { askDukcapil } from './dukcapil/ask-dukcapil.ts'
import type { DailyCalls } from './dukcapil/daily-calls.ts'
import type { FindDukcapil } from './dukcapil/dukcapil-client.ts'
import { type Comparison, nextStatus, type StatusPadan } from './pemadanan.ts'
import { findCasesToMatch, type CaseToMatch } from './pemadanan-store.ts'
import { recordPemadanan } from './record-pemadanan.ts'
import { validDays, type PadanValidity } from './tasks.ts'

/** Number of cases per question, recorded in one transaction. */
const BATCH = 500

/** The dependencies of matching. */
export interface PadanDeps {
  db: Database
  keystore: Keystore
  findDukcapil: FindDukcapil
  masa: PadanValidity
  /** Where the registry allows only so many calls a day. */
  calls?: DailyCalls | undefined
}

interface Answered extends Comparison {
  kasus: CaseToMatch
}

/**
 * Asks the civil registry about every sent case of a regency and records the answers. People who matched recently
 * with the same data are not asked about again. No transaction is open during the call; a case that has moved on in
 * the meantime is skipped, and an interrupted run continues with the remaining cases. Returns the number of cases per
 * answer.
 */
export async function matchUsulan(
  deps: PadanDeps,
  sistem: Actor,
  { kode_kabkota, run_id }: { kode_kabkota: string; run_id: string },
): Promise<Map<StatusPadan, number>> {
  const counts = new Map<StatusPadan, number>()
  for (let after: string | null = NOBODY; after !== null;) {
    const from: { kode_kabkota: string; after: string } = { kode_kabkota, after }
    const { list, last } = await runAct(deps, sistem, (act) => findCasesToMatch(act, from, BATCH))
    const answers = await answerAll(deps.findDukcapil, list)
    await runAct(deps, sistem, (act) => recordAll(act, answers, { kode_kabkota, run_id, masa: deps.masa }))
    for (const { status } of answers) counts.set(status, (counts.get(status) ?? 0) + 1)
    after = last
  }
  return counts
}

const NOBODY = '00000000-0000-0000-0000-000000000000'

async function answerAll(findDukcapil: FindDukcapil, list: readonly CaseToMatch[]): Promise<Answered[]> {
  const known = list.filter((kasus) => kasus.jawaban_id !== null)
  const open = list.filter((kasus) => kasus.jawaban_id === null)
  const answers = await askDukcapil(findDukcapil, open, 'case')
  return [
    ...known.map((kasus) => ({ status: 'padan' as const, kolom_beda: [], kasus })),
    ...answers.flatMap((hasil, at) => (open[at] ? [{ ...hasil, kasus: open[at] }] : [])),
  ]
}

async function recordAll(
  act: Act,
  answers: readonly Answered[],
  { kode_kabkota, run_id, masa }: { kode_kabkota: string; run_id: string; masa: PadanValidity },
): Promise<void> {
  const ids = answers.map(({ kasus }) => kasus.perkara_id)
  const { rows } = await sql<{ perkara_id: string; urutan: number }>`
    select perkara_id, urutan from perkara
    where perkara_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}
    order by perkara_id for update`.execute(act.tx)
  const urutanOf = new Map(rows.map((row) => [row.perkara_id, row.urutan]))
  const due = answers.filter(
    // an outage is recorded only once per case
    ({ kasus, status }) =>
      urutanOf.get(kasus.perkara_id) === kasus.urutan &&
      !(status === 'layanan_gangguan' && kasus.sudah_gangguan),
  )
  await recordPemadanan.take(
    act,
    due.map(({ kasus, ...hasil }) => stepOf(run_id, kasus, hasil, validDays(hasil.status, masa))),
  )
}

function stepOf(run_id: string, kasus: CaseToMatch, hasil: Comparison, berlaku_hari: number) {
  const { perkara_id, urutan, jawaban_id, individu_id, kode_desa, kode_kabkota, versi } = kasus
  const peristiwa_id = uuidFrom('pemadanan', run_id, perkara_id, String(urutan))
  const step = { perkara_id, peristiwa_id, ke: nextStatus(hasil.status) }
  if (hasil.status === 'layanan_gangguan') return step
  if (jawaban_id !== null) return { ...step, acuan: jawaban_id }
  const person = { individu_id, kode_desa, kode_kabkota, versi }
  const about = { pemadanan_id: peristiwa_id, putaran_id: null, sumber: DUKCAPIL }
  const jawaban = { ...about, ...person, ...hasil, berlaku_hari }
  return { ...step, acuan: peristiwa_id, jawaban }
}

/** The source name of the registry's answers. */
export const DUKCAPIL = 'dukcapil'
