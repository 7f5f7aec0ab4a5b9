import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { BUKTI } from '../../../intake/rujukan/bukti.ts'
import { findSensitive } from '../../../core/form/sensitive-text.ts'
import { REAKTIVASI } from '../../../benefits/pbi/grounds.ts'
import { KOLOM_PERUBAHAN, type KolomPerubahan } from '../../../records/perubahan/kolom.ts'
import { isDecidedMonthly, programsOf, SERVED } from '../../../core/aturan/load-programs.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import {
  MAX_NAMA,
  readMonth,
  readPicked,
  readSixteen,
  readTicks,
  readTyped,
  readVillage,
} from '../../../core/form/read-fields.ts'
import {
  besideIf,
  type Reading,
  type Answers,
  type GivenAnswer,
  type Question,
} from '../../../core/form/journey.ts'
import { ASK_LAHIR, ASK_NAMA, ASK_PHONE } from '../../../core/form/person-questions.ts'
import { askDaerah, DAERAH_PROGRAMS } from './daerah-questions.ts'
import { MOVE_QUESTIONS } from './move-questions.ts'
import { readAnggota, readAnggotaLines } from '../../../core/penduduk/anggota/read-anggota.ts'
import { sayAnggota } from '../../../core/penduduk/anggota/say-anggota.ts'
import { readProtection, withProtection } from '../../../core/form/protection-question.ts'
import { ASK_NEEDS } from '../../../core/form/need-question.ts'
import { ELSEWHERE, readWays } from './meeting-ways.ts'
import { HEADS, isHeadOpen, mayBeAdult } from '../../../core/penduduk/anggota/name-head.ts'

export const FOR_WHOM = ['diri', 'keluarga', 'lain'] as const
/** The programmes that people can ask for by name. A village chooses who gets its own aid in its meeting. */
export const NAMED_PROGRAMS: readonly string[] = SERVED.filter(
  (one) => isDecidedMonthly(one) && one.berlaku.sampai === null && one.file.wilayah === undefined,
).map(({ program }) => program)
const WISHES: readonly string[] = ['masuk_dtks', ...NAMED_PROGRAMS, 'daerah', 'jaminan', 'perubahan']
const NIK = ['ada', 'belum', 'lupa'] as const
const KELAMIN = ['L', 'P'] as const
const ADDRESS_KINDS = ['tetap', 'tidak_tetap'] as const
const MAX_STORY = 2_000
const MAX_ADDRESS = 200

const always = () => true
const hasNik = (jawaban: Answers) => jawaban['punya_nik']?.['punya_nik'] === 'ada'
/** Does this form ask for a correction, and not for a place in the register? */
export const isCorrection = (jawaban: Answers) => jawaban['minta']?.['minta'] === 'perubahan'
/** Does this form ask that somebody's health insurance works again? */
export const isInsurance = (jawaban: Answers) => jawaban['minta']?.['minta'] === 'jaminan'
const isMan = (jawaban: Answers) => jawaban['kelamin']?.['kelamin'] === 'L'
/** Only somebody who may be new is asked for what the register needs. */
export const isUsulan = (jawaban: Answers) => !isCorrection(jawaban) && !isInsurance(jawaban)
/** This fact is wrong: the answer to its own question is what is right. */
const isWrong = (kolom: KolomPerubahan) => (jawaban: Answers) =>
  isCorrection(jawaban) && jawaban['keliru']?.['keliru'] === kolom
/** Facts that no other question asks for. */
const ASKED_APART: readonly KolomPerubahan[] = [
  ...(['status_kawin', 'pendidikan', 'pekerjaan', 'keluarga', 'lainnya'] as const),
]
export const isErasure = isWrong('hapus')
const TOLD: readonly KolomPerubahan[] = ['desil', 'pembayaran', 'nik_dipakai', 'ditandai']
/** Nothing stands wrong in one place: the person tells what has happened. */
export const isReport = (jawaban: Answers) => TOLD.some((kolom) => isWrong(kolom)(jawaban))

/**
 * The proposal. Short questions stand on a page together: five pages and the list of answers. The form does
 * not ask why somebody has a need or wants secrecy, and requires no photo, account or e-mail address. A NIK is only
 * one of several ways to identify a person. Who has their data corrected says what is wrong, and then answers as it is
 * right.
 */
function askUsul(daerah: readonly Program[]): Question[] {
  const wishes = WISHES.filter((one) => one !== 'daerah' || daerah.length > 0)
  return [
    { ...choice('untuk', FOR_WHOM), isAtStart: true },
    { ...choice('minta', wishes), isBeside: true },
    ...WHO,
    ...askDaerah(daerah),
    ...DETAILS,
  ]
}

const WHO: readonly Question[] = [
  { ...choice('keliru', KOLOM_PERUBAHAN), isAsked: isCorrection },
  {
    nama: 'hapus',
    kendali: [
      { kendali: 'pilih', isian: 'paham', pilihan: ['ya'] },
      { kendali: 'panjang', isian: 'sebab' },
    ],
    isAsked: isErasure,
    read: (typed) => together(readPicked(typed, 'paham', ['ya']), readTyped(typed, 'sebab', MAX_STORY)),
  },
  {
    nama: 'jaminan',
    kendali: [
      { kendali: 'pilih', isian: 'jaminan', pilihan: REAKTIVASI },
      { kendali: 'panjang', isian: 'cerita' },
    ],
    isAsked: isInsurance,
    read: (typed) =>
      findSensitive(typed['cerita'] ?? '').length > 0
        ? { galat: { cerita: 'peka' } }
        : together(readPicked(typed, 'jaminan', REAKTIVASI), readTyped(typed, 'cerita', MAX_STORY)),
  },
  {
    nama: 'tempat',
    kendali: [
      { kendali: 'pilih', isian: 'alamat_jenis', pilihan: ADDRESS_KINDS },
      { kendali: 'teks', isian: 'alamat' },
    ],
    isAsked: always,
    read: readPlace,
  },
  ASK_NAMA,
  ASK_LAHIR,
]

const DETAILS: readonly Question[] = [
  {
    ...choice('kelamin', KELAMIN, true),
    isBeside: true,
    isAsked: (jawaban) => isUsulan(jawaban) || isWrong('jenis_kelamin')(jawaban),
  },
  { ...choice('punya_nik', NIK), isBeside: true, isAsked: (jawaban) => !isWrong('nik')(jawaban) },
  {
    nama: 'nik',
    kendali: [{ kendali: 'teks', isian: 'nik', angka: true }],
    isAsked: (jawaban) => hasNik(jawaban) || isWrong('nik')(jawaban),
    read: (typed) => readSixteen(typed, 'nik', false),
  },
  {
    nama: 'bukti',
    isOptional: true,
    kendali: [{ kendali: 'centang', isian: 'bukti', pilihan: BUKTI }],
    isAsked: (jawaban) => isUsulan(jawaban) && !hasNik(jawaban),
    read: (typed) => ({ jawaban: readTicks(typed, 'bukti', BUKTI) }),
  },
  ...besideIf(
    {
      nama: 'ibu',
      kendali: [{ kendali: 'teks', isian: 'nama_ibu_kandung' }],
      isAsked: (jawaban) => isUsulan(jawaban) || isWrong('nama_ibu_kandung')(jawaban),
      read: (typed) => readTyped(typed, 'nama_ibu_kandung', 100),
    },
    (jawaban) => hasNik(jawaban) || !isUsulan(jawaban),
  ),
  {
    nama: 'kk',
    isBeside: true,
    kendali: [{ kendali: 'teks', isian: 'no_kk', angka: true }],
    isAsked: (jawaban) => isUsulan(jawaban) && hasNik(jawaban),
    read: (typed) => readSixteen(typed, 'no_kk', true),
  },
  ...besideIf(
    {
      nama: 'keadaan',
      kendali: [
        { kendali: 'centang', isian: 'keadaan', pilihan: KRITERIA_262 },
        { kendali: 'panjang', isian: 'anggota', explain: sayAnggota },
      ],
      isAsked: (jawaban) => isUsulan(jawaban) || isWrong('desil')(jawaban),
      read: (typed, today) =>
        together({ jawaban: readTicks(typed, 'keadaan', KRITERIA_262) }, readFamily(typed, today)),
    },
    isUsulan,
  ),
  { ...ASK_NEEDS, isAsked: isUsulan },
  kesulitan(
    [{ kendali: 'teks', isian: 'hamil_bulan', angka: true, pendek: true }],
    (jawaban) => !isMan(jawaban),
  ),
  kesulitan([], isMan),
  {
    nama: 'kepala',
    isBeside: true,
    mayBeSkipped: true,
    kendali: [
      { kendali: 'pilih', isian: 'kepala', pilihan: HEADS },
      { kendali: 'teks', isian: 'nama_kepala' },
    ],
    isAsked: (jawaban) => isUsulan(jawaban) && jawaban['keadaan']?.['tanya_kepala'] === 'ya',
    read: (typed) =>
      together(readPicked(typed, 'kepala', HEADS, true), readTyped(typed, 'nama_kepala', MAX_NAMA)),
  },
  {
    // it stays in the statement: a stranger could type his own, so only an officer who sees the card records it
    nama: 'nik_kepala',
    isBeside: true,
    mayBeSkipped: true,
    kendali: [{ kendali: 'teks', isian: 'nik_kepala', angka: true }],
    isAsked: (jawaban) => isUsulan(jawaban) && jawaban['keadaan']?.['ada_dewasa'] === 'ya',
    read: (typed) => readSixteen(typed, 'nik_kepala', true),
  },
  withProtection({
    nama: 'cara',
    kendali: [
      { kendali: 'centang', isian: 'cara', pilihan: [ELSEWHERE] },
      { kendali: 'panjang', isian: 'cerita' },
    ],
    isAsked: isUsulan,
    read: readMeeting,
  }),
  {
    nama: 'benar',
    kendali: [{ kendali: 'teks', isian: 'benar' }],
    isAsked: (jawaban) => ASKED_APART.some((kolom) => isWrong(kolom)(jawaban)),
    read: (typed) => readTyped(typed, 'benar', MAX_STORY),
  },
  ...MOVE_QUESTIONS,
  {
    nama: 'kisah',
    kendali: [{ kendali: 'panjang', isian: 'kisah' }],
    isAsked: isReport,
    read: (typed) => readTyped(typed, 'kisah', MAX_STORY),
  },
  {
    nama: 'tunjuk',
    kendali: [
      { kendali: 'teks', isian: 'salah' },
      { kendali: 'teks', isian: 'tunjuk' },
    ],
    isAsked: (jawaban) =>
      isCorrection(jawaban) && !isReport(jawaban) && !isWrong('pindah')(jawaban) && !isErasure(jawaban),
    read: (typed) => together(readTyped(typed, 'salah', MAX_ADDRESS), readTyped(typed, 'tunjuk', MAX_STORY)),
  },
  { ...ASK_PHONE, isAsked: isUsulan },
  withProtection({ ...ASK_PHONE, isAsked: (jawaban) => !isUsulan(jawaban) }),
]

/** Every question, whatever the month. */
export const USUL: readonly Question[] = askUsul(DAERAH_PROGRAMS)

const byMonth = new Map<string, readonly Question[]>()

/** The form of a month: it offers the regencies' programmes that are in force. */
export function usulIn(periode: string): readonly Question[] {
  const isOffered = ({ program }: Program) => DAERAH_PROGRAMS.some((one) => one.program === program)
  const questions = byMonth.get(periode) ?? askUsul(programsOf(periode).filter(isOffered))
  byMonth.set(periode, questions)
  return questions
}

/** The words of a question's options: the paper asks the same. */
export function optionsOf<K extends string>(
  bahasa: Bahasa,
  nama: 'kesulitan' | 'keliru',
  pilihan: readonly K[],
): Record<K, string> {
  const words: Readonly<Record<string, { teks: string }>> = wordsIn(bahasa).usul.pertanyaan[nama].pilihan
  return Object.fromEntries(pilihan.map((one) => [one, words[one]?.teks ?? one])) as Record<K, string>
}

function choice(nama: string, pilihan: readonly string[], isOptional = false): Question {
  return {
    nama,
    kendali: [{ kendali: 'pilih', isian: nama, pilihan }],
    isAsked: always,
    read: (typed) => readPicked(typed, nama, pilihan, isOptional),
  }
}

/** What is hard to do. About a neighbour, this is only the neighbour's to say. */
function kesulitan(more: Question['kendali'], isFor: Question['isAsked']): Question {
  return {
    nama: 'kesulitan',
    isBeside: true,
    mayBeSkipped: true,
    kendali: [{ kendali: 'centang', isian: 'kesulitan', pilihan: RANAH }, ...more],
    isAsked: (jawaban) => isUsulan(jawaban) && jawaban['untuk']?.['untuk'] !== 'lain' && isFor(jawaban),
    read: (typed) =>
      together({ jawaban: readTicks(typed, 'kesulitan', RANAH) }, readMonth(typed, 'hamil_bulan')),
  }
}

/** The page has already checked the village. A place without an address is only as exact as its description. */
function readPlace(typed: GivenAnswer): Reading {
  const desa = readVillage(typed)
  if ('galat' in desa) return desa
  return together(
    desa,
    readPicked(typed, 'alamat_jenis', ADDRESS_KINDS),
    readTyped(typed, 'alamat', MAX_ADDRESS),
  )
}

/** The first line that is unclear is asked about. */
function readFamily(typed: GivenAnswer, today: string): Reading {
  const read = readTyped(typed, 'anggota', MAX_STORY)
  if ('galat' in read) return read
  const text = read.jawaban['anggota'] ?? ''
  const unclear = readAnggotaLines(text, today).find((line) => line.jenis === 'ragu')
  if (unclear) return { galat: { anggota: { key: unclear.doubt, tertulis: unclear.typed } } }
  // ages depend on the day, which `isAsked` does not know
  const anggota = readAnggota(text, today)
  const jawaban = {
    ...(isHeadOpen(anggota, today) && { tanya_kepala: 'ya' }),
    ...(anggota.some((one) => mayBeAdult(one, today)) && { ada_dewasa: 'ya' }),
  }
  return together(read, { jawaban })
}

/** Who asks to be met elsewhere may be hiding, or may not: that is asked, and not guessed. */
function readMeeting(typed: GivenAnswer): Reading {
  const ways = readWays(typed)
  const isUnclear = ways.includes(ELSEWHERE) && readProtection(typed).tersegel === undefined
  return together(
    isUnclear ? { galat: { tersegel: 'rahasia' } } : { jawaban: { cara: ways.join() } },
    readTyped(typed, 'cerita', MAX_STORY),
  )
}

/** Joins the answers of a page, or all its errors. */
function together(...readings: readonly Reading[]): Reading {
  const galat = Object.assign({}, ...readings.map((reading) => ('galat' in reading ? reading.galat : {})))
  if (Object.keys(galat).length > 0) return { galat }
  return {
    jawaban: Object.assign({}, ...readings.map((reading) => ('jawaban' in reading ? reading.jawaban : {}))),
  }
}
