import { hintsAtDanger } from '../../../core/bahaya/hints.ts'
import { findThread, openPertolongan } from '../../../intake/pertolongan/open-pertolongan.ts'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { shareOfEveryday } from '../../../platform/lib/text/vocabulary.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { IncomingSms } from './answer-sms.ts'
import { hidePin, isSecret, placeOf } from './call-back-sms.ts'
import { isTelling } from './contest-sms.ts'
import type { Intent } from './read/intent-rules.ts'
import { needsReader } from './read/read-intent.ts'
import { describeSender } from './sender.ts'
import { MOST_CHARACTERS, type SmsDialog, type SmsStep } from './sms.ts'
import { readCommand, readPin } from './read/read-sms.ts'
import { formatHelp } from './danger-sms.ts'
import { formatPromise } from './format-promise.ts'

/** A message for the inbox. */
export interface ForOfficer {
  kata: string
  /** What the answer says before it names the day. */
  lead: string
  /** What a rule has read in it. */
  topik?: Intent
  /** The program has answered it. An officer only reads it, unless it continues a thread. */
  isAnswered?: boolean
}

/** Names and places have fewer words, or a smaller share of everyday ones. */
const SENTENCE = { words: 4, share: 0.6 }

/** The forms in which a sender reports on others. */
const REPORTS: Readonly<Record<string, Intent>> = { sanggahan: 'keSanggah', pengaduan: 'keAduan' }

/** Has an officer read a message too when it says more than its keyword or the form's question covers. */
export function markUnread(before: SmsDialog, step: SmsStep, text: string): SmsStep {
  if (!('jawab' in step) || step.forOfficer || (before.contest && isTelling(before.contest))) return step
  const isSentence = splitWords(text).length >= SENTENCE.words && shareOfEveryday(text) >= SENTENCE.share
  const isAddress = step.dialog.isian?.kode_desa && !before.isian?.kode_desa
  const isUnread = isAddress ? hintsAtDanger(text) : needsReader(text)
  if (!isUnread || !(isSentence || step.missed)) return step
  const topik = step.dialog.contest && REPORTS[step.dialog.contest.untuk]
  return {
    ...step,
    forOfficer: { kata: hidePin(text), lead: step.jawab, isAnswered: true, ...(topik && { topik }) },
  }
}

/** After an officer's reply, the next message goes to the inbox instead of the open form, unless it is a keyword or a PIN. */
export function answerOfficer(dialog: SmsDialog, text: string): SmsStep | null {
  if (readCommand(text, true) || readPin(text, '')) return null
  const jawab = wordsIn(dialog.bahasa).sms.petugas.disela
  return { dialog, jawab, forOfficer: { kata: hidePin(text), lead: jawab } }
}

/** Puts a message into the inbox. Returns the answer that says so; null when the usual answer stands. */
export async function passToOfficer(
  deps: ActDeps,
  masuk: IncomingSms,
  dialog: SmsDialog,
  { kata, lead, topik, isAnswered }: ForOfficer,
): Promise<string | null> {
  const { bahasa } = dialog
  // the conversation reads only the start of a long message
  const whole = masuk.text.length > MOST_CHARACTERS ? hidePin(masuk.text) : kata
  const asked = {
    ...describeSender(masuk),
    kata: whole,
    bahasa,
    kode_wilayah: placeOf(dialog),
    ...(topik && { topik }),
    ...(dialog.needs && { needs: dialog.needs }),
  }
  const wanted = isAnswered && (await findThread(deps, asked)) !== 'written' ? 'reading' : 'reply'
  // an answer days later could expose a sender who asked for secrecy
  const awaits = isSecret(dialog) ? 'nothing' : wanted
  const { due, vital, needs, isPromised } = await openPertolongan(deps, { ...asked, awaits })
  // nobody is told to wait while a life is at stake
  if (vital)
    return lead === wordsIn(bahasa).sms.belumPaham
      ? formatHelp(bahasa, masuk, vital, isPromised, needs)
      : lead
  return awaits === 'reply' ? `${lead} ${formatPromise(bahasa, due)}` : null
}
