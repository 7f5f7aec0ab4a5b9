import { sumBy } from '../../../platform/lib/sum.ts'
import type { Batal } from '../../../core/kepesertaan/laporan-batal.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { groupSame, type StoredReport } from '../laporan/stored-reports.ts'
import type { Evidence } from '../reconcile/find-findings.ts'
import type { Place } from '../reconcile/find-places.ts'
import type { Line, PeriodReport, Resolution } from '../reconcile/line.ts'
import { settlePlace } from '../reconcile/settle-place.ts'
import { writeLine } from '../reconcile/write-line.ts'
import type { Claim } from '../susulan/claims.ts'
import type { Changes } from './read-changes.ts'

/** Something that changed a line. */
export interface LineEvent {
  sebab: 'laporan' | 'ralat' | 'batal' | 'cocok' | 'hak' | 'data'
  waktu: Date
  report?: StoredReport
  reversal?: Batal
}

/** A line from an event until the next. */
export interface State {
  event: LineEvent
  line: Line
}

/** A line's evidence, whose `reports` include the withdrawn ones. */
export interface History extends Evidence {
  changes: Changes
  /** Those that name a finding of this line, alone or among others. */
  answers: readonly Resolution[]
}

/** Judges a line as it stood after each event, by the rules that judge it today. Its findings have no answers. */
export function replayLine(history: History): State[] {
  const events = listEvents(history)
  return events.map((event, n) => ({ event, line: judgeAt(history, event.waktu, events[n + 1]?.waktu) }))
}

/** Oldest first. Of one instant's events, the last in this list stands for all. */
function listEvents({ book, place, reports, deaths, changes }: History): LineEvent[] {
  const versions = changes.versions.get(place.holder_id) ?? []
  const people = [
    place.individu_id,
    ...versions.map(({ terms }) => terms?.individu_id),
    ...reports.map(({ of }) => of.disebut_id),
  ]
  const facts = [
    place.period.opened,
    ...people.flatMap((id) => deaths.get(id ?? '')?.waktu ?? []),
    ...place.ids.flatMap((id) => book.complaints.get(id) ?? []).map(({ waktu }) => waktu),
    ...reports.flatMap(({ of }) => of.deniedAt ?? []),
  ]
  const ids = reports.flatMap(({ of }) => of.ids)
  const corrections = ids.flatMap((id) => changes.corrections.get(id) ?? [])
  const reversals = ids.flatMap((id) => changes.reversals.get(id) ?? [])
  const events = [
    ...facts.map((waktu): LineEvent => ({ sebab: 'data', waktu })),
    ...[...versions, ...listAdded(place)].map(({ waktu }): LineEvent => ({ sebab: 'hak', waktu })),
    ...reports.map(({ of }): LineEvent => ({ sebab: 'laporan', waktu: of.waktu, report: of })),
    ...corrections.map(({ waktu }): LineEvent => ({ sebab: 'ralat', waktu })),
    ...reversals.map(describeReversal),
  ]
  const byInstant = new Map(events.map((event) => [event.waktu.getTime(), event]))
  return [...byInstant].toSorted(([a], [b]) => a - b).map(([, event]) => event)
}

export function describeReversal(reversal: Batal): LineEvent {
  return { sebab: reversal.jenis === 'cocok' ? 'cocok' : 'batal', waktu: reversal.waktu, reversal }
}

/** The arrears that are no second try of a payment. */
function listAdded({ balance }: Place): Claim[] {
  return (balance?.claims ?? []).filter(
    ({ isLine, sebab }) => !isLine && sebab !== 'gagal' && sebab !== 'ulang',
  )
}

/** `until`: time alone makes some findings, so the line is judged on its last day. */
function judgeAt(history: History, from: Date, until: Date | undefined): Line {
  const { book, deaths } = history
  const reports = listStanding(history, from)
  const isAwaited = wasAwaited(history, from, until) && reports.every(({ of }) => !of.isDenied)
  const place = { ...findPlaceAt(history, from), period: { ...history.place.period, isAwaited } }
  const complaints = place.ids.map(
    (id) => [id, (book.complaints.get(id) ?? []).filter(({ waktu }) => waktu <= from)] as const,
  )
  const line = writeLine({
    ...history,
    book: {
      ...book,
      today: until ? dateOf(until) : book.today,
      complaints: new Map(complaints),
      resolutions: new Map(),
    },
    place,
    reports,
    amounts: settlePlace(place, reports),
    deaths: new Map([...deaths].filter(([, { waktu }]) => waktu <= from)),
    unsent: undefined,
  })
  // an arrear that waits for its list is not a short or silent payment
  if (listAdded(history.place).some(({ tambahan, waktu }) => !tambahan || waktu <= from))
    line.findings = line.findings.filter(({ jenis }) => jenis !== 'kurang' && jenis !== 'tanpa_kabar')
  return line
}

function listStanding({ reports, changes }: History, time: Date): PeriodReport[] {
  const hasHappened = (event: { waktu: Date } | undefined): boolean => !!event && event.waktu <= time
  const isCounted = (id: string): boolean =>
    !hasHappened(changes.reversals.get(id)) &&
    !changes.corrections.get(id)?.some((one) => hasHappened(one) && !hasHappened(one.reversal))
  const standing = reports.filter(({ of }) => hasHappened(of) && of.ids.some(isCounted))
  // a withdrawn row and one that counts may be the same news
  const same = groupSame(standing.map((report) => ({ ulangan: 0, lewat: null, ...report.of, report })))
  const once = new Set(same.map(([first]) => first?.report))
  return standing
    .filter((report) => once.has(report))
    .map((report) => {
      const { isDenied, ...of } = report.of
      const isStillPaid = isDenied && of.deniedAt && of.deniedAt > time
      if (isStillPaid && of.ditandai === 'rekening_lain') return { ...report, of: { ...of, isHeld: true } }
      return isStillPaid ? { ...report, of: { ...of, keadaan: 'dibayar' } } : report
    })
}

/** Nearly every line is reported after some other. Its silence is history only if it was overdue, or was answered. */
function wasAwaited({ place: { period }, answers }: History, from: Date, until: Date | undefined): boolean {
  if (!until) return period.isAwaited
  const isOverdue = period.isSent && !period.isOld && period.due < until
  const isAnswered = answers.some(({ jenis, sampai }) => jenis === 'tanpa_kabar' && sampai <= until)
  return from >= period.opened && (isOverdue || isAnswered)
}

/** Without its balance, which is today's. */
function findPlaceAt({ place, changes }: History, time: Date): Place {
  const { balance: _balance, unordered: _unordered, writeOff: _writeOff, ...own } = place
  const versions = changes.versions.get(place.holder_id) ?? []
  const version = versions.findLast(({ waktu }) => waktu <= time) ?? versions[0]
  const grants = own.grants?.filter(({ granted }) => !version || granted <= version.waktu)
  if (version?.terms) return { ...own, ...version.terms, grants, source: 'ledger' }
  if (version) return { ...own, owed: 0, source: 'laporan' }
  const later = listAdded(place).filter(({ tambahan, waktu }) => tambahan && waktu > time)
  return { ...own, owed: own.owed && own.owed - sumBy(later, ({ owed }) => owed ?? 0) }
}
