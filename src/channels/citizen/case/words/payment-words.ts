import type { Payment } from '../../../../benefits/pembayaran/public.ts'
import { listMonthsFrom } from '../../../../core/aturan/owed-months.ts'
import { formatAngka, formatMonths, formatTanggal } from '../../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { isCashPayment } from '../aid/account.ts'

export function sayPaymentStatus(bahasa: Bahasa, payment: Payment): string {
  const { keadaan, kata_pengirim } = payment
  const { saya } = wordsIn(bahasa)
  if (keadaan === 'dibayar' && !isCashPayment(payment)) return saya.bentuk.disalurkan
  return fill(findPaymentWords(bahasa, payment).nama, { kata: kata_pengirim ?? '' })
}

function findPaymentWords(bahasa: Bahasa, { keadaan, arti }: Payment): { nama: string; langkah: string } {
  const { pembayaran } = wordsIn(bahasa).kasus
  return arti === 'kartu' ? pembayaran.kartu : pembayaran.keadaan[keadaan]
}

/** Their step is a walk to the bank or the village office. */
const ERRANDS: readonly string[] = ['gagal_omspan', 'si', 'beda_data', 'tidak_transaksi']

/** What she can do about a report. Whom her case officer pays is sent neither to a bank nor to the village. */
export function formatPaymentStep(
  bahasa: Bahasa,
  payment: Payment,
  isPaidByOfficer: boolean | undefined,
  isHelped = false,
): string {
  if (isHelped && !isPaidByOfficer && ERRANDS.includes(payment.keadaan)) return wordsIn(bahasa).saya.dariRumah
  return isPaidByOfficer && payment.keadaan !== 'dibayar'
    ? wordsIn(bahasa).saya.petugas.tanya
    : findPaymentWords(bahasa, payment).langkah
}

/** `Rp600.000 untuk Oktober 2026, lewat bank, 21 Oktober 2026.`; without an amount `bantuan Oktober 2026, kabar 19 November 2026.` */
export function sayPayment(bahasa: Bahasa, payment: Payment): string {
  const { jumlah, periode, lewat, tanggal } = payment
  const isNews = jumlah === null || !isCashPayment(payment)
  const { pembayaran: kata, bantuan } = wordsIn(bahasa).kasus
  return fill(isNews ? kata.kabar : kata.untuk, {
    jumlah: `Rp${formatAngka('id', jumlah ?? 0)}`,
    bulan: formatMonths(bahasa, listMonthsFrom(periode, payment.jumlah_bulan ?? 1)),
    cara: lewat ?? 'tanpa',
    lewat: lewat ? bantuan.lewat[lewat] : '',
    tanggal: isNews ? formatTanggal(bahasa, tanggal) : formatPaymentDay(bahasa, payment),
  })
}

/** The day of a payment, or that it is not known. */
export function formatPaymentDay(bahasa: Bahasa, { tanggal, isUndated }: Payment): string {
  return isUndated ? wordsIn(bahasa).saya.tanpaTanggal : formatTanggal(bahasa, tanggal)
}
