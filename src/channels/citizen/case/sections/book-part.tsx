import type { ComponentChildren, VNode } from 'preact'
import {
  type BookRow,
  meansUnknown,
  meansFailed,
  type Payment,
} from '../../../../benefits/pembayaran/public.ts'
import { sayProgram } from '../../../../core/aturan/program-name.ts'
import { formatMonths, formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { dateOf } from '../../../../core/periode/wib.ts'
import type { Account } from '../aid/account.ts'
import type { MissingReport } from '../aid/missing-reports.ts'
import type { OwnCase } from '../own-case.ts'
import { sayPaymentStatus } from '../words/payment-words.ts'
import { formatRupiah, sayAmount, sayName } from '../words/summary-words.ts'
import { AskFirst, ReportButton } from './ask-first.tsx'
import { type AccountProps, type AidProps, WrongForm } from './wrong-form.tsx'

/** A programme's rate, and what it owes and has paid, by period. */
export function BookPart(props: AccountProps): VNode {
  const { bahasa } = props.context
  const { account } = props
  const { program, aid, rows } = account
  return (
    <section id={`buku-${program}`}>
      <h2 class="govuk-heading-s">{aid ? sayProgram(bahasa, program) : sayName(bahasa, account)}</h2>
      {aid && hasRate(account) && <p class="govuk-body">{sayAmount(bahasa, aid)}.</p>}
      {aid?.isReceiving && aid.notes?.some(({ kind }) => kind === 'tahap') && (
        <p class="govuk-body-s">{wordsIn(bahasa).catatanNilai.tahap}</p>
      )}
      {rows.length > 0 && <Book {...props} />}
      {rows.some(({ isCorrected }) => isCorrected) && <Corrections {...props} />}
      {isInOrder(account) && <WrongForm {...props} />}
    </section>
  )
}

/** A premium has no periods: nothing of it arrives. */
export function hasBook(account: Account): boolean {
  return account.aid?.program.file.bentuk !== 'iuran' && (account.rows.length > 0 || hasRate(account))
}

function hasRate({ isCash, isGiven, rate }: Account): boolean {
  return isCash && isGiven && rate !== null
}

/** The newest period of which something was paid, and has not come back. */
export function findLastPaid(account: Account): BookRow | undefined {
  if (!hasBook(account)) return undefined
  return account.rows.find(({ isPaid, paid }) => isPaid || (account.isCash && paid))
}

/** It is given and was paid, so its card has one button, and the form for anything else stands under its book. */
export function isInOrder(account: Account): boolean {
  return account.state === 'terima' && findLastPaid(account)?.isPaid === true
}

function Book(props: AccountProps) {
  const { context, own, account } = props
  const { bahasa } = context
  const { rows } = account
  const { buku } = wordsIn(bahasa).saya
  const hasOwed = rows.some(({ owed }) => owed !== null)
  return (
    <MissingForm {...props}>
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
              <td>{sayPaid(bahasa, own, account, row)}</td>
            </tr>
            <tr>
              <td colSpan={hasOwed ? 3 : 2}>
                {row.isFormer && `${buku.sebelumPindah} `}
                {[sayNews(bahasa, account, row), sayArrearState(bahasa, row)].join(' ').trim()}
                <ReportState {...props} row={row} />
                {mayReportMissing(own, account, row) && !(row.isCorrected && row.isWrittenOff) && (
                  <AskFirst bahasa={bahasa} title={buku.lapor}>
                    <MissingButton {...props} row={row} />
                    <HiddenReportNote {...props} />
                  </AskFirst>
                )}
              </td>
            </tr>
          </tbody>
        ))}
      </table>
    </MissingForm>
  )
}

/** The reason is fixed, since the officers' words may name somebody. An objection to it disputes no payment. */
function Corrections(props: AccountProps): VNode {
  const { account, own } = props
  const { bahasa } = props.context
  const { buku } = wordsIn(bahasa).saya
  const program = sayName('id', account)
  const corrected = account.rows.filter(({ isCorrected }) => isCorrected)
  return (
    <MissingForm {...props} kolom="lainnya">
      {corrected.map(({ months }) => (
        <>
          <p class="govuk-body">{fill(buku.ralat, { bulan: formatMonths(bahasa, months) })}</p>
          {own.mayReport && (
            <AskFirst bahasa={bahasa} title={buku.sanggahRalat}>
              <ReportButton
                bahasa={bahasa}
                isi={fill(wordsIn('id').saya.buku.laporanRalat, {
                  program,
                  bulan: formatMonths('id', months),
                })}
                about={formatMonths(bahasa, months)}
              />
            </AskFirst>
          )}
        </>
      ))}
    </MissingForm>
  )
}

function sayPaid(bahasa: Bahasa, own: OwnCase, account: Account, row: BookRow): string {
  const { paid, isPaid, news, isWrittenOff, arrear } = row
  const { buku } = wordsIn(bahasa).saya
  if (account.isCash && paid !== null) return formatRupiah(paid)
  if (isPaid) return buku.sudah
  if (isWrittenOff) return buku.batal
  if (arrear === 'menunggu' || arrear === 'gagal') return buku.belum
  if (findRowReport(own, account, row)) return buku.dilaporkan
  return news.every((one) => one.keadaan === 'dibayar' || meansUnknown(one)) ? buku.tanpaKabar : buku.belum
}

function sayNews(bahasa: Bahasa, { isCash, held }: Account, row: BookRow): string {
  const { saya } = wordsIn(bahasa)
  if (row.isWrittenOff) return formatWriteOff(bahasa, row)
  const isSettled = row.isPaid && row.owed !== null
  const newest = row.news.find((one) => !(isSettled && meansFailed(one)))
  if (!newest) return ''
  const { keadaan } = newest
  const tanggal = formatTanggal(bahasa, newest.tanggal)
  // a report that has settled nothing gives no day of payment
  if (keadaan === 'dibayar' && !row.isPaid && row.paid === null) return ''
  if (keadaan === 'dibayar') return formatPaidDay(bahasa, newest)
  // how money travels is no news about goods
  return isCash || newest === held
    ? `${sayPaymentStatus(bahasa, newest)} ${fill(saya.kabar, { tanggal })}`
    : ''
}

/** A fixed reason: the officers' own words are for the auditor. */
export function formatWriteOff(bahasa: Bahasa, { months, writtenOffBy }: BookRow): string {
  const { buku, setempat } = wordsIn(bahasa).saya
  const bulan = formatMonths(bahasa, months)
  const result = fill(setempat.gugur, { bulan })
  if (!writtenOffBy) return result
  return `${writtenOffBy === 'putusan' ? fill(buku.gugur.putusan, { bulan }) : buku.gugur.meninggal} ${result}`
}

export function formatPaidDay(bahasa: Bahasa, { lewat, tanggal: day, isUndated }: Payment): string {
  const { saya, kasus } = wordsIn(bahasa)
  const tanggal = formatTanggal(bahasa, day)
  if (isUndated) return fill(saya.kabar, { tanggal })
  return lewat ? fill(saya.buku.lewat, { tanggal, lewat: kasus.bantuan.lewat[lewat] }) : `${tanggal}.`
}

/** A failure is told by its report. */
function sayArrearState(bahasa: Bahasa, { arrear }: BookRow): string {
  return arrear === 'menunggu' || arrear === 'keluar' ? wordsIn(bahasa).saya.buku.susulan[arrear] : ''
}

function MissingForm(props: AccountProps & { children: ComponentChildren; kolom?: 'lainnya' }): VNode {
  const { context, account } = props
  return (
    <form method="post" action={addressOf(context.bahasa, '/kasus/lapor')}>
      <input type="hidden" name="sesi" value={props.session} />
      <input type="hidden" name="id" value={props.newId()} />
      <input type="hidden" name="kolom" value={props.kolom ?? (account.isCash ? 'pembayaran' : 'lainnya')} />
      <input type="hidden" name="program" value={account.program} />
      {props.children}
    </form>
  )
}

/** "I did not get it" on the first screen, for the last payment of each programme. */
export function MissingPayments(props: AidProps & { accounts: readonly Account[] }): VNode | null {
  const { bahasa } = props.context
  const paid = props.accounts.flatMap((account) => {
    const row = findLastPaid(account)
    return row && mayReportMissing(props.own, account, row) ? [{ account, row }] : []
  })
  if (paid.length === 0) return null
  return (
    <AskFirst bahasa={bahasa} title={wordsIn(bahasa).saya.buku.lapor}>
      {paid.map(({ account, row }) => (
        <MissingForm {...props} account={account}>
          <MissingButton {...props} account={account} row={row} />
        </MissingForm>
      ))}
      <HiddenReportNote {...props} />
    </AskFirst>
  )
}

function MissingButton({ context: { bahasa }, account, row }: AccountProps & { row: BookRow }): VNode {
  return (
    <ReportButton
      bahasa={bahasa}
      isi={formatMissing(account, row)}
      about={`${sayName(bahasa, account)}, ${formatMonths(bahasa, row.months)}`}
    />
  )
}

/** In the officer's language. */
function formatMissing(account: Account, row: BookRow): string {
  const { buku } = wordsIn('id').saya
  const about = { program: sayName('id', account), bulan: formatMonths('id', row.months) }
  return fill(row.isFormer ? buku.laporanLama : buku.laporan, about)
}

function findRowReport({ missing = [] }: OwnCase, account: Account, row: BookRow): MissingReport | undefined {
  return missing.find(({ benar }) => benar === formatMissing(account, row))
}

/** After an answer there is something new to report only if the period has had a payment since. */
function mayReportMissing(own: OwnCase, account: Account, row: BookRow): boolean {
  const report = findRowReport(own, account, row)
  if (!own.mayReport || !report) return own.mayReport === true
  return !report.isOpen && row.news.some(({ tanggal }) => tanggal > dateOf(report.created_at))
}

/** Her "I did not get this" about a period: that it is being looked at, or its answer. */
export function ReportState(props: AccountProps & { row: BookRow }): VNode | null {
  const { bahasa } = props.context
  const report = findRowReport(props.own, props.account, props.row)
  if (!report) return null
  const { saya, kasus } = wordsIn(bahasa)
  const bulan = formatMonths(bahasa, props.row.months)
  return (
    <p>
      <strong>{fill(saya.buku[report.isOpen ? 'diperiksa' : 'dijawab'], { bulan })}</strong>{' '}
      {report.words && (
        <>
          {kasus.perkara.penjelasan}: <span lang="id">{report.words}</span>
        </>
      )}
    </p>
  )
}

/** It stands on every key that others may hold, so it betrays no report. */
function HiddenReportNote({ context, own }: AidProps): VNode | null {
  return own.access?.isPrivate ? null : (
    <p class="govuk-body-s">{wordsIn(context.bahasa).saya.buku.takTampil}</p>
  )
}
