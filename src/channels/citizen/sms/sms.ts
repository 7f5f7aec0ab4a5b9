import { isServed } from '../../../platform/db/layanan.ts'
import { countSeptets, SMS_SEPTETS, toGsm7 } from './gsm7.ts'
import { formatTanggalOf } from '../../../platform/web/words/format.ts'
import { type Bahasa, wordsIn } from '../../../platform/web/words/words.ts'
import type { VillageSearch } from '../../../core/wilayah/village-search.ts'
import { type CheckQuestion, type CheckAnswer, readCheck } from '../check/check.ts'
import type { OwnCase } from '../case/own-case.ts'
import { wordsOfStatus } from '../case/status-words.ts'
import { type SmsCommand, readIsian, readLahir, readCommand, readPin, readStatus } from './read-sms.ts'

/**
 * The SMS conversation as a pure rule: from the message and the state of the conversation it computes the answer, the
 * next state and the task to do. It has no access to telephone, database or clock.
 */
export interface SmsDialog {
  bahasa: Bahasa
  /** The current form (check or proposal) with the answers so far. */
  isian: SmsDraft | null
}

export interface SmsDraft {
  untuk: 'cek' | 'usul' | 'lupa'
  kode_desa: string | null
  nama_lengkap: string | null
  /** YYYY-MM-DD. */
  tanggal_lahir: string | null
}

export const SMS_START: SmsDialog = { bahasa: 'id', isian: null }

/** A task to do before there is an answer. */
export type SmsTask =
  | { tugas: 'cek'; tanya: CheckQuestion }
  | { tugas: 'status'; tiket: string; pin: string }
  | { tugas: 'usul'; kode_desa: string; nama_lengkap: string; tanggal_lahir: string; pin: string }
  /** The ticket or PIN is lost: this becomes the PIN of the latest proposal whose news goes to the sender. */
  | { tugas: 'lupa'; pin: string }
  | { tugas: 'stop' }

/** An answer, or a task to do first; and the next state of the conversation. */
export type SmsStep = { dialog: SmsDialog } & ({ jawab: string } | { tugas: SmsTask })

export interface SmsContext {
  findDesa(typed: string): VillageSearch
  /** YYYY-MM-DD in WIB. */
  today: string
  /** The regencies that are served; without it, all. */
  layanan?: readonly string[]
}

const MIN_VILLAGE_LETTERS = 3

/** The next step. It ends the form as soon as its village is known not to be served. */
export function converse(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep {
  const step = takeStep(dialog, text, tahu)
  const kode_desa = step.dialog.isian?.kode_desa ?? ('tugas' in step ? villageOf(step.tugas) : null)
  const isOutside = kode_desa !== null && tahu.layanan !== undefined && !isServed(tahu.layanan, kode_desa)
  return isOutside ? say({ ...step.dialog, isian: null }, 'desaLuar') : step
}

function villageOf(task: SmsTask): string | null {
  if (task.tugas === 'cek') return task.tanya.kode_desa
  return task.tugas === 'usul' ? task.kode_desa : null
}

function takeStep(dialog: SmsDialog, text: string, tahu: SmsContext): SmsStep {
  const read = readCommand(text, dialog.isian !== null)
  if (!read) return dialog.isian ? answerIsian(dialog, dialog.isian, text, tahu) : say(dialog, 'belumPaham')
  const now: SmsDialog = { bahasa: read.bahasa ?? dialog.bahasa, isian: null }
  // Indonesian keywords work in every language, so they don't change a language that the sender chose.
  if (read.bahasa === 'id' && read.command !== 'bahasa') now.bahasa = dialog.bahasa
  return obey(now, dialog, read.command, read.sisa, tahu)
}

function obey(
  now: SmsDialog,
  before: SmsDialog,
  command: SmsCommand,
  sisa: string,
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
    case 'cek':
    case 'usul':
      return fillAll({ ...now, isian: { untuk: command, ...EMPTY } }, readIsian(sisa), tahu)
  }
}

const EMPTY = { kode_desa: null, nama_lengkap: null, tanggal_lahir: null }

/** Reads all fields of one message, and asks for the first one that is missing or invalid. */
function fillAll(dialog: SmsDialog, parts: readonly string[], tahu: SmsContext): SmsStep {
  const { isian } = dialog
  if (!isian) return say(dialog, 'belumPaham')
  const [desa = '', nama = '', lahir = ''] = parts
  const kept: SmsDraft = {
    ...isian,
    nama_lengkap: readNama(nama, tahu),
    tanggal_lahir: readTanggal(lahir, tahu),
  }
  const found = desa === '' ? null : readDesa(desa, tahu)
  if (typeof found !== 'string') return next({ ...dialog, isian: kept }, found?.galat ?? null, found?.desa)
  return next(
    { ...dialog, isian: { ...kept, kode_desa: found } },
    lahir !== '' && !kept.tanggal_lahir ? 'lahirGalat' : null,
  )
}

/** Reads the answer to the last question. */
function answerIsian(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  if (isian.untuk === 'lupa') {
    const pin = readPin(text, '')
    return pin === null
      ? say(dialog, 'pinGalat')
      : { dialog: { ...dialog, isian: null }, tugas: { tugas: 'lupa', pin } }
  }
  if (isian.kode_desa === null) {
    const found = readDesa(text, tahu)
    return typeof found === 'string'
      ? next({ ...dialog, isian: { ...isian, kode_desa: found } }, null)
      : next(dialog, found.galat, found.desa)
  }
  if (isian.nama_lengkap === null)
    return next({ ...dialog, isian: { ...isian, nama_lengkap: readNama(text, tahu) } }, null)
  if (isian.tanggal_lahir === null) {
    const tanggal_lahir = readTanggal(text, tahu)
    return next(
      { ...dialog, isian: { ...isian, tanggal_lahir } },
      tanggal_lahir === null ? 'lahirGalat' : null,
    )
  }
  const { kode_desa, nama_lengkap, tanggal_lahir } = isian
  const pin = readPin(text, tanggal_lahir)
  if (pin === null) return say(dialog, 'pinGalat')
  return {
    dialog: { ...dialog, isian: null },
    tugas: { tugas: 'usul', kode_desa, nama_lengkap, tanggal_lahir, pin },
  }
}

/** Asks for what is missing. When the form is complete, returns its task; a proposal also needs a PIN first. */
function next(dialog: SmsDialog, galat: Saying | null, desa = ''): SmsStep {
  const { isian } = dialog
  if (!isian) return say(dialog, 'belumPaham')
  if (isian.kode_desa === null) return say(dialog, galat ?? 'tanyaDesa', desa)
  if (isian.nama_lengkap === null) return say(dialog, galat ?? 'tanyaNama')
  if (isian.tanggal_lahir === null) return say(dialog, galat ?? 'tanyaLahir')
  if (isian.untuk === 'usul') return say(dialog, 'tanyaPin')
  const tanya = questionOf(isian.kode_desa, isian.nama_lengkap, isian.tanggal_lahir)
  return { dialog: { ...dialog, isian: null }, tugas: { tugas: 'cek', tanya } }
}

/** The code of the village; or what to answer, with the name of a village that is spelled alike. */
function readDesa(text: string, tahu: SmsContext): string | { galat: Saying; desa?: string } {
  if (text.replace(/[^\p{L}\p{N}]/gu, '').length < MIN_VILLAGE_LETTERS) return { galat: 'desaKosong' }
  const { hasil, desa } = tahu.findDesa(text)
  const [first] = desa
  if (!first) return { galat: 'desaKosong' }
  if (hasil === 'mirip')
    return { galat: 'desaMirip', desa: toGsm7(`${first.nama} ${first.tempat.split(', ')[0]}`) }
  return desa.length === 1 ? first.kode : { galat: 'desaBanyak' }
}

function readNama(text: string, { today }: SmsContext): string | null {
  const read = readCheck({ kode_desa: '', nama_lengkap: text, hari: '1', bulan: '1', tahun: '1990' }, today)
  return 'tanya' in read ? text.trim() : null
}

function readTanggal(text: string, { today }: SmsContext): string | null {
  const read = readCheck({ kode_desa: '', nama_lengkap: 'a', ...readLahir(text) }, today)
  return 'tanya' in read ? read.tanya.tanggal_lahir : null
}

function questionOf(kode_desa: string, nama_lengkap: string, tanggal_lahir: string): CheckQuestion {
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  const read = readCheck({ kode_desa, nama_lengkap, hari, bulan, tahun }, tanggal_lahir)
  if ('galat' in read) throw new RangeError('what was read before can be read again')
  return read.tanya
}

type Saying = {
  [K in keyof ReturnType<typeof wordsIn>['sms']]: ReturnType<typeof wordsIn>['sms'][K] extends string
    ? K
    : never
}[keyof ReturnType<typeof wordsIn>['sms']]

function say(dialog: SmsDialog, ucapan: Saying, desa = ''): SmsStep {
  return { dialog, jawab: wordsIn(dialog.bahasa).sms[ucapan].replace('{desa}', desa) }
}

/** One of the four answers of the public check; there are no others. */
export function sayAnswer(bahasa: Bahasa, jawaban: CheckAnswer): string {
  return wordsIn(bahasa).sms.cek[jawaban]
}

/** The status of a case and the next step: no reason, no programme, no name. */
export function sayStatus(
  bahasa: Bahasa,
  own: (Pick<OwnCase, 'jenis' | 'status'> & Partial<Pick<OwnCase, 'due' | 'isLate' | 'outside'>>) | null,
): string {
  const { sms } = wordsIn(bahasa)
  if (!own) return sms.tidakCocok
  if (own.outside) return sms.desaLuar
  const short: Readonly<Record<string, string>> = own.jenis === 'usulan' ? sms.status : {}
  const { nama, berikutnya } = wordsOfStatus(bahasa, own)
  const text = short[own.status] ?? toGsm7(`${nama}. ${berikutnya}`)
  if (!own.due || own.isLate) return text
  const due = `${wordsIn(bahasa).kasus.perkara.tenggat} ${formatTanggalOf(bahasa, own.due)}.`
  const whole = toGsm7(`${text} ${due}`)
  return (countSeptets(whole) ?? Infinity) > SMS_SEPTETS ? text : whole
}
