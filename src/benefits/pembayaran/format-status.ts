import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { BUT_ZERO, PASSED_ON, tellKeadaan } from './keadaan.ts'
import type { PaymentRow } from './laporan/payment-row.ts'
import { meaningOfReport } from './meaning/meaning.ts'

/** A report's status for officers. The sender's own words never stand alone where they could pass for a payment. */
export function formatStatus(report: Pick<PaymentRow, 'keadaan' | 'arti' | 'kata_pengirim'>): string {
  const { keadaan, kata_pengirim: kata } = report
  if (kata === null) return tellKeadaan(keadaan)
  if (kata.endsWith(BUT_ZERO)) return say('lihat_pembayaran.nol', { kata: kata.replace(BUT_ZERO, '') })
  const meaning = meaningOfReport(report)
  if (meaning === 'tanpa_jumlah') return say('lihat_pembayaran.tanpa_jumlah', { kata })
  if (meaning === 'disebut_dibayar') return say('lihat_pembayaran.disebut_dibayar', { kata })
  return meaning === 'tak_dikenal' && kata !== PASSED_ON
    ? say('lihat_pembayaran.tak_dikenal', { kata })
    : kata
}

/** A report's day for officers. The day that stands in for a placeholder is never shown. */
export function formatReportDay({
  tanggal,
  tanggal_ragu,
}: Pick<PaymentRow, 'tanggal' | 'tanggal_ragu'>): string {
  return tanggal_ragu === 'kosong' ? say('buku.tanpa_tanggal') : formatTanggal(tanggal)
}
