import { wordsOfStatus } from '../../../core/perkara/citizen-texts.ts'
import { formatTanggal, formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { anchorOfAid } from './aid-section.tsx'
import type { MyAid, OwnCase, ShownAid, Stop } from './own-case.ts'
import { findPaymentWords, sayPayment, sayPaymentStatus } from './payment-part.tsx'
import { REPORT } from './report-section.tsx'
import { isCash, type Summary, summarise } from './summary.ts'
import {
  sayAmount,
  sayLocalName,
  sayLocalWorth,
  sayOwed,
  sayShortProgram,
  sayStop,
  sayStopped,
  sayTitle,
} from './summary-words.ts'

interface Props {
  bahasa: Bahasa
  own: OwnCase
  saya: MyAid
}

/** The first screen: what stopped the aid, what the family gets, the last payment, and the next step. */
export function SummarySection({ bahasa, own, saya }: Props) {
  const { saya: kata } = wordsIn(bahasa)
  const summary = summarise(saya, own)
  const { gets, local, held, stops, paid } = summary
  const given = [
    ...(gets ?? []).map((one) => sayGets(bahasa, one)),
    ...local
      .filter(({ isReceiving }) => isReceiving)
      .map((one) => [sayLocalName(bahasa, one), sayLocalWorth(bahasa, one)].filter(Boolean).join(', ')),
  ]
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
    <section id="saya" class="saya">
      {held.map((one) => (
        <p class="saya__tanda">
          <strong>{sayShortProgram(bahasa, one.program, local)}:</strong> {sayPaymentStatus(bahasa, one)}{' '}
          {fill(kata.kabar, { tanggal: formatTanggal(bahasa, one.tanggal) })} {wrong(one.program)}
        </p>
      ))}
      {stops.map((one) => (
        <p class="saya__tanda">
          <strong>{sayStopped(bahasa, one)}</strong> <StopReason bahasa={bahasa} stop={one} />{' '}
          {wrong(one.program)}
        </p>
      ))}
      {gets && (
        <p>
          <strong>{kata.dapat}</strong> {given.length > 0 ? `${given.join('; ')}.` : kata.belumAda}
        </p>
      )}
      {saya.handover && (
        <p>{saya.handover.nama === null ? kata.diantar : fill(kata.wakil, { nama: saya.handover.nama })}</p>
      )}
      {saya.isAwaitingGuardian && summary.next.about !== 'guardian' && <p>{kata.tungguWali}</p>}
      {paid && (
        <p>
          <strong>{kata.terakhir}</strong>{' '}
          {paid === 'unknown'
            ? kata.tanpaKabar
            : `${sayShortProgram(bahasa, paid.program, local)}, ${sayPayment(bahasa, paid)}`}
        </p>
      )}
      <NextStep bahasa={bahasa} summary={summary} />
    </section>
  )
}

function sayGets(bahasa: Bahasa, aid: ShownAid): string {
  const program = sayShortProgram(bahasa, aid.program.program)
  if (aid.insured && aid.insured.dari > 1)
    return fill(wordsIn(bahasa).saya.dijamin, { program, ...aid.insured })
  return [program, isCash(aid.program.program) && sayAmount(bahasa, aid)].filter(Boolean).join(' ')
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
  const mayPropose =
    summary.next.about === 'nothing' &&
    summary.gets?.length === 0 &&
    !summary.local.some(({ isReceiving }) => isReceiving)
  return (
    <p>
      <strong>{kata.berikutnya}</strong> {sayNext(bahasa, summary)}{' '}
      {mayPropose && (
        <a class="govuk-link" href={addressOf(bahasa, '/usul')}>
          {umum.usulKaki}
        </a>
      )}
    </p>
  )
}

export function sayNext(bahasa: Bahasa, { next, gets, local, paid }: Summary): string {
  const { saya: kata } = wordsIn(bahasa)
  switch (next.about) {
    case 'case': {
      const { nama, berikutnya } = wordsOfStatus(bahasa, next)
      // another case's text may point to an explanation that only its own page has
      return `${sayTitle(bahasa, next)} – ${next.isHere ? berikutnya : `${nama}.`} ${sayOwed(bahasa, next)}`
    }
    case 'payment': {
      const { payment, party } = next
      const { langkah } = findPaymentWords(bahasa, payment)
      if (party === 'anda') return `${sayOwed(bahasa, next)} ${langkah}`
      return `${sayShortProgram(bahasa, payment.program)} – ${sayPaymentStatus(bahasa, payment)} ${sayOwed(bahasa, next)}`
    }
    case 'appeal':
      return fill(kata.keberatan, { tanggal: formatTanggal(bahasa, next.until) })
    case 'reason':
      return kata.tanyaSebab
    case 'guardian':
      return kata.tungguWali
    case 'nothing':
      if (!gets?.length && !local.some(({ isReceiving }) => isReceiving)) return kata.bolehUsul
      return paid === null ? kata.tanpaTugas : kata.bayarBerikut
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
