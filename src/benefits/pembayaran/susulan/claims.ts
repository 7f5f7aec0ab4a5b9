import type { Act } from '../../../platform/audit/act.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Cut, type Entry, holderOf, newestEntriesSql } from '../../../core/kepesertaan/hak/entries.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import { readPrograms } from '../../program/public.ts'
import { listMonthsFrom, listPeriod, MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { byTime, isAnswered, readReports, type StoredReport } from '../laporan/stored-reports.ts'
import type { Payee, StoredArrear } from './susulan-store.ts'
import { findCovered } from './whole-period.ts'
import {
  type Priced,
  type Report,
  type Settled,
  settle,
  isAbout,
  isSince,
  movesMoney,
  partOf,
  takeRefunds,
} from './settle.ts'
import { findHistories, pricePeriod } from '../../penetapan/public.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import {
  type Corrections,
  findCorrectionsOf,
  keyOfPeriod,
  sumDeductions,
} from '../../../core/kepesertaan/hak/corrections.ts'
import { shareOf } from '../laporan/divide-sum.ts'
import { findEarlyIds, findUnordered, lacksOrder, takeUnordered, type Unordered } from './unordered.ts'
import { dropFailuresBeforeOrder } from './ordered-since.ts'
import { findOwedDecisionsOf, type OwedDecision } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import { applyOwedDecisions } from './decided-claims.ts'
import type { WriteOff } from '../write-off/find-write-offs.ts'
import { writeOffClaims } from '../write-off/write-off-claims.ts'

/** A month that a place is owed, with what was reported about its payment. */
export interface Claim extends Priced, Settled {
  isPersonal: boolean
  /** Its newest entry in the ledger. */
  place: Payee & { berjalan: boolean }
  /** False while a month's own list may still pay it. */
  isDue: boolean
  /** What its period's corrections have taken off its rate. Infinity: all of it. */
  deduction: number
  /** `owed`, were it not for `decision`. */
  listed: number | null
  /** Its period's order pays it. */
  isCovered: boolean
  /** The newest that two officers have made about its period. */
  decision: OwedDecision | undefined
  /** How many months the amounts of its programme's lists are for. */
  months: number
  /** Of a part that is issued again: rupiah of the whole month, if known. */
  whole: number | null
  /** Reported as paid to its holder for its month, and due to none of the claims that were asked for. */
  surplus: number
  /** Paid on top of that, and given back. */
  refunded: number
  /** Its holders' payments and failures of its month, with what no claim has taken. */
  shares: readonly Report[]
  /** By holder, all that was read to settle it and the claims beside it. */
  reports: Reported['stored']
  unordered: Unordered | undefined
  /** What is no longer owed of it, with the failure that it had. */
  writeOff: (WriteOff & Pick<Settled, 'failure'>) | undefined
}

type Unsettled = Omit<
  Claim,
  keyof Settled | 'surplus' | 'refunded' | 'shares' | 'reports' | 'unordered' | 'writeOff'
>

/** An arrear, or a month of a list's own line. */
type Asked = StoredArrear | Omit<Priced, 'owed'>

/** Given by who asks for all claims of some places and months. Only then can a refund be told from a failure. */
interface AllClaims {
  /** Of those places, oldest first. */
  entries: readonly Entry[]
  /** Further months whose reports are to be read. */
  months: readonly string[]
}

/** Of one regency. Top-ups take their reports first, and the lists' own lines last. */
export async function settleClaims(act: Act, asked: readonly Asked[], all?: AllClaims): Promise<Claim[]> {
  const kode_kabkota = asked[0]?.kode_kabkota ?? ''
  const rules = new Map<string, Program[]>()
  for (const periode of new Set(asked.map((one) => one.periode)))
    rules.set(periode, await readPrograms(act, periode))
  const corrections = await findCorrectionsOf(act, asked)
  const decisions = await findOwedDecisionsOf(act, asked)
  const claims: Claim[][] = []
  for (const [program, own] of Map.groupBy(asked, (one) => one.program)) {
    const isPersonal = FOR_PEOPLE.includes(program)
    const cut = { kode_kabkota, program, periode: '9999-12' }
    const places = await findNewest(act, cut, own, all?.entries ?? [])
    const states = await findCovered(act, cut, own)
    const histories = await findHistories(act, cut, own.filter(isReissuedPart))
    const priced = own.map((one): Claim => {
      const rule = rules.get(one.periode)?.find((each) => each.program === program)
      const rate = rule?.komponen.length === 0 ? rule.file.jumlah : undefined
      const months = MONTHS_IN[rate?.per ?? 'tahun']
      const state = states.get(one.susulan_id)
      const less = findDeduction(act, corrections, one)
      const deduction = one.tambahan && less < Infinity ? 0 : less
      const nilai = 'nilai_enc' in one ? worthOf(act, one) : one.nilai
      const listed = state === 'paid' || less === Infinity ? 0 : (nilai ?? rate?.nilai)
      const rest = listed && Math.max(listed - deduction, 0)
      const owed = rest === undefined ? null : shareOf(rest, months, one.periode)
      const place = places.get(one.tempat_id) ?? { ...one, berjalan: false }
      const history = histories.get(one.tempat_id) ?? []
      const price =
        isReissuedPart(one) && (pricePeriod(act, history, listPeriod(program, one.periode)) ?? rate?.nilai)
      const whole = price ? shareOf(Math.max(price - less, 0), months, one.periode) : null
      return createClaim(one, {
        nilai,
        isPersonal,
        place,
        months,
        owed,
        whole,
        deduction,
        isDue: state !== 'open',
        isCovered: state === 'paid',
      })
    })
    for (const claim of priced) applyOwedDecisions(claim, decisions)
    const months = [...rules.keys(), ...(all?.months ?? [])].flatMap((month) => [
      month,
      ...listPeriod(program, month),
    ])
    const stored = await readReports(act, cut, listHolders(priced), months)
    const reported = priced.filter((one) => holdersOf(one).some((id) => stored.has(id)))
    const unsent = await findUnordered(act, cut, reported, all?.entries ?? [])
    markEarlyReports({ stored, unsent })
    const reports = spreadReports(program, priced, { stored, unsent })
    claims.push(shareReports(priced, { stored, unsent, reports, isWhole: all !== undefined }))
    await writeOffClaims(act, cut, priced)
    await dropFailuresBeforeOrder(act, cut, priced)
  }
  return claims.flat()
}

function markEarlyReports({ stored, unsent }: Pick<Reported, 'stored' | 'unsent'>): void {
  for (const [claim, since] of unsent)
    if (claim.tambahan)
      claim.earlyIds = findEarlyIds(
        claim,
        since,
        holdersOf(claim).flatMap((id) => stored.get(id) ?? []),
      )
}

function findDeduction(
  act: Act,
  corrections: Corrections,
  { susulan_id, program, tempat_id, periode }: Asked,
): number {
  if (corrections.size === 0) return 0
  const [first = periode] = listPeriod(program, periode)
  const own = corrections.get(keyOfPeriod({ program, tempat_id, periode: first }))
  if (!own) return 0
  return own.at(-1)?.gugur.includes(susulan_id) ? Infinity : sumDeductions(act, own)
}

const NO_REPORTS: Reported['stored'] = new Map()

/** Not yet settled. Every field is named, because V8 makes a slow dictionary of a large object that is extended. */
function createClaim(
  asked: Asked,
  price: Omit<Unsettled, keyof StoredArrear | 'listed' | 'decision'>,
): Claim {
  return {
    susulan_id: asked.susulan_id,
    tempat_id: asked.tempat_id,
    keluarga_id: asked.keluarga_id,
    individu_id: asked.individu_id,
    dasar_id: asked.dasar_id,
    tanda: asked.tanda,
    waktu: asked.waktu,
    program: asked.program,
    periode: asked.periode,
    sebab: asked.sebab,
    tambahan: asked.tambahan,
    kode_desa: asked.kode_desa,
    kode_kabkota: asked.kode_kabkota,
    keluar: asked.keluar,
    isLine: 'isLine' in asked ? asked.isLine : undefined,
    nilai: price.nilai,
    isPersonal: price.isPersonal,
    place: price.place,
    months: price.months,
    owed: price.owed,
    whole: price.whole,
    deduction: price.deduction,
    listed: price.owed,
    isCovered: price.isCovered,
    decision: undefined,
    isDue: price.isDue,
    paid: 0,
    returned: 0,
    outstanding: price.owed,
    failure: undefined,
    surplus: 0,
    refunded: 0,
    shares: [],
    unordered: undefined,
    writeOff: undefined,
    reports: NO_REPORTS,
  }
}

/** `holdersOf` for several claims, each id once. */
export function listHolders(claims: readonly Unsettled[]): string[] {
  const ids = new Set<string>()
  for (const claim of claims) for (const id of holdersOf(claim)) ids.add(id)
  return [...ids]
}

/** The newest entry of each claim's place. */
async function findNewest(
  act: Act,
  cut: Cut,
  claims: readonly Pick<Entry, 'tempat_id'>[],
  known: readonly Entry[],
): Promise<Map<string, Entry>> {
  const places = new Map(
    known.filter(({ program }) => program === cut.program).map((one) => [one.tempat_id, one]),
  )
  const missing = new Set(claims.flatMap(({ tempat_id }) => (places.has(tempat_id) ? [] : tempat_id)))
  if (missing.size === 0) return places
  for (const row of (await newestEntriesSql(cut, [...missing]).execute(act.tx)).rows)
    places.set(row.tempat_id, row)
  return places
}

interface Reported {
  stored: ReadonlyMap<string, readonly StoredReport[]>
  reports: readonly Report[]
  /** From `findUnordered`. */
  unsent: ReadonlyMap<Unsettled, Date>
  isWhole: boolean
}

function shareReports(claims: readonly Claim[], { stored, reports, unsent, isWhole }: Reported): Claim[] {
  const byMonth = new Map<string, Map<string, Report[]>>()
  for (const [periode, own] of Map.groupBy(reports, (one) => one.periode))
    byMonth.set(
      periode,
      Map.groupBy(own, (one) => one.pemilik_id),
    )
  const reportsOf = (claim: Unsettled): Report[] => {
    const byHolder = byMonth.get(claim.periode)
    const own: Report[] = []
    for (const id of holdersOf(claim)) for (const report of byHolder?.get(id) ?? []) own.push(report)
    return own.length > 1 ? own.toSorted(byTime) : own
  }
  const refunds = isWhole ? findRefunds(claims, reports, reportsOf) : new Map<Unsettled, number>()
  const inTurn = [
    ...claims.filter((one) => one.tambahan).toReversed(),
    ...claims.filter((one) => !one.tambahan && !one.isLine),
    ...claims.filter((one) => one.isLine),
  ]
  // a failure without an amount is about all that went out last
  const lastOut = new Map<Report, string | undefined>()
  for (const claim of inTurn) {
    const { berkas_id } = claim.keluar ?? {}
    const shares = reportsOf(claim)
    const own = withoutRest(claim, shares).filter(
      (one) => !lastOut.has(one) || lastOut.get(one) === berkas_id,
    )
    for (const one of own)
      if (berkas_id && one.jumlah === null && isSince(claim, one) && isAbout(claim, one))
        lastOut.set(one, berkas_id)
    const since = unsent.get(claim)
    claim.unordered = since && takeUnordered(claim, since, own)
    claim.refunded = refunds.get(claim) ?? 0
    claim.shares = shares
    claim.reports = stored
    Object.assign(claim, settle(claim, own))
  }
  for (const claim of inTurn.toReversed())
    for (const report of claim.shares.filter((one) => one.keadaan === 'dibayar' && isAbout(claim, one))) {
      claim.surplus += report.left
      report.left = 0
    }
  return inTurn.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
}

/** Takes out of the reports what came back of a month that had been paid too much: that is no failure. */
function findRefunds(
  claims: readonly Unsettled[],
  reports: readonly Report[],
  reportsOf: (claim: Unsettled) => Report[],
): Map<Unsettled, number> {
  const refunds = new Map<Unsettled, number>()
  if (reports.every(({ keadaan }) => keadaan === 'dibayar')) return refunds
  const sharing = Map.groupBy(
    claims.flatMap((claim) => reportsOf(claim).map((report) => ({ report, claim }))),
    ({ report }) => report,
  )
  for (const [report, own] of sharing) {
    const due = own.map(({ claim }) => claim).filter((one) => !isReissuedPart(one))
    const [claim] = due
    if (!claim || report.keadaan === 'dibayar' || refunds.has(claim)) continue
    const owed = sumBy(due, (one) => one.owed ?? Infinity)
    refunds.set(claim, takeRefunds(owed, reportsOf(claim)))
  }
  return refunds
}

function isReissuedPart({ tambahan, sebab }: Asked): boolean {
  return tambahan && sebab === 'gagal'
}

/** A payment that completes what never failed is about that, also when the reissued part is just as large. */
function withoutRest({ whole, owed }: Unsettled, reports: Report[]): Report[] {
  if (whole === null || owed === null) return reports
  let [paid, returned] = [0, 0]
  return reports.filter((report) => {
    if (report.keadaan === 'dibayar') paid += report.jumlah ?? 0
    if (report.keadaan === 'dikembalikan') returned += report.jumlah ?? 0
    const unreported = whole - Math.max(owed, returned) - paid
    // a month's share of a quarter is rounded
    return report.keadaan !== 'dibayar' || Math.abs(unreported) > 1
  })
}

/** The families and people under whom a claim's payment may be reported. */
function holdersOf(claim: Unsettled): string[] {
  const { isPersonal, individu_id, keluar } = claim
  const holder = holderOf(isPersonal, claim)
  const own = holder === individu_id ? [holder] : [holder, individu_id]
  return keluar ? [...new Set([...own, holderOf(isPersonal, keluar), keluar.individu_id])] : own
}

/** Month by month. One that names no number of months speaks of the whole quarter or year, unless it is about an arrear. */
function spreadReports(
  program: string,
  claims: readonly Unsettled[],
  { stored, unsent }: Pick<Reported, 'stored' | 'unsent'>,
): Report[] {
  let held: Map<string, { claim: Unsettled }[]> | undefined
  const monthsOf = (row: StoredReport): readonly string[] => {
    if (row.months !== null) return listMonthsFrom(row.periode, row.months)
    const period = listPeriod(program, row.periode)
    if (period.length < 2) return [row.periode]
    held ??= Map.groupBy(
      claims.flatMap((claim) => holdersOf(claim).map((id) => ({ id, claim }))),
      ({ id }) => id,
    )
    const near = (held.get(row.pemilik_id) ?? [])
      .map(({ claim }) => claim)
      .filter((one) => period.includes(one.periode) && one.owed !== 0 && isAbout(one, row))
    const owed = near.filter((one) => !one.isLine && !one.tambahan && lacksOrder(row, unsent.get(one)))
    if (owed.length > 0) return findUnorderedMonths(row, owed) ?? period
    const isOfLine = (one: Priced): boolean => one.sebab === 'gagal' && !one.tambahan && !isSince(one, row)
    const isSpread = near.some(isOfLine) && near.every((one) => one.periode !== row.periode || isOfLine(one))
    return isSpread ? period : [row.periode]
  }
  return [...stored.values()]
    .flat()
    .filter(movesMoney)
    .flatMap((row) =>
      monthsOf(row)
        .map((periode, _at, { length }) =>
          partOf(
            row,
            periode,
            row.jumlah && (row.parts?.get(periode) ?? shareOf(row.jumlah, length, periode)),
          ),
        )
        .filter(({ periode }) => !isAnswered(row, row.denied, periode)),
    )
}

/** No list gave these arrears a row each, so only its amount shows that a report is about less than its period. */
function findUnorderedMonths(row: StoredReport, arrears: readonly Unsettled[]): string[] | undefined {
  const own = arrears.filter(({ periode }) => periode === row.periode)
  return [own, arrears]
    .find((some) => row.jumlah === sumBy(some, ({ owed }) => owed ?? NaN))
    ?.map(({ periode }) => periode)
}
