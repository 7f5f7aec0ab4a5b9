import { takesCases } from '../../../platform/db/installation/layanan.ts'
import { isNone } from '../../../platform/lib/text/everyday.ts'
import { countSeptets, SMS_SEPTETS, toGsm7 } from './gateway/gsm7.ts'
import type { Birth } from '../../../platform/lib/text/typed-birth.ts'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, findText, wordsIn } from '../../../platform/lib/words/words.ts'
import type { VillageSearch } from '../../../core/wilayah/village-search.ts'
import type { Need } from '../../../core/form/need-question.ts'
import type { CheckAnswer } from '../check/check.ts'
import { invitesKeberatan } from '../../../core/aturan/invites-keberatan.ts'
import { offersKeberatan, type OwnCase } from '../case/own-case.ts'
import { askForPerson, type CallBack, hidePin } from './call-back-sms.ts'
import type { ContestDraft } from './contest-sms.ts'
import { answerIsian, beginIsian, hasAnswers, type SmsDraft } from './isian-sms.ts'
import { type Intent, isTechnical } from './read/intent-rules.ts'
import type { ForOfficer } from './pass-to-officer.ts'
import type { PenilaianDraft } from './penilaian-sms.ts'
import { isEnglish, needsReader } from './read/read-intent.ts'
import { findStatus, type ReadCommand, readIsian, readCommand, readStatus } from './read/read-sms.ts'
import { type Missing, readMissing } from './read/read-missing.ts'
import { isDenial, readAside } from './read/read-talk.ts'
import { readVillageReply } from './read/read-village.ts'
import { say } from './say-sms.ts'
import { pageOf, wordsOfStatus } from '../../../core/perkara/citizen/citizen-texts.ts'
import type { CheckQuestion } from '../../../core/penduduk/search/check-question.ts'
import { answerMenu, askOfficer, keepMenu, offerMenu } from './menu-sms.ts'
import { MOST_TOLD } from './pengaduan-sms.ts'
import { namesAid } from './read/match-subject.ts'
import { readSubject, topicOf } from './read/read-subject.ts'

/**
 * The SMS conversation as a pure rule: from the message and the state of the conversation it computes the answer, the
 * next state and the task to do. It has no access to telephone, database or clock.
 */
export interface SmsDialog {
  bahasa: Bahasa
  /** The current form (check or proposal) with the answers so far. */
  isian: SmsDraft | null
  /** A rating of one's aid under way (penilaian-sms.ts). */
  penilaian?: PenilaianDraft
  /** An objection, an appeal or a complaint under way (contest-sms.ts). */
  contest?: ContestDraft
  /** The last sentence that a rule has read, until the next message confirms or denies that. */
  heard?: { text: string }
  /** The menu was sent in answer to this text, so a number chooses from it (menu-sms.ts). */
  menu?: { text: string }
  /** An officer has written in the middle of a form, so the next message answers them. */
  isInterrupted?: true
  /** The last messages in a row that were not understood (call-back-sms.ts). */
  misses?: readonly string[]
  /** What the sender has said in this conversation about how to reach her. */
  needs?: readonly Need[]
}

export const SMS_START: SmsDialog = { bahasa: 'id', isian: null }

/** Does a form wait for the sender's answer? */
export function isAsking(dialog: SmsDialog | null): boolean {
  if (dialog?.contest?.untuk === 'pengaduan') return dialog.contest.tiket === undefined
  return Boolean(dialog?.isian ?? dialog?.contest ?? dialog?.penilaian)
}

/** A task to do before there is an answer. */
export type SmsTask =
  | { tugas: 'cek'; tanya: CheckQuestion }
  /** Why aid has not come: of the person whose telephone this is. */
  | { tugas: 'cair'; tanya: CheckQuestion; nama: string; isMissing?: true }
  /** A payment has not reached her. */
  | { tugas: 'lapor'; tiket: string; pin: string; about: string }
  | { tugas: 'status'; tiket: string; pin: string }
  | {
      tugas: 'usul'
      kode_desa: string
      nama_lengkap: string
      tanggal_lahir: string | null
      /** Without it, the day is known. */
      presisi_tanggal?: Birth['presisi_tanggal']
      nik?: string
      pin: string
      tersegel?: 'ya'
    }
  /** The ticket or PIN is lost: this becomes the PIN of the latest proposal whose news goes to the sender. */
  | { tugas: 'lupa'; pin: string }
  | { tugas: 'stop' }
  | CallBack

/** An answer, or a task to do first; and the next state of the conversation. `lahir` is a date to show back. */
export type SmsStep = SmsAnswer | { dialog: SmsDialog; tugas: SmsTask; lahir?: string }

export interface SmsAnswer {
  dialog: SmsDialog
  jawab: string
  /** The messages that this answer shows not to have been understood. */
  missed?: readonly string[]
  forOfficer?: ForOfficer
  /** What the database may know better than this answer (look-up-answer.ts). */
  lookUp?: 'thread' | 'aid' | 'case' | 'office'
}

export interface SmsContext {
  findDesa(typed: string): VillageSearch
  /** YYYY-MM-DD in WIB. */
  today: string
  /** The regencies that are served; without it, all. */
  layanan?: readonly string[]
  /** The regencies without officers: they answer a check, and take no case. */
  unstaffed?: readonly string[]
}

/** Eight joined messages. An operator may hand over much more, which no person has typed. */
export const MOST_CHARACTERS = 1_280

/** The next step. It ends the form as soon as its village is known not to be served. */
export function converse(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep {
  const step = keepMenu(dialog, keepWhole(takeStep(dialog, text.slice(0, MOST_CHARACTERS), tahu), text))
  const kode_desa = step.dialog.isian?.kode_desa ?? ('tugas' in step ? villageOf(step.tugas) : null)
  const isCheck = step.dialog.isian?.untuk === 'cek' || ('tugas' in step && 'tanya' in step.tugas)
  const isOutside = kode_desa !== null && !takesCases(isCheck ? { ...tahu, unstaffed: [] } : tahu, kode_desa)
  return isOutside ? say({ ...step.dialog, isian: null }, 'desaLuar') : step
}

/** The rules read only the start of a long message, but a complaint is made of all of it. */
function keepWhole(step: SmsStep, text: string): SmsStep {
  if (text.length <= MOST_CHARACTERS) return step
  const { menu, heard } = step.dialog
  const whole = { text: hidePin(text.slice(0, MOST_TOLD)) }
  return { ...step, dialog: { ...step.dialog, ...(menu && { menu: whole }), ...(heard && { heard: whole }) } }
}

function villageOf(task: SmsTask): string | null {
  if ('tanya' in task) return task.tanya.kode_desa
  return task.tugas === 'usul' ? task.kode_desa : null
}

function takeStep(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep {
  const { heard, ...rest } = dialog
  const { isian } = dialog
  const isFresh = isian === null || (!hasAnswers(isian) && !isian.tersegel)
  const missing = readMissing(text)
  // in a form, the words alone may answer its question
  if (missing && (isFresh || missing.ticket)) return beginMissing(dialog, missing, tahu)
  const chosen = isFresh ? answerMenu(dialog, text, tahu) : null
  if (chosen) return chosen
  const isDenied = readAside(text) === 'wrong' || (heard !== undefined && isian === null && isDenial(text))
  if (isFresh && isDenied) return deny(dialog, text)
  const read = readCommand(text, isian !== null)
  // in a form, "lupa" answers the question
  const isReply = isian !== null && isian.untuk !== 'lupa' && read?.command === 'lupa'
  if (isian && (!read || isReply)) return answerIsian(rest, isian, text, tahu)
  const ticket = findStatus(text)
  if (read && !isSentence(read, tahu)) return obey(dialog, read, text, tahu)
  // "jawab" and "kali" are one letter from a keyword
  const keyword = read?.isGuess ? null : read
  const bahasa = isEnglish(text) ? 'en' : bahasaAfter(dialog, keyword)
  if (ticket) return { dialog: { bahasa, isian: null }, tugas: { tugas: 'status', ...ticket } }
  const started =
    keyword && !needsReader(text) && !isTechnical(text) && !isNone(keyword.sisa)
      ? STARTED_BY[keyword.command]
      : null
  return follow({ ...dialog, bahasa, isian: null }, text, readSubject(text) ?? started ?? null, tahu)
}

/** Without a ticket, the questions of CAIR find out whose telephone it is. */
function beginMissing(dialog: SmsDialog, { bahasa, ticket, about }: Missing, tahu: SmsContext): SmsStep {
  const now = { bahasa: bahasa ?? dialog.bahasa, isian: null }
  if (ticket) return { dialog: now, tugas: { tugas: 'lapor', ...ticket, about } }
  return beginIsian(now, { untuk: 'cek', isAboutAid: true, isMissing: true }, [], tahu)
}

/** What a sentence asks for when only its first word is understood. */
const STARTED_BY: Partial<Record<ReadCommand['command'], Intent>> = {
  cek: 'cek',
  usul: 'usul',
  status: 'statusCara',
  cair: 'keTerhenti',
  bahasa: 'bantuan',
}

/** Indonesian keywords work in every language, so they don't change a language that the sender chose. */
function bahasaAfter({ bahasa }: SmsDialog, read: ReadCommand | null): Bahasa {
  return read?.bahasa === 'id' && read.command !== 'bahasa' ? bahasa : (read?.bahasa ?? bahasa)
}

/** A keyword is often only the first word of a sentence: "tolong bpjs sy mati". Fields and villages are no sentence. */
function isSentence({ command, sisa }: ReadCommand, tahu: SmsContext): boolean {
  if (command === 'rahasia' || sisa.trim() === '') return false
  if (!['cek', 'usul', 'cair'].includes(command)) return readStatus(sisa) === null
  const [first = ''] = readIsian(sisa)
  const place = /[#*|]/.test(sisa) ? '' : readVillageReply(first, tahu)
  return typeof place !== 'string' && (place.galat === 'jelasDesa' || namesAid(first))
}

/** The sender says that the last message was read wrongly. */
function deny({ bahasa, isian, heard }: SmsDialog, text: string): SmsStep {
  const now = { bahasa, isian: null }
  return isian && !heard ? say(now, 'bantuan') : askOfficer(now, heard?.text ?? text)
}

/** Starts the dialogue that a sentence asks for, or says where to go; each with what was understood. */
function follow(dialog: SmsDialog, text: string, intent: Intent | null, tahu: SmsContext): SmsStep {
  const { bahasa } = dialog
  if (intent === 'petugas') return askForPerson(dialog, text)
  if (intent === null) return offerMenu(dialog, text)
  const kata = hidePin(text)
  const now: SmsDialog = { bahasa, isian: null, heard: { text: kata } }
  if (intent === 'bantuan' || intent === 'terimaKasih') return say(now, intent)
  const { sms } = wordsIn(bahasa)
  const isForm = intent === 'cek' || intent === 'usul' || intent === 'lupa'
  const step = isForm ? beginIsian(now, { untuk: intent }, [], tahu) : say(now, intent, 'bukanItu')
  const lead = isForm ? sms.singkat[intent] : sms[intent]
  // no ready answer says who may collect for somebody else
  return {
    ...step,
    forOfficer: { kata, lead, topik: topicOf(intent, text), isAnswered: intent !== 'keWakil' },
  }
}

function obey(before: SmsDialog, read: ReadCommand, text: string, tahu: SmsContext): SmsStep {
  const { command, sisa } = read
  const now: SmsDialog = { bahasa: bahasaAfter(before, read), isian: null }
  switch (command) {
    case 'bahasa':
      return say(now, 'bantuan')
    case 'bantuan':
      // asking for help does not delete the answers so far
      return say({ ...now, isian: before.isian }, 'bantuan')
    case 'petugas':
      return askForPerson({ ...before, bahasa: now.bahasa }, text)
    case 'stop':
      // in the middle of a form it cancels only the form, as each question says
      return before.isian ? say(now, 'batal') : { dialog: now, tugas: { tugas: 'stop' } }
    case 'status': {
      const ticket = readStatus(sisa)
      return ticket
        ? { dialog: now, tugas: { tugas: 'status', ...ticket } }
        : say(now, 'statusCara', 'bukanItu')
    }
    case 'cair':
      return beginIsian(now, { untuk: 'cek', isAboutAid: true }, readIsian(sisa), tahu)
    case 'rahasia':
      return askSecrecy(now, before, readIsian(sisa), tahu)
    case 'lupa':
    case 'cek':
    case 'usul':
      return beginIsian(now, { untuk: command }, readIsian(sisa), tahu)
  }
}

/** Makes the proposal under way a secret one, or begins one. */
function askSecrecy(
  now: SmsDialog,
  { isian }: SmsDialog,
  parts: readonly string[],
  tahu: SmsContext,
): SmsStep {
  if (isian?.untuk === 'usul') return say({ ...now, isian: { ...isian, tersegel: 'ya' } }, 'rahasiaLanjut')
  return beginIsian(now, { untuk: 'usul', tersegel: 'ya' }, parts.length > 1 ? parts : [], tahu)
}

/** One of the four answers of the public check; there are no others. `lahir` (YYYY-MM-DD) is shown before it. */
export function sayAnswer(bahasa: Bahasa, jawaban: CheckAnswer, lahir?: string): string {
  const text = wordsIn(bahasa).sms.cek[jawaban]
  return lahir === undefined ? text : `(${lahir.split('-').map(Number).toReversed().join('-')}) ${text}`
}

/** The status of a case and the next step: no reason, no programme, no name. */
export function sayStatus(
  bahasa: Bahasa,
  own:
    | (Pick<OwnCase, 'jenis' | 'status'> &
        Partial<Pick<OwnCase, 'due' | 'isLate' | 'outside' | 'recorded' | 'related' | 'part' | 'forms'>>)
    | null,
): string {
  const { sms } = wordsIn(bahasa)
  if (!own) return sms.tidakCocok
  if (own.outside) return sms.desaLuar
  const { related } = own
  // an appeal that waits, or that has left the refusal as it was, is the latest news
  if (related?.isKeberatan && !related.isMoot && !['ditarik', 'dikabulkan'].includes(related.status)) {
    const { nama, berikutnya } = wordsOfStatus(bahasa, related)
    return toGsm7(`${wordsIn(bahasa).kasus.perkara.keberatanJudul}: ${nama}. ${berikutnya}`)
  }
  const { terdaftar, belumTerdaftar } = wordsIn(bahasa).kasus.perkara
  if (own.recorded) return toGsm7(`${own.recorded.isListed ? terdaftar : belumTerdaftar}.`)
  const { smsTexts } = pageOf(own.jenis)
  const short = smsTexts === undefined ? undefined : findText(bahasa, `${smsTexts}.${own.status}`)
  const { nama, berikutnya } = wordsOfStatus(bahasa, own)
  const { forms } = own
  if (forms && !offersKeberatan({ forms }) && invitesKeberatan(wordsOfStatus('id', own).berikutnya))
    return toGsm7(`${nama}. ${wordsIn(bahasa).kasus.tanpaKeberatan}`)
  const text = short ?? toGsm7(`${nama}. ${berikutnya}`)
  const { tenggatSingkat, terlambat } = wordsIn(bahasa).kasus.perkara
  const due = own.isLate
    ? terlambat
    : own.due && `${fill(tenggatSingkat, { tanggal: formatTanggalOf(bahasa, own.due) })}.`
  if (!due) return text
  const whole = toGsm7(`${text} ${due}`)
  return (countSeptets(whole) ?? Infinity) > SMS_SEPTETS ? text : whole
}
