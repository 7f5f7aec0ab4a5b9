import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../../platform/db/statements/by-ids.ts'
import { withPlan } from '../../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { pace } from '../../../../platform/lib/memory/pace.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import type { Recipient, Whose } from '../../payees/find-recipients.ts'
import { BUT_ZERO, type KodeKeadaan } from '../../keadaan.ts'
import type { PaymentRow } from '../read/read-payments.ts'
import { groupSame, type StoredReport } from '../stored-reports.ts'
import { isFillerDay } from '../filler-days.ts'
import type { Sending } from '../sending.ts'
import { type Group, type Index, type Said, type Search, Shelf, type Stored } from './shelf.ts'
import { openTexts } from '../../../../core/kepesertaan/payment-texts.ts'
import { isDeniedSql } from '../../../../core/kepesertaan/denied-reports.ts'
import { dateOf } from '../../../../core/periode/wib.ts'

/** A row, and whom it is about. */
export interface Report {
  row: PaymentRow
  one: Recipient
  whose: Whose
  /** Whose aid it would be if no protected record had the NIK. */
  apparent: Whose | null
  /** It has another name, or its sender does not serve the person. It is not stored, but may repeat what is. */
  doubt: 'nama' | 'asing' | null
  ditandai: StoredReport['ditandai']
  /** Of cash: a member of the family, or a name. */
  collector?: { individu_id: string } | { nama: string } | undefined
  /** Of cash: the stored payment is wrong, even if it has this day and amount. */
  isReplacing?: boolean | undefined
  /** Of cash. A file's row always does. */
  needsOrder?: boolean
}

/** A report, with the person or family under whom it is stored. */
export interface Placed {
  report: Report
  holder_id: string
  /** Its id, unless another row has that. */
  plainId: string
  /** The person or family whom that id is made of. */
  apparentId: string
}

export interface Match<P extends Placed> {
  placed: P
  /** `detail`: known news with further columns. `mark`: the same with a mark, of which the sender is not told. */
  fate: 'new' | 'detail' | 'mark' | 'known' | 'reversed' | 'doubted'
  pembayaran_id: string
  ulangan: number
  /** The rows of the stored report that it may be a correction of. */
  rival: readonly Stored[]
  /** It gives the rival its day, or shows that it went to another account, and replaces it without being asked. */
  isOverriding?: true
}

/** Two such rows of one file are two sums of money. Any other status says nothing new the second time. */
const REPEATABLE: readonly KodeKeadaan[] = ['dibayar', 'dikembalikan']

/** The same news about the same person or family has the same id. */
export function idOf({ keystore }: Pick<Act, 'keystore'>, pemilik_id: string, said: Said): string {
  const words = ownWordsOf(said)
  if (said.keadaan === 'dibayar' || words === null) return unkeyedIdOf(pemilik_id, said)
  // a copy of the database must not confirm a guess at why somebody was not paid
  const keyed = keystore.blindIndex('berkas', words).toString('hex')
  return unkeyedIdOf(pemilik_id, { ...said, kata_pengirim: keyed })
}

/** Earlier releases gave every row this id. */
export function unkeyedIdOf(pemilik_id: string, said: Said): string {
  const { program, periode, keadaan, tanggal, jumlah, lewat } = said
  const content = [
    pemilik_id,
    program,
    periode,
    keadaan,
    tanggal,
    jumlah,
    lewat,
    ...(said.kata_pengirim === null ? [] : [ownWordsOf(said)]),
    // a row without these keeps the id that it had before they existed
    ...((said.jatuh_tempo ?? said.jumlah_bulan) === null ? [] : [said.jatuh_tempo, said.jumlah_bulan]),
  ]
  return uuidFrom('pembayaran', ...content.map((part) => String(part ?? '')))
}

/** Earlier releases stored a status beside Rp0 without our addition, and it is the same news. */
function ownWordsOf({ kata_pengirim }: Said): string | null {
  return kata_pengirim?.replace(BUT_ZERO, '') ?? null
}

/** The stored rows of a batch's holders. New ones join them as they are matched. */
interface Pool extends Pick<Act, 'keystore'> {
  sending: Sending
  held: Map<string, Held>
  /** Whom `held` has anything about. In a period's first file, hardly any row meets one of them. */
  holders: Set<string | null>
  ids: Set<string>
  mayCorrect: boolean
}

/** What is stored about one holder, programme and period. */
interface Held {
  counted: Stored[]
  /** This file's rows that were reversed or replaced. */
  undone: Stored[]
  /** By whom the sender seems to speak of; '' for all rows. */
  views: Map<string, View>
  /** By kind of row, the `ulangan` below which none is free. */
  numbered: Map<string, number>
}

interface View {
  shelf: Shelf
  /** By their news and by their ids. */
  undone: Map<string, Stored>
  isSeen(stored: Stored): boolean
}

/**
 * Sets the reports of one regency against what is stored. Each stored payment is repeated or replaced by one row at most.
 * A row for which no `ulangan` is left has no match.
 */
export async function matchStored<P extends Placed>(
  act: Act,
  kode_kabkota: string,
  all: readonly P[],
  sending: Sending,
): Promise<Match<P>[]> {
  const stored = await findStored(act, kode_kabkota, all)
  const pool: Pool = {
    keystore: act.keystore,
    sending,
    held: new Map(),
    holders: new Set(),
    ids: new Set(stored.map(({ pembayaran_id }) => pembayaran_id)),
    mayCorrect: !act.actor.isUnconfirmed,
  }
  for (const one of stored) {
    if (one.berlaku) openHeld(pool, one).counted.push(one)
    else if (sending.sameFiles.has(one.berkas_id)) openHeld(pool, one).undone.push(one)
  }
  reuseStoredDays(all, stored, sending)
  const matches = new Map<P, Match<P> | null>()
  // who repeats a row in every column has the first claim to it
  for (const isExact of stored.length > 0 ? [true, false] : [])
    for (const placed of all) {
      await pace()
      const match = matches.has(placed) ? null : matchKnown(pool, placed, isExact)
      if (match) matches.set(placed, match)
    }
  for (const placed of all.filter((one) => !matches.has(one)).toSorted(byDay)) {
    await pace()
    matches.set(placed, matchKnown(pool, placed, false) ?? matchNew(pool, placed))
  }
  return all.flatMap((placed) => matches.get(placed) ?? [])
}

/** A payment without a day gets its list's, and a later list has another. So it takes the day under which it is stored. */
function reuseStoredDays(all: readonly Placed[], stored: readonly Stored[], { sameFiles }: Sending): void {
  const days = new Map(
    stored
      .filter((old) => old.keadaan === 'dibayar' && (old.berlaku || sameFiles.has(old.berkas_id)))
      // an earlier release stored the placeholder itself
      .filter((old) => old.tanggal_ragu === 'kosong' || isFillerDay(old.tanggal))
      .map((old) => [`${keyOf(old.pemilik_id, old)} ${old.jumlah}`, old.tanggal]),
  )
  for (const { report, holder_id } of all) {
    const { row } = report
    if (row.tanggal_ragu === 'kosong')
      row.tanggal = days.get(`${keyOf(holder_id, row)} ${row.jumlah}`) ?? row.tanggal
  }
}

async function findStored(act: Act, kode_kabkota: string, all: readonly Placed[]): Promise<Stored[]> {
  const distinct = (pick: (placed: Placed) => string[]): string[] => {
    const values = new Set<string>()
    for (const placed of all) for (const value of pick(placed)) values.add(value)
    return [...values]
  }
  const people = distinct(({ report, holder_id }) => listHolders(report, holder_id, 'individu_id'))
  const families = distinct(({ report, holder_id }) => listHolders(report, holder_id, 'keluarga_id'))
  const of = (column: string, ids: readonly string[]): unknown =>
    byIdsSql('pembayaran', column, uuidArray(ids), kode_kabkota)
  const query = sql<Stored>`
    select p.pembayaran_id, coalesce(p.individu_id, p.keluarga_id) as pemilik_id, coalesce(d.digabung_ke, p.disebut_id) as disebut_id,
      p.program, p.periode, p.keadaan, p.kata_pengirim, p.tanggal, p.jumlah, p.lewat, p.jatuh_tempo, p.jumlah_bulan, p.berkas_id,
      p.kata_pengirim_enc, p.tanggal_ragu, p.baris, p.kiriman_id, p.mitra_id, p.ulangan, p.ditandai, p.berlaku,
      coalesce(p.putusan_susulan <> 'menunggu', false) or p.disangkal_pada is not null as "isDecided",
      p.disangkal_pada as "deniedAt", ${isDeniedSql('p')} as "isDenied"
    from (${of('individu_id', people)} union all ${of('keluarga_id', families)}) p
    left join (select individu_id, digabung_ke, kode_kabkota from individu where kode_kabkota = ${kode_kabkota}) d
      on d.individu_id = p.disebut_id and d.kode_kabkota = p.kode_kabkota
    where p.program = any (${distinct(({ report }) => [report.row.program])}::text[])
      and p.periode = any (${distinct(({ report }) => [report.row.periode])}::text[])
    order by p.waktu, p.ulangan, p.baris, p.pembayaran_id`
  return withScope(act, SCOPE.allReports, () =>
    withPlan(act, 'byKeys', async () => openTexts(act, 'pembayaran', (await query.execute(act.tx)).rows)),
  )
}

/** Sealing moves a family's reports to a person, and unsealing moves them back. */
function listHolders({ one, whose, apparent }: Report, holder_id: string, kind: keyof Whose): string[] {
  const own =
    kind === 'individu_id' ? [one.individu_id, holder_id === whose.keluarga_id ? null : holder_id] : []
  return [...own, whose[kind], apparent?.[kind]].filter((id) => typeof id === 'string')
}

function keyOf(holder_id: string, { program, periode }: Said): string {
  return `${holder_id} ${program} ${periode}`
}

function openHeld({ held, holders }: Pool, stored: Stored): Held {
  const key = keyOf(stored.pemilik_id, stored)
  const own: Held = held.get(key) ?? { counted: [], undone: [], views: new Map(), numbered: new Map() }
  held.set(key, own)
  holders.add(stored.pemilik_id)
  return own
}

/**
 * What is stored about a report's holder. Where the sender seems to speak of somebody else, a sealed person's rows count only if they
 * came the same way, so that no count or question tells of her.
 */
function listViews(pool: Pool, placed: Placed): View[] {
  const { row, one, whose } = placed.report
  const ids = [placed.holder_id, one.individu_id, whose.keluarga_id, seemingOf(placed)]
  if (!ids.some((id) => pool.holders.has(id))) return []
  return [...new Set(ids)].flatMap((id) => {
    const held = id && pool.held.get(keyOf(id, row))
    return held ? openView(pool, held, isOpen(placed, id) ? '' : seemingOf(placed)) : []
  })
}

function seemingOf({ report: { apparent }, holder_id }: Placed): string {
  return apparent?.individu_id ?? apparent?.keluarga_id ?? holder_id
}

function isOpen(placed: Placed, id: string): boolean {
  const { one } = placed.report
  return [placed.holder_id, id].includes(seemingOf(placed)) || (id === one.individu_id && !one.isSealed)
}

function openView(pool: Pool, { views, counted, undone }: Held, seeming: string): View {
  const known = views.get(seeming)
  if (known) return known
  const isSeen = (stored: Stored): boolean =>
    seeming === '' ||
    [idOf(pool, seeming, stored), unkeyedIdOf(seeming, stored)].some((id) =>
      [id, otherIdOf(id, stored)].includes(stored.pembayaran_id),
    )
  const keyed = undone
    .filter(isSeen)
    .flatMap((one) => [newsOf(one), one.pembayaran_id].map((key) => [key, one] as const))
  const view = { shelf: new Shelf(counted.filter(isSeen)), undone: new Map(keyed), isSeen }
  views.set(seeming, view)
  return view
}

function otherIdOf(id: string, { kiriman_id, baris }: Pick<Stored, 'kiriman_id' | 'baris'>): string {
  return uuidFrom(id, kiriman_id ?? '', String(baris))
}

function matchKnown<P extends Placed>(pool: Pool, placed: P, isExact: boolean): Match<P> | null {
  const { row, doubt, ditandai } = placed.report
  const shelves = listViews(pool, placed).map(({ shelf }) => shelf)
  if (shelves.length === 0) return null
  const isAgainst = row.keadaan !== 'dibayar' || placed.report.isReplacing
  if (pool.sending.isCash && isAgainst && findRival(pool, placed, shelves)) return null
  const hasColumns = (stored: Stored): boolean => hasSameColumns(stored, row)
  const same = shelves.flatMap((shelf) => findSame(pool, placed, shelf, isExact) ?? [])[0]?.rows
  const [first] = same ?? []
  if (!same || !first) return null
  if (first.deniedAt) return matchDenied(pool, placed, first, same)
  take(pool, same)
  const { pembayaran_id, ulangan } = first
  if (isRedirected(placed.report) && !same.some(isRedirected)) {
    const mayReplace = pool.mayCorrect && !same.some((old) => isForeign(pool, old))
    if (mayReplace)
      return { ...add(pool, placed, { fate: 'new', ulangan, rival: [...same] }), isOverriding: true }
    if (first.pemilik_id === placed.holder_id) return add(pool, placed, { fate: 'mark', ulangan, rival: [] })
  }
  // further columns would be a row that counts as paid
  if (same.some(isRedirected)) return { placed, fate: 'known', pembayaran_id, ulangan, rival: [] }
  // a remark and another mark don't stand in for each other
  const isMarked = (stored: Stored): boolean =>
    row.keterangan ? !!stored.kata_pengirim_enc : (stored.ditandai ?? 'keterangan') !== 'keterangan'
  const hasMark = ditandai === null || same.some(isMarked)
  // under another holder the further columns would be a second payment
  if (doubt || first.pemilik_id !== placed.holder_id || (same.some(hasColumns) && hasMark))
    return { placed, fate: 'known', pembayaran_id, ulangan, rival: [] }
  return add(pool, placed, { fate: same.some(hasColumns) ? 'mark' : 'detail', ulangan, rival: [] })
}

/**
 * A payer's files repeat old rows, and that must not undo a denial. So the row is a repayment (null) only in another file, and
 * with a date that is not before the denial. Further columns are not stored: they would count as paid.
 */
function matchDenied<P extends Placed>(
  pool: Pool,
  placed: P,
  first: Stored,
  same: readonly Stored[],
): Match<P> | null {
  const { row, one, doubt } = placed.report
  const { pembayaran_id, ulangan, deniedAt } = first
  const isCounted = [first.pemilik_id, placed.holder_id]
    .flatMap((id) => pool.held.get(keyOf(id, row))?.counted ?? [])
    .some((stored) => !stored.isDenied && saysSame(stored, placed))
  const isOpenAgain = !isCounted && !doubt
  const isResent = same.some(({ berkas_id }) => pool.sending.sameFiles.has(berkas_id))
  if (isOpenAgain && !isResent && deniedAt && row.tanggal >= dateOf(deniedAt)) return null
  take(pool, same)
  return {
    placed,
    fate: isOpenAgain && !one.isSealed ? 'reversed' : 'known',
    pembayaran_id,
    ulangan,
    rival: [],
  }
}

function isRedirected({ ditandai }: Pick<Stored, 'ditandai'>): boolean {
  return ditandai === 'rekening_lain'
}

/** One sender must not correct another account away, and what comes back from there says nothing of the payee's own money. */
function mayCorrectAccount(old: Stored, report: Report): boolean {
  if (isRedirected(old)) return isRedirected(report) && old.keadaan === report.row.keadaan
  return !isRedirected(report) || report.row.keadaan === 'dibayar'
}

function isForeign({ sending: { mitra_id } }: Pool, old: Stored): boolean {
  return old.isDecided || (mitra_id !== null && old.mitra_id !== mitra_id)
}

function hasSameColumns(a: Said, b: Said): boolean {
  return a.lewat === b.lewat && a.jatuh_tempo === b.jatuh_tempo && a.jumlah_bulan === b.jumlah_bulan
}

function newsOf(said: Said): string {
  return `${said.keadaan} ${said.tanggal} ${said.jumlah} ${ownWordsOf(said)}`
}

function columnsOf(said: Said): string {
  return `${said.lewat} ${said.jatuh_tempo} ${said.jumlah_bulan} ${newsOf(said)}`
}

const ANYBODY = '*'

/** An index by something that a row says, and by the member whom it names. */
function indexBy(keyOfRow: (said: Said) => string): Index {
  return { keysOf: (stored) => [ANYBODY, stored.disebut_id].map((id) => `${id} ${keyOfRow(stored)}`) }
}

/** The keys of such an index for rows that name this member or nobody. Null: whomever they name. */
function listKeys(key: string, individu_id: string | null): string[] {
  return (individu_id === null ? [ANYBODY] : [individu_id, null]).map((id) => `${id} ${key}`)
}

const BY_NEWS = indexBy(newsOf)
const BY_COLUMNS = indexBy(columnsOf)
const BY_NUMBER: Index = { keysOf: (stored) => [`${stored.ulangan} ${newsOf(stored)}`] }

/** The first stored report that a row repeats. */
function findSame(pool: Pool, placed: Placed, shelf: Shelf, isExact: boolean): Group | undefined {
  const { row, one } = placed.report
  const isOut = (rows: readonly Stored[]): boolean =>
    !isSamePayer(pool, row, rows) || (REPEATABLE.includes(row.keadaan) && isTaken(pool, rows))
  const isRepeated = (stored: Stored): boolean =>
    hasSameColumns(stored, row) &&
    isRedirected(stored) === isRedirected(placed.report) &&
    (stored.disebut_id ?? one.individu_id) === one.individu_id
  const fits = (rows: readonly Stored[]): boolean =>
    isSameMember(placed, rows) && (!isExact || rows.some(isRepeated))
  const keys = isExact
    ? listKeys(columnsOf(row), one.individu_id)
    : listKeys(newsOf(row), row.keadaan === 'dibayar' ? one.individu_id : null)
  const found = shelf.find({
    index: isExact ? BY_COLUMNS : BY_NEWS,
    keys,
    topic: row.lewat ?? '',
    isOut,
    fits,
  })
  const erased = listErased(shelf, placed).flatMap(({ group: { rows, at } }) =>
    groupSame(rows.filter((stored) => saysSame(stored, placed))).map((own) => ({ rows: own, at })),
  )
  return [...(found ? [found] : []), ...erased.filter(({ rows }) => !isOut(rows) && fits(rows))].toSorted(
    (a, b) => a.at - b.at,
  )[0]
}

/** The rows that say the same as this one in other words. */
function listErased(shelf: Shelf, placed: Placed): { row: Stored; group: Group }[] {
  const { row } = placed.report
  if (row.kata_pengirim === null) return []
  return listOwnIds(placed)
    .flatMap((id) => shelf.get(id) ?? [])
    .filter((one) => ownWordsOf(one.row) !== ownWordsOf(row) && saysSame(one.row, placed))
}

function listOwnIds({ report, plainId, apparentId }: Placed): string[] {
  return [plainId, unkeyedIdOf(apparentId, report.row)]
}

/** Erasure rewrites the sender's words, but not the id. */
function saysSame(stored: Stored, placed: Placed): boolean {
  const { row } = placed.report
  const isAlike =
    stored.keadaan === row.keadaan && stored.tanggal === row.tanggal && stored.jumlah === row.jumlah
  return (
    isAlike && (ownWordsOf(stored) === ownWordsOf(row) || listOwnIds(placed).includes(stored.pembayaran_id))
  )
}

/** Money that went through another payer is other money. */
function isSamePayer({ sending }: Pool, row: Said, rows: readonly Stored[]): boolean {
  return (
    isCompatible(rows, 'lewat', row.lewat) &&
    (row.keadaan !== 'dibayar' || isCompatible(rows, 'mitra_id', sending.mitra_id))
  )
}

/** So is money that went to another member of the family. */
function isSameMember({ report: { row, one } }: Placed, rows: readonly Stored[]): boolean {
  return row.keadaan !== 'dibayar' || isCompatible(rows, 'disebut_id', one.individu_id)
}

function isCompatible(
  rows: readonly Stored[],
  column: 'lewat' | 'disebut_id' | 'mitra_id',
  value: string | null,
): boolean {
  return (
    value === null ||
    rows.every((stored) => stored[column] === null) ||
    rows.some((stored) => stored[column] === value)
  )
}

function isTaken({ sending: { taken, kiriman_id } }: Pool, rows: readonly Stored[]): boolean {
  return rows.some((stored) => stored.kiriman_id === kiriman_id || taken.has(stored.pembayaran_id))
}

function take({ sending }: Pool, [first]: readonly Stored[]): void {
  if (first) sending.taken.add(first.pembayaran_id)
}

/** A failure comes before a payment of its day, which may then be the second attempt. */
function byDay({ report: { row: a } }: Placed, { report: { row: b } }: Placed): number {
  if (a.tanggal !== b.tanggal) return a.tanggal < b.tanggal ? -1 : 1
  return Number(a.keadaan === 'dibayar') - Number(b.keadaan === 'dibayar')
}

function matchNew<P extends Placed>(pool: Pool, placed: P): Match<P> | null {
  const { row, doubt } = placed.report
  const views = listViews(pool, placed)
  const unstored = { placed, pembayaran_id: placed.plainId, ulangan: 0, rival: [] }
  const isUndone = ({ undone }: View): boolean =>
    undone.size > 0 &&
    [newsOf(row), ...listOwnIds(placed)]
      .flatMap((key) => undone.get(key) ?? [])
      .some((one) => saysSame(one, placed))
  if (views.some(isUndone)) return { ...unstored, fate: 'reversed' }
  if (doubt) return { ...unstored, fate: 'doubted' }
  const ulangan = findUlangan(pool, placed)
  if (ulangan === null) return null
  const shelves = views.map(({ shelf }) => shelf)
  const rival = findRival(pool, placed, shelves) ?? []
  take(pool, rival)
  if (row.isImplied && !(rival.length > 0 && pool.sending.isCorrection))
    return { ...unstored, fate: 'doubted', rival }
  const match = add(pool, placed, { fate: 'new', ulangan, rival })
  const givesDay = (old: Stored): boolean =>
    old.tanggal_ragu === 'kosong' && row.keadaan === 'dibayar' && old.jumlah === row.jumlah
  return !row.tanggal_ragu && rival.some(givesDay) ? { ...match, isOverriding: true } : match
}

/** The column is a smallint: after 32,767 come its negative numbers. */
const ULANGAN_COUNT = 2 ** 16

/** The first number that no equal report of the holder has. Null when all are used. */
function findUlangan(pool: Pool, placed: Placed): number | null {
  const { holder_id, report } = placed
  const { row, one: named } = report
  const held = pool.held.get(keyOf(holder_id, row))
  if (!held) return 0
  const seeming = isOpen(placed, holder_id) ? '' : seemingOf(placed)
  const [all, seen] = [openView(pool, held, '').shelf, openView(pool, held, seeming).shelf]
  // what was hidden from the match is the same payment if it names the same person
  const isApart = (one: Stored): boolean =>
    seen.get(one.pembayaran_id) !== undefined || (one.disebut_id ?? named.individu_id) !== named.individu_id
  const erased = listErased(all, placed).map((one) => one.row)
  const news = newsOf(row)
  const kind = [news, seeming, seeming && named.individu_id, ...erased.map((one) => one.pembayaran_id)].join()
  for (let n = held.numbered.get(kind) ?? 0; n < ULANGAN_COUNT; n += 1) {
    const ulangan = n < ULANGAN_COUNT / 2 ? n : n - ULANGAN_COUNT
    const alike = [...all.list(BY_NUMBER, `${ulangan} ${news}`), ...erased]
    if (!alike.some((one) => one.ulangan === ulangan && isApart(one))) return ulangan
    held.numbered.set(kind, n + 1)
  }
  return null
}

/** What a correction has in common with the report that it corrects. */
interface Likeness extends Index {
  columns: readonly ('keadaan' | 'tanggal' | 'jumlah')[]
  keyOf(said: Said): string
}

function defineLikeness(...columns: Likeness['columns']): Likeness {
  const keyOfRow = (said: Said): string => columns.map((column) => said[column]).join()
  return { ...indexBy(keyOfRow), isReversed: true, columns, keyOf: keyOfRow }
}

/** The most alike first. */
const LIKENESSES: readonly Likeness[] = [
  defineLikeness('keadaan', 'tanggal', 'jumlah'),
  defineLikeness('keadaan', 'tanggal'),
  defineLikeness('keadaan', 'jumlah'),
  defineLikeness('keadaan'),
  defineLikeness('tanggal', 'jumlah'),
  defineLikeness('tanggal'),
]

/** The last of the most alike reports that a row may correct. A decided failure or denied payment stays: an arrear may rest on it. */
function findRival(pool: Pool, placed: Placed, shelves: readonly Shelf[]): Stored[] | undefined {
  const { isCash } = pool.sending
  const { row, one } = placed.report
  if (!pool.mayCorrect || shelves.length === 0) return undefined
  const isAgainstPaid = isCash || row.isImplied
  const sought: Said = isAgainstPaid ? { ...row, keadaan: 'dibayar' } : row
  // after a failure a payment is a second try, and so is a return after a payment
  const since = findLastDay(shelves, sought.keadaan === 'dibayar' ? 'failed' : 'paid', row.tanggal)
  const isSecondTry = ({ keadaan, tanggal }: Stored): boolean =>
    keadaan === 'dibayar' ? tanggal <= since : tanggal < since
  const member = isCash ? null : one.individu_id
  for (const index of LIKENESSES) {
    const isOfDay = index.columns.includes('tanggal') && !isAgainstPaid
    if (!isOfDay && !(index.columns.includes('keadaan') && REPEATABLE.includes(sought.keadaan))) continue
    const search: Search = {
      index,
      keys: listKeys(index.keyOf(sought), member),
      topic: `${isOfDay ? '' : `${since} `}${row.lewat} ${row.keadaan === 'dibayar'}`,
      isOut: (rows) =>
        isTaken(pool, rows) ||
        rows.some((old) => isForeign(pool, old) || (!isOfDay && isSecondTry(old))) ||
        !(isCash || isSamePayer(pool, row, rows)),
      fits: (rows) =>
        rows.every(
          (old) =>
            mayCorrectAccount(old, placed.report) &&
            (isAgainstPaid || !saysSame(old, placed)) &&
            (member === null || (old.disebut_id ?? member) === member),
        ),
    }
    const rival = shelves.flatMap((shelf) => shelf.find(search) ?? []).at(-1)
    if (rival) return [...rival.rows]
  }
  return undefined
}

/** '' when there was none until that day. */
function findLastDay(shelves: readonly Shelf[], kind: keyof Shelf['days'], until: string): string {
  let last = ''
  for (const { days } of shelves) for (const day of days[kind]) if (day > last && day <= until) last = day
  return last
}

function add<P extends Placed>(
  pool: Pool,
  placed: P,
  match: Pick<Match<P>, 'fate' | 'ulangan' | 'rival'>,
): Match<P> {
  const { sending, ids } = pool
  const { report, holder_id, plainId } = placed
  const { row, one, ditandai } = report
  const { kiriman_id, berkas_id, mitra_id } = sending
  let pembayaran_id = plainId
  while (ids.has(pembayaran_id)) pembayaran_id = otherIdOf(pembayaran_id, { kiriman_id, baris: row.baris })
  ids.add(pembayaran_id)
  const stored: Stored = {
    ...row,
    pembayaran_id,
    pemilik_id: holder_id,
    disebut_id: one.individu_id,
    berkas_id,
    kiriman_id,
    mitra_id,
    ditandai,
    ulangan: match.ulangan,
    berlaku: true,
    isDecided: false,
  }
  const { counted, views } = openHeld(pool, stored)
  counted.push(stored)
  for (const view of views.values()) if (view.isSeen(stored)) view.shelf.add(stored)
  return { ...match, placed, pembayaran_id }
}
