import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Recipient, Whose } from '../payees/find-recipients.ts'
import { BUT_ZERO, FAILED, type KodeKeadaan } from '../keadaan.ts'
import type { PaymentRow } from './read-payments.ts'
import { groupSame, type StoredReport } from './stored-reports.ts'
import type { Sending } from './sending.ts'
import { openTexts } from '../../../core/kepesertaan/payment-texts.ts'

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
}

type Said = Omit<PaymentRow, 'nik' | 'baris' | 'lembar' | 'nama' | 'pengambil' | 'asal' | 'isImplied'>

export interface Stored
  extends Said,
    Pick<StoredReport, 'pemilik_id' | 'disebut_id' | 'berkas_id' | 'baris' | 'ditandai'> {
  pembayaran_id: string
  kiriman_id: string | null
  mitra_id: string | null
  ulangan: number
  berlaku: boolean
  isDecided: boolean
  kata_pengirim_enc?: Buffer | null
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
  rows: Map<string, Stored[]>
  holders: Set<string>
  ids: Set<string>
  mayCorrect: boolean
}

/** Sets the reports of one regency against what is stored. Each stored payment is repeated or replaced by one row at most. */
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
    rows: Map.groupBy(stored, (one) => keyOf(one.pemilik_id, one)),
    holders: new Set(stored.map(({ pemilik_id }) => pemilik_id)),
    ids: new Set(stored.map(({ pembayaran_id }) => pembayaran_id)),
    mayCorrect: !act.actor.isUnconfirmed,
  }
  const matches = new Map<P, Match<P>>()
  // who repeats a row in every column has the first claim to it
  for (const isExact of stored.length > 0 ? [true, false] : [])
    for (const placed of all) {
      const match = matches.has(placed) ? null : matchKnown(pool, placed, isExact)
      if (match) matches.set(placed, match)
    }
  for (const placed of all.filter((one) => !matches.has(one)).toSorted(byDay))
    matches.set(placed, matchKnown(pool, placed, false) ?? matchNew(pool, placed))
  return all.flatMap((placed) => matches.get(placed) ?? [])
}

async function findStored(act: Act, kode_kabkota: string, all: readonly Placed[]): Promise<Stored[]> {
  const distinct = (pick: (placed: Placed) => string | string[]): string[] => [...new Set(all.flatMap(pick))]
  const people = distinct(({ report, holder_id }) => listHolders(report, holder_id, 'individu_id'))
  const families = distinct(({ report, holder_id }) => listHolders(report, holder_id, 'keluarga_id'))
  const of = (column: string, ids: readonly string[]): unknown =>
    byIdsSql('pembayaran', column, uuidArray(ids), kode_kabkota)
  const query = sql<Stored>`
    select p.pembayaran_id, coalesce(p.individu_id, p.keluarga_id) as pemilik_id, coalesce(d.digabung_ke, p.disebut_id) as disebut_id,
      p.program, p.periode, p.keadaan, p.kata_pengirim, p.tanggal, p.jumlah, p.lewat, p.jatuh_tempo, p.jumlah_bulan, p.berkas_id,
      p.kata_pengirim_enc, p.baris, p.kiriman_id, p.mitra_id, p.ulangan, p.ditandai, p.berlaku,
      coalesce(p.putusan_susulan <> 'menunggu', false) as "isDecided"
    from (${of('individu_id', people)} union all ${of('keluarga_id', families)}) p
    left join (select individu_id, digabung_ke, kode_kabkota from individu where kode_kabkota = ${kode_kabkota}) d
      on d.individu_id = p.disebut_id and d.kode_kabkota = p.kode_kabkota
    where p.program = any (${distinct(({ report }) => report.row.program)}::text[])
      and p.periode = any (${distinct(({ report }) => report.row.periode)}::text[])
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

/**
 * What is stored about a report's holder. Where the sender seems to speak of somebody else, a sealed person's rows count only if they
 * came the same way, so that no count or question tells of her.
 */
function listStored(pool: Pool, { report, holder_id }: Placed): Stored[] {
  const { rows, holders } = pool
  const { row, one, whose, apparent } = report
  const seeming = apparent?.individu_id ?? apparent?.keluarga_id ?? holder_id
  const ids = [holder_id, one.individu_id, whose.keluarga_id, seeming].filter((id) => holders.has(id ?? ''))
  if (ids.length === 0) return []
  const cameSo = (stored: Stored): boolean =>
    [idOf(pool, seeming, stored), unkeyedIdOf(seeming, stored)].some((id) =>
      [id, otherIdOf(id, stored)].includes(stored.pembayaran_id),
    )
  const isOpen = (id: string): boolean =>
    seeming === holder_id || id === seeming || (id === one.individu_id && !one.isSealed)
  return [...new Set(ids)]
    .flatMap((id) => (id && rows.get(keyOf(id, row))) || [])
    .filter((stored) => isOpen(stored.pemilik_id) || cameSo(stored))
}

function otherIdOf(id: string, { kiriman_id, baris }: Pick<Stored, 'kiriman_id' | 'baris'>): string {
  return uuidFrom(id, kiriman_id ?? '', String(baris))
}

function matchKnown<P extends Placed>(pool: Pool, placed: P, isExact: boolean): Match<P> | null {
  const { row, one, doubt, ditandai } = placed.report
  const counted = listStored(pool, placed).filter(({ berlaku }) => berlaku)
  if (counted.length === 0) return null
  const isAgainst = row.keadaan !== 'dibayar' || placed.report.isReplacing
  if (pool.sending.isCash && isAgainst && findRival(pool, placed, counted)) return null
  const hasColumns = (stored: Stored): boolean =>
    stored.lewat === row.lewat &&
    stored.jatuh_tempo === row.jatuh_tempo &&
    stored.jumlah_bulan === row.jumlah_bulan
  const same = groupSame(counted.filter((stored) => saysSame(stored, placed))).find(
    (rows) =>
      isSamePayment(pool, placed, rows) &&
      !(REPEATABLE.includes(row.keadaan) && isTaken(pool, rows)) &&
      (!isExact ||
        rows.some(
          (stored) => hasColumns(stored) && (stored.disebut_id ?? one.individu_id) === one.individu_id,
        )),
  )
  const [first] = same ?? []
  if (!same || !first) return null
  take(pool, same)
  const { pembayaran_id, ulangan } = first
  // a remark and another mark don't stand in for each other
  const isMarked = (stored: Stored): boolean =>
    row.keterangan ? !!stored.kata_pengirim_enc : (stored.ditandai ?? 'keterangan') !== 'keterangan'
  const hasMark = ditandai === null || same.some(isMarked)
  // under another holder the further columns would be a second payment
  if (doubt || first.pemilik_id !== placed.holder_id || (same.some(hasColumns) && hasMark))
    return { placed, fate: 'known', pembayaran_id, ulangan, rival: [] }
  return add(pool, placed, { fate: same.some(hasColumns) ? 'mark' : 'detail', ulangan, rival: [] })
}

/** Erasure rewrites the sender's words, but not the id. */
function saysSame(stored: Stored, { report: { row }, plainId, apparentId }: Placed): boolean {
  const isAlike =
    stored.keadaan === row.keadaan && stored.tanggal === row.tanggal && stored.jumlah === row.jumlah
  return (
    isAlike &&
    (ownWordsOf(stored) === ownWordsOf(row) ||
      [plainId, unkeyedIdOf(apparentId, row)].includes(stored.pembayaran_id))
  )
}

/** Money that went through another payer, or to another member of the family, is other money. */
function isSamePayment(
  { sending }: Pool,
  { report: { row, one } }: Placed,
  rows: readonly Stored[],
): boolean {
  const fits = (column: 'lewat' | 'disebut_id' | 'mitra_id', value: string | null): boolean =>
    value === null ||
    rows.every((stored) => stored[column] === null) ||
    rows.some((stored) => stored[column] === value)
  if (!fits('lewat', row.lewat)) return false
  return (
    row.keadaan !== 'dibayar' || (fits('disebut_id', one.individu_id) && fits('mitra_id', sending.mitra_id))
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

function matchNew<P extends Placed>(pool: Pool, placed: P): Match<P> {
  const stored = listStored(pool, placed)
  const unstored = { placed, pembayaran_id: placed.plainId, ulangan: 0, rival: [] }
  const isUndone = (one: Stored): boolean =>
    !one.berlaku && pool.sending.sameFiles.has(one.berkas_id) && saysSame(one, placed)
  if (stored.some(isUndone)) return { ...unstored, fate: 'reversed' }
  if (placed.report.doubt) return { ...unstored, fate: 'doubted' }
  const rival =
    findRival(
      pool,
      placed,
      stored.filter(({ berlaku }) => berlaku),
    ) ?? []
  take(pool, rival)
  const { row, one: named } = placed.report
  if (row.isImplied && !(rival.length > 0 && pool.sending.isCorrection))
    return { ...unstored, fate: 'doubted', rival }
  // what was hidden from the match is the same payment if it names the same person
  const isApart = (one: Stored): boolean =>
    stored.includes(one) || (one.disebut_id ?? named.individu_id) !== named.individu_id
  const alike = (pool.rows.get(keyOf(placed.holder_id, row)) ?? []).filter(
    (one) => one.berlaku && saysSame(one, placed) && isApart(one),
  )
  let ulangan = 0
  while (alike.some((one) => one.ulangan === ulangan)) ulangan += 1
  return add(pool, placed, { fate: 'new', ulangan, rival })
}

/** A failure that the head has decided stays: an arrear may rest on it. */
function findRival(pool: Pool, placed: Placed, counted: readonly Stored[]): Stored[] | undefined {
  const { mitra_id, isCash } = pool.sending
  const { row, one } = placed.report
  if (!pool.mayCorrect || counted.length === 0) return undefined
  const hasFailedSince = ({ tanggal }: Stored): boolean =>
    counted.some(
      (next) => FAILED.includes(next.keadaan) && tanggal <= next.tanggal && next.tanggal <= row.tanggal,
    )
  const differs = (old: Stored): boolean => {
    if (isCash || row.isImplied) return old.keadaan === 'dibayar' && !hasFailedSince(old)
    if (old.tanggal === row.tanggal) return !saysSame(old, placed)
    return old.keadaan === row.keadaan && REPEATABLE.includes(row.keadaan) && !isSecondTry(old)
  }
  const isSecondTry = (old: Stored): boolean =>
    row.keadaan === 'dibayar'
      ? hasFailedSince(old)
      : counted.some(
          (next) => next.keadaan === 'dibayar' && old.tanggal < next.tanggal && next.tanggal <= row.tanggal,
        )
  const isOwn = (old: Stored): boolean =>
    !old.isDecided &&
    (mitra_id === null || old.mitra_id === mitra_id) &&
    (isCash || (old.disebut_id ?? one.individu_id) === (one.individu_id ?? old.disebut_id))
  const rivals = groupSame(counted).filter(
    (rows) =>
      rows.every((old) => differs(old) && isOwn(old)) &&
      !isTaken(pool, rows) &&
      (isCash || isSamePayment(pool, placed, rows)),
  )
  const likeness = ([old]: readonly Stored[]): number =>
    4 * Number(old?.keadaan === row.keadaan) +
    2 * Number(old?.tanggal === row.tanggal) +
    Number(old?.jumlah === row.jumlah)
  return rivals.toSorted((a, b) => likeness(a) - likeness(b)).at(-1)
}

function add<P extends Placed>(
  { sending, rows, holders, ids }: Pool,
  placed: P,
  match: Pick<Match<P>, 'fate' | 'ulangan' | 'rival'>,
): Match<P> {
  const { report, holder_id, plainId } = placed
  const { row, one, ditandai } = report
  const { kiriman_id, berkas_id, mitra_id } = sending
  let pembayaran_id = plainId
  while (ids.has(pembayaran_id)) pembayaran_id = otherIdOf(pembayaran_id, { kiriman_id, baris: row.baris })
  ids.add(pembayaran_id)
  holders.add(holder_id)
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
  const key = keyOf(holder_id, row)
  rows.set(key, [...(rows.get(key) ?? []), stored])
  return { ...match, placed, pembayaran_id }
}
