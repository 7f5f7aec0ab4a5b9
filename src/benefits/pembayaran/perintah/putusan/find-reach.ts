import { type RawBuilder, sql } from 'kysely'
import { type Entry, holderOf, placesSql } from '../../../../core/kepesertaan/hak/entries.ts'
import {
  type Order,
  type OrderPeriod,
  type SentOrder,
  withDispatches,
} from '../../../../core/kepesertaan/perintah/order-store.ts'
import type { Payer } from '../../../../core/kepesertaan/perintah/payers.ts'
import { addPeriode, monthOf } from '../../../../core/periode/wib.ts'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { uuidArray } from '../../../../platform/db/statements/by-ids.ts'
import { DAY_MS } from '../../../../platform/lib/duration.ts'
import { listPeriod, MONTHS_IN } from '../../../../core/aturan/owed-months.ts'
import { FOR_PEOPLE } from '../../../../core/aturan/load-programs.ts'
import { type Claim, settleClaims } from '../../susulan/claims.ts'
import { findArrears, isArrearsList, type StoredArrear } from '../../susulan/susulan-store.ts'
import { periodOfList } from '../find-sent.ts'
import { findSealedOrders } from '../sealed-orders.ts'
import { findHandedFiles, findLastDownloads, findNamedPayers, type HandedFile } from '../taken-files.ts'
import { isDeniedSql } from '../../../../core/kepesertaan/denied-reports.ts'
import { openBook } from '../../reconcile/book.ts'
import { settleLines } from '../../reconcile/reconcile.ts'
import { findScheme } from '../../reconcile/scheme.ts'
import { findCarriedBefore } from '../unplanned-sheets.ts'
import { meansSql } from '../../meaning/meaning.ts'

/** What a decision about a hand-over concerns. */
export interface Reach {
  /** The hand-over, then the files that have repeated its amounts. */
  files: [HandedFile, ...HandedFile[]]
  orders: SentOrder[]
  arrears: Claim[]
  /** How many stay as they are. */
  kept: number
  /** Rupiah of these orders that went out by an earlier file, and stay out. */
  earlier?: number
}

/**
 * An order has reached no payer only if no copy of it has. So its copies are withdrawn too, and with them what they
 * were the first to carry. As the system.
 */
export async function findWithdrawn(act: Act, file: HandedFile): Promise<Reach> {
  if (file.local) return findWithdrawnLocal(act, file, file.local.periods)
  if (isArrearsList(file.isi_daftar)) return findWithdrawnArrears(act, file)
  const copiesOf = await findCopies(act, file)
  const files: Reach['files'] = [file]
  const carried: SentOrder[][] = []
  // also visits the files that it adds
  for (const one of files) {
    const own = await findOrdersOfFiles(act, periodOfList(file), [one])
    carried.push(own)
    files.push(...copiesOf(own).filter((copy) => !files.includes(copy)))
  }
  const orders = await withoutReported(act, file, carried.flat())
  return { files, orders, arrears: [], kept: carried.flat().length - orders.length }
}

/** A local line may have gone out after a failure, so only the reports since its file show that a payer has it. */
async function findWithdrawnLocal(act: Act, file: HandedFile, periods: readonly string[]): Promise<Reach> {
  const reach: Required<Reach> = { files: [file], orders: [], arrears: [], kept: 0, earlier: 0 }
  const scheme = await findScheme(act, file.kode_kabkota, file.program)
  if (!scheme) return reach
  for (const periode of periods) {
    const orders = await findOrdersOfFiles(act, { ...file, periode }, [file])
    const holders = orders.map((order) => holderOf(scheme.isPersonal, order))
    const lines = await settleLines(act, await openBook(act, scheme, [periode]), holders)
    const byHolder = new Map(lines.map((line) => [line.holder_id, line]))
    const before = scheme.anggaran?.mendadak ? await findCarriedBefore(act, file, periode) : undefined
    for (const order of orders) {
      const line = byHolder.get(holderOf(scheme.isPersonal, order))
      if (!line || line.reports.some(({ of }) => of.waktu >= file.waktu)) {
        reach.kept += 1
        continue
      }
      reach.orders.push(order)
      reach.earlier += Math.max(line.paid, before?.get(line.holder_id) ?? 0)
    }
  }
  return reach
}

async function findWithdrawnArrears(act: Act, file: HandedFile): Promise<Reach> {
  const { kode_kabkota, periode } = file
  const others = await findOtherFiles(
    act,
    file,
    sql`b.periode = ${periode} and b.isi_daftar = ${file.isi_daftar}`,
  )
  const files: Reach['files'] = [file]
  const carried: StoredArrear[][] = []
  for (const { berkas_id, waktu } of files) {
    const own = await findArrears(
      act,
      kode_kabkota,
      sql`k.periode <= ${periode} and k.berkas_id = ${berkas_id}`,
    )
    const isCopy = (other: HandedFile): boolean =>
      other.waktu >= waktu && own.some(({ keluar }) => keluar?.kode_desa.startsWith(other.wilayah))
    carried.push(own)
    files.push(...others.filter((other) => !files.includes(other) && isCopy(other)))
  }
  const claims = await settleClaims(act, carried.flat())
  const arrears = claims.filter(({ outstanding, failure }) => outstanding !== 0 && !failure)
  const unpaid = arrears.filter(({ outstanding, owed }) => outstanding === owed)
  return { files, orders: [], arrears: unpaid, kept: claims.length - unpaid.length }
}

/** The unreported orders that this payer's list can pay, with their places' villages of today. As the system. */
export async function findReassigned(
  act: Act,
  file: HandedFile,
  payer: Payer,
  wilayah: string,
): Promise<Reach> {
  const period = periodOfList(file)
  const all = await findOrdersOfFiles(act, period, [file])
  const open = await withoutReported(act, file, all)
  const last = `${listPeriod(file.program, period.periode).at(-1)}.999`
  const ids = open.map(({ tempat_id }) => tempat_id)
  const { rows } = await placesSql({ ...period, periode: last }, ids).execute(act.tx)
  const places = new Map(rows.map((row) => [row.tempat_id, row]))
  const stopped = new Set((await findStopped(act, period, open)).map(({ tempat_id }) => tempat_id))
  const sealed = new Set((await findSealedOrders(act, period)).map(({ tempat_id }) => tempat_id))
  const isPersonal = FOR_PEOPLE.includes(file.program)
  const moving = open.filter((order) => {
    const { tempat_id, dispatch } = order
    const place = places.get(tempat_id)
    if (!place || stopped.has(tempat_id) || sealed.has(tempat_id)) return false
    if (dispatch.dilindungi || dispatch.penyalur_id === payer.mitra_id) return false
    // under another payee the new payer might read 0
    if (place.individu_id !== order.individu_id) return false
    const isIn = (kode: string): boolean => place.kode_desa.startsWith(kode)
    return (
      holderOf(isPersonal, place) === holderOf(isPersonal, order) && isIn(wilayah) && payer.wilayah.some(isIn)
    )
  })
  return {
    files: [file, ...(await findCopies(act, file))(moving)],
    orders: moving.map((one) => ({
      ...one,
      kode_desa: places.get(one.tempat_id)?.kode_desa ?? one.kode_desa,
    })),
    arrears: [],
    kept: all.length - moving.length,
  }
}

function findOtherFiles(act: Act, file: HandedFile, which: RawBuilder<unknown>): Promise<HandedFile[]> {
  const isOther = sql`b.program = ${file.program} and b.berkas_id <> ${file.berkas_id} and b.guna = 'serahkan'`
  return findHandedFiles(act, file.kode_kabkota, sql`${isOther} and ${which}`)
}

/** Returns a function that gives the period's other files that may have had one of these orders with its amount. */
async function findCopies(
  act: Act,
  file: HandedFile,
): Promise<(orders: readonly SentOrder[]) => HandedFile[]> {
  const months = listPeriod(file.program, monthOf(file.periode))
  const kinds = file.isi_daftar === 'dilindungi' ? ['dilindungi'] : ['semua', 'perubahan']
  const isAlike = sql`left(b.periode, 7) = any (${months}::text[]) and b.isi_daftar = any (${kinds}::text[])`
  const others = await findOtherFiles(act, file, isAlike)
  const { payers } = await findNamedPayers(act, file)
  const lastDownloadOf = await findLastDownloads(act, others)
  const repeats = (other: HandedFile, { dispatch, kode_desa }: SentOrder): boolean => {
    // nothing says when a download broke off, and an officer's link holds for a day
    const end =
      other.isWhole || other.mitra_id ? lastDownloadOf(other).getTime() : other.waktu.getTime() + DAY_MS
    if (end < dispatch.waktu.getTime()) return false
    const isInside = kode_desa.startsWith(other.wilayah)
    const payer = payers.find(({ mitra_id }) => mitra_id === other.mitra_id)
    if (dispatch.penyalur_id === null || !payer) return isInside
    // on a later list the place may stand in another of this payer's villages
    return other.mitra_id === dispatch.penyalur_id && (isInside || other.periode !== dispatch.daftar)
  }
  return (orders) => others.filter((other) => orders.some((order) => repeats(other, order)))
}

/** The live orders that these files were the first to carry, or their copies in another regency. */
export async function findOrdersOfFiles(
  act: Act,
  period: OrderPeriod,
  files: readonly HandedFile[],
): Promise<SentOrder[]> {
  const isOwn = sql`kode_kabkota = ${period.kode_kabkota} and program = ${period.program} and periode = ${period.periode}`
  const { rows } = await sql<Order>`
    select * from perintah where ${isOwn} and batal = 0 and starts_with(kode_desa, ${files[0]?.kode_kabkota})
      and serah = any (array(select nomor from perintah_serah
        where ${isOwn} and berkas_id = any (${files.map(({ berkas_id }) => berkas_id)}::uuid[])))`.execute(
    act.tx,
  )
  return withDispatches(act, period, rows)
}

/** The other regencies to which moves have carried orders of this file's period. */
export async function findCarriedTo(
  act: Act,
  file: HandedFile,
  orders: readonly SentOrder[],
): Promise<OrderPeriod[]> {
  const { program, periode, kode_kabkota } = periodOfList(file)
  const ids = [...new Set(orders.map(({ dispatch }) => dispatch.berkas_id))]
  if (ids.length === 0) return []
  const { rows: regencies } = await sql<{ kode: string }>`select kode from wilayah
    where kode_induk = any (array(select kode from wilayah where kode_induk is null))`.execute(act.tx)
  const { rows } = await withScope(act, SCOPE.alsoRegencies(regencies.map(({ kode }) => kode)), () =>
    sql<OrderPeriod>`select distinct kode_kabkota, program, periode from perintah_serah
      where program = ${program} and periode = ${periode} and jenis = 'bawa' and berkas_id = any (${ids}::uuid[])
        and kode_kabkota <> ${kode_kabkota} order by kode_kabkota`.execute(act.tx),
  )
  return rows
}

/** Money has moved for these, or has come back and is `decideSusulan`'s to send again. */
const HAS_MOVED = meansSql('dibayar', 'tidak_diambil', 'kartu', 'gagal', 'dikembalikan')

async function withoutReported(act: Act, file: HandedFile, orders: SentOrder[]): Promise<SentOrder[]> {
  let open = orders
  for (const period of [periodOfList(file), ...(await findCarriedTo(act, file, orders))]) {
    const reported = await withScope(act, SCOPE.movedTo(period.kode_kabkota), () =>
      findReported(act, period, orders),
    )
    open = open.filter(({ tempat_id }) => !reported.has(tempat_id))
  }
  return open
}

/** The places of which one regency has such a report, under any holder that they have had. */
async function findReported(
  { tx }: Act,
  { kode_kabkota, program, periode }: OrderPeriod,
  orders: readonly SentOrder[],
): Promise<Set<string>> {
  const isOwn = sql`kode_kabkota = ${kode_kabkota} and program = ${program}`
  const { rows: reports } = await sql<{ id: string; periode: string; months: number }>`
    select coalesce(individu_id, keluarga_id) as id, periode, coalesce(jumlah_bulan, 1) as months from pembayaran
    where ${isOwn} and ${HAS_MOVED} and periode <= ${listPeriod(program, periode).at(-1)}
      and not ${isDeniedSql('pembayaran', { months: listPeriod(program, periode) })}
      and (periode >= ${periode} or jumlah_bulan > 1 and periode > ${addPeriode(periode, -MONTHS_IN.tahun)})`.execute(
    tx,
  )
  const ids = new Set(reports.flatMap((one) => (addPeriode(one.periode, one.months) > periode ? one.id : [])))
  if (ids.size === 0) return ids
  const { rows: entries } = await sql<Entry>`select * from hak
    where ${isOwn} and tempat_id = any (${uuidArray(orders.map(({ tempat_id }) => tempat_id))})`.execute(tx)
  const named = [...orders, ...entries].filter((one) => ids.has(one.individu_id) || ids.has(one.keluarga_id))
  return new Set(named.map(({ tempat_id }) => tempat_id))
}

/** The months in which a download has stopped one of these places without owing it, because its order was out. */
export async function findStopped(
  { tx }: Act,
  { kode_kabkota, program, periode }: OrderPeriod,
  orders: readonly Order[],
): Promise<Pick<Entry, 'tempat_id' | 'periode'>[]> {
  const { rows } = await sql<Pick<Entry, 'tempat_id' | 'periode'>>`
    select distinct tempat_id, periode from penahanan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and hasil = 'sudah_keluar'
      and periode = any (${listPeriod(program, periode)}::text[])`.execute(tx)
  const ids = new Set(orders.map(({ tempat_id }) => tempat_id))
  return rows.filter(({ tempat_id }) => ids.has(tempat_id))
}
