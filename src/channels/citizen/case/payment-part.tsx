import { KEADAAN, saysCardKept } from '../../../benefits/pembayaran/keadaan.ts'
import type { Payment } from '../../../benefits/pembayaran/payment-store.ts'
import { formatAngka, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { CORRECT } from './report-section.tsx'
import { isCash, isCashPayment, isHeld } from './summary.ts'

const MOST_EARLIER = 6

/** Where the money of one programme is, who has to do something now, and what the person can do. */
export function PaymentPart(props: {
  bahasa: Bahasa
  program: string
  payments: readonly Payment[]
  isMoney?: boolean
}) {
  const { bahasa, program, payments, isMoney = isCash(program) } = props
  const { pembayaran: kata } = wordsIn(bahasa).kasus
  // how money travels is no news about a premium or about goods
  const told = payments.filter((one) => isMoney || isHeld(one) || one.keadaan === 'dibayar')
  const [newest, ...earlier] = told
  if (!newest) return isMoney ? <p class="govuk-body">{kata.belum}</p> : null
  const { next, contest } = KEADAAN[newest.keadaan]
  return (
    <>
      <p class="govuk-body">
        <strong>{sayPaymentStatus(bahasa, newest)}</strong> {sayPayment(bahasa, newest)}
      </p>
      {(isMoney || isHeld(newest)) && (
        <p class="govuk-body">
          {next && kata.giliran[next]} {findPaymentWords(bahasa, newest).langkah}{' '}
          {contest === 'perubahan' && (
            <a class="govuk-link" href={addressOf(bahasa, CORRECT)}>
              {kata.gugat.perubahan}
            </a>
          )}
        </p>
      )}
      {earlier.length > 0 && (
        <details class="tindakan">
          <summary>{kata.lalu}</summary>
          <ul class="govuk-list govuk-list--bullet tindakan__isi">
            {earlier.slice(0, MOST_EARLIER).map((one) => (
              <li>
                {sayPaymentStatus(bahasa, one)} {sayPayment(bahasa, one)}
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  )
}

export function sayPaymentStatus(bahasa: Bahasa, payment: Payment): string {
  const { keadaan, kata_pengirim } = payment
  const { saya } = wordsIn(bahasa)
  if (keadaan === 'dibayar' && !isCashPayment(payment)) return saya.bentuk.disalurkan
  return fill(findPaymentWords(bahasa, payment).nama, { kata: kata_pengirim ?? '' })
}

export function findPaymentWords(
  bahasa: Bahasa,
  { keadaan, kata_pengirim }: Payment,
): { nama: string; langkah: string } {
  const { pembayaran } = wordsIn(bahasa).kasus
  return saysCardKept(kata_pengirim ?? '') ? pembayaran.kartu : pembayaran.keadaan[keadaan]
}

/** `Rp600.000 untuk Oktober 2026, lewat bank, 21 Oktober 2026.`; without an amount `bantuan Oktober 2026, kabar 19 November 2026.` */
export function sayPayment(bahasa: Bahasa, payment: Payment): string {
  const { jumlah, periode, lewat, tanggal } = payment
  const { pembayaran: kata, bantuan } = wordsIn(bahasa).kasus
  return fill(jumlah === null || !isCashPayment(payment) ? kata.kabar : kata.untuk, {
    jumlah: `Rp${formatAngka('id', jumlah ?? 0)}`,
    bulan: formatPeriode(bahasa, periode),
    cara: lewat ?? 'tanpa',
    lewat: lewat ? bantuan.lewat[lewat] : '',
    tanggal: formatTanggal(bahasa, tanggal),
  })
}
