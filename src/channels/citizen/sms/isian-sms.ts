import { isNone, isUnknown, splitWords } from '../../../platform/lib/text/everyday.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { shareOfEveryday } from '../../../platform/lib/text/vocabulary.ts'
import type { Birth } from '../../../platform/lib/text/typed-birth.ts'
import { sayBirth } from '../../../platform/lib/words/say-birth.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { askForPerson } from './call-back-sms.ts'
import { readIntent } from './read/read-intent.ts'
import {
  type Field,
  readBirthOfNik,
  readBirthReply,
  readCorrection,
  readNameReply,
  splitNik,
} from './read/read-replies.ts'
import { readIsian, readPin } from './read/read-sms.ts'
import { isDenial, isTalk, readAside } from './read/read-talk.ts'
import { readVillageReply, sayVillage, type VillageDoubt, type VillageFault } from './read/read-village.ts'
import { readBack, say, type Saying } from './say-sms.ts'
import type { SmsContext, SmsDialog, SmsStep } from './sms.ts'

/** A check, a proposal or a new PIN, with the answers so far. */
export interface SmsDraft {
  untuk: 'cek' | 'usul' | 'lupa'
  kode_desa: string | null
  doubt?: VillageDoubt | undefined
  nama_lengkap: string | null
  /** YYYY-MM-DD. */
  tanggal_lahir: string | null
  /** Set unless a whole date was typed in plain numbers. */
  lahir?: Birth | 'unknown' | undefined
  nik?: string | undefined
  /** The proposal takes the special path. */
  tersegel?: 'ya'
  /** The check asks why aid has not come. */
  isAboutAid?: true
  /** It also reports that a payment has not reached her. */
  isMissing?: true
}

const EMPTY = { kode_desa: null, nama_lengkap: null, tanggal_lahir: null }
const CLEARED: Readonly<Record<Field, Partial<SmsDraft>>> = {
  desa: { kode_desa: null },
  nama: { nama_lengkap: null },
  lahir: { tanggal_lahir: null, lahir: undefined },
  nik: { nik: undefined },
}
const OPENING = { cek: 'mulaiCek', usul: 'mulaiUsul', lupa: 'mulaiLupa' } as const
/** So much of a NIK is read back. */
const NIK_SHOWN = 4
/** A reply about the NIK that does not name it has at most so many words. */
const SHORT_WORDS = 4

/** Begins a form with the fields of one message, and asks for the first one that is missing or invalid. */
export function beginIsian(
  dialog: SmsDialog,
  kind: Pick<SmsDraft, 'untuk' | 'tersegel' | 'isAboutAid' | 'isMissing'>,
  parts: readonly string[],
  tahu: SmsContext,
): SmsStep {
  const begun: SmsDraft = { ...kind, ...EMPTY }
  if (parts.length === 0 && kind.isAboutAid) return next(dialog, begun, tahu)
  if (parts.length === 0 || kind.untuk === 'lupa')
    return say({ ...dialog, isian: begun }, kind.tersegel ? 'rahasia' : OPENING[kind.untuk])
  const [desa = '', nama = '', ...last] = parts
  const lahir = last.join(' ').trim()
  const named = { ...begun, nama_lengkap: readNameReply(nama, tahu.today, true) }
  const born = withBirth(named, lahir, tahu)
  const kept = typeof born === 'string' || lahir === '' ? named : born
  if (desa === '') return next(dialog, kept, tahu)
  const found = readVillageReply(desa, tahu)
  if (typeof found !== 'string') return sayVillageFault(dialog, kept, found)
  const isian = { ...kept, kode_desa: found }
  const isWrong = lahir !== '' && typeof born === 'string' && kept.nama_lengkap !== null
  return isWrong ? say({ ...dialog, isian }, born) : next(dialog, isian, tahu)
}

export function hasAnswers({ kode_desa, doubt, nama_lengkap }: SmsDraft): boolean {
  return kode_desa !== null || doubt !== undefined || nama_lengkap !== null
}

/** Reads the answer to the last question, or the correction of an earlier one. */
export function answerIsian(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  // else she is asked for six digits, as the caller did
  if (readIntent(text) === 'keTipu') return say(dialog, 'keTipu')
  const aside = readAside(text)
  if (aside === 'cancel') return say({ ...dialog, isian: null }, 'batal')
  if (aside === 'wait') return say(dialog, 'tunggu')
  if (isian.untuk === 'lupa') {
    const pin = readPin(text, '')
    if (pin === null) return askForPin(dialog, isian, text, tahu)
    return { dialog: { ...dialog, isian: null }, tugas: { tugas: 'lupa', pin } }
  }
  const asked = findAsked(isian)
  if (aside === 'wrong') return goBack(dialog, isian, asked, tahu)
  const { field, value } = readCorrection(text) ?? {}
  // "nama siapa" and "nik lupa" correct nothing
  const isCorrection =
    field &&
    field !== asked &&
    value !== undefined &&
    (!isTalk(value) || (field === 'nama' && readNameReply(value, tahu.today) !== null))
  if (isCorrection && value === '' && field !== 'nik')
    return next(dialog, { ...isian, ...CLEARED[field] }, tahu)
  if (isCorrection) return answerField(dialog, isian, field, field === 'lahir' ? text : value, tahu)
  return asked ? answerField(dialog, isian, asked, text, tahu) : answerPin(dialog, isian, text, tahu)
}

function findAsked({ kode_desa, nama_lengkap, tanggal_lahir, lahir }: SmsDraft): Field | null {
  if (kode_desa === null) return 'desa'
  if (nama_lengkap === null) return 'nama'
  return tanggal_lahir === null && lahir !== 'unknown' ? 'lahir' : null
}

/** Asks again for the answer that was read back; when all were, asks which. */
function goBack(dialog: SmsDialog, isian: SmsDraft, asked: Field | null, tahu: SmsContext): SmsStep {
  if (asked === null) return say(dialog, 'ubah')
  return next(dialog, { ...isian, doubt: undefined, ...CLEARED[asked === 'lahir' ? 'nama' : 'desa'] }, tahu)
}

function answerField(
  dialog: SmsDialog,
  isian: SmsDraft,
  field: Field,
  text: string,
  tahu: SmsContext,
): SmsStep {
  const { nik, isBroken } = splitNik(text)
  if (field === 'nik' || isBroken) {
    if (nik === null && !/\d/.test(text)) return say(dialog, 'tanyaNik')
    if (nik === null) return { ...say(dialog, 'nikGalat'), missed: [text] }
    return next(dialog, withNik(isian, nik, tahu), tahu)
  }
  if (field === 'desa') return answerVillage(dialog, isian, text, tahu)
  const born = withBirth(isian, text, tahu)
  if (field === 'lahir') {
    if (typeof born !== 'string') return next(dialog, born, tahu)
    if (born !== 'lahirGalat') return say(dialog, born)
    return askAgain(dialog, isian, text, isTalk(text) ? 'jelasLahir' : born, tahu)
  }
  const nama_lengkap = readNameReply(text, tahu.today)
  if (nama_lengkap === null) return askAgain(dialog, isian, text, 'jelasNama', tahu)
  // an age or a NIK may come with the name
  return next(
    dialog,
    { ...(typeof born === 'string' || !/\d/.test(text) ? isian : born), nama_lengkap },
    tahu,
  )
}

function answerVillage(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  const parts = readIsian(text)
  if (parts.length > 2 && isian.nama_lengkap === null) return beginIsian(dialog, isian, parts, tahu)
  const found = readVillageReply(text, tahu, isian.doubt)
  if (typeof found === 'string') return next(dialog, { ...isian, kode_desa: found, doubt: undefined }, tahu)
  if (!found.doubt) return askAgain(dialog, isian, text, found.galat, tahu)
  const step = sayVillageFault(dialog, isian, found)
  // the first doubt is a question, not a miss
  return isian.doubt ? { ...step, missed: [text] } : step
}

function sayVillageFault(dialog: SmsDialog, isian: SmsDraft, { galat, desa, doubt }: VillageFault): SmsStep {
  const jawab = fill(wordsIn(dialog.bahasa).sms[galat], { desa })
  return { dialog: { ...dialog, isian: { ...isian, kode_desa: null, doubt } }, jawab }
}

/** The form with the birth date and the NIK of a reply, or what to answer. A proposal goes on without the day; the check can't. */
function withBirth(isian: SmsDraft, text: string, tahu: SmsContext): SmsDraft | Saying {
  const { nik, rest } = splitNik(text)
  const birth = nik !== null && !/\d/.test(rest) ? null : readBirthReply(rest, tahu.today)
  if (birth === null) return nik === null ? 'lahirGalat' : withNik(isian, nik, tahu)
  const isWhole = birth !== 'unknown' && birth.presisi_tanggal === 'hari'
  if (isian.untuk === 'cek' && !isWhole) return 'lahirLengkap'
  const known = nik === null ? isian : { ...isian, nik }
  if (birth === 'unknown') return { ...known, tanggal_lahir: null, lahir: birth }
  const isPlain = isWhole && !birth.isRewritten
  return { ...known, tanggal_lahir: birth.tanggal_lahir, lahir: isPlain ? undefined : birth }
}

/** A NIK holds the birth date, for whoever gave none. */
function withNik(isian: SmsDraft, nik: string, { today }: SmsContext): SmsDraft {
  const lahir = isian.tanggal_lahir === null ? readBirthOfNik(nik, today) : null
  return { ...isian, nik, ...(lahir && { lahir, tanggal_lahir: lahir.tanggal_lahir }) }
}

/** The answer to a proposal that was read back: its PIN files it. A NIK or a date in its place is added first. */
function answerPin(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  const { kode_desa, nama_lengkap, tanggal_lahir, lahir, nik, tersegel } = isian
  if (splitNik(text).nik !== null || /\d{13}/.test(text)) return answerField(dialog, isian, 'nik', text, tahu)
  const pin = readPin(text, tanggal_lahir ?? '')
  const isDashed = /\d[.-]\d+[.-]\d/.test(text)
  const isDate =
    (pin === null || isDashed) && /\d/.test(text) && !/^[\d\s]*$|pin|(?<!\d)\d{6}(?!\d)/i.test(text)
  const born = isDate ? withBirth(isian, text, tahu) : 'lahirGalat'
  if (typeof born !== 'string') return next(dialog, born, tahu)
  if (pin === null || kode_desa === null || nama_lengkap === null) return askForPin(dialog, isian, text, tahu)
  const presisi_tanggal = lahir === 'unknown' ? 'perkiraan' : (lahir?.presisi_tanggal ?? 'hari')
  const tugas = {
    tugas: 'usul',
    kode_desa,
    nama_lengkap,
    tanggal_lahir,
    pin,
    ...(presisi_tanggal !== 'hari' && { presisi_tanggal }),
    ...(nik && { nik }),
    ...(tersegel && { tersegel }),
  } as const
  return { dialog: { ...dialog, isian: null }, tugas }
}

/** The reply was no PIN. It may answer one of the other things that the last question asked. */
function askForPin(dialog: SmsDialog, isian: SmsDraft, text: string, tahu: SmsContext): SmsStep {
  if (/\d/.test(text) && !isTalk(text.replace(/\b(?:saya|sy|aja|saja)\b/gi, '')))
    return say(dialog, 'pinGalat')
  if (readAside(text) === 'yes') return say(dialog, 'tanyaPin')
  const isShort = splitWords(text).length <= SHORT_WORDS || /\b(?:nik|ktp|kk)/i.test(text)
  if (isian.untuk === 'usul' && isShort && !/pin|\?|ngerti|paham/i.test(text)) {
    const isOfNik = /\b(?:punya|pnya|ada|gadhah|duwe|gaduh|boga|aya|wonten|have)\b/i.test(text)
    if (isDenial(text) && !isOfNik) return say(dialog, 'ubah')
    if (isNone(text)) return say(dialog, 'tanyaPin')
    if (isOfNik) return say(dialog, 'tanyaNik')
  }
  if (/\bpin/i.test(text)) return { ...say(dialog, 'jelasPin'), missed: [text] }
  return askAgain(dialog, isian, text, /\bnik/i.test(text) ? 'tanyaNik' : 'jelasPin', tahu)
}

/** The reply was no answer. It may be about something else, or a question; the answers so far are kept. */
function askAgain(dialog: SmsDialog, isian: SmsDraft, text: string, hint: Saying, tahu: SmsContext): SmsStep {
  const missed = { ...say(dialog, hint), missed: [text] }
  const intent = readIntent(text)
  if (intent === null || !/\S\s+\S/.test(text) || shareOfEveryday(text) <= 0.5) return missed
  if (intent === 'petugas') return askForPerson(dialog, text)
  if (intent === 'cek' || intent === 'usul') {
    if (intent === isian.untuk || isian.tersegel || isUnknown(text)) return missed
    if (!hasAnswers(isian)) return beginIsian(dialog, { untuk: intent }, [], tahu)
    return next(dialog, { ...isian, untuk: intent, ...(intent === 'cek' && CLEARED.lahir) }, tahu)
  }
  // these are about the question itself: a name, a date, a PIN
  if (intent === 'keData' || intent === 'lupa' || intent === 'bantuan' || intent === 'terimaKasih')
    return missed
  return say(dialog, intent, 'laluJawab')
}

/** Reads the last answer back and asks for what is missing. A complete check is a task; a proposal is read back whole. */
function next({ bahasa }: SmsDialog, isian: SmsDraft, tahu: SmsContext): SmsStep {
  const dialog = { bahasa, isian }
  const { sms } = wordsIn(bahasa)
  const { untuk, kode_desa, nama_lengkap, tanggal_lahir, lahir, nik } = isian
  const ask = (question: Saying, ...parts: string[]): SmsStep => ({
    dialog,
    jawab: readBack(untuk === 'cek' ? sms.dibaca.cek : sms.dibaca.usul, parts, sms[question]),
  })
  if (kode_desa === null) return say(dialog, 'tanyaDesa')
  if (nama_lengkap === null) return ask('tanyaNama', sayVillage(kode_desa, tahu))
  if (findAsked(isian) === 'lahir')
    return ask(untuk === 'cek' || nik ? 'tanyaLahir' : 'tanyaLahirNik', nama_lengkap)
  if (untuk === 'cek' && tanggal_lahir !== null) {
    const tanya = { kode_desa, nama_norm: normalizeNama(nama_lengkap).norm, tanggal_lahir }
    return {
      dialog: { bahasa, isian: null },
      tugas: isian.isAboutAid
        ? { tugas: 'cair', tanya, nama: nama_lengkap, ...(isian.isMissing && { isMissing: true }) }
        : { tugas: 'cek', tanya },
      ...(lahir && { lahir: tanggal_lahir }),
    }
  }
  const born =
    lahir === 'unknown' || tanggal_lahir === null
      ? sms.tanpaLahir
      : sayBirth(bahasa, lahir ?? { tanggal_lahir, presisi_tanggal: 'hari' })
  const parts = [nama_lengkap, born, sayVillage(kode_desa, tahu)]
  return nik ? ask('tanyaBenar', ...parts, `NIK ..${nik.slice(-NIK_SHOWN)}`) : ask('tanyaNikPin', ...parts)
}
