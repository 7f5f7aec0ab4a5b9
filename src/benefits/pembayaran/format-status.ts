import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { BUT_ZERO, PASSED_ON, saysCardKept, saysPaid, tellKeadaan } from './keadaan.ts'
import type { PaymentRow } from './laporan/payment-row.ts'
import { saysFailed } from './laporan/read/read-remarks.ts'

/** A report's status for officers. The sender's own words never stand alone where they could pass for a payment. */
export function formatStatus({
  keadaan,
  kata_pengirim: kata,
}: Pick<PaymentRow, 'keadaan' | 'kata_pengirim'>): string {
  if (kata === null) return tellKeadaan(keadaan)
  if (kata.endsWith(BUT_ZERO)) return say('lihat_pembayaran.nol', { kata: kata.replace(BUT_ZERO, '') })
  if (saysPaid(kata)) return say('lihat_pembayaran.tanpa_jumlah', { kata })
  const isUnpaid = kata === PASSED_ON || saysCardKept(kata) || saysFailed(kata)
  return isUnpaid ? kata : say('lihat_pembayaran.tak_dikenal', { kata })
}

/** A report's day for officers. The day that stands in for a placeholder is never shown. */
export function formatReportDay({
  tanggal,
  tanggal_ragu,
}: Pick<PaymentRow, 'tanggal' | 'tanggal_ragu'>): string {
  return tanggal_ragu === 'kosong' ? say('buku.tanpa_tanggal') : formatTanggal(tanggal)
}
