import { sql } from 'kysely'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addTouched, createSending, type Sending, signSending } from '../laporan/sending.ts'
import { denyPayments } from './answer-payments.ts'
import { openBook } from './book.ts'
import type { Listed } from './list-findings.ts'
import { reconcile } from './reconcile.ts'
import { refreshTotals } from './recount.ts'
import { periodOf, type Scheme } from './scheme.ts'

/** A round's disputed payments, and the rupiah of them that did arrive. */
interface Part extends Listed {
  received: number
}

/**
 * Two officers have found a cash payment short by `missing` rupiah. It is denied, and the part that arrived becomes a report of
 * its own, so that every reader of payments sees the rest as unpaid. The caller holds the locks of `denyPayments`.
 */
export async function oweRest(
  act: Act,
  scheme: Scheme,
  listed: Listed,
  { missing, putusan_id }: { missing: number; putusan_id: string },
): Promise<void> {
  const parts = await divideMissing(act, scheme, listed, missing)
  const sending = createSending(act, { berkas_id: putusan_id })
  for (const part of parts) {
    await denyPayments(act, await openBook(act, scheme, [part.line.periode]), [part], putusan_id)
    if (part.received > 0)
      await withScope(act, SCOPE.correctReports, () => storeReceived(act, scheme, part, sending))
  }
  await signSending(act, sending)
  const others = parts.slice(1).map(({ line }) => line.periode)
  if (others.length > 0) await refreshTotals(act, scheme, others)
}

/**
 * Who got several rounds at once knows only their sum. What the finding's round can't bear falls on that day's others, newest
 * first. Problem masukan.tidak_sah if more is missing than was reported.
 */
export async function divideMissing(
  act: Act,
  scheme: Scheme,
  listed: Listed,
  missing: number,
): Promise<Part[]> {
  const parts: Part[] = []
  let left = missing
  for (const { line, finding } of [listed, ...(await findSameDay(act, scheme, listed))]) {
    const reported = sumBy(line.reports, ({ of, jumlah }) =>
      finding.payments?.includes(of) ? (jumlah ?? 0) : 0,
    )
    const taken = Math.min(left, reported, line.paid)
    if (taken > 0) parts.push({ line, finding, received: reported - taken })
    left -= taken
  }
  if (left > 0) throw new Problem('masukan.tidak_sah', {}, undefined, { rupiah_kurang: 'galat.kurang_lebih' })
  return parts
}

async function findSameDay(act: Act, scheme: Scheme, { line: own, finding }: Listed): Promise<Listed[]> {
  const day = finding.payments?.at(-1)?.tanggal
  const months = scheme.anggaran ? listRounds(scheme.anggaran).flat() : []
  return (await reconcile(act, await openBook(act, scheme, months), [own.holder_id]))
    .filter((line) => line.periode !== own.periode && line.individu_id === own.individu_id)
    .toSorted((a, b) => b.periode.localeCompare(a.periode))
    .map((line) => {
      const payments = line.reports.flatMap(({ of }) =>
        of.keadaan === 'dibayar' && of.tanggal === day ? of : [],
      )
      return { line, finding: { ...finding, payments } }
    })
}

async function storeReceived(act: Act, scheme: Scheme, part: Part, sending: Sending): Promise<void> {
  const { kode_kabkota, program } = scheme
  const { periode } = part.line
  const { rows } = await sql<object>`
    select keadaan, tanggal, lewat, baris, individu_id, keluarga_id, disebut_id, ulangan, putusan_susulan, nama_id from pembayaran
    where kode_kabkota = ${kode_kabkota} and pembayaran_id = ${part.finding.payments?.at(-1)?.ids[0]}`.execute(
    act.tx,
  )
  const row = {
    ...rows[0],
    pembayaran_id: uuidFrom(sending.berkas_id, periode),
    program,
    periode,
    jumlah_bulan: periodOf(scheme, periode).length,
    jumlah: part.received,
    ditandai: 'sebagian',
    berkas_id: sending.berkas_id,
    kiriman_id: sending.kiriman_id,
    waktu: act.now,
    kode_kabkota,
  }
  await insertRows(act.tx, 'pembayaran', [row])
  addTouched(sending.touched, kode_kabkota, row)
}
