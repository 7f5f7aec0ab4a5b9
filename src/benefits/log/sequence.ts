import { sql } from 'kysely'
import { HOUR_MS } from '../../platform/lib/duration.ts'
import { hasOutage, inReach } from '../../platform/db/outage.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { askWitnesses, type Witness } from './witness/ask-witnesses.ts'
import { ALL_REGENCIES, signEarlierInsured } from './compare/compare-insured.ts'
import { recordEarlierSteps } from './earlier-steps.ts'
import { blur, createLeafMaker, type Logged } from './leaves.ts'
import { findSignedState, saveLedgerState } from './ledger-state.ts'
import { type InTurn, logEarlier } from './log-earlier.ts'
import { enqueueLines } from './log-lines.ts'
import { logHistory, logSigned, openLedger } from './log-rows.ts'
import { append, dropKnown, type Gap, lockSequencer, readPlace, saveSequencer } from './log-store.ts'
import { listOf, openLeavesOf, ruleLeaves } from './open-leaves.ts'
import { createOpener, leafOfTicket } from './receipt/receipt.ts'
import { beginLog } from './renew-log.ts'
import { findTableLeaves } from './table-leaves.ts'

export const LOG_JOB = 'log.susun'

export interface LogSettings {
  /** The site's address, from which a new log takes its name. */
  alamat: string
  witnesses: readonly Witness[]
  /** The log grows by multiples of this. */
  step: number
}

/** Otherwise somebody who proposes a neighbour at night could count the new leaves, and learn whether the register knew her. */
export const GROWTH_STEP = 64

/** Numbers of audit entries that one transaction looks at. */
const BATCH = 4_000
/** A number that is missing for so long was rolled back: no transaction of the program lasts so long. */
const GAP_MS = 6 * HOUR_MS

/**
 * Job log.susun: adds the new audit entries to the log, signs it, and asks the witnesses. Each batch is one transaction with its
 * cursor, so an interruption loses and doubles nothing. Problem log.tertahan: the log may be older than what was published.
 */
export async function runSequencer(deps: ActDeps, sistem: Actor, settings: LogSettings): Promise<void> {
  // A disk that was rolled back shows only in what a witness has seen.
  if ((await askWitnesses(deps, sistem, settings.witnesses)) === 'ahead') throw new Problem('log.tertahan')
  await sequenceAll(deps, sistem, settings)
  const { tahap = 'siap', pbi } = (await runAct(deps, sistem, findSignedState)) ?? {}
  const inTurn = createInTurn(deps, sistem, settings)
  if (tahap !== 'siap') await logEarlier(tahap, inTurn)
  if (pbi !== ALL_REGENCIES) await inTurn((act, state) => signEarlierInsured(act, state).then(() => []))
  for (let hasMore = true; hasMore;) hasMore = await runAct(deps, sistem, (act) => addPublished(act, deps))
  await askWitnesses(deps, sistem, settings.witnesses)
}

async function sequenceAll(deps: ActDeps, sistem: Actor, settings: LogSettings): Promise<void> {
  let isDone = false
  for (let isFirst = true; !isDone; isFirst = false)
    isDone = await runAct(deps, sistem, (act) => sequenceNext(act, settings, isFirst))
}

/** Years of history take long, and tickets are promised within minutes: new entries go in between. */
function createInTurn(deps: ActDeps, sistem: Actor, settings: LogSettings): InTurn {
  return async (work) => {
    const hasAdded = await runAct(deps, sistem, async (act) => {
      const state = await lockSequencer(act)
      if (!state) throw new Error('the log has begun')
      const ledger = await openLedger(act, state.kursor)
      const entries = await dropKnown(act, await work(act, ledger))
      if (entries.length > 0) await append(act, state, blur(entries, settings.step))
      await saveLedgerState(act, ledger)
      return entries.length > 0
    })
    if (hasAdded) await sequenceAll(deps, sistem, settings)
  }
}

/** Adds changed programme files and the next published table. False when there was nothing. */
async function addPublished(act: Act, { db }: ActDeps): Promise<boolean> {
  const state = await lockSequencer(act)
  const entries = await dropKnown(act, [...ruleLeaves(), ...(await findTableLeaves(act, db.publik))])
  if (!state || entries.length === 0) return false
  await append(act, state, entries)
  return true
}

async function sequenceNext(act: Act, settings: LogSettings, withGaps: boolean): Promise<boolean> {
  let state = await lockSequencer(act)
  if (!state) {
    await recordEarlierSteps(act)
    state = await beginLog(act, settings.alamat, null)
  }
  if (state.tempat !== (await readPlace(act))) {
    // With a witness the operator chooses: its copy may have what the backup lacks.
    if (settings.witnesses.length > 0) throw new Problem('log.tertahan')
    state = await beginLog(act, settings.alamat, state)
  }
  const ledger = await openLedger(act, state.kursor)
  const { last, now } = await readEnd(act)
  const kursor = Math.max(state.kursor, Math.min(last, state.kursor + BATCH))
  const fresh: Gap[] = kursor > state.kursor ? [[state.kursor + 1, kursor, now]] : []
  const asked = [...(withGaps ? state.celah : []), ...fresh]
  const rows = await readEntries(act, asked)
  const signed = await logSigned(act, ledger)
  const entries = await dropKnown(act, [
    ...rows.map(createLeafMaker(act.keystore)),
    ...rows.flatMap((row) => openLeavesOf(act, row)),
    ...(await logHistory(act, ledger, rows)),
    ...signed.leaves,
    ...(await findTicketLeaves(act, rows)),
  ])
  if (entries.length > 0) await append(act, state, blur(entries, settings.step))
  const open = findGaps(asked, rows)
    // A missing entry may lie on the worker that is down, however long that lasts.
    .map(([from, to, since]): Gap => [from, to, hasOutage(act.tx) ? now : since])
    .filter(([, , since]) => since > now - GAP_MS)
  const celah = joinGaps([...(withGaps ? [] : state.celah), ...open])
  await saveSequencer(act, { ...state, kursor, celah })
  await saveLedgerState(act, { ...ledger, kursor })
  for (const list of rows.flatMap(listOf)) await enqueueLines(act, list)
  return kursor >= last && !signed.hasMore
}

/** A maker's ticket is handed out with the first step of its case, which has an audit entry. */
async function findTicketLeaves({ tx, keystore }: Act, entries: readonly Logged[]): Promise<Buffer[]> {
  const cases = [...new Set(entries.flatMap(({ perkara_id }) => perkara_id ?? []))]
  if (cases.length === 0) return []
  const { rows } = await sql<{ tiket: string }>`
    select tiket from tiket where perkara_id = any (${cases}::uuid[]) and sebagai = 'pembuat' and ${inReach(tx)}`.execute(
    tx,
  )
  const open = createOpener(keystore)
  return rows.map(({ tiket }) => leafOfTicket(open(tiket)))
}

/** The highest number that was handed out, and the real time: the demo's clock jumps. */
async function readEnd({ tx }: Act): Promise<{ last: number; now: number }> {
  const { rows } = await sql<{ last: number; now: Date }>`
    select (case when is_called then last_value else 0 end)::float8 as last, now() from audit_n_seq`.execute(
    tx,
  )
  return { last: rows[0]?.last ?? 0, now: rows[0]?.now.getTime() ?? 0 }
}

async function readEntries({ tx }: Act, ranges: readonly Gap[]): Promise<(Logged & { n: number })[]> {
  if (ranges.length === 0) return []
  const within = ranges.map(([from, to]) => sql`a.n between ${from} and ${to}`)
  const { rows } = await sql<Logged & { n: number }>`
    select a.n::float8 as n, audit_id, jenis, komitmen, isi, perkara_id, waktu, kode_kabkota from audit a
    where (${sql.join(within, sql` or `)}) and ${inReach(tx)} order by a.n`.execute(tx)
  return rows
}

/** What is left of these ranges without the numbers that were found. Both are in ascending order. */
function findGaps(ranges: readonly Gap[], found: readonly { n: number }[]): Gap[] {
  const gaps: Gap[] = []
  let at = 0
  for (const [from, to, since] of ranges) {
    let next = from
    for (let row = found[at]; row && row.n <= to; row = found[++at]) {
      if (row.n > next) gaps.push([next, row.n - 1, since])
      next = row.n + 1
    }
    if (next <= to) gaps.push([next, to, since])
  }
  return gaps
}

const MOST_GAPS = 200

/** Keeps the statement that reads them short, by joining the nearest. What lies between is then read again, and known. */
function joinGaps(gaps: readonly Gap[]): readonly Gap[] {
  if (gaps.length <= MOST_GAPS) return gaps
  const distances = gaps.slice(1).map(([from], n) => from - (gaps[n]?.[1] ?? 0))
  const nearest = distances.toSorted((a, b) => b - a)[MOST_GAPS - 1] ?? 0
  const joined: Gap[] = []
  for (const gap of gaps) {
    const last = joined.at(-1)
    if (last && gap[0] - last[1] <= nearest)
      joined[joined.length - 1] = [last[0], gap[1], Math.max(last[2], gap[2])]
    else joined.push(gap)
  }
  return joined
}
