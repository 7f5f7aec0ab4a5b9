import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import { listPeriod, MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import {
  type AnswerRow,
  answersSql,
  factsSql,
  findMembers,
  priceAnswers,
  readDecided,
} from '../../program/public.ts'
import { readReports } from '../laporan/stored-reports.ts'
import type { Book, Period } from './book.ts'
import type { Evidence } from './find-findings.ts'
import type { Place } from './find-places.ts'
import type { PeriodReport } from './line.ts'

/** What tells instalments from a second payment, where nobody here knows the amount. In rupiah for the period. */
export interface AmountClues {
  /** The holder's only payment of the period before, with what has changed on record since; or else `onRecord`. */
  likely: number | undefined
  /** That payment as it was, and what the rule gives the members on record: the ministry may follow either. */
  paidBefore: number | undefined
  onRecord: number | undefined
  /** What the rule can give anybody. */
  possible: ReadonlySet<number>
  /** Without an earlier payment: what the ministry gives if it knows only some of the members on record. */
  forSomeMembers: ReadonlySet<number>
}

/** The rupiah of these payments that are instalments of one amount; 0 if one of them may be all of it. */
export function sumInstalments({ clues, period }: Place, payments: readonly PeriodReport[]): number {
  if (!clues) return 0
  const { likely, paidBefore, onRecord, possible, forSomeMembers } = clues
  const amounts = payments.map(({ jumlah }) => jumlah ?? 0)
  const total = sumBy(amounts, (one) => one)
  if (amounts.some((one) => forSomeMembers.has(one))) return 0
  if (total === likely) return total
  if (amounts.some((one) => one === likely)) return 0
  if (total === paidBefore || total === onRecord) return total
  if (amounts.some((one) => possible.has(one))) return 0
  const isMonthly = new Set(payments.map(({ of }) => of.periode)).size === payments.length
  if ((isMonthly || payments.length === 2) && possible.has(total)) return total
  // the last monthly part is still to come
  if (isMonthly && possible.has(maxBy(amounts, (one) => one) * period.months.length)) return total
  return likely !== undefined && likely < total ? likely : 0
}

/** Gives clues to the places of an unknown amount that have several payments. */
export async function addAmountClues(
  act: Act,
  book: Book,
  all: readonly Pick<Evidence, 'place' | 'reports'>[],
): Promise<void> {
  const doubted = all.flatMap(({ place, reports }) =>
    place.owed === null && reports.filter(({ of }) => of.keadaan === 'dibayar').length > 1 ? place : [],
  )
  for (const [period, places] of Map.groupBy(doubted, (place) => place.period)) {
    const rule = await findRule(act, book, period.periode)
    if (!rule || rule.komponen.length === 0) continue
    const forPeriod = (yearly: number): number =>
      Math.round((yearly * period.months.length) / MONTHS_IN.tahun)
    const possible = new Set(listYearlyAmounts(rule).map(forPeriod))
    const before = await findPaidBefore(act, book, period, places)
    const priced = await priceRecordedMembers(act, book, period.periode, places)
    const [earlier] = listPeriod(rule.program, addPeriode(period.periode, -1))
    const pricedBefore = earlier
      ? await priceRecordedMembers(act, book, earlier, [...before.keys()], `${earlier}-01`)
      : undefined
    for (const place of places) {
      const paidBefore = before.get(place)
      const price = priced.get(place.holder_id)
      const onRecord = price?.all ? forPeriod(price.all) : undefined
      const onRecordBefore = forPeriod(pricedBefore?.get(place.holder_id)?.all ?? 0)
      // an earlier payment of today's amount has had the change already
      const change = paidBefore === onRecord ? 0 : (onRecord ?? 0) - onRecordBefore
      place.clues = {
        possible,
        paidBefore,
        onRecord,
        likely: paidBefore && paidBefore + change > 0 ? paidBefore + change : (paidBefore ?? onRecord),
        forSomeMembers: new Set(paidBefore ? [] : price?.some.map(forPeriod)),
      }
    }
  }
}

async function findRule(act: Act, { scheme }: Book, periode: string): Promise<Program | undefined> {
  const rules = await readDecided(act, { kode_kabkota: scheme.kode_kabkota, periode })
  return rules.find(({ program }) => program === scheme.program)
}

/** Every sum of as many components as may count. */
function listYearlyAmounts({ komponen, isPersonal, file }: Program): number[] {
  const sums = new Set([0])
  for (let n = isPersonal ? 1 : (file.maks_anggota?.nilai ?? komponen.length); n > 0; n -= 1)
    for (const sum of Array.from(sums)) for (const { jumlah } of komponen) sums.add(sum + jumlah)
  return [...sums]
}

/** Of the places that got the whole period before in one payment. */
async function findPaidBefore(
  act: Act,
  { scheme }: Book,
  { periode }: Period,
  places: readonly Place[],
): Promise<Map<Place, number>> {
  const months = listPeriod(scheme.program, addPeriode(periode, -1))
  const holders = places.flatMap(({ ids }) => ids)
  const reports = await readReports(act, scheme, holders, months)
  const paid = new Map<Place, number>()
  for (const place of places) {
    const [only, other] = place.ids
      .flatMap((id) => reports.get(id) ?? [])
      .filter((one) => one.keadaan === 'dibayar' && months.includes(one.periode))
    if (only?.jumlah && !other && (only.months ?? months.length) === months.length)
      paid.set(place, only.jumlah)
  }
  return paid
}

/**
 * By family, rupiah a year for today's members, and for each choice of them. Hidden members don't count, or a sender could find
 * them by trying amounts.
 */
async function priceRecordedMembers(
  act: Act,
  book: Book,
  periode: string,
  places: readonly Place[],
  bornBy: string | null = null,
): Promise<Map<string, { all: number; some: number[] }>> {
  const { kode_kabkota } = book.scheme
  const families = places.flatMap(({ keluarga_id }) => (keluarga_id ? { keluarga_id, kode_kabkota } : []))
  const all = families.length > 0 ? await findMembers(act, families, `${periode}-01`) : []
  const { rows: unborn } = await sql<{ individu_id: string }>`select individu_id from individu
    where kode_kabkota = ${kode_kabkota} and tanggal_lahir > ${bornBy}::date
      and individu_id = any (${all.map(({ individu_id }) => individu_id)}::uuid[])`.execute(act.tx)
  const later = new Set(unborn.map(({ individu_id }) => individu_id))
  const members = all.filter(({ individu_id }) => !book.hidden.has(individu_id) && !later.has(individu_id))
  const rule = members.length > 0 && (await findRule(act, book, periode))
  if (!rule) return new Map()
  const { rows } = await sql<AnswerRow>`with ${factsSql(members, periode)} ${answersSql(rule)}`.execute(
    act.tx,
  )
  const prices = priceAnswers(
    rule,
    rows.map(({ tanda }) => tanda),
  )
  return new Map(
    rows.map(({ id, tanda }, at) => [id, { all: prices[at] ?? 0, some: priceMemberChoices(rule, tanda) }]),
  )
}

function priceMemberChoices(rule: Program, tanda: readonly number[]): number[] {
  const sums = new Set([0])
  const alone = tanda.map((one) => [one])
  for (const price of priceAnswers(rule, alone)) for (const sum of Array.from(sums)) sums.add(sum + price)
  return [...sums].filter((sum) => sum > 0)
}
