import { FAILED, KEADAAN } from '../../../../benefits/pembayaran/keadaan.ts'
import { formatMonths, formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { Tag } from '../../../../platform/web/components/tag/tag.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import type { Account } from '../aid/account.ts'
import type { BookRow } from '../../../../benefits/pembayaran/list/book-rows.ts'
import { Fold } from './fold.tsx'
import type { OwnCase } from '../own-case.ts'
import { formatPaymentStep, sayPaymentStatus } from '../words/payment-words.ts'
import { CORRECT } from './report-section.tsx'
import { formatRupiah, sayName } from '../words/summary-words.ts'

interface Props {
  context: PageContext
  own: OwnCase
  account: Account
  session: string
  newId(): string
}

const NEWEST_ROWS = 3
const TONES = { terima: 'tanda--baik', kendala: 'tanda--perlu', berhenti: 'tanda--tidak', belum: undefined }

export function StateTag({ bahasa, account: { state } }: { bahasa: Bahasa; account: Account }) {
  return <Tag classes={TONES[state]}>{wordsIn(bahasa).kasus.bantuan[state]}</Tag>
}

/** What a programme owes and has paid, by period. A premium has no periods: nothing of it arrives. */
export function BookPart(props: Props) {
  const { bahasa } = props.context
  const { rows, aid, held, isCash } = props.account
  const { pembayaran: kata } = wordsIn(bahasa).kasus
  const isPremium = aid?.program.file.bentuk === 'iuran'
  const isShown = (row: BookRow, at: number): boolean =>
    at < NEWEST_ROWS || (!row.isPaid && (row.news.length > 0 || row.arrear !== undefined))
  const older = rows.filter((row, at) => !isShown(row, at))
  const advised = held ?? (isCash && !rows[0]?.isPaid ? rows[0]?.news[0] : undefined)
  return (
    <>
      {!isPremium && rows.length > 0 && <Book {...props} rows={rows.filter(isShown)} />}
      {advised && (
        <p class="govuk-body">
          {isPremium && sayPaymentStatus(bahasa, advised)}{' '}
          {formatPaymentStep(bahasa, advised, props.own.isPaidByOfficer)}{' '}
          {KEADAAN[advised.keadaan].contest === 'perubahan' && (
            <a class="govuk-link" href={addressOf(bahasa, CORRECT)}>
              {kata.gugat.perubahan}
            </a>
          )}
        </p>
      )}
      {!isPremium && older.length > 0 && (
        <Fold title={kata.lalu}>
          <Book {...props} rows={older} />
        </Fold>
      )}
    </>
  )
}

function Book(props: Props & { rows: readonly BookRow[] }) {
  const { context, own, account, rows } = props
  const { bahasa } = context
  const { buku } = wordsIn(bahasa).saya
  const hasOwed = rows.some(({ owed }) => owed !== null)
  return (
    <form method="post" action={addressOf(bahasa, '/kasus/lapor')}>
      <input type="hidden" name="sesi" value={props.session} />
      <input type="hidden" name="id" value={props.newId()} />
      <input type="hidden" name="kolom" value={account.isCash ? 'pembayaran' : 'lainnya'} />
      <input type="hidden" name="program" value={account.program} />
      <table class="buku">
        <thead>
          <tr>
            <th scope="col">{buku.untuk}</th>
            {hasOwed && <th scope="col">{buku.hak}</th>}
            <th scope="col">{account.isCash ? buku.dibayar : buku.disalurkan}</th>
          </tr>
        </thead>
        {rows.map((row) => (
          <tbody>
            <tr>
              <th scope="rowgroup">{formatMonths(bahasa, row.months)}</th>
              {hasOwed && <td>{row.owed === null ? buku.tanpaHak : formatRupiah(row.owed)}</td>}
              <td>{sayPaid(bahasa, account, row)}</td>
            </tr>
            <tr>
              <td colSpan={hasOwed ? 3 : 2}>
                {row.isFormer && `${buku.sebelumPindah} `}
                {[sayNews(bahasa, account, row), sayArrearState(bahasa, row)].join(' ').trim()}
                {own.mayReport && <MissingButton bahasa={bahasa} account={account} row={row} />}
              </td>
            </tr>
          </tbody>
        ))}
      </table>
    </form>
  )
}

function sayPaid(
  bahasa: Bahasa,
  { isCash }: Account,
  { paid, isPaid, news, isWrittenOff, arrear }: BookRow,
): string {
  const { buku } = wordsIn(bahasa).saya
  if (isCash && paid !== null) return formatRupiah(paid)
  if (isPaid) return buku.sudah
  if (isWrittenOff) return buku.batal
  if (arrear === 'menunggu' || arrear === 'gagal') return buku.belum
  return news.every(({ keadaan }) => keadaan === 'lain' || keadaan === 'dibayar')
    ? buku.tanpaKabar
    : buku.belum
}

function sayNews(bahasa: Bahasa, { isCash, held }: Account, row: BookRow): string {
  const { saya, kasus } = wordsIn(bahasa)
  if (row.isWrittenOff) return fill(saya.setempat.gugur, { bulan: formatMonths(bahasa, row.months) })
  const isSettled = row.isPaid && row.owed !== null
  const newest = row.news.find(({ keadaan }) => !(isSettled && FAILED.includes(keadaan)))
  if (!newest) return ''
  const { keadaan, lewat } = newest
  const tanggal = formatTanggal(bahasa, newest.tanggal)
  // a report that has settled nothing gives no day of payment
  if (keadaan === 'dibayar' && !row.isPaid && row.paid === null) return ''
  if (keadaan === 'dibayar')
    return lewat ? fill(saya.buku.lewat, { tanggal, lewat: kasus.bantuan.lewat[lewat] }) : `${tanggal}.`
  // how money travels is no news about goods
  return isCash || newest === held
    ? `${sayPaymentStatus(bahasa, newest)} ${fill(saya.kabar, { tanggal })}`
    : ''
}

/** A failure is told by its report. */
function sayArrearState(bahasa: Bahasa, { arrear }: BookRow): string {
  return arrear === 'menunggu' || arrear === 'keluar' ? wordsIn(bahasa).saya.buku.susulan[arrear] : ''
}

/** Nobody has to write: the button carries the report, in the officer's language. */
function MissingButton({ bahasa, account, row }: { bahasa: Bahasa; account: Account; row: BookRow }) {
  const about = { program: sayName('id', account), bulan: formatMonths('id', row.months) }
  const { buku } = wordsIn('id').saya
  return (
    <button class="govuk-link" name="isi" value={fill(row.isFormer ? buku.laporanLama : buku.laporan, about)}>
      {wordsIn(bahasa).saya.buku.lapor}
      <span class="govuk-visually-hidden">
        : {sayName(bahasa, account)}, {formatMonths(bahasa, row.months)}
      </span>
    </button>
  )
}
