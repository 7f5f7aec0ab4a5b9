import { Type } from 'typebox'
import { KEADAAN } from '../../../benefits/pembayaran/keadaan.ts'
import type { Payment } from '../../../benefits/pembayaran/payment-store.ts'
import { formatAngka, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { anchorOfForm } from './action-pages.tsx'
import { REPORT } from './report-section.tsx'

const MOST_EARLIER = 6

/** Where the money of one programme is, who has to do something now, and what the person can do. */
export function PaymentPart(props: {
  bahasa: Bahasa
  payments: readonly Payment[]
  isMoney: boolean
  /** The page has the form for an appeal about this aid. Without it, who disagrees can report it. */
  canContest: boolean
}) {
  const { bahasa, payments, isMoney, canContest } = props
  const { pembayaran: kata } = wordsIn(bahasa).kasus
  const [newest, ...earlier] = payments
  if (!newest) return isMoney ? <p class="govuk-body">{kata.belum}</p> : null
  const { next, contest: own } = KEADAAN[newest.keadaan]
  const contest = own === 'keberatan' && !canContest ? 'pengaduan' : own
  const words = kata.keadaan[newest.keadaan]
  return (
    <>
      <p class="govuk-body">
        <strong>{sayStatus(bahasa, newest)}</strong> {sayPayment(bahasa, newest)}
      </p>
      <p class="govuk-body">
        {next && kata.giliran[next]} {words.langkah}{' '}
        {contest && (
          <a class="govuk-link" href={contest === 'perubahan' ? addressOf(bahasa, CORRECT) : FORMS[contest]}>
            {kata.gugat[contest]}
          </a>
        )}
      </p>
      {earlier.length > 0 && (
        <details class="tindakan">
          <summary>{kata.lalu}</summary>
          <ul class="govuk-list govuk-list--bullet tindakan__isi">
            {earlier.slice(0, MOST_EARLIER).map((one) => (
              <li>
                {sayStatus(bahasa, one)} {sayPayment(bahasa, one)}
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  )
}

/** The form for an appeal about aid. */
export const CONTEST = `#${anchorOfForm({ tindakan: 'contestAid', fields: { program: Type.String() } })}`

/** The form for a correction. */
export const CORRECT = '/usul?untuk=diri&minta=perubahan'

const FORMS = { keberatan: CONTEST, pengaduan: REPORT } as const

function sayStatus(bahasa: Bahasa, { keadaan, kata_pengirim }: Payment): string {
  return fill(wordsIn(bahasa).kasus.pembayaran.keadaan[keadaan].nama, { kata: kata_pengirim ?? '' })
}

/** `Rp600.000 untuk Oktober 2026, lewat bank, 21 Oktober 2026.`; without an amount `bantuan Oktober 2026, kabar 19 November 2026.` */
function sayPayment(bahasa: Bahasa, { jumlah, periode, lewat, tanggal }: Payment): string {
  const { pembayaran: kata, bantuan } = wordsIn(bahasa).kasus
  return fill(jumlah === null ? kata.kabar : kata.untuk, {
    jumlah: `Rp${formatAngka('id', jumlah ?? 0)}`,
    bulan: formatPeriode(bahasa, periode),
    cara: lewat ?? 'tanpa',
    lewat: lewat ? bantuan.lewat[lewat] : '',
    tanggal: formatTanggal(bahasa, tanggal),
  })
}
