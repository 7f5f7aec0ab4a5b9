import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { type Anggaran, listRounds } from '../../core/kepesertaan/anggaran.ts'
import { listLines, type Nama, type SignedLine } from '../../core/kepesertaan/keputusan.ts'
import { openPayees, type Payee } from '../../core/kepesertaan/open-payees.ts'
import { findGuardians } from '../../core/kepesertaan/payee/guardians.ts'
import { findKuasaOrAsked } from '../../core/kepesertaan/payee/asked-delivery.ts'
import type { Kuasa } from '../../core/kepesertaan/payee/kuasa.ts'
import { findUnpayable, type Unpayable } from '../../core/kepesertaan/payee/unpayable.ts'
import {
  awaitsAnswer,
  BATCH,
  findCarryingRounds,
  type FindingKind,
  findPaidHolders,
  isAmong,
  type Keluar,
  type Line,
  openBook,
  reconcile,
  schemeOf,
  SHORTFALLS,
  withoutWriteOff,
} from '../pembayaran/public.ts'
import { divideLine, findEventHandOuts, type HandOutName, keyOfHandOut } from './divide-lines.ts'
import { findFailure } from './keluar-store.ts'
import { isOwner, isServing, type State } from './own-anggaran.ts'
import { findSecondPlaces } from './second-places.ts'
import { findSentLines } from './sent-lines.ts'

export type Standing =
  | 'due' // the next file or sheet carries it
  | 'out' // it has gone out, and no report says that the money is back
  | 'back' // it failed or was not collected, and two officers have not said to pay it again
  | 'settled' // paid or written off

/** A signed line of an opened round, as it stands today. */
export interface Payable extends Place {
  line: Line
  keluar: readonly Keluar[]
  standing: Standing
  /** Two officers have said that it is still to be paid. */
  isCarried: boolean
  /** Rupiah to hand over. */
  jumlah: number
  lewat: Anggaran['lewat']
  /** The failure by which it is due again. */
  laporan_id: string | null
  /** Of a transfer that has gone out: with the account to which it was ordered. */
  payee: Payee
  /** The decree's row that has a transfer's account. */
  rekening_id: string | null
  /** False also when a release without orders sent it last. */
  hasOrder: boolean
  kuasa: Kuasa | undefined
  /** `ganda`: another place of this round pays the same person. */
  withheld: Unpayable | 'ganda' | 'tanpa_perintah' | null
  /** Unplanned aid has one of these lines for each hand-out. `whole` is then the month's, which has the order. */
  handOut?: HandOutName
  whole?: Payable
}

interface Place {
  tahap: number
  periode: string
  holder_id: string
  signed: SignedLine
}

export interface Asked {
  /** This round, with what is carried forward from earlier ones. Null: only what any round carries forward. */
  tahap: number | null
  /** The first of the rounds up to `tahap` that are paid at once. */
  dari?: number | undefined
  /** The head's own list: sealed people, and in a village's programme also who has left the village. */
  isApart: boolean
  kode_desa?: string | undefined
  /** Only their lines. */
  payees?: ReadonlySet<string>
  /** Only this hand-out of unplanned aid, by `keyOfHandOut`. */
  pembagian?: string | undefined
}

export interface Payout {
  /** By village and name. */
  lines: Payable[]
  /** How many unpaid places of the rounds this list can't name. A regency's sealed people are not among them. */
  unnamed: number
}

export function mayPay(act: Pick<Act, 'actor'>, anggaran: Anggaran, isApart: boolean): boolean {
  return isApart ? act.actor.peran === 'kepala_opd' && isServing(act, anggaran) : isOwner(act, anggaran)
}

/** The number of the opened round that has this month. */
export function findOpened({ anggaran, opened }: State, month: string): number | undefined {
  const rounds = listRounds(anggaran)
  const at = rounds.findIndex((months) => months.includes(month))
  return opened.some(({ periode }) => periode === rounds[at]?.[0]) ? at + 1 : undefined
}

/** Whether a list has this round whole, and not only what it carries forward. */
export function isAsked({ tahap, dari }: Pick<Asked, 'tahap' | 'dari'>, nomor: number): boolean {
  return tahap !== null && nomor <= tahap && nomor >= (dari ?? tahap)
}

export function isDue({ standing, withheld }: Payable): boolean {
  return standing === 'due' && withheld === null
}

/** A village's own list keeps a mover's line once it is paid, but only the head's list may change it. */
export function mayTick({ payee }: Pick<Payable, 'payee'>, isApart: boolean): boolean {
  return isApart || !payee.hasMoved
}

/** For who `mayPay`. Writes no audit entry. */
export async function readPayout(act: Act, state: State, asked: Asked): Promise<Payout> {
  const { anggaran } = state
  const all = await listPlaces(act, state, asked)
  const apart = await findApart(act, anggaran, all)
  const isListed = ({ signed }: Place): boolean => apart.has(signed.individu_id) === asked.isApart
  const places = anggaran.kode_desa && !asked.isApart ? all : all.filter(isListed)
  if (places.length === 0) return { lines: [], unnamed: 0 }
  const periods = [...new Set(places.map(({ periode }) => periode))]
  const holders = [...new Set(places.map(({ holder_id }) => holder_id))]
  const lineOf = await findLines(act, anggaran, periods, holders)
  const sentOf = await findSentLines(act, state, places)
  const rowOf = findNewestRows(state)
  const listed = places.filter(isListed).map(({ signed }) => rowOf(signed))
  const ordered = places.filter(isListed).flatMap((place) => sentOf(place).account ?? [])
  const payees = await openPayees(
    act,
    anggaran,
    [...new Set([...places.map(({ signed }) => rowOf(signed)), ...ordered])],
    asked.isApart ? [...apart] : [],
  )
  const { kuasa, withheld } = await findHandovers(act, anggaran, listed, asked.isApart)
  const second = new Map<number, Set<string>>()
  for (const tahap of new Set(places.map((one) => one.tahap)))
    second.set(tahap, await findSecondPlaces(act, state, tahap))
  const lines: Payable[] = []
  const unnamed = new Set<string>()
  for (const place of places) {
    const { tahap, periode, holder_id, signed } = place
    const line = lineOf(periode, holder_id)
    const payee = selectPayee(payees.get(rowOf(signed).nama_id), line, asked)
    if (line && !payee && isAsked(asked, tahap) && line.outstanding > 0) unnamed.add(holder_id)
    if (!line || !payee || (!isAsked(asked, tahap) && !isCarried(line, SHORTFALLS))) continue
    const { account, ...sent } = sentOf(place)
    const known = { ...place, ...sent, line, payee }
    const judged = judgeLine(anggaran, known)
    const isSecond = judged.standing === 'due' && second.get(tahap)?.has(holder_id)
    const { nama_id } = (judged.standing !== 'due' && account) || rowOf(signed)
    const reason = isSecond ? 'ganda' : (withheld.get(signed.individu_id) ?? null)
    lines.push({
      ...known,
      ...judged,
      payee: payees.get(nama_id) ?? payee,
      rekening_id: judged.lewat === 'bank' ? nama_id : null,
      isCarried: isCarried(line, SHORTFALLS),
      kuasa: kuasa.get(signed.individu_id),
      withheld: awaitsAnswer(line) ? 'tanpa_perintah' : reason,
    })
  }
  const keyOf = ({ signed, payee, periode }: Payable): string =>
    `${anggaran.kode_desa ?? signed.kode_desa} ${payee.shown.nama_lengkap} ${signed.individu_id} ${periode}`
  const { compare } = new Intl.Collator('id')
  lines.sort((a, b) => compare(keyOf(a), keyOf(b)))
  return {
    unnamed: unnamed.size,
    lines: anggaran.mendadak ? await listHandOuts(act, state, asked, lines) : lines,
  }
}

/** What is still owed to a mover is on the head's list alone. */
function selectPayee(
  payee: Payee | undefined,
  line: Line | undefined,
  { isApart }: Asked,
): Payee | undefined {
  const isPaid = line !== undefined && line.paid > 0 && line.outstanding === 0
  return payee && (isPaid || mayTick({ payee }, isApart)) ? payee : undefined
}

async function listHandOuts(
  act: Act,
  state: State,
  asked: Asked,
  lines: readonly Payable[],
): Promise<Payable[]> {
  const { anggaran, signed } = state
  const events = await findEventHandOuts(act, anggaran)
  const rows = new Map(signed.flatMap(({ names }) => names).map((one) => [one.nama_id, one]))
  return lines
    .flatMap((whole) =>
      divideLine(whole, rows, events).map((part): Payable => {
        const one = { ...whole, ...part, whole }
        return { ...one, ...judgeLine(anggaran, one), isCarried: isCarried(part.line, SHORTFALLS) }
      }),
    )
    .filter((one) => isAsked(asked, one.tahap) || one.isCarried)
    .filter(({ handOut }) => !asked.pembagian || asked.pembagian === keyOfHandOut(handOut))
}

/** The round's places, and those of other rounds that may be carried forward. */
async function listPlaces(act: Act, state: State, asked: Asked): Promise<Place[]> {
  const { tahap, kode_desa, payees } = asked
  const { anggaran, signed } = state
  const carrying = await withScope(act, SCOPE.reconciliation, () => findCarryingRounds(act, anggaran))
  const places: Place[][] = []
  for (const [at, [periode = '']] of listRounds(anggaran)
    .slice(0, tahap ?? undefined)
    .entries()) {
    const isWhole = isAsked(asked, at + 1)
    if (!isWhole && carrying.every((one) => one.periode !== periode)) continue
    const paid = isWhole ? new Set() : await findPaidHolders(act, anggaran, periode)
    places.push(
      [...listLines(anggaran, signed, at + 1)]
        .filter(
          ([holder_id, line]) => !paid.has(holder_id) && line.kode_desa === (kode_desa ?? line.kode_desa),
        )
        .filter(([, line]) => payees?.has(line.individu_id) ?? true)
        .map(([holder_id, line]) => ({ tahap: at + 1, periode, holder_id, signed: line })),
    )
  }
  return places.flat()
}

/** The head pays a village's movers too, or a payment would tell the village who hides. */
async function findApart(
  act: Act,
  { kode_kabkota, kode_desa }: Anggaran,
  places: readonly Place[],
): Promise<Set<string>> {
  if (places.length === 0) return new Set()
  const hasLeft = kode_desa === null ? sql`false` : sql`kode_desa <> ${kode_desa} or status_hidup = 'pindah'`
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<{ individu_id: string }>`select individu_id from individu
      where kode_kabkota = ${kode_kabkota} and individu_id = any (${places.map(({ signed }) => signed.individu_id)}::uuid[])
        and (protection_level <> 'biasa' or ${hasLeft})`.execute(act.tx),
  )
  return new Set(rows.map(({ individu_id }) => individu_id))
}

async function findLines(
  act: Act,
  anggaran: Anggaran,
  periods: readonly string[],
  holders: readonly string[],
): Promise<(periode: string, holder_id: string) => Line | undefined> {
  const book = await openBook(act, schemeOf(anggaran), periods)
  const lines = new Map<string, Line>()
  for (let at = 0; at < holders.length; at += BATCH)
    for (const line of await reconcile(act, book, holders.slice(at, at + BATCH)))
      if (line.source === 'ledger') lines.set(`${line.periode} ${line.holder_id}`, withoutWriteOff(line))
  return (periode, holder_id) => lines.get(`${periode} ${holder_id}`)
}

/** A new transfer goes to the account that the newest decree gives its payee, whichever round it is for. */
function findNewestRows({ anggaran, signed }: State): (line: SignedLine) => Nama {
  const rows = anggaran.lewat === 'bank' ? signed.flatMap(({ names }) => names) : []
  const newest = new Map(rows.filter((one) => one.rekening_enc).map((one) => [one.individu_id, one]))
  return (line) => newest.get(line.individu_id) ?? line
}

async function findHandovers(
  act: Act,
  { kode_kabkota }: Anggaran,
  names: readonly Nama[],
  isApart: boolean,
): Promise<{ kuasa: Map<string, Kuasa>; withheld: Map<string, Unpayable> }> {
  const people = { kode_kabkota, individuIds: [...new Set(names.map((one) => one.individu_id))] }
  return withScope(act, SCOPE.handovers(isApart), async () => {
    const guardians = await findGuardians(act, people)
    const kuasa = await findKuasaOrAsked(act, people)
    for (const [id, guardian] of guardians) if (guardian) kuasa.set(id, guardian)
    return { kuasa, withheld: await findUnpayable(act, { ...people, guardians }) }
  })
}

function isCarried({ findings }: Line, kinds: readonly FindingKind[]): boolean {
  return findings.some(({ jenis, putusan }) => isAmong(kinds, jenis) && putusan?.hasil === 'dibawa')
}

type Judged = Pick<Payable, 'standing' | 'jumlah' | 'lewat' | 'laporan_id'>

function judgeLine(
  anggaran: Anggaran,
  { line, signed, payee, keluar }: Pick<Payable, 'line' | 'signed' | 'payee' | 'keluar'>,
): Judged {
  const last = keluar.at(-1)
  // a bank's report names a payee by NIK
  const lewat = anggaran.lewat === 'bank' && payee.rekening && payee.fakta.nik ? 'bank' : 'tunai'
  const due = { standing: 'due', jumlah: line.outstanding, lewat, laporan_id: null } as const
  const gone = { ...due, lewat: last?.lewat ?? lewat }
  if (line.outstanding === 0) return { ...gone, standing: 'settled' }
  const failure = findFailure(line, keluar, gone.lewat)
  if (failure)
    return isCarried(line, ['gagal', 'tidak_dipakai', 'kurang'])
      ? { ...due, laporan_id: failure.ids[0] ?? null }
      : { ...gone, standing: 'back' }
  if (!last) return line.reports.length === 0 || anggaran.mendadak ? due : { ...gone, standing: 'out' }
  if (last.lewat === 'bank' || last.nama_id === signed.nama_id) return { ...gone, standing: 'out' }
  // two officers have amended cash that was not handed over
  return due
}
