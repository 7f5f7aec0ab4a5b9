import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findPayeeDeaths } from '../gone/date-first-reports.ts'
import { byTime, readReports, type StoredReport } from '../laporan/stored-reports.ts'
import type { Book, Period } from '../reconcile/book.ts'
import type { Evidence } from '../reconcile/find-findings.ts'
import type { Place } from '../reconcile/find-places.ts'
import type { Line, Resolution } from '../reconcile/line.ts'
import { readNoted } from '../reconcile/noted-findings.ts'
import { selectReports, settlePlace } from '../reconcile/settle-place.ts'
import { findUnmatched } from '../reconcile/unmatched.ts'
import { BATCH, type Run, walkLines } from '../reconcile/walk-lines.ts'
import { listAnswers, signFinding, writeLine, type Written } from '../reconcile/write-line.ts'
import { type Changes, readChanges } from './read-changes.ts'
import { describeReversal } from './replay-line.ts'
import { type TracedLine, traceFindings } from './trace-findings.ts'
import { VanishedFindings } from './vanished-findings.ts'

interface Walk {
  book: Book
  period: Period
  changes: Changes
  /** The highest `segel` that the reader may know. */
  level: number
  /** Holders with withdrawn reports or an amended place, whom no line has taken yet. */
  waiting: Set<string>
  /** One answer of each kind and month that has any. */
  answered: readonly Resolution[]
}

interface Traced {
  line: TracedLine
  evidence: Evidence
  answers: readonly Resolution[]
  /** Whose withdrawn reports are this line's. */
  holders: readonly string[]
}

/** `walkLines` for a book of one period, with a past line for each finding that has ended. */
export async function* walkWithPast(run: Run, book: Book, level: number): AsyncGenerator<TracedLine[]> {
  const [period] = book.periods
  if (!period) return
  const changes = await run((act) => readChanges(act, book, period))
  const waiting = new Set([...changes.holders, ...changes.versions.keys()])
  const walk = { book, period, changes, level, waiting, answered: listAnswered(book, period) }
  const vanished = new VanishedFindings(book, period, await run((act) => readNoted(act, book)))
  const evidences = new Map<Line, Evidence>()
  const write = (evidence: Evidence): Written => {
    const line = writeLine(evidence)
    evidences.set(line, evidence)
    return line
  }
  for await (const lines of walkLines(run, book, write)) {
    const eventful = lines.flatMap((line) => selectEventful(walk, line, evidences.get(line)))
    const past = eventful.length === 0 ? [] : await run((act) => traceLines(act, walk, eventful))
    const holders = new Map(lines.map((line) => [line.holder_id, evidences.get(line)?.place.ids]))
    evidences.clear()
    const all = [...lines, ...past]
    for (const line of all) vanished.strike(line, holders.get(line.holder_id))
    yield all
  }
  const gone = [...waiting].toSorted()
  for (let at = 0; at < gone.length; at += BATCH) {
    const past = await run((act) => traceGone(act, walk, gone.slice(at, at + BATCH)))
    for (const line of past) vanished.strike(line)
    yield past
  }
  const rest = vanished.list((line) => findAnswers(walk, line))
  for (let at = 0; at < rest.length; at += BATCH) yield rest.slice(at, at + BATCH)
  const unmatched = [...changes.unmatched.keys()].toSorted()
  for (let at = 0; at < unmatched.length; at += BATCH)
    yield await run((act) => traceUnmatched(act, walk, unmatched.slice(at, at + BATCH)))
}

/** An answer about several periods does not say which of them had the finding. */
function listAnswered({ resolutions }: Book, period: Period): Resolution[] {
  const own = [...resolutions.values()].flat().filter((one) => isWithin(period, one))
  return [...new Map(own.map((one) => [`${one.periode} ${one.jenis}`, one])).values()]
}

function isWithin({ months }: Period, { periode, jumlah_bulan }: Resolution): boolean {
  return months.includes(periode) && months.indexOf(periode) + jumlah_bulan <= months.length
}

/** Most lines have one timely payment, and so no past. */
function selectEventful(walk: Walk, line: TracedLine, evidence: Evidence | undefined): Traced[] {
  const answers = findAnswers(walk, line)
  if (!evidence) {
    for (const one of line.findings) one.earlier = answers.filter((answer) => answer !== one.putusan)
    return []
  }
  const { place, reports, deaths } = evidence
  const holders = place.ids.filter((id) => walk.waiting.delete(id))
  const isEventful =
    holders.length + answers.length > 0 ||
    reports.length + line.findings.length > 1 ||
    reports.some(({ of }) => of.waktu > walk.period.due) ||
    deaths.has(place.individu_id ?? '')
  return isEventful ? [{ line, evidence, answers, holders }] : []
}

function findAnswers({ book, period, answered }: Walk, { holder_id }: Line): Resolution[] {
  return answered.flatMap(({ periode, jenis }) => {
    if (jenis === null) return []
    const temuan_id = signFinding(book, periode, jenis, holder_id)
    return listAnswers(book, period.periode, { temuan_id, jenis }).filter(
      (one) => one.jenis === jenis && (one.temuan_id ?? one.meliputi) && isWithin(period, one),
    )
  })
}

async function traceLines(act: Act, walk: Walk, all: readonly Traced[]): Promise<TracedLine[]> {
  const { book, period, changes } = walk
  const ids = all.flatMap(({ holders }) => holders)
  const withdrawn = await readWithdrawn(act, walk, ids)
  const whole = all.map((one) => {
    const own = one.holders.flatMap((id) => withdrawn.get(id) ?? [])
    const reports = [...one.evidence.reports, ...selectReports(period, own)].toSorted((a, b) =>
      byTime(a.of, b.of),
    )
    const people = [
      one.line.individu_id,
      ...reports.map(({ of }) => of.disebut_id),
      ...(changes.versions.get(one.line.holder_id) ?? []).map(({ terms }) => terms?.individu_id),
    ]
    return { ...one, reports, doubted: people.flatMap((id) => (id && book.doubted.has(id) ? id : [])) }
  })
  const individuIds = [...new Set(whole.flatMap(({ doubted }) => doubted))]
  const deaths = await withScope(act, SCOPE.reconciliation, () =>
    findPayeeDeaths(act, book.scheme, individuIds),
  )
  const byHolder = Map.groupBy(all, ({ line }) => line.holder_id)
  return whole.flatMap(({ line, evidence, reports, answers: said }) => {
    // the answers of a holder with two lines don't say which one they are about
    const answers = byHolder.get(line.holder_id)?.length === 1 ? said : []
    return traceFindings({ ...evidence, reports, deaths, changes, answers }, line)
  })
}

/** Without those about people whom the reader must not know, since no line of today may be as hidden as they are. */
async function readWithdrawn(
  act: Act,
  walk: Walk,
  ids: readonly string[],
): Promise<Map<string, StoredReport[]>> {
  if (ids.length === 0) return new Map()
  const { book, period, changes, level } = walk
  const found = await withScope(act, SCOPE.allReports, () =>
    withPlan(act, 'byKeys', () =>
      readReports(act, book.scheme, ids, period.months, sql`not berlaku and segel <= ${level}`),
    ),
  )
  const isShown = (of: StoredReport): boolean =>
    (book.hidden.get(of.disebut_id ?? of.pemilik_id) ?? 0) <= level &&
    of.ids.every((id) => changes.reversals.has(id) || changes.corrections.has(id))
  return new Map([...found].map(([id, own]) => [id, own.filter(isShown)]))
}

/** Holders who have no line any more: their payment was withdrawn, or a decree took their place. */
async function traceGone(act: Act, walk: Walk, ids: readonly string[]): Promise<TracedLine[]> {
  const { book, period, changes } = walk
  const standing = await withScope(act, SCOPE.reconciliation, () =>
    withPlan(act, 'byKeys', () => readReports(act, book.scheme, ids, period.months)),
  )
  const withdrawn = await readWithdrawn(act, walk, ids)
  const known = ids.filter((id) => withdrawn.get(id)?.length || changes.versions.has(id))
  const all = known.map((holder_id): Traced => {
    const named = withdrawn.get(holder_id)?.findLast(({ disebut_id }) => disebut_id)?.disebut_id ?? null
    const isPerson = book.scheme.isPersonal || named === holder_id
    const place: Place = {
      period,
      holder_id,
      keluarga_id: isPerson ? null : holder_id,
      individu_id: isPerson ? holder_id : named,
      kode_desa: null,
      source: 'laporan',
      ids: [holder_id],
      owed: period.isKnown ? 0 : null,
    }
    const reports = selectReports(period, standing.get(holder_id) ?? [])
    const evidence = { book, place, reports, deaths: new Map(), amounts: settlePlace(place, reports) }
    const line = { ...writeLine(evidence), findings: [] }
    return { line, evidence, answers: findAnswers(walk, line), holders: [holder_id] }
  })
  return traceLines(act, walk, all)
}

/** Rows that counted for nobody, until they were reversed or corrected, or their person was found. */
async function traceUnmatched(act: Act, walk: Walk, ids: readonly string[]): Promise<TracedLine[]> {
  const lines = await withScope(act, SCOPE.allReports, () =>
    findUnmatched(act, { ...walk.book, hasUnmatched: true }, ids, true),
  )
  return lines.map((line) => {
    const end = walk.changes.unmatched.get(line.holder_id) ?? null
    const findings = line.findings.map((one) => ({
      ...one,
      ending: end instanceof Date ? { sebab: 'ralat' as const, waktu: end } : end && describeReversal(end),
      earlier: findAnswers(walk, line).filter((answer) => answer !== one.putusan),
    }))
    return { ...line, findings, isPast: true }
  })
}
