import { takesCases } from '../../../platform/db/layanan.ts'
import { countSeptets, SMS_SEPTETS, toGsm7 } from './gsm7.ts'
import type { Birth } from '../../../platform/lib/text/typed-birth.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { sayBirth } from '../../../platform/lib/words/say-birth.ts'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, findText, wordsIn } from '../../../platform/lib/words/words.ts'
import type { VillageSearch } from '../../../core/wilayah/village-search.ts'
import type { CheckQuestion, CheckAnswer } from '../check/check.ts'
import type { OwnCase } from '../case/own-case.ts'
import type { ContestDraft } from './contest-sms.ts'
import type { PenilaianDraft } from './penilaian-sms.ts'
import { type Intent, isAboutAid, isErrand, isTalk, readIntent } from './read-intent.ts'
import { readBirthReply, readNameReply, readPlaceReply } from './read-replies.ts'
import { type ReadCommand, readIsian, readCommand, readPin, readStatus } from './read-sms.ts'
import { pageOf, wordsOfStatus } from '../../../core/perkara/citizen-texts.ts'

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
  /** An objection or an appeal under way (contest-sms.ts). */
  contest?: ContestDraft
}

export interface SmsDraft {
  untuk: 'cek' | 'usul' | 'lupa'
  kode_desa: string | null
  nama_lengkap: string | null
  /** YYYY-MM-DD. */
  tanggal_lahir: string | null
  /** Set unless a whole date was typed in plain numbers. Then the next answer shows what was read. */
  lahir?: Birth | 'unknown' | undefined
  /** The proposal takes the special path. */
  tersegel?: 'ya'
}

export const SMS_START: SmsDialog = { bahasa: 'id', isian: null }

/** A task to do before there is an answer. */
export type SmsTask =
  | { tugas: 'cek'; tanya: CheckQuestion }
  | { tugas: 'status'; tiket: string; pin: string }
  | {
      tugas: 'usul'
      kode_desa: string
      nama_lengkap: string
      tanggal_lahir: string | null
      /** Without it, the day is known. */
      presisi_tanggal?: Birth['presisi_tanggal']
      pin: string
      tersegel?: 'ya'
    }
  /** The ticket or PIN is lost: this becomes the PIN of the latest proposal whose news goes to the sender. */
  | { tugas: 'lupa'; pin: string }
  | { tugas: 'stop' }

/** An answer, or a task to do first; and the next state of the conversation. `lahir` is a date to show back. */
export type SmsStep = { dialog: SmsDialog } & ({ jawab: string } | { tugas: SmsTask; lahir?: string })

export interface SmsContext {
  findDesa(typed: string): VillageSearch
  /** YYYY-MM-DD in WIB. */
  today: string
  /** The regencies that are served; without it, all. */
  layanan?: readonly string[]
  /** The regencies without officers: they answer a check, and take no case. */
  unstaffed?: readonly string[]
}

const MIN_VILLAGE_LETTERS = 3
/** Eight joined messages. An operator may hand over much more, which no person has typed. */
export const MOST_CHARACTERS = 1_280

/** The next step. It ends the form as soon as its village is known not to be served. */
export function converse(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep {
  const step = takeStep(dialog, text.slice(0, MOST_CHARACTERS), tahu)
  const kode_desa = step.dialog.isian?.kode_desa ?? ('tugas' in step ? villageOf(step.tugas) : null)
  const isCheck = step.dialog.isian?.untuk === 'cek' || ('tugas' in step && step.tugas.tugas === 'cek')
  const isOutside = kode_desa !== null && !takesCases(isCheck ? { ...tahu, unstaffed: [] } : tahu, kode_desa)
  return isOutside ? say({ ...step.dialog, isian: null }, 'desaLuar') : step
}

function villageOf(task: SmsTask): string | null {
  if (task.tugas === 'cek') return task.tanya.kode_desa
  return task.tugas === 'usul' ? task.kode_desa : null
}

function takeStep(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep {
  const { isian } = dialog
  const read = readCommand(text, isian !== null)
  // in a form, "lupa" answers the question
  const isReply = isian !== null && isian.untuk !== 'lupa' && read?.command === 'lupa'
  if (isian && (!read || isReply)) return answerIsian(dialog, isian, text, tahu)
  if (!read) return follow(dialog, text, readIntent(text), tahu)
  const now: SmsDialog = { bahasa: read.bahasa ?? dialog.bahasa, isian: null }
  // Indonesian keywords work in every language, so they don't change a language that the sender chose.
  if (read.bahasa === 'id' && read.command !== 'bahasa') now.bahasa = dialog.bahasa
  const intent = isSentence(read) ? readIntent(text) : null
  const isOwn = intent === null || intent === 'bantuan' || intent === read.command
  return isOwn ? obey(now, dialog, read, tahu) : follow(now, text, intent, tahu)
}

/** A keyword is often only the first word of a sentence: "tolong bpjs sy mati". Fields and villages are no sentence. */
function isSentence({ command, sisa }: ReadCommand): boolean {
  if (command === 'rahasia') return false
  if (command === 'cek' || command === 'usul')
    return readIsian(sisa).length === 1 && (isTalk(sisa) || isAboutAid(sisa))
  return sisa.trim() !== '' && readStatus(sisa) === null
}

/** Starts the dialogue that a sentence asks for, or says where to go. */
function follow(dialog: SmsDialog, text: string, intent: Intent | null, tahu: SmsContext): SmsStep {
  const ticket = readStatus(text)
  if (ticket) return { dialog, tugas: { tugas: 'status', ...ticket } }
  if (intent === 'cek' || intent === 'usul' || intent === 'lupa' || intent === 'status')
    return obey(dialog, dialog, { command: intent, sisa: '' }, tahu)
  return say(dialog, intent ?? 'belumPaham')
}

function obey(
  now: SmsDialog,
  before: SmsDialog,
  { command, sisa }: Pick<ReadCommand, 'command' | 'sisa'>,
  tahu: SmsContext,
): SmsStep {
  switch (command) {
    case 'bahasa':
      return say(now, 'bantuan')
    case 'bantuan':
      // asking for help does not delete the answers so far
      return say({ ...now, isian: before.isian }, 'bantuan')
    case 'stop':
      // in the middle of a form it cancels only the form, as each question says
      return before.isian ? say(now, 'batal') : { dialog: now, tugas: { tugas: 'stop' } }
    case 'status': {
      const read = readStatus(sisa)
      return read ? { dialog: now, tugas: { tugas: 'status', ...read } } : say(now, 'statusCara')
    }
    case 'lupa':
      return say({ ...now, isian: { untuk: 'lupa', ...EMPTY } }, 'tanyaPin')
    case 'rahasia':
      return askSecrecy(now, before, readIsian(sisa), tahu)
    case 'cek':
    case 'usul':
      return fillAll(now, { untuk: command, ...EMPTY }, readIsian(sisa), tahu)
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
  const begun: SmsDraft = { untuk: 'usul', ...EMPTY, tersegel: 'ya' }
  return parts.length > 1 ? fillAll(now, begun, parts, tahu) : say({ ...now, isian: begun }, 'rahasia')
}

const EMPTY = { kode_desa: null, nama_lengkap: null, tanggal_lahir: null }

/** Reads all fields of one message, and asks for the first one that is missing or invalid. */
function fillAll(dialog: SmsDialog, isian: SmsDraft, parts: readonly string[], tahu: SmsContext): SmsStep {
  const [desa = '', nama = '', lahir = ''] = parts
  const named = { ...isian, nama_lengkap: readNameReply(nama) }
  const born = withBirth(named, lahir, tahu)
  const kept = typeof born === 'string' ? named : born
  // "cek bansos" names no village
  const isPlace = desa !== '' && (parts.length > 1 || !(isTalk(desa) || isAboutAid(desa)))
  const found = isPlace ? readDesa(desa, tahu) : null
  if (typeof found !== 'string') return next(dialog, kept, found?.galat, found?.desa)
  const isWrong = lahir !== '' && typeof born === 'string' && kept.nama_lengkap !== null
  return next(dialog, { ...kept, kode_desa: found }, isWrong ? born : undefined)
}

/** Reads the answer to the last question. */
function answerIsian(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  if (isian.untuk === 'lupa') {
    const pin = readPin(text, '')
    if (pin === null) return askAgain(dialog, text, 'jelasPin', 'pinGalat')
    return { dialog: { ...dialog, isian: null }, tugas: { tugas: 'lupa', pin } }
  }
  if (isian.kode_desa === null) {
    const place = readPlaceReply(text)
    const found = readDesa(place, tahu)
    // a word of talk may be part of a village's name, but alone it is talk
    const isNamed = !isTalk(place) || (/\S\s+\S/.test(place) && !place.includes('?'))
    if (typeof found === 'string' && isNamed) return next(dialog, { ...isian, kode_desa: found })
    if (typeof found === 'string' || isTalk(place)) return askAgain(dialog, text, 'jelasDesa', 'jelasDesa')
    return next(dialog, isian, found.galat, found.desa)
  }
  if (isian.nama_lengkap === null) {
    const nama_lengkap = readNameReply(text)
    if (nama_lengkap !== null) return next(dialog, { ...isian, nama_lengkap })
    return askAgain(dialog, text, 'jelasNama', /[\p{L}\d]/u.test(text) ? 'jelasNama' : 'tanyaNama')
  }
  if (hasBirth(isian)) return answerPin(dialog, isian, text, tahu)
  const born = withBirth(isian, text, tahu)
  if (typeof born !== 'string') return next(dialog, born)
  return born === 'lahirGalat' ? askAgain(dialog, text, 'jelasLahir', born) : say(dialog, born)
}

/** The last answer of a proposal. A date in its place corrects the one that was shown back. */
function answerPin(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  const { kode_desa, nama_lengkap, tanggal_lahir, lahir, tersegel } = isian
  const isDate = /\d/.test(text) && !/^[\d\s]*$|pin/i.test(text)
  const born = isDate ? withBirth(isian, text, tahu) : 'lahirGalat'
  if (typeof born !== 'string')
    return next(dialog, { ...born, lahir: readBirthReply(text, tahu.today) ?? undefined })
  const pin = readPin(text, tanggal_lahir ?? '')
  if (pin === null || kode_desa === null || nama_lengkap === null)
    return askAgain(dialog, text, 'jelasPin', 'pinGalat')
  const presisi_tanggal = lahir === 'unknown' ? 'perkiraan' : (lahir?.presisi_tanggal ?? 'hari')
  const usul = {
    tugas: 'usul',
    kode_desa,
    nama_lengkap,
    tanggal_lahir,
    pin,
    ...(tersegel && { tersegel }),
  } as const
  return {
    dialog: { ...dialog, isian: null },
    tugas: presisi_tanggal === 'hari' ? usul : { ...usul, presisi_tanggal },
  }
}

/** The reply was no answer. It may be about something else, or a question; the answers so far are kept. */
function askAgain(dialog: SmsDialog, text: string, help: Saying, fault: Saying): SmsStep {
  const intent = readIntent(text)
  if (isErrand(intent) && intent !== 'keData') return say(dialog, intent)
  return say(dialog, isTalk(text) ? help : fault)
}

function hasBirth({ tanggal_lahir, lahir }: SmsDraft): boolean {
  return tanggal_lahir !== null || lahir === 'unknown'
}

/** The form with this birth date, or what to answer. A proposal goes on without the day; the check can't. */
function withBirth(isian: SmsDraft, text: string, { today }: SmsContext): SmsDraft | Saying {
  const birth = readBirthReply(text, today)
  if (birth === null) return 'lahirGalat'
  const isWhole = birth !== 'unknown' && birth.presisi_tanggal === 'hari'
  if (isian.untuk === 'cek' && !isWhole) return 'lahirLengkap'
  if (birth === 'unknown') return { ...isian, tanggal_lahir: null, lahir: birth }
  const isPlain = isWhole && !birth.isRewritten
  return { ...isian, tanggal_lahir: birth.tanggal_lahir, lahir: isPlain ? undefined : birth }
}

/** Asks for what is missing. When the form is complete, returns its task; a proposal also needs a PIN first. */
function next({ bahasa }: SmsDialog, isian: SmsDraft, galat?: Saying, desa = ''): SmsStep {
  const dialog = { bahasa, isian }
  const { kode_desa, nama_lengkap, tanggal_lahir, lahir } = isian
  if (kode_desa === null) return say(dialog, galat ?? 'tanyaDesa', desa)
  if (nama_lengkap === null) return say(dialog, galat ?? 'tanyaNama')
  if (lahir === 'unknown') return say(dialog, 'tanyaPinTanpaLahir')
  if (tanggal_lahir === null) return say(dialog, galat ?? 'tanyaLahir')
  if (isian.untuk === 'usul') {
    if (!lahir) return say(dialog, 'tanyaPin')
    return {
      dialog,
      jawab: fill(wordsIn(bahasa).sms.tanyaPinLahir, { lahir: toGsm7(sayBirth(bahasa, lahir)) }),
    }
  }
  const tanya = { kode_desa, nama_norm: normalizeNama(nama_lengkap).norm, tanggal_lahir }
  return {
    dialog: { bahasa, isian: null },
    tugas: { tugas: 'cek', tanya },
    ...(lahir && { lahir: tanggal_lahir }),
  }
}

/** The code of the village; or what to answer, with the name of a village that is spelled alike. */
export function readDesa(text: string, tahu: SmsContext): string | { galat: Saying; desa?: string } {
  if (text.replace(/[^\p{L}\p{N}]/gu, '').length < MIN_VILLAGE_LETTERS) return { galat: 'desaKosong' }
  const { hasil, desa } = tahu.findDesa(text)
  const [first] = desa
  if (!first) return { galat: 'desaKosong' }
  if (hasil === 'mirip')
    return { galat: 'desaMirip', desa: toGsm7(`${first.nama} ${first.tempat.split(', ')[0]}`) }
  return desa.length === 1 ? first.kode : { galat: 'desaBanyak' }
}

type Saying = {
  [K in keyof ReturnType<typeof wordsIn>['sms']]: ReturnType<typeof wordsIn>['sms'][K] extends string
    ? K
    : never
}[keyof ReturnType<typeof wordsIn>['sms']]

function say(dialog: SmsDialog, ucapan: Saying, desa = ''): SmsStep {
  return { dialog, jawab: fill(wordsIn(dialog.bahasa).sms[ucapan], { desa }) }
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
        Partial<Pick<OwnCase, 'due' | 'isLate' | 'outside' | 'recorded' | 'related' | 'part'>>)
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
  const text = short ?? toGsm7(`${nama}. ${berikutnya}`)
  const { tenggatSingkat, terlambat } = wordsIn(bahasa).kasus.perkara
  const due = own.isLate
    ? terlambat
    : own.due && `${fill(tenggatSingkat, { tanggal: formatTanggalOf(bahasa, own.due) })}.`
  if (!due) return text
  const whole = toGsm7(`${text} ${due}`)
  return (countSeptets(whole) ?? Infinity) > SMS_SEPTETS ? text : whole
}
