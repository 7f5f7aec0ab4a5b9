import { wordsOfStatus } from '../../../../core/perkara/citizen/citizen-texts.ts'
import { type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { countSeptets, SMS_SEPTETS, toGsm7 } from '../../sms/gateway/gsm7.ts'
import type { Account } from './account.ts'
import type { OwnCase } from '../own-case.ts'
import { formatPaymentDay, sayPaymentStatus } from '../words/payment-words.ts'
import { type Summary, summarise } from '../summary.ts'
import { sayNext } from '../sections/summary-section.tsx'
import {
  formatRupiah,
  sayArrear,
  sayName,
  sayWorth,
  sayOwed,
  sayShortProgram,
  sayStop,
  sayStopped,
} from '../words/summary-words.ts'
import { sayPayDayBriefly } from '../../../../benefits/pembayaran/public.ts'

/**
 * The reply to STATUS with the first screen of "Bantuan saya": all of it on WhatsApp, and by SMS what fits into one.
 * `status` is the reply about the ticket's own case. A protected person gets only that and who pays her, because messages
 * stay on a telephone.
 */
export function sayAid(bahasa: Bahasa, own: OwnCase | null, status: string, isWhatsapp = false): string {
  if (own?.isPaidByOfficer && !own.outside) return addPayer(bahasa, own, status, isWhatsapp)
  if (!own || own.saya?.isProtected || own.outside) return status
  if (!own.saya) {
    const led = `${status} ${wordsIn(bahasa).saya.sms.tiketLain}`
    const hasPayments = own.bantuan?.list.some(({ isPlaceOnly }) => !isPlaceOnly)
    const isGranted = own.usulan !== null && own.status.startsWith('ditetapkan')
    return isGranted && !hasPayments && (isWhatsapp || fits(led)) ? toGsm7(led) : status
  }
  const summary = summarise(own)
  const { next } = summary
  const isAboutCase =
    (next.about === 'appeal' && own.contestUntil !== null) || (next.about === 'case' && next.isHere)
  const flags = listFlags(bahasa, summary)
  const facts = listFacts(bahasa, summary)
  const handover = own.handover ? [wordsIn(bahasa).saya.sms.serah[own.handover.way]] : []
  if (isWhatsapp) {
    const ahead = summary.gets === null && next.about === 'nothing' ? [] : [sayNext(bahasa, summary)]
    return [status, ...[...flags, ...facts].map(([whole]) => whole), ...ahead, ...handover].join('\n')
  }
  // the way to answer or to appeal must not give way to anything
  const isEssential =
    (isAboutCase && (next.about === 'appeal' || next.party === 'anda')) || own.related !== null
  const name = own.audience.shows.includes('notes') ? `${wordsOfStatus(bahasa, own).nama}.` : ''
  const owed = isAboutCase && isEssential ? [] : [listTurn(bahasa, summary)].filter((one) => one.length > 0)
  const rest = [...flags, ...facts.slice(0, 1), ...owed, ...handover.map((one) => [one]), ...facts.slice(1)]
  const whole = [status, ...rest.map(([first]) => first)].join(' ')
  return fits(whole) ? toGsm7(whole) : pack(isEssential ? status : name, rest)
}

/** The sentence names no programme, amount or protection. The way to answer or to appeal does not give way to it. */
function addPayer(bahasa: Bahasa, own: OwnCase, status: string, isWhatsapp: boolean): string {
  const { gets, next } = summarise(own)
  if (!gets?.some(({ isCash }) => isCash)) return status
  const { petugas } = wordsIn(bahasa).saya.sms
  const whole = `${status} ${petugas}`
  if (isWhatsapp || fits(whole)) return toGsm7(whole)
  const isEssential = next.about === 'appeal' || next.about === 'case' || own.related !== null
  return isEssential ? status : toGsm7(`${wordsOfStatus(bahasa, own).nama}. ${petugas}`)
}

/** Why aid has not come, as far as the register knows. No reason is left out to save an SMS. */
export function sayWhyUnpaid(bahasa: Bahasa, own: OwnCase): string | null {
  if (!own.saya || own.saya.isProtected || own.outside) return null
  const summary = summarise(own)
  const said = [...listFlags(bahasa, summary), ...listFacts(bahasa, summary)].map(([whole]) => whole)
  const { next, paid, held, stops } = summary
  const hasDay = summary.gets?.some(({ payDays }) => payDays.length > 0)
  const isExplained = held.length + stops.length > 0 || summary.gets?.some(isAwaitingNik)
  if ('party' in next) said.push(isExplained ? sayOwed(bahasa, next) : sayNext(bahasa, summary))
  else if (next.about === 'guardian') said.push(sayNext(bahasa, summary))
  else if (!isExplained && !hasDay && paid !== null && paid !== 'unknown')
    said.push(wordsIn(bahasa).sms.cairBerikut)
  if (paid !== null && paid !== 'unknown') said.push(wordsIn(bahasa).sms.belumTerima.cara)
  return said.length === 0 ? null : toGsm7([...said, wordsIn(bahasa).sms.cairLagi].join(' '))
}

/** Whose turn it is, the longest wording first. A late rank is named, or it would be read as a late payment. */
function listTurn(bahasa: Bahasa, summary: Summary): string[] {
  const { next } = summary
  if (!('party' in next)) return []
  const owed = sayOwed(bahasa, next)
  const { peringkat } = wordsIn(bahasa).saya
  return next.about === 'rank' ? [sayNext(bahasa, summary).trim(), `${peringkat} ${owed}`, peringkat] : [owed]
}

/** Each flag with its reason, and without. */
function listFlags(bahasa: Bahasa, { gets, held, stops, local }: Summary): string[][] {
  const { sms } = wordsIn(bahasa).saya
  const named = (program: string) => ({ program: sayShortProgram(bahasa, program, local) })
  return [
    ...held.map((one) => [
      `${named(one.program).program}: ${sayPaymentStatus(bahasa, one)}`,
      fill(sms.tanda, named(one.program)),
    ]),
    ...stops.map((one) => {
      const { kata, quoted } = sayStop(bahasa, one)
      const stopped = sayStopped(bahasa, one)
      return [`${stopped} ${quoted ?? kata}`, stopped]
    }),
    ...(gets?.some(isAwaitingNik) ? [[fill(sms.tungguNik, { program: nameAwaiting(bahasa, gets) })]] : []),
  ]
}

function isAwaitingNik({ aid }: Account): boolean {
  return aid?.awaitsNik === true
}

function nameAwaiting(bahasa: Bahasa, gets: readonly Account[]): string {
  return gets
    .filter(isAwaitingNik)
    .map((one) => sayName(bahasa, one))
    .join(', ')
}

/** Each fact in its wordings, the longest first. */
function listFacts(
  bahasa: Bahasa,
  { gets, local, paid, held, stops, arrears, awaitsPayee }: Summary,
): string[][] {
  const { sms } = wordsIn(bahasa).saya
  if (gets === null) return []
  const payable = gets.filter((one) => !isAwaitingNik(one))
  const given = (['whole', 'isi', null] as const).map((part) => {
    const named = payable.map((one) =>
      `${sayName(bahasa, one)} ${(part && sayWorth(bahasa, one)?.[part]) ?? ''}`.trim(),
    )
    return fill(sms.dapat, { program: named.join(', ') })
  })
  const none =
    gets.length + held.length + stops.length > 0 ? [] : [[awaitsPayee ? sms.tungguDaftar : sms.belumAda]]
  const days = gets.flatMap((one) =>
    one.payDays.map((day) => [`${sayName(bahasa, one)}: ${sayPayDayBriefly(bahasa, day, 'jadwal')}`]),
  )
  const facts = [
    ...days,
    ...(payable.length > 0 ? [given] : none),
    ...arrears.map((one) => [`${sayShortProgram(bahasa, one.program)}: ${sayArrear(bahasa, one)}`]),
  ]
  if (paid === null) return facts
  if (paid === 'unknown') return [...facts, [sms.tanpaKabar]]
  const what = [
    sayShortProgram(bahasa, paid.program, local),
    paid.jumlah === null ? '' : formatRupiah(paid.jumlah),
  ]
  return [
    ...facts,
    [fill(sms.terakhir, { apa: what.join(' ').trim(), tanggal: formatPaymentDay(bahasa, paid) })],
  ]
}

/** Adds the longest wording of each part that still fits. */
function pack(first: string, parts: readonly (readonly string[])[]): string {
  let text = first
  for (const wordings of parts) text = wordings.map((one) => `${text} ${one}`.trim()).find(fits) ?? text
  return toGsm7(text)
}

function fits(text: string): boolean {
  return (countSeptets(toGsm7(text)) ?? Infinity) <= SMS_SEPTETS
}
