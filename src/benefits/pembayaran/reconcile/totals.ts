import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import type { Period } from './book.ts'
import {
  ABOUT_ROUND,
  type Amounts,
  COMPLAINTS,
  type Finding,
  type FindingKind,
  isAmong,
  isRepeat,
  type Line,
  type LineState,
  type Owner,
  type Sender,
} from './line.ts'
import { isMisdirected, sumMisdirected } from './settle-place.ts'
import { meansFailed } from '../meaning/meaning.ts'

/** The sum of a period's lines. */
export interface Totals extends Amounts {
  /** Lines that are owed something. */
  places: number
  /** Of those, how many have an unknown amount, and how many no round has. */
  unknown: number
  expected: number
  states: Partial<Record<LineState, number>>
  /** Of the lines in the state `belum`, how many no list has carried. */
  unordered: number
  /** Rupiah that are outstanding and with no payer, and how many lines add an unknown amount to that. */
  unsent: number
  unpriced: number
  /** Lines that were written off while their money was with a payer, who has not reported it back, and their known rupiah. */
  unreturnedLines?: number
  unreturned?: number
  /** Rupiah that lie in other accounts than were ordered, if any. They are in none of the amounts. */
  misdirected?: number
  /** Who has to hand lines over, with the earliest deadline as an ISO time. */
  handover?: Partial<Record<Sender, string>>
  /** All of those lines belong on the head's own list. */
  isHandoverSealed?: boolean
  /** By owner, a local programme's lines that are answered for and still unpaid, with the earliest deadline. */
  carried?: Partial<Record<Owner, { count: number; due: string }>>
  /** By how much reports, corrections and reversals have changed `paid` since the period was closed. */
  adjusted: number
  /** Findings that wait. */
  open: OpenFindings[]
  /** How many two officers have decided. */
  resolved: number
  closed: string | null
}

/** Those of one kind and owner. */
export interface OpenFindings {
  jenis: FindingKind
  owner: Owner
  count: number
  /** How many of them are work for a `Sender` instead. */
  toHandOver?: number
  /** Of those whose amount is known. */
  rupiah: number
  /** The earliest, as an ISO time. Null: they raise no work. */
  due: string | null
  /** The first few, by which their lines are found again. */
  holders: string[]
  /** Whom those are about, and when each is due. Missing in an earlier release's totals. */
  tasks?: (Pick<Line, 'individu_id' | 'keluarga_id'> & { due: string | null })[]
}

/** A row of `rekonsiliasi`. */
export interface StoredTotals extends Totals {
  program: string
  periode: string
  kode_desa: string | null
  kode_kabkota: string
  /** When it was counted. */
  waktu: Date
}

/** A page lists so many of a kind. The year's account has all. */
export const HOLDERS_KEPT = 200

export const AMOUNTS = ['owed', 'paid', 'excess', 'outstanding', 'cancelled', 'returned'] as const

export function createTotals({ closed }: Pick<Period, 'closed'>): Totals {
  return {
    owed: 0,
    paid: 0,
    excess: 0,
    outstanding: 0,
    cancelled: 0,
    returned: 0,
    places: 0,
    unknown: 0,
    expected: 0,
    states: {},
    unordered: 0,
    unsent: 0,
    unpriced: 0,
    adjusted: 0,
    open: [],
    resolved: 0,
    closed: closed?.toISOString() ?? null,
  }
}

export function addAmounts(totals: Totals, line: Line): void {
  for (const name of AMOUNTS) totals[name] += line[name]
  totals.states[line.state] = (totals.states[line.state] ?? 0) + 1
  if (line.state !== 'tanpa_hak') totals.places += 1
  if (line.isUnknown) totals.unknown += 1
  if (line.source === 'tercatat') totals.expected += 1
  if (line.isUnordered) totals.unordered += 1
  if (line.unsent === null) totals.unpriced += 1
  else totals.unsent += line.unsent
  if (line.reports.some(isMisdirected))
    totals.misdirected = (totals.misdirected ?? 0) + sumMisdirected(line.reports)
  if (line.writeOff?.isUnreturned) {
    totals.unreturnedLines = (totals.unreturnedLines ?? 0) + 1
    totals.unreturned = (totals.unreturned ?? 0) + line.writeOff.jumlah
  }
  if (totals.closed === null) return
  const closed = new Date(totals.closed)
  const later = line.reports.filter(({ of }) => of.waktu > closed)
  if (later.length === 0) return
  let before = 0
  for (const { of, jumlah } of line.reports.filter((one) => !later.includes(one)))
    if (of.keadaan === 'dibayar') before += jumlah ?? 0
    else if (of.keadaan === 'dikembalikan') before = Math.max(before - (jumlah ?? before), 0)
    else if (meansFailed(of) && (jumlah ?? before) >= before) before = 0
  totals.adjusted += line.paid - before
}

export function addFindings(totals: Totals, line: Line): void {
  const { findings, holder_id, individu_id } = line
  const keluarga_id = line.segel === 0 ? line.keluarga_id : null
  if (line.handover) addHandover(totals, line.handover, line.segel === 2)
  if (line.carried) addCarried(totals, line.carried)
  for (const finding of findings) {
    const { jenis, owner, jumlah, due, putusan } = finding
    const isNew = countsAnew(totals, finding)
    if (putusan) {
      if (isNew && !isRepeat({ putusan })) totals.resolved += 1
      continue
    }
    let same = totals.open.find((one) => one.jenis === jenis && one.owner === owner)
    if (!same) totals.open.push((same = { jenis, owner, count: 0, rupiah: 0, due: null, holders: [] }))
    if (isNew) same.count += 1
    if (line.handover && jenis === 'tanpa_kabar') same.toHandOver = (same.toHandOver ?? 0) + 1
    if (due && (same.due === null || due.getTime() < Date.parse(same.due))) same.due = due.toISOString()
    // the whole case team reads this row, and an id or an amount would tell it who has complained
    if (isAmong(COMPLAINTS, jenis)) continue
    same.rupiah += jumlah ?? 0
    if (same.holders.length >= HOLDERS_KEPT) continue
    same.holders.push(holder_id)
    same.tasks ??= []
    same.tasks.push({ individu_id, keluarga_id, due: due?.toISOString() ?? null })
  }
}

const roundFindings = new WeakMap<Totals, Set<string>>()

/** False for a round's finding that another line has brought already. */
function countsAnew(totals: Totals, { jenis, temuan_id, putusan }: Finding): boolean {
  if (!isAmong(ABOUT_ROUND, jenis)) return true
  const counted = roundFindings.get(totals) ?? new Set<string>()
  const before = counted.size
  roundFindings.set(totals, counted.add(`${temuan_id} ${putusan === null}`))
  return counted.size > before
}

function addHandover(totals: Totals, { owner, due }: NonNullable<Line['handover']>, isSealed: boolean): void {
  totals.isHandoverSealed = isSealed && (totals.isHandoverSealed ?? true)
  totals.handover ??= {}
  const earliest = totals.handover[owner]
  if (!earliest || due.getTime() < Date.parse(earliest)) totals.handover[owner] = due.toISOString()
}

function addCarried(totals: Totals, { owner, due }: NonNullable<Line['carried']>): void {
  totals.carried ??= {}
  const own = (totals.carried[owner] ??= { count: 0, due: due.toISOString() })
  own.count += 1
  if (due.getTime() < Date.parse(own.due)) own.due = due.toISOString()
}

/** The stored totals that this session may read, by programme and period. `which`: a condition on `rekonsiliasi`. */
export async function readTotals({ tx, actor }: Act, which: RawBuilder<unknown>): Promise<StoredTotals[]> {
  const { rows } = await sql<Omit<StoredTotals, keyof Totals> & { isi: Totals }>`
    select program, periode, kode_desa, kode_kabkota, waktu, isi from rekonsiliasi
    where lengkap = ${seesProtected(actor)} and ${which} order by program, periode, kode_kabkota`.execute(tx)
  return rows.map(({ isi, ...row }) => ({ ...row, ...isi }))
}
