import {
  type AccountLine,
  ABOUT_ROUND,
  addAmounts,
  COMPLAINTS,
  createTotals,
  findEndingDay,
  type FindingKind,
  formatAnswer,
  formatAnswerers,
  formatEarlier,
  formatEnding,
  isAmong,
  type Officers,
  openPeriod,
  type Period,
  readOfficers,
  reopensPeriod,
  type Resolution,
  type Run,
  type Totals,
  type TracedFinding,
  walkAccount,
} from '../pembayaran/public.ts'
import { Checks } from './checks.ts'
import type { Laporan } from './laporan.ts'

export interface Round {
  period: Period
  totals: Totals
  hasFindings: boolean
}

/** The findings of one kind that have the same answer and ending. */
export interface FindingGroup {
  jenis: FindingKind
  hasil: Resolution['hasil'] | null
  answer: string
  ending: string
  /** Null where the reader may not read it. */
  keterangan: string | null
  answerers: string | null
  earlier: string
  /** Their periods, and the days of their endings, as far as the reader may know them. */
  periods: Set<string>
  days: Set<string>
  count: number
  /** Of those whose amount is known. */
  rupiah: number
  unknown: number
  /** Of how many the reader may not know the amount. */
  hidden: number
}

/** The sums of a year, filled while its lines are walked. */
export interface Tally {
  rounds: Round[]
  /** By a village's code, or by `sealed` and `nobody`. */
  villages: Map<string, Totals>
  findings: Map<string, FindingGroup>
  officers: Officers
  checks: Checks | null
}

/** Further explanations stand only in the file with names. */
const MOST_GROUPS = 100

type Details = Pick<FindingGroup, 'keterangan' | 'answerers' | 'earlier'>
const NO_DETAILS: Details = { keterangan: null, answerers: null, earlier: '' }

/** `withChecks`: only for somebody who may have the account by name, also if `laporan` is their outside copy. */
export function createTally(laporan: Laporan, withChecks = laporan.hasChecks): Tally {
  return {
    rounds: [],
    villages: new Map(),
    findings: new Map(),
    officers: new Map(),
    checks: withChecks ? new Checks({ ...laporan, mayName: true }) : null,
  }
}

/** Counts the whole year. */
export async function countYear(run: Run, laporan: Laporan, tally: Tally): Promise<Tally> {
  const batches = tallyPeriods(run, laporan, tally, laporan.periods)
  while (!(await batches.next()).done);
  return tally
}

/** Adds these periods to the tally, and passes their lines on. */
export async function* tallyPeriods(
  run: Run,
  laporan: Laporan,
  tally: Tally,
  periods: readonly string[],
): AsyncGenerator<AccountLine[]> {
  const { checks } = tally
  for (const periode of periods) {
    const book = await openPeriod(run, laporan, periode)
    const [period] = book.periods
    if (!period) continue
    const round = { period, totals: createTotals(period), hasFindings: false }
    tally.rounds.push(round)
    for await (const all of walkAccount(run, laporan, book)) {
      const findings = all.flatMap((line) => line.findings)
      round.hasFindings ||= findings.length > 0
      if (findings.length > 0) await run((act) => readOfficers(act, tally.officers, findings))
      for (const line of all) addFindings(tally, line, laporan.mayName)
      const lines = all.filter(({ isPast }) => !isPast)
      for (const line of lines) addLine(tally, round, line)
      if (checks) await run((act) => checks.add(act, lines))
      yield lines
    }
  }
}

function addLine(tally: Tally, round: Round, line: AccountLine): void {
  addAmounts(round.totals, line)
  const place = isSealed(line) ? 'sealed' : (line.kode_desa ?? 'nobody')
  const village = tally.villages.get(place) ?? createTotals({ closed: null })
  tally.villages.set(place, village)
  addAmounts(village, line)
  if (reopensPeriod({ findings: [...line.findings, ...line.counted], outstanding: line.outstanding }))
    round.period = { ...round.period, closed: null }
}

/** The summary is passed on, so not even the head's says where somebody hides, or when she was paid. */
function isSealed({ shown, segel }: AccountLine): boolean {
  return shown !== 'nobody' && segel > 1
}

function addFindings(tally: Tally, line: AccountLine, mayName: boolean): void {
  for (const finding of line.findings) {
    const { jenis, putusan } = finding
    const isOpen = !isSealed(line) && !isAmong(COMPLAINTS, jenis)
    // an officer's words may name somebody
    const hasWords = mayName && isOpen
    const details = {
      keterangan: hasWords ? (putusan?.keterangan ?? null) : null,
      answerers: putusan && formatAnswerers(tally.officers, putusan),
      earlier: formatEarlier(tally.officers, finding, hasWords),
    }
    const group = addFinding(tally, finding, details, isOpen ? findEndingDay(finding) : null)
    group.periods.add(line.periode)
    if (isAmong(ABOUT_ROUND, jenis)) group.count = group.periods.size
    if (line.hidesAmounts) group.hidden += 1
  }
  // the amount, or what ended it, would lead to the line of who complained
  for (const { ending: _ending, ...finding } of line.counted)
    addFinding(tally, { ...finding, jumlah: null, ...(line.isPast && { ending: null }) }, NO_DETAILS)
}

function addFinding(
  { findings: groups, officers }: Tally,
  finding: TracedFinding,
  wanted: Details,
  day: string | null = null,
): FindingGroup {
  const { jenis, jumlah, putusan } = finding
  const hasil = putusan?.hasil ?? null
  const ending = formatEnding(officers, finding)
  const answer = formatAnswer(finding)
  const keyOf = ({ keterangan, answerers, earlier }: Details): string =>
    `${jenis} ${ending} ${hasil} ${keterangan} ${answerers} ${earlier} ${day === null} ${answer}`
  const details = groups.size < MOST_GROUPS || groups.has(keyOf(wanted)) ? wanted : NO_DETAILS
  const group = groups.get(keyOf(details)) ?? {
    ...details,
    jenis,
    hasil,
    answer,
    ending,
    periods: new Set<string>(),
    days: new Set<string>(),
    count: 0,
    rupiah: 0,
    unknown: 0,
    hidden: 0,
  }
  groups.set(keyOf(details), group)
  group.count += 1
  if (day) group.days.add(day)
  if (jumlah === null) group.unknown += 1
  else group.rupiah += jumlah
  return group
}
