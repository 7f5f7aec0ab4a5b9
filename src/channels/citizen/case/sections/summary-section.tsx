import type { ComponentChildren } from 'preact'
import { wordsOfStatus } from '../../../../core/perkara/citizen/citizen-texts.ts'
import { findAlasan } from '../../../../benefits/program/alasan.ts'
import { formatMonths, formatTanggal, formatTanggalOf } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { Account } from '../aid/account.ts'
import type { OwnHandover } from '../aid/read-handover.ts'
import { anchorOfAid } from './aid-section.tsx'
import type { MyAid, OwnCase, Stop } from '../own-case.ts'
import { formatPaymentStep, sayPayment, sayPaymentStatus } from '../words/payment-words.ts'
import { sayAlasan } from '../words/reason-words.ts'
import { REPORT } from './report-section.tsx'
import { type Summary, summarise } from '../summary.ts'
import {
  sayAdvice,
  sayArrear,
  sayName,
  sayOwed,
  sayShortProgram,
  sayStop,
  sayStopped,
  sayTitle,
  sayWorth,
} from '../words/summary-words.ts'
import { sayPayDays } from '../../../../benefits/pembayaran/jadwal/say-pay-day.ts'

interface Props {
  bahasa: Bahasa
  own: OwnCase
  saya: MyAid
}

/** The first screen: what holds aid back, what the family gets and when, and the next step. */
export function SummarySection({ bahasa, own }: Omit<Props, 'saya'>) {
  const { saya: kata } = wordsIn(bahasa)
  const { saya } = own
  const summary = summarise(own)
  const { gets, local, held, stops, paid, arrears } = summary
  const none = saya ? kata.sms.belumAda : kata.belumAda
  const wrong = (name: string) => {
    const hasCard =
      own.bantuan?.list.some(({ program }) => program.program === name) ||
      local.some(({ program }) => program === name)
    return (
      <a class="govuk-link" href={hasCard ? `#${anchorOfAid(name)}` : REPORT}>
        {kata.keliru}
      </a>
    )
  }
  return (
    <section id={saya ? 'saya' : 'hasil'} class="saya">
      {held.map((one) => (
        <p class="saya__tanda">
          <strong>{sayShortProgram(bahasa, one.program, local)}:</strong> {sayPaymentStatus(bahasa, one)}{' '}
          {wrong(one.program)}
        </p>
      ))}
      {stops.map((one) => (
        <p class="saya__tanda">
          <strong>{sayStopped(bahasa, one)}</strong> <StopReason bahasa={bahasa} stop={one} />{' '}
          {wrong(one.program)}
        </p>
      ))}
      {gets?.length === 0 && held.length + stops.length === 0 && (
        <h2>{summary.awaitsPayee ? kata.sms.tungguDaftar : none}</h2>
      )}
      {gets?.map((account) => (
        <Given bahasa={bahasa} account={account} own={own} />
      ))}
      <NextStep bahasa={bahasa} summary={summary} />
      {arrears.map((one) => (
        <p>
          <strong>{sayShortProgram(bahasa, one.program)}:</strong> {sayArrear(bahasa, one)}
        </p>
      ))}
      {own.handover && summary.next.about !== 'delivery' && <p>{formatHandover(bahasa, own.handover)}</p>}
      {saya?.isAwaitingGuardian && summary.next.about !== 'guardian' && <p>{kata.tungguWali}</p>}
      {paid && paid !== 'unknown' && (
        <p>
          <strong>{kata.terakhir}</strong> {sayShortProgram(bahasa, paid.program, local)},{' '}
          {sayPayment(bahasa, paid)}
        </p>
      )}
    </section>
  )
}

function formatHandover(bahasa: Bahasa, { way, nama }: OwnHandover): string {
  const { saya: kata } = wordsIn(bahasa)
  if (way === 'diantar') return kata.diantar
  if (way === 'diminta') return kata.antarDiminta
  return nama === null ? kata.wakilTanpaNama : fill(kata.wakil, { nama })
}

function Given({ bahasa, account, own }: { bahasa: Bahasa; account: Account; own: OwnCase }) {
  const { saya: kata, kasus } = wordsIn(bahasa)
  const { aid, isCash, held, coming, payDays } = account
  const worth = sayWorth(bahasa, account)
  const [before, ...after] = worth?.whole.split(worth.isi) ?? []
  const period = coming && formatMonths(bahasa, coming.months)
  const insured = aid?.insured && aid.insured.dari > 1 && fill(kata.dijamin, aid.insured)
  return (
    <p>
      <strong>{sayName(bahasa, account)}</strong>
      {worth ? (
        <strong>
          {' '}
          {before}
          <b>{worth.isi}</b>
          {enlarge(`${after.join(worth.isi)}.`, period)}
        </strong>
      ) : (
        `: ${isCash ? `${kata.tanpaJumlah} ${kata.tanyaDinas}` : `${insured || kasus.bantuan[account.state]}.`}`
      )}{' '}
      {payDays.length > 0
        ? sayPayDays(bahasa, payDays)
        : isCash && !held && enlarge(sayWhen(bahasa, account, own), period)}
    </p>
  )
}

/** The text with the period that ends one of its sentences in large type. */
function enlarge(text: string, period: string | null): ComponentChildren {
  // a day's date ends with a month too
  const [, before, after] = (period && new RegExp(`^(.*?\\D )${period}\\.(.*)$`).exec(text)) || []
  return before === undefined ? text : [before, <b class="saya__tahap">{period}.</b>, after]
}

/** For which period the next payment is, where, and by when. */
function sayWhen(bahasa: Bahasa, { aid, local, coming }: Account, own: OwnCase): string {
  const { saya, kasus } = wordsIn(bahasa)
  const today = own.saya?.today ?? ''
  const { bayar } = saya
  if (local && !coming) return local.ahead.length > 0 ? bayar.terakhir : ''
  const ways = local?.lewat ? [local.lewat] : (aid?.program.file.penyaluran?.lewat ?? [])
  const lewat = ways.map((way) => kasus.bantuan.lewat[way]).join(` ${kasus.bantuan.atau} `)
  const due = coming?.due
  return [
    coming?.jumlah === null && fill(bayar.tahap, { bulan: formatMonths(bahasa, coming.months) }),
    own.isPaidByOfficer ? saya.petugas.lewat : lewat && fill(bayar.lewat, { lewat }),
    own.wasPaidByOfficer && saya.petugas.mungkin,
    due
      ? fill(due < today ? bayar.terlambat : bayar.sampai, { tanggal: formatTanggal(bahasa, due) })
      : bayar.tanpaTanggal,
  ]
    .filter(Boolean)
    .join(' ')
}

function StopReason({ bahasa, stop }: { bahasa: Bahasa; stop: Stop }) {
  const { kata, quoted } = sayStop(bahasa, stop)
  const { kabar } = wordsIn(bahasa).saya
  return (
    <>
      {kata} {quoted !== null && <q lang="id">{quoted}</q>}{' '}
      {stop.waktu && fill(kabar, { tanggal: formatTanggalOf(bahasa, stop.waktu) })}
    </>
  )
}

function NextStep({ bahasa, summary }: { bahasa: Bahasa; summary: Summary }) {
  const { saya: kata, umum } = wordsIn(bahasa)
  if (summary.gets === null && summary.next.about === 'nothing') return null
  const mayPropose = summary.next.about === 'nothing' && summary.gets?.length === 0
  return (
    <p class="saya__langkah">
      <strong>{kata.berikutnya}</strong> {sayNext(bahasa, summary)}{' '}
      {mayPropose && (
        <a class="govuk-link" href={addressOf(bahasa, '/usul')}>
          {umum.usulKaki}
        </a>
      )}
    </p>
  )
}

export function sayNext(bahasa: Bahasa, { next, gets, stops, isPaidByOfficer }: Summary): string {
  const { saya: kata } = wordsIn(bahasa)
  switch (next.about) {
    case 'case': {
      const { nama, berikutnya } = wordsOfStatus(bahasa, next)
      // another case's text may point to an explanation that only its own page has
      return `${sayTitle(bahasa, next)} – ${next.isHere ? berikutnya : `${nama}.`} ${sayOwed(bahasa, next)}`
    }
    case 'payment': {
      const { payment, party } = next
      const langkah = formatPaymentStep(bahasa, payment, isPaidByOfficer)
      if (party === 'anda') return `${sayOwed(bahasa, next)} ${langkah}`
      return `${sayShortProgram(bahasa, payment.program)} – ${sayPaymentStatus(bahasa, payment)} ${sayOwed(bahasa, next)}`
    }
    case 'appeal':
      return fill(kata.keberatan, { tanggal: formatTanggal(bahasa, next.until) })
    case 'rank':
      return `${kata.peringkat} ${sayOwed(bahasa, next)} ${next.isLate ? kata.tanyaDinas : ''}`
    case 'program': {
      const { aid, until } = next
      const { program } = aid.program
      // a stop's reason stands above
      const isTold = stops.some((one) => one.program === program)
      const lack = gets?.length ? [`${wordsIn(bahasa).kasus.bantuan.belum}.`] : []
      const why = isTold ? [] : [...lack, sayAlasan(bahasa, findAlasan(aid.alasan, program)).kata]
      const step = until
        ? fill(kata.keberatan, { tanggal: formatTanggal(bahasa, until) })
        : sayAdvice(bahasa, aid)
      return [`${sayShortProgram(bahasa, program)} –`, ...why, step].join(' ')
    }
    case 'collect':
      return isPaidByOfficer ? kata.petugas.ambil : kata.ambil
    case 'delivery':
      return `${kata.antarDiminta} ${kata.antarTanya}`
    case 'reason':
      return kata.tanyaSebab
    case 'guardian':
      return kata.tungguWali
    case 'nothing':
      return gets?.length ? kata.tanpaTugas : kata.bolehUsul
  }
}

/** The open cases that have tickets of their own. */
export function TurnsSection({ bahasa, saya }: Omit<Props, 'own'>) {
  const { urusan } = wordsIn(bahasa).saya
  const others = saya.turns.filter(({ isHere }) => !isHere)
  if (others.length === 0) return null
  return (
    <section id="urusan">
      <h2 class="govuk-heading-m">{urusan.judul}</h2>
      <ul class="govuk-list govuk-list--bullet">
        {others.map((one) => (
          <li>
            {sayTitle(bahasa, one)} – {wordsOfStatus(bahasa, one).nama}. {sayOwed(bahasa, one)}
          </li>
        ))}
      </ul>
      <p class="govuk-body">{urusan.kata}</p>
    </section>
  )
}
