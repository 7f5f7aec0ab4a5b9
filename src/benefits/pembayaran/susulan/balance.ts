import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql } from '../../../platform/db/statements/by-ids.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { heldSql, type Entry, IS_IN_FILE } from '../../../core/kepesertaan/hak/entries.ts'
import { listOwedMonths, listPeriod } from '../../../core/aturan/owed-months.ts'
import { findLastRound } from './arrears-list.ts'
import { type Claim, settleClaims } from './claims.ts'
import type { Priced } from './settle.ts'
import { type StoredArrear, findArrears } from './susulan-store.ts'
import {
  type ArrivedPlace,
  entryIn,
  findArrivedPlaces,
  markTopUps,
  pricePeriod,
} from '../../penetapan/public.ts'
import { withOrderedHolders } from './ordered-holders.ts'
import { findRounds, type Round } from '../../../core/kepesertaan/hak/rounds.ts'
import type { WriteOff } from '../write-off/find-write-offs.ts'

/**
 * One place in one period of its programme, in rupiah: owed + excess = paid − returned + outstanding + cancelled.
 * Null: nobody here knows the amount.
 */
export interface Balance {
  program: string
  months: string[]
  /** Each month of its lists' line, and its arrears. */
  claims: Claim[]
  /** Another regency's list may have priced it. */
  isBrought: boolean
  /** False: another regency pays its lines. Null: this session can't tell. */
  isDueHere: boolean | null
  owed: number | null
  excess: number
  paid: number
  returned: number
  /** Not reported as paid. That alone never makes it payable again. */
  outstanding: number | null
  /** Owed by the regency to which the holder has moved, or written off. */
  cancelled: number
  writeOff: WriteOff | undefined
}

interface Asked {
  kode_kabkota: string
  /** Families and payees. */
  ids: readonly string[]
  months: readonly string[]
  program?: string
  /** Only the arrears of these months. */
  arrearsOf?: readonly string[]
  /** The claims also carry the reports of these months. */
  reportsOf?: readonly string[]
  /** Also the periods that corrections have emptied. */
  withEmptied?: boolean
  /** By a period's first month, what `findMoversDue` says. Only the system can ask that. */
  moversDue?: ReadonlyMap<string, ReadonlyMap<string, boolean>>
}

/** The balances of these holders' places: for the periods of these months, and for each period with an arrear. */
export async function findBalances(act: Act, asked: Asked): Promise<Balance[]> {
  const { kode_kabkota } = asked
  const hasArrears = asked.arrearsOf?.length !== 0
  const ofProgram = asked.program === undefined ? sql`true` : sql`program = ${asked.program}`
  const ofMonths = asked.arrearsOf ? sql`s.periode = any (${asked.arrearsOf}::text[])` : sql`true`
  const places = heldSql(asked, 'tempat_id', hasArrears ? ['hak', 'susulan'] : ['hak'], ofProgram)
  const isAsked = sql`${ofProgram} and ${ofMonths}
    and (s.tempat_id = any (${places}) or s.susulan_id = any (${heldSql(asked, 'susulan_id', ['susulan_keluar'])}))`
  const arrears = hasArrears ? await findArrears(act, kode_kabkota, isAsked) : []
  if (arrears.length + asked.months.length === 0) return []
  const { rows: entries } = await sql<Entry>`
    select * from ${byIdsSql('hak', 'tempat_id', places, kode_kabkota)} h where ${ofProgram} and ${IS_IN_FILE}
    order by periode, urutan`.execute(act.tx)
  const owed = Map.groupBy(arrears, placeOf)
  const histories = Map.groupBy(entries, placeOf)
  const lines: Line[][] = []
  const priced = hasArrears ? await markTopUps(act, entries) : entries
  for (const [program, own] of Map.groupBy(priced, (one) => one.program)) {
    const last = (await findLastRound(act, { kode_kabkota, program })) ?? ''
    const monthsOf = (late: readonly StoredArrear[]): string[] =>
      listOwedMonths(program, [...asked.months, ...late.map((one) => one.periode)], []).filter(
        (month) => month <= last,
      )
    const usual = monthsOf([])
    const leavers = new Set(own.filter(({ sebab }) => sebab === 'pindah').map(placeOf))
    const rounds = leavers.size > 0 ? await findRounds(act, { kode_kabkota, program }) : []
    for (const [place, history] of Map.groupBy(own, placeOf)) {
      const late = owed.get(place) ?? []
      const months = late.length > 0 ? monthsOf(late) : usual
      lines.push(
        listLines(act, history, late, leavers.has(place) ? withoutGap(months, history, rounds) : months),
      )
    }
  }
  const claims = await settleClaims(
    act,
    [...arrears, ...(await withOrderedHolders(act, lines.flat(), entries))],
    {
      entries,
      months: asked.reportsOf ?? [],
    },
  )
  const periods = Map.groupBy(claims, (one) => `${placeOf(one)} ${firstMonthOf(one)}`)
  const arrivals = await findArrivals(act, kode_kabkota, entries)
  return [...periods.values()].flatMap(([first, ...more]) => {
    if (!first) return []
    const own: [Claim, ...Claim[]] = [first, ...more]
    if (!asked.withEmptied && own.every(isEmptied)) return []
    const place = placeOf(first)
    const history = histories.get(place) ?? []
    const isDue = asked.moversDue?.get(firstMonthOf(first))?.get(first.tempat_id)
    return sumClaims(own, history, isDue ?? guessDue(own, history, arrivals.get(place)))
  })
}

/** A period that corrections have emptied is neither open nor paid. The family must read of one that officers have emptied. */
function isEmptied({ deduction, owed, shares, decision }: Claim): boolean {
  return deduction > 0 && owed === 0 && shares.length === 0 && decision?.nilai !== 0
}

function firstMonthOf({ program, periode }: Claim): string {
  return listPeriod(program, periode)[0] ?? periode
}

/** The undecided months before the list that ends a mover's place are her new regency's to owe. */
function withoutGap(
  months: readonly string[],
  history: readonly Entry[],
  rounds: readonly Round[],
): string[] {
  return months.filter((month) => {
    const next = history.find(({ periode }) => periode >= month)
    if (next?.sebab !== 'pindah' || rounds.find(({ urutan }) => urutan === next.urutan)?.tercatat) return true
    return rounds.some(({ periode }) => periode >= month && periode < next.periode)
  })
}

/** By place. An officer's session can't read the old regency's ledger. */
async function findArrivals(
  { tx }: Act,
  kode_kabkota: string,
  entries: readonly Entry[],
): Promise<Map<string, ArrivedPlace[]>> {
  const ids = entries.flatMap(({ sebab, tempat_id }) => (sebab === 'datang' ? tempat_id : []))
  if (ids.length === 0) return new Map()
  const rows = await findArrivedPlaces({ tx }, kode_kabkota, ids)
  return Map.groupBy(rows, placeOf)
}

type Line = Omit<Priced, 'owed'>

function placeOf({ program, tempat_id }: Pick<Entry, 'program' | 'tempat_id'>): string {
  return `${program} ${tempat_id}`
}

/** What a place's own lines pay, month by month. Any list of a quarter or year that has the place pays all of it. */
function listLines(
  act: Act,
  history: readonly Entry[],
  arrears: readonly StoredArrear[],
  months: readonly string[],
): Line[] {
  const whole = arrears.filter((one) => !one.tambahan)
  const missed = whole.filter(({ sebab }) => sebab !== 'gagal')
  // any other arrear waits for its period's lists, and lapses if one of them pays it
  const apart = whole.filter(
    ({ sebab, keluar }) => ['gagal', 'ulang'].includes(sebab) || (keluar && keluar.lewat !== 'dibayar'),
  )
  const lines = new Map<string, Line>()
  for (const month of months.filter((one) => missed.every(({ periode }) => periode !== one))) {
    const entry = !lines.has(month) && entryIn(history, month)
    if (!entry) continue
    const period = listPeriod(entry.program, month)
    const nilai = entry.nilai_enc && Math.floor(pricePeriod(act, history, period) ?? 0)
    for (const periode of period)
      if (!lines.has(periode)) lines.set(periode, createLine(act, entry, periode, nilai))
  }
  return [...lines.values()].filter((line) => apart.every(({ periode }) => periode !== line.periode))
}

function createLine({ now }: Act, entry: Entry, periode: string, nilai: number | null): Line {
  return {
    susulan_id: '',
    tempat_id: entry.tempat_id,
    keluarga_id: entry.keluarga_id,
    individu_id: entry.individu_id,
    dasar_id: '',
    tanda: '',
    waktu: now,
    program: entry.program,
    periode,
    sebab: 'gagal',
    tambahan: false,
    nilai,
    kode_desa: entry.kode_desa,
    kode_kabkota: entry.kode_kabkota,
    keluar: null,
    isLine: true,
  }
}

/** Within a place's period, what was paid too much for one claim makes up for another. Never between places or periods. */
function sumClaims(
  claims: [Claim, ...Claim[]],
  history: readonly Entry[],
  isDueHere: boolean | null,
): Balance {
  const [{ program, periode }] = claims
  const lined = claims.filter((one) => one.isLine).map((one) => one.periode)
  const due = claims.filter((one) =>
    one.isLine ? isDueHere !== false : one.tambahan || !lined.includes(one.periode),
  )
  // top-ups that have gone out may add up to more than two officers have set since
  const decided = isDueHere ? (claims[0].decision?.nilai ?? null) : null
  const isKnown = due.every((one) => one.owed !== null) && isDueHere !== null
  // a part that is issued again is no new debt
  const owed = decided ?? sumBy(due, (one) => (one.tambahan && one.sebab === 'gagal' ? 0 : (one.owed ?? 0)))
  const paid = sumBy(claims, (one) => one.paid + one.surplus + one.refunded)
  const returned = sumBy(claims, (one) => one.returned + one.refunded)
  const moved = sumBy(due, (one) => (one.keluar?.lewat === 'pindah' && one.owed) || 0)
  const writeOff = sumWriteOffs(due, isKnown ? owed - paid + returned - moved : Infinity)
  const cancelled = moved + (writeOff?.jumlah ?? 0)
  const rest = owed - paid + returned - cancelled
  return {
    program,
    months: [...new Set(claims.map((one) => one.periode))].toSorted(),
    claims,
    isBrought:
      claims.some(({ sebab }) => sebab === 'pindah' || sebab === 'dibawa') ||
      history.some((one) => one.sebab === 'datang' && one.periode > periode),
    isDueHere,
    owed: isKnown ? owed : null,
    excess: isKnown ? Math.max(-rest, 0) : 0,
    paid,
    returned,
    outstanding: isKnown ? Math.max(rest, 0) : null,
    cancelled,
    writeOff,
  }
}

/** `unpaid`: of the whole period, in which one claim's surplus may have paid another. */
function sumWriteOffs(claims: readonly Claim[], unpaid: number): WriteOff | undefined {
  const own = claims.flatMap(({ writeOff }) => writeOff ?? [])
  const cause = own.find(({ answer }) => answer) ?? own[0]
  if (!cause) return undefined
  const paidSince = sumBy(own, (one) => one.paidSince)
  const jumlah = Math.min(
    sumBy(own, (one) => one.jumlah),
    Math.max(unpaid, 0) + paidSince,
  )
  if (jumlah === 0 && unpaid < Infinity) return undefined
  const isUnreturned = own.some((one) => one.isUnreturned)
  return { waktu: cause.waktu, answer: cause.answer, jumlah, paidSince, isUnreturned }
}

/** Are a period's own lines this regency's to pay, as far as its ledger tells? Null: it can't tell. */
function guessDue(
  claims: [Claim, ...Claim[]],
  history: readonly Entry[],
  arrivals: readonly ArrivedPlace[] = [],
): boolean | null {
  return mayBeNewRegencys(claims, history) ? null : !isOldRegencys(claims, history, arrivals)
}

/** A period belongs to the regency whose list had it first. A report here shows that this one's list has paid it after all. */
function isOldRegencys(
  claims: [Claim, ...Claim[]],
  history: readonly Entry[],
  arrivals: readonly ArrivedPlace[],
): boolean {
  if (arrivals.length === 0 || claims.some(isReported)) return false
  const period = listPeriod(claims[0].program, claims[0].periode)
  const first = period.find((month) => entryIn(history, month)) ?? ''
  return arrivals.some(({ terakhir }) => period.includes(terakhir) && terakhir < first)
}

/** A mover's new regency pays her quarter or year if no download here had it, and this session can read neither's downloads. */
function mayBeNewRegencys(claims: [Claim, ...Claim[]], history: readonly Entry[]): boolean {
  if (claims.some((one) => isReported(one) || (!one.isLine && !one.tambahan))) return false
  const period = listPeriod(claims[0].program, claims[0].periode)
  const last = period.at(-1) ?? ''
  return history.some(
    ({ sebab, periode }) => sebab === 'pindah' && periode > (period[0] ?? '') && periode <= last,
  )
}

function isReported({ tambahan, paid, surplus, failure }: Claim): boolean {
  return !tambahan && (paid > 0 || surplus > 0 || failure !== undefined)
}
