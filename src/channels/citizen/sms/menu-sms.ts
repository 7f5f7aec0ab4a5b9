import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { askForPerson, hidePin } from './call-back-sms.ts'
import { beginIsian, hasAnswers } from './isian-sms.ts'
import { startPengaduan } from './pengaduan-sms.ts'
import { findReport } from './read/intent-rules.ts'
import { type Choice, CHOICES, readChoice } from './read/read-choice.ts'
import { readCommand } from './read/read-sms.ts'
import { say } from './say-sms.ts'
import type { SmsAnswer, SmsContext, SmsDialog, SmsStep } from './sms.ts'

const PENGADUAN = /^\W*(?:aduan|pengaduan|complain|complaint)\W*$/i

/** The first message that is not understood gets the menu, and the second an officer. */
export function offerMenu({ bahasa, menu }: SmsDialog, text: string): SmsAnswer {
  if (menu) return askOfficer({ bahasa, isian: null }, text)
  const kata = hidePin(text)
  const jawab = formatMenu(bahasa)
  const topik = findReport(text)
  return {
    dialog: { bahasa, isian: null, menu: { text: kata } },
    jawab,
    lookUp: 'thread',
    forOfficer: { kata, lead: jawab, isAnswered: true, ...(topik && { topik }) },
  }
}

export function askOfficer(dialog: SmsDialog, text: string): SmsAnswer {
  const answer = say(dialog, 'belumPaham')
  const topik = findReport(text)
  return { ...answer, forOfficer: { kata: hidePin(text), lead: answer.jawab, ...(topik && { topik }) } }
}

/** It ends with where to get help now, because no rule knows every farewell note. */
export function formatMenu(bahasa: Bahasa): string {
  const { judul, pilihan, darurat } = wordsIn(bahasa).sms.menu
  return [judul, ...CHOICES.map((choice, at) => `${at + 1} ${pilihan[choice]}`), darurat].join('\n')
}

/** The menu's numbers hold until a form has an answer, so that a sender can try another. */
export function keepMenu({ menu }: SmsDialog, step: SmsStep): SmsStep {
  const { menu: kept = menu, ...dialog } = step.dialog
  const isInForm = dialog.isian !== null && (hasAnswers(dialog.isian) || dialog.isian.tersegel)
  return { ...step, dialog: kept && !isInForm ? { ...dialog, menu: kept } : dialog }
}

/** The answer to a choice from the menu, or to ADUAN. Null for any other message: a keyword keeps its own meaning. */
export function answerMenu(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep | null {
  const { bahasa, menu, heard } = dialog
  const written = [...new Set([menu?.text, heard?.text])].filter((one) => one !== undefined)
  if (PENGADUAN.test(text)) return startPengaduan(bahasa, written)
  const read = menu && !readCommand(text, true) ? readChoice(text, bahasa) : null
  if (!read) return null
  const kata = hidePin(text)
  if (read.choice === 'petugas') return askForPerson({ ...dialog, isian: null }, read.rest || 'PETUGAS')
  if (read.choice === 'aduan') return startPengaduan(bahasa, read.rest ? [...written, kata] : written)
  const step = answerChoice({ bahasa, isian: null }, read.choice, tahu)
  return read.rest ? { ...step, forOfficer: { kata, lead: step.jawab, isAnswered: true } } : step
}

function answerChoice(
  dialog: SmsDialog,
  choice: Exclude<Choice, 'petugas' | 'aduan'>,
  tahu: SmsContext,
): SmsAnswer {
  const jawab = wordsIn(dialog.bahasa).sms.menu.jawab[choice]
  switch (choice) {
    case 'cair':
      return { dialog, jawab, lookUp: 'aid' }
    case 'usul':
      return { dialog: beginIsian(dialog, { untuk: 'usul' }, [], tahu).dialog, jawab }
    case 'status':
      return { dialog, jawab, lookUp: 'case' }
    case 'kantor':
      return { dialog, jawab, lookUp: 'office' }
    case 'jaminan':
    case 'data':
    case 'sekolah':
      return { dialog, jawab }
  }
}
