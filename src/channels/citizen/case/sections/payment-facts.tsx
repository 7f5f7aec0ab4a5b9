import type { ComponentChildren, VNode } from 'preact'
import { type BookRow, KEADAAN } from '../../../../benefits/pembayaran/public.ts'
import { formatMonths, formatPeriode, formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, fill, type Words, wordsIn } from '../../../../platform/lib/words/words.ts'
import { Icon, type IconName } from '../../../../platform/web/icon.tsx'
import type { Account } from '../aid/account.ts'
import { collectsInPerson, isHelpedAtHome, type Next } from '../summary.ts'
import { formatPaymentStep, sayPaymentStatus } from '../words/payment-words.ts'
import { formatRupiah, sayArrear, sayOwed } from '../words/summary-words.ts'
import { findLastPaid, formatPaidDay, formatWriteOff, ReportState } from './book-part.tsx'
import { CORRECT } from './report-section.tsx'
import type { AccountProps } from './wrong-form.tsx'

interface Props extends AccountProps {
  next: Next | null
}

/** Older write-offs and corrections stand in the book alone. */
const NEWEST_ROWS = 3

/** The rows of a programme's card: where its money is, day and place, what is still owed, and the last payment. */
export function PaymentFacts(props: Props): VNode {
  const { bahasa } = props.context
  const { account, next } = props
  const { aid, local, rows, isGiven } = account
  const { belum, sampai } = wordsIn(bahasa).saya.setempat
  const unpaid = listUnpaid(account).map(({ months }) => formatMonths(bahasa, months))
  const writtenOff = rows.slice(0, NEWEST_ROWS).filter(({ isWrittenOff }) => isWrittenOff)
  const corrected = rows.slice(0, NEWEST_ROWS).filter(({ isCorrected }) => isCorrected)
  return (
    <>
      <News {...props} />
      {next && (isGiven || local) && <DayAndPlace {...props} />}
      {aid?.arrears?.map((one) => (
        <Fact icon="wallet">{sayArrear(bahasa, one)}</Fact>
      ))}
      {writtenOff.map((row) => (
        <Fact icon="wrong">{formatWriteOff(bahasa, row)}</Fact>
      ))}
      {corrected.map(({ months }) => (
        <Fact icon="wallet">
          {fill(wordsIn(bahasa).saya.buku.ralat, { bulan: formatMonths(bahasa, months) })}
        </Fact>
      ))}
      {unpaid.length > 0 && <Fact icon="wallet">{fill(belum, { bulan: unpaid.join(', ') })}</Fact>}
      {local && <Fact icon="calendar">{fill(sampai, { bulan: formatPeriode(bahasa, local.until) })}</Fact>}
      <LastPayment {...props} />
      {rows.slice(0, NEWEST_ROWS).map((row) => (
        <ReportState {...props} row={row} />
      ))}
    </>
  )
}

/** A local programme's rounds of past months that were opened, and of which nothing is recorded as paid. Oldest first. */
function listUnpaid({ local, rows }: Account): BookRow[] {
  if (!local) return []
  return rows
    .filter(({ isPaid, paid, isWrittenOff }) => !isPaid && !paid && !isWrittenOff)
    .filter(({ months }) => local.ahead.every((round) => round.months[0] !== months[0]))
    .toReversed()
}

function Fact({
  icon,
  note,
  children,
}: {
  icon: IconName
  note?: ComponentChildren
  children: ComponentChildren
}): VNode {
  return (
    <p class="fakta">
      <Icon name={icon} />
      <span>
        {children} {note && <small>{note}</small>}
      </span>
    </p>
  )
}

/** The report that holds the money back, or that says how far it has come. */
function News({ context: { bahasa }, own, account, next }: Props): VNode | null {
  const {
    program,
    held,
    isCash,
    rows: [newest],
  } = account
  const turn = next?.about === 'payment' && next.payment.program === program ? next : null
  const news =
    held ??
    turn?.payment ??
    (isCash && !newest?.isPaid && !newest?.isWrittenOff ? newest?.news[0] : undefined)
  // a part that was paid is the last payment
  if (!news || news.keadaan === 'dibayar') return null
  const note = (
    <>
      {turn && sayOwed(bahasa, turn)}{' '}
      {formatPaymentStep(bahasa, news, own.isPaidByOfficer, isHelpedAtHome(own))}{' '}
      {KEADAAN[news.keadaan].contest === 'perubahan' && (
        <a class="govuk-link" href={addressOf(bahasa, CORRECT)}>
          {wordsIn(bahasa).kasus.pembayaran.gugat.perubahan}
        </a>
      )}
    </>
  )
  return (
    <Fact icon={held ? 'wrong' : 'wallet'} note={note}>
      <strong>{sayPaymentStatus(bahasa, news)}</strong>
    </Fact>
  )
}

/** Money is still to come, and no office has announced its day. */
export function isPaymentExpected({ payDays, isGiven, isCash, held, local, coming }: Account): boolean {
  return payDays.length === 0 && isGiven && isCash && !held && !(local && !coming)
}

/** What an office has announced, or else as much as the programme itself says. */
function DayAndPlace(props: Props): VNode | null {
  const { bahasa } = props.context
  const {
    own,
    account: { payDays, isGiven, isCash, held },
  } = props
  const { saya } = wordsIn(bahasa)
  if (payDays.length === 0) return isGiven && isCash && !held ? <Expected {...props} /> : null
  const isCollecting = !own.handover && !own.saya?.isAwaitingGuardian
  const bring = collectsInPerson(own) ? saya.bawa : saya.siapkan
  return (
    <>
      {payDays.map(({ tanggal, tempat, months }) => (
        <>
          <Fact icon="calendar" note={fill(saya.bayar.bulan, { bulan: formatMonths(bahasa, months) })}>
            <strong>{formatTanggal(bahasa, tanggal)}</strong>
          </Fact>
          {own.handover?.way !== 'diantar' && (
            <Fact icon="place" note={isCollecting && bring}>
              <strong lang="id">{tempat}</strong>
            </Fact>
          )}
        </>
      ))}
    </>
  )
}

/** For which period the next payment is, by when, and through whom. */
function Expected({ context: { bahasa }, own, account }: Props): VNode | null {
  const { aid, local, coming, rows } = account
  const { saya, kasus } = wordsIn(bahasa)
  const { bayar, petugas } = saya
  if (local && !coming) {
    const isSettled =
      local.ahead.length > 0 && rows.every(({ isPaid, isWrittenOff }) => isPaid || isWrittenOff)
    return isSettled ? <Fact icon="calendar">{bayar.terakhir}</Fact> : null
  }
  const ways = local?.lewat ? [local.lewat] : (aid?.program.file.penyaluran?.lewat ?? [])
  const lewat = ways.map((way) => kasus.bantuan.lewat[way]).join(` ${kasus.bantuan.atau} `)
  const where = own.isPaidByOfficer ? petugas.lewat : lewat && fill(bayar.lewat, { lewat })
  const due = coming?.due
  const period = coming?.jumlah === null && fill(bayar.tahap, { bulan: formatMonths(bahasa, coming.months) })
  const day =
    due &&
    fill(due < (own.saya?.today ?? '') ? bayar.terlambat : bayar.sampai, {
      tanggal: formatTanggal(bahasa, due),
    })
  if (!period && !day && !where && !own.wasPaidByOfficer) return null
  return (
    <Fact icon="calendar" note={own.wasPaidByOfficer && petugas.mungkin}>
      {period} {day} {where}
    </Fact>
  )
}

function LastPayment(props: Props): VNode | null {
  const { bahasa } = props.context
  const { account } = props
  const row = findLastPaid(account)
  if (!row) return null
  const { sudah, buku } = wordsIn(bahasa).saya
  const report = row.news.find(({ keadaan }) => keadaan === 'dibayar')
  const note = [
    account.isCash && row.paid && `${formatRupiah(row.paid)}.`,
    report && formatPaidDay(bahasa, report),
    row.isFormer && buku.sebelumPindah,
  ]
  return (
    <Fact icon={row.isPaid ? 'done' : 'wrong'} note={note.filter(Boolean).join(' ')}>
      {fill(sudah[extentOf(account, row)], { bulan: formatMonths(bahasa, row.months) })}
    </Fact>
  )
}

/** Without what was owed, nobody knows whether a payment was whole. */
function extentOf({ isCash }: Account, { isPaid, owed }: BookRow): keyof Words['saya']['sudah'] {
  if (!isCash) return 'barang'
  if (!isPaid) return 'sebagian'
  return owed === null ? 'ada' : 'lunas'
}
