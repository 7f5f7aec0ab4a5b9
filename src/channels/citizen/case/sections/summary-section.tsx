import type { VNode } from 'preact'
import { wordsOfStatus } from '../../../../core/perkara/citizen/citizen-texts.ts'
import { findAlasan } from '../../../../core/aturan/find-alasan.ts'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { Account } from '../aid/account.ts'
import type { OwnHandover } from '../aid/read-handover.ts'
import { AidCard, StopReason } from './aid-card.tsx'
import type { MyAid, OwnCase } from '../own-case.ts'
import { formatPaymentStep, sayPayment, sayPaymentStatus } from '../words/payment-words.ts'
import { sayAlasan } from '../words/reason-words.ts'
import { MissingPayments } from './book-part.tsx'
import { isPaymentExpected } from './payment-facts.tsx'
import { hasKeberatanCard } from './reason-section.tsx'
import { REPORT } from './report-section.tsx'
import { listAccounts, type Next, type Summary, summarise } from '../summary.ts'
import {
  formatMissedDate,
  sayAdvice,
  sayOwed,
  sayShortProgram,
  sayStopped,
  sayTitle,
} from '../words/summary-words.ts'
import type { AidProps } from './wrong-form.tsx'

interface Props {
  bahasa: Bahasa
  own: OwnCase
  saya: MyAid
}

/** The first screen: a card for each programme, and the next step. Without `hasNext`, the cards alone. */
export function SummarySection(props: AidProps & { hasNext: boolean }): VNode {
  const { own, hasNext } = props
  const { bahasa } = props.context
  const { saya: kata } = wordsIn(bahasa)
  const { saya, handover } = own
  const summary = summarise(own)
  const { next } = summary
  const [accounts] = listAccounts(own)
  const carded = accounts.map(({ program }) => program)
  const isAbove = next.about === 'appeal' && (own.reason !== null || hasKeberatanCard(own))
  const step = hasNext && !isAbove && !isOnCard(next, accounts) && (
    <NextStep bahasa={bahasa} summary={summary} />
  )
  return (
    <section id={saya ? 'saya' : 'hasil'}>
      {hasNext && <Uncarded bahasa={bahasa} own={own} summary={summary} carded={carded} />}
      {isPressing(next) && step}
      {saya?.isAwaitingGuardian && next.about !== 'guardian' && <p class="kartu">{kata.tungguWali}</p>}
      {hasNext && handover && next.about !== 'delivery' && (
        <p class="kartu">{formatHandover(bahasa, handover)}</p>
      )}
      {accounts.map((account, at) => (
        <AidCard {...props} account={account} next={hasNext ? next : null} above={accounts.slice(0, at)} />
      ))}
      {!isPressing(next) && step}
      <MissingPayments {...props} accounts={accounts} />
    </section>
  )
}

function isOnCard(next: Next, accounts: readonly Account[]): boolean {
  if (next.about === 'payment') return accounts.some(({ program }) => program === next.payment.program)
  if (next.about === 'collect') return !accounts.some((one) => isPaymentExpected(one) && !one.aid?.awaitsNik)
  return next.about === 'program' || next.about === 'nik'
}

/** She has to act, or the cards would mislead without it. */
function isPressing(next: Next): boolean {
  if (next.about === 'case') return next.party === 'anda' && !next.isHere
  return next.about === 'rank' ? next.isLate : next.about === 'guardian'
}

/** What no card says: that nothing is given, the end of the listing, and the reports of somebody recorded as dead. */
function Uncarded(props: Omit<Props, 'saya'> & { summary: Summary; carded: readonly string[] }): VNode {
  const { bahasa, own, summary, carded } = props
  const { saya: kata } = wordsIn(bahasa)
  const { gets, held, stops, paid } = summary
  const lacksCard = ({ program }: { program: string }): boolean => !carded.includes(program)
  const none = own.saya ? kata.sms.belumAda : kata.belumAda
  const wrong = (
    <a class="govuk-link" href={REPORT}>
      {kata.keliru}
    </a>
  )
  return (
    <>
      {held.filter(lacksCard).map((one) => (
        <p class="kartu">
          <strong>{sayShortProgram(bahasa, one.program)}:</strong> {sayPaymentStatus(bahasa, one)} {wrong}
        </p>
      ))}
      {stops.filter(lacksCard).map((one) => (
        <p class="kartu">
          <strong>{sayStopped(bahasa, one)}</strong> <StopReason bahasa={bahasa} stop={one} /> {wrong}
        </p>
      ))}
      {gets?.length === 0 && held.length + stops.length === 0 && (
        <h2 class="govuk-heading-s">{summary.awaitsPayee ? kata.sms.tungguDaftar : none}</h2>
      )}
      {paid && paid !== 'unknown' && lacksCard(paid) && (
        <p class="kartu">
          <strong>{kata.terakhir}</strong> {sayShortProgram(bahasa, paid.program)}, {sayPayment(bahasa, paid)}
        </p>
      )}
    </>
  )
}

function formatHandover(bahasa: Bahasa, { way, nama }: OwnHandover): string {
  const { saya: kata } = wordsIn(bahasa)
  if (way === 'diantar') return kata.diantar
  if (way === 'diminta') return kata.antarDiminta
  return nama === null ? kata.wakilTanpaNama : fill(kata.wakil, { nama })
}

function NextStep({ bahasa, summary }: { bahasa: Bahasa; summary: Summary }) {
  const { saya: kata, umum } = wordsIn(bahasa)
  if (summary.gets === null && summary.next.about === 'nothing') return null
  const mayPropose = summary.next.about === 'nothing' && summary.gets?.length === 0
  return (
    <p class="kartu kartu--ringkas">
      <strong>{kata.berikutnya}</strong> {sayNext(bahasa, summary)}{' '}
      {summary.next.about === 'case' && !summary.next.isHere && formatMissedDate(bahasa, summary.next)}
      {mayPropose && (
        <a class="govuk-link" href={addressOf(bahasa, '/usul')}>
          {umum.usulKaki}
        </a>
      )}
    </p>
  )
}

export function sayNext(bahasa: Bahasa, { next, gets, stops, isPaidByOfficer, isHelped }: Summary): string {
  const { saya: kata } = wordsIn(bahasa)
  switch (next.about) {
    case 'case': {
      const { nama, berikutnya } = wordsOfStatus(bahasa, next)
      // another case's text may point to an explanation that only its own page has
      return `${sayTitle(bahasa, next)} – ${next.isHere ? berikutnya : `${nama}.`} ${sayOwed(bahasa, next)}`
    }
    case 'payment': {
      const { payment, party } = next
      const langkah = formatPaymentStep(bahasa, payment, isPaidByOfficer, isHelped)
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
        : sayAdvice(
            bahasa,
            aid,
            stops.some((one) => one.program === program && one.mayContest),
          )
      return [`${sayShortProgram(bahasa, program)} –`, ...why, step].join(' ')
    }
    case 'collect':
      if (isPaidByOfficer) return kata.petugas.ambil
      return next.isInPerson ? kata.ambil : kata.terima
    case 'delivery':
      return `${kata.antarDiminta} ${kata.antarTanya}`
    case 'reason':
      return kata.tanyaSebab
    case 'guardian':
      return kata.tungguWali
    case 'nik':
      return isHelped ? kata.nikDariRumah : kata.tungguNik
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
    <section id="urusan" class="kartu">
      <h2 class="govuk-heading-m">{urusan.judul}</h2>
      <ul class="govuk-list govuk-list--bullet">
        {others.map((one) => (
          <li>
            {sayTitle(bahasa, one)} – {wordsOfStatus(bahasa, one).nama}. {sayOwed(bahasa, one)}{' '}
            {formatMissedDate(bahasa, one)}
          </li>
        ))}
      </ul>
      <p class="govuk-body">{urusan.kata}</p>
    </section>
  )
}
