import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { insertRows } from '../../../../platform/db/insert-rows.ts'
import { seesProtected } from '../../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { sumBy } from '../../../../platform/lib/sum.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { lockText } from '../../../../core/kepesertaan/payment-texts.ts'
import { WITHDRAWN } from '../../keadaan.ts'
import { type Book, openBook } from '../../reconcile/book.ts'
import type { Line, PeriodReport } from '../../reconcile/line.ts'
import { findScheme, type Scheme } from '../../reconcile/scheme.ts'
import { levelFor, walkLines } from '../../reconcile/walk-lines.ts'
import { retractPayments } from '../../tell-payments.ts'
import { lockReports, type Sending } from '../sending.ts'
import type { StoredReport } from '../stored-reports.ts'
import { changeRows } from '../../../../platform/db/stale/note-stale.ts'
import { formatMeaning } from '../../meaning/meaning-store.ts'

/** A new version of a file has from half to twice its rows, and leaves out at most this share of its sound ones. */
const MOST_LEFT_OUT = 0.25

/** The excess payments of a file's earlier version that it no longer has, as far as its sender may know. */
export interface Omitted {
  reports: StoredReport[]
  /** That version had rows about nobody. Whether these are among them would tell this sender of a sealed person's. */
  hasUnknown: boolean
}

interface Earlier {
  berkas_id: string
  jumlah: number
  /** Some of its rows are stored under a yet earlier file. */
  hasCopies: boolean
  hasUnknown: boolean
}

/**
 * Finds what a stored file of `size` rows omits, and withdraws it if the file is a correction. `isAsked`: its sender is asked whether it is one.
 * Each withdrawal is a row of this sending: it is the finding `diralat`, and reversing the file undoes it.
 */
export async function withdrawOmitted(
  act: Act,
  sending: Sending,
  { size, hasSkipped, isAsked }: { size: number; hasSkipped: boolean; isAsked: boolean },
): Promise<Omitted> {
  const omitted: Omitted = { reports: [], hasUnknown: false }
  // a file that repeats nothing is no new version
  const isNeeded = (sending.isCorrection || isAsked) && sending.taken.size > 0
  // a row that could not be read may be the one that seems omitted
  if (act.actor.isUnconfirmed || !isNeeded || hasSkipped) return omitted
  for (const { kode_kabkota, program, told } of sending.touched.values()) {
    const scheme = told.size > 0 && (await findScheme(act, kode_kabkota, program))
    const files = scheme ? await findEarlier(act, scheme, sending, size) : []
    if (!scheme || files.length === 0) continue
    await lockReports(act, kode_kabkota)
    const compared = await compareFiles(act, await openBook(act, scheme, told), sending)
    const versions = files.filter((file) => isVersion(file, compared, scheme))
    const ids = new Set(versions.map(({ berkas_id }) => berkas_id))
    omitted.hasUnknown ||= !seesProtected(act.actor) && versions.some(({ hasUnknown }) => hasUnknown)
    for (const { line, excess } of listWithdrawals(compared.overpaid, ids, sending)) {
      if (line.segel <= levelFor(act.actor, scheme)) omitted.reports.push(...excess)
      if (!sending.isCorrection) continue
      const withdraw = line.source === 'lepas' ? withdrawLoose : withdrawStored
      await withScope(act, SCOPE.correctReports, () => withdraw(act, { kode_kabkota, line, excess }, sending))
    }
  }
  return omitted
}

/** The files of about this size that came before it first did. A sender outside the case team corrects only its own. */
async function findEarlier(
  act: Act,
  { program }: Scheme,
  sending: Sending,
  size: number,
): Promise<Earlier[]> {
  const sender = sending.mitra_id ?? act.actor.petugas_id
  const { rows } = await withScope(act, SCOPE.allReports, () =>
    sql<Earlier & { pengirim_id: string }>`
      select berkas_id, jumlah, pengirim_id, coalesce(rupiah_tanpa_orang, 0) > 0 as "hasUnknown",
        dicatat + cardinality(tanpa_orang) < jumlah as "hasCopies"
      from pembayaran_berkas
      where ${program} = any (program) order by waktu, berkas_id`.execute(act.tx),
  )
  const own = rows.findIndex(({ berkas_id }) => sending.sameFiles.has(berkas_id))
  return rows
    .slice(0, own < 0 ? undefined : own)
    .filter(({ jumlah }) => jumlah <= size * 2 && size <= jumlah * 2)
    .filter(({ pengirim_id }) => seesProtected(act.actor) || pengirim_id === sender)
}

/** How a sending stands to the stored reports. The counts are of owed lines that its sender may know. */
interface Compared {
  overpaid: Line[]
  /** The lines of which it repeats or replaces a report. */
  repeated: number
  /** For each file that has a report in these periods: its lines that the sending lacks. */
  leftOut: Map<string, number>
  /** The files of which it repeats a row unchanged. */
  copied: Set<string>
}

/** A national programme's lines don't fit in memory, so only the overpaid ones are kept. */
async function compareFiles(act: Act, book: Book, sending: Sending): Promise<Compared> {
  const compared: Compared = { overpaid: [], repeated: 0, leftOut: new Map(), copied: new Set() }
  const level = levelFor(act.actor, book.scheme)
  for await (const lines of walkLines((step) => step(act), book))
    for (const line of lines) {
      if (sumOverpaid(line) > 0) compared.overpaid.push(line)
      const said = line.reports.flatMap(({ of }) => (isSaid(of, sending) ? of : []))
      const isCounted = line.segel <= level && line.owed > 0
      const isLeftOut = isCounted && said.length === 0
      for (const id of new Set(line.reports.map(({ of }) => of.berkas_id)))
        compared.leftOut.set(id, (compared.leftOut.get(id) ?? 0) + Number(isLeftOut))
      if (!isCounted) continue
      const older = said.filter(({ berkas_id }) => berkas_id !== sending.berkas_id)
      for (const { berkas_id } of older) compared.copied.add(berkas_id)
      if (older.length > 0 || said.some(({ ditandai }) => ditandai === 'ralat')) compared.repeated += 1
    }
  return compared
}

/** Where nobody knows what is owed, a second payment is no `excess`. */
function sumOverpaid({ excess, findings }: Line): number {
  return Math.max(excess, findings.find(({ jenis }) => jenis === 'dua_kali')?.jumlah ?? 0)
}

/** Another bank's file for the same round is about other people, and repeats nothing. */
function isVersion(
  { berkas_id, hasCopies }: Earlier,
  { repeated, leftOut, copied }: Compared,
  { anggaran }: Scheme,
): boolean {
  const missing = leftOut.get(berkas_id)
  // a national payer may correct by sending only the rows that change
  const isWhole = anggaran !== null || copied.has(berkas_id) || (hasCopies && copied.size > 0)
  return isWhole && repeated > 0 && missing !== undefined && missing <= (missing + repeated) * MOST_LEFT_OUT
}

function isSaid({ ids, berkas_id }: StoredReport, { sameFiles, taken }: Sending): boolean {
  return sameFiles.has(berkas_id) || ids.some((id) => taken.has(id))
}

/** Each report once. A sum for several periods is withdrawn only if all of it is excess. */
function listWithdrawals(
  lines: readonly Line[],
  files: ReadonlySet<string>,
  sending: Sending,
): Omit<Withdrawal, 'kode_kabkota'>[] {
  const shares = lines.flatMap((line) =>
    listExcess(line, files, sending).map((share) => ({ ...share, line })),
  )
  const whole = [...Map.groupBy(shares, ({ of }) => of.ids.join()).values()].flatMap((own) =>
    own.slice(0, 1).filter(({ of }) => of.jumlah === sumBy(own, ({ jumlah }) => jumlah ?? 0)),
  )
  return [...Map.groupBy(whole, ({ line }) => line)].map(([line, own]) => ({
    line,
    excess: own.map(({ of }) => of),
  }))
}

/** Never more than the line's excess, so that no omission makes money due again. */
function listExcess(line: Line, files: ReadonlySet<string>, sending: Sending): PeriodReport[] {
  const found: PeriodReport[] = []
  let left = sumOverpaid(line)
  for (const { of, jumlah } of line.reports.toReversed()) {
    const isOmitted = files.has(of.berkas_id) && !isSaid(of, sending)
    if (!isOmitted || of.keadaan !== 'dibayar' || !jumlah || jumlah > left) continue
    left -= jumlah
    found.push({ of, jumlah })
  }
  return found
}

interface Withdrawal {
  kode_kabkota: string
  line: Line
  excess: readonly StoredReport[]
}

async function withdrawLoose(
  { tx }: Act,
  { kode_kabkota, line }: Withdrawal,
  sending: Sending,
): Promise<void> {
  const { berkas_id, kiriman_id } = sending
  const { rows } = await sql<object>`
    select lepas_id as meralat, kunci, individu_id, program, periode, tanggal, tanggal_ragu, jumlah, baris, kode_kabkota
    from pembayaran_lepas where kode_kabkota = ${kode_kabkota} and lepas_id = ${line.holder_id}`.execute(tx)
  const lepas_id = uuidFrom(line.holder_id, kiriman_id)
  await insertRows(tx, 'pembayaran_lepas', [{ ...rows[0], lepas_id, berkas_id, kiriman_id }])
}

/** The correction repeats the payment that stands, so that the recipient reads only that one. */
async function withdrawStored(
  act: Act,
  { kode_kabkota, line, excess }: Withdrawal,
  sending: Sending,
): Promise<void> {
  const { berkas_id, kiriman_id, mitra_id } = sending
  const meralat = excess.flatMap(({ ids }) => ids)
  const standing = line.reports.find(({ of }) => of.keadaan === 'dibayar' && !excess.includes(of))?.of
  const { rows } = await sql<object>`
    select program, periode, keadaan, tanggal, tanggal_ragu, jumlah, lewat, jumlah_bulan, baris, individu_id, keluarga_id, disebut_id,
      pengambil_id, ulangan, perlu_perintah, putusan_susulan, bulan_diakui, kode_kabkota
    from pembayaran where kode_kabkota = ${kode_kabkota} and pembayaran_id = ${(standing?.ids ?? meralat)[0]}`.execute(
    act.tx,
  )
  const pembayaran_id = uuidFrom(meralat.join(), kiriman_id)
  const unpaid = {
    keadaan: 'lain',
    jumlah: null,
    ...lockText(act, 'pembayaran', pembayaran_id, WITHDRAWN),
    ...formatMeaning(act, pembayaran_id, WITHDRAWN, 'tak_dikenal'),
  }
  const own = { pembayaran_id, ditandai: 'ralat', meralat, berkas_id, kiriman_id, mitra_id }
  await insertRows(act.tx, 'pembayaran', [{ ...rows[0], ...(!standing && unpaid), ...own }])
  await changeRows(
    act.tx,
    'pembayaran',
    sql`update pembayaran set berlaku = false
    where kode_kabkota = ${kode_kabkota} and pembayaran_id = any (${meralat}::uuid[])`,
  )
  if (!sending.isTrial) await retractPayments(act, kode_kabkota, meralat)
}
