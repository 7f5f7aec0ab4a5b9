import type { Period } from '../pembayaran/reconcile/book.ts'
import {
  COMPLAINTS,
  type Finding,
  type FindingKind,
  isAmong,
  reopensPeriod,
  type Resolution,
} from '../pembayaran/reconcile/line.ts'
import { addAmounts, createTotals, type Totals } from '../pembayaran/reconcile/totals.ts'
import type { Run } from '../pembayaran/reconcile/walk-lines.ts'
import { Checks } from './checks.ts'
import type { Laporan } from './laporan.ts'
import { type AccountLine, openPeriod, walkAccount } from './walk-account.ts'

export interface Round {
  period: Period
  totals: Totals
  hasFindings: boolean
}

/** The findings of one kind that have the same answer. */
export interface FindingGroup {
  jenis: FindingKind
  hasil: Resolution['hasil'] | null
  /** Null where the reader may not read it. */
  keterangan: string | null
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
  checks: Checks | null
}

/** Further explanations stand only in the file with names. */
const MOST_GROUPS = 100

export function createTally(laporan: Laporan, withChecks = laporan.hasChecks): Tally {
  return {
    rounds: [],
    villages: new Map(),
    findings: new Map(),
    checks: withChecks ? new Checks(laporan) : null,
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
    for await (const lines of walkAccount(run, laporan, book)) {
      for (const line of lines) addLine(tally, round, line, laporan.mayName)
      if (checks) await run((act) => checks.add(act, lines))
      yield lines
    }
  }
}

function addLine(tally: Tally, round: Round, line: AccountLine, mayName: boolean): void {
  addAmounts(round.totals, line)
  // the summary is passed on, so not even the head's says where somebody hides
  const place = line.shown !== 'nobody' && line.segel > 1 ? 'sealed' : (line.kode_desa ?? 'nobody')
  const village = tally.villages.get(place) ?? createTotals({ closed: null })
  tally.villages.set(place, village)
  addAmounts(village, line)
  round.hasFindings ||= line.findings.length > 0
  if (reopensPeriod({ findings: [...line.findings, ...line.counted], outstanding: line.outstanding }))
    round.period = { ...round.period, closed: null }
  // an officer's words may name somebody
  const isTold = mayName && place !== 'sealed'
  for (const finding of line.findings)
    addFinding(tally.findings, finding, isTold && !isAmong(COMPLAINTS, finding.jenis), line.hidesAmounts)
  // the amount would lead to the line of who complained
  for (const finding of line.counted) addFinding(tally.findings, { ...finding, jumlah: null }, false)
}

function addFinding(
  groups: Tally['findings'],
  { jenis, jumlah, putusan }: Finding,
  isTold: boolean,
  hidesAmount = false,
): void {
  const hasil = putusan?.hasil ?? null
  const keyOf = (words: string | null): string => `${jenis} ${hasil} ${words}`
  const words = isTold ? (putusan?.keterangan ?? null) : null
  const keterangan = groups.size < MOST_GROUPS || groups.has(keyOf(words)) ? words : null
  const group = groups.get(keyOf(keterangan)) ?? {
    jenis,
    hasil,
    keterangan,
    count: 0,
    rupiah: 0,
    unknown: 0,
    hidden: 0,
  }
  groups.set(keyOf(keterangan), group)
  group.count += 1
  if (hidesAmount) group.hidden += 1
  if (jumlah === null) group.unknown += 1
  else group.rupiah += jumlah
}
