import type { FieldFaults } from '../../platform/lib/fields/field-fault.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'

/** The answers to one question, by field, in parsed form. */
export type GivenAnswer = Readonly<Record<string, string>>
/** All answers so far, by question. A question with a key was answered, even if all its fields are empty. */
export type Answers = Readonly<Record<string, GivenAnswer>>

/** How a field is shown. Its texts are in the catalogue under its name. */
export type FieldControl =
  | { kendali: 'pilih'; isian: string; pilihan: readonly string[] }
  | { kendali: 'centang'; isian: string; pilihan: readonly string[] }
  | { kendali: 'teks'; isian: string; angka?: true; pendek?: true; autocomplete?: string }
  | { kendali: 'panjang'; isian: string; explain?: (text: string, bahasa: Bahasa, today: string) => string }
  | { kendali: 'tanggal'; isian: 'hari' | 'bulan' | 'tahun'; bagian: readonly ['hari', 'bulan', 'tahun'] }

/** The result of parsing typed fields: the answer, or what is wrong with each field. */
export type Reading = { jawaban: GivenAnswer } | { galat: FieldFaults }

/** One question of a form: what it asks, when it is asked, and how its answer is parsed. */
export interface Question {
  /** Last part of its URL, and its key in the catalogue. */
  nama: string
  kendali: readonly FieldControl[]
  /** It stands on the page of the question before it, so that there are fewer pages. */
  isBeside?: true
  /** Its page is the start page, if the reader answers there. */
  isAtStart?: true
  /** It is not asked on the way. The list of answers links to its page, where it stands alone. */
  isOptional?: true
  /** It is asked on the way, but a client that answers the next question instead is not sent back. */
  mayBeSkipped?: true
  isAsked(jawaban: Answers): boolean
  /** An earlier answer has changed, and this one is no longer among the options: it is asked again. */
  isOutdated?(given: GivenAnswer): boolean
  /** `today` is YYYY-MM-DD in WIB. */
  read(typed: GivenAnswer, today: string): Reading
}

/**
 * The questions that follow from the answers so far. The path is computed and never stored, so that each answer may
 * change at any time.
 */
export interface Journey {
  /** The applicable questions, in order. */
  jalan: readonly Question[]
  /** The first applicable question without an answer; null when the form is complete. */
  berikut: Question | null
}

/** Computes the path through the form from the answers so far. */
export function walkQuestions(list: readonly Question[], jawaban: Answers): Journey {
  const jalan = list.filter((pertanyaan) => pertanyaan.isAsked(jawaban))
  const last = jalan.findLastIndex(({ nama, mayBeSkipped }) => !mayBeSkipped && jawaban[nama] !== undefined)
  const berikut = jalan.find((pertanyaan, at) => {
    const given = jawaban[pertanyaan.nama]
    if (given !== undefined) return pertanyaan.isOutdated?.(given)
    return !pertanyaan.isOptional && !(pertanyaan.mayBeSkipped && at < last)
  })
  return { jalan, berikut: berikut ?? null }
}

/** The same answers, with every other question left empty: an officer asks them at a visit. */
export function leaveRest(list: readonly Question[], jawaban: Answers): Answers {
  const { berikut } = walkQuestions(list, jawaban)
  return berikut === null ? jawaban : leaveRest(list, { ...jawaban, [berikut.nama]: {} })
}

/** May this page be opened? The question must apply, and all questions before it must be answered. */
export function isReachable({ jalan, berikut }: Journey, nama: string): boolean {
  const at = jalan.findIndex((pertanyaan) => pertanyaan.nama === nama)
  return (
    at >= 0 && (berikut === null || jalan.slice(jalan.indexOf(berikut), at).every((one) => one.mayBeSkipped))
  )
}

/** The questions that stand on a page together, from this one on. */
export function besideOf(journey: Journey, nama: string): readonly Question[] {
  const alone = journey.jalan.filter((one) => one.nama === nama && one.isOptional)
  if (alone.length > 0) return alone
  const jalan = wayOf(journey)
  const at = jalan.findIndex((pertanyaan) => pertanyaan.nama === nama)
  const end = jalan.findIndex(({ isBeside }, n) => n > at && !isBeside)
  return at === -1 ? [] : jalan.slice(at, end === -1 ? undefined : end)
}

/** The first question of the previous page, or null at the beginning. */
export function previousOf(journey: Journey, nama: string): Question | null {
  const jalan = wayOf(journey)
  const at = jalan.findIndex((pertanyaan) => pertanyaan.nama === nama)
  return jalan.findLast(({ isBeside }, n) => n < at && !isBeside) ?? null
}

/** How many pages there are up to this question, and in all. */
export function stepOf(journey: Journey, nama: string): { ke: number; semua: number } {
  const jalan = wayOf(journey)
  const at = jalan.findIndex((pertanyaan) => pertanyaan.nama === nama)
  const pages = [...jalan.keys()].filter((n) => !jalan[n]?.isBeside)
  return { ke: pages.filter((n) => n <= at).length, semua: pages.length }
}

/** The questions that the reader is led through. */
function wayOf({ jalan }: Journey): readonly Question[] {
  return jalan.filter(({ isOptional }) => !isOptional)
}

/** A question that joins the page before it only after some answers. */
export function besideIf(question: Question, isBeside: Question['isAsked']): Question[] {
  return [
    { ...question, isBeside: true, isAsked: (jawaban) => question.isAsked(jawaban) && isBeside(jawaban) },
    { ...question, isAsked: (jawaban) => question.isAsked(jawaban) && !isBeside(jawaban) },
  ]
}

/**
 * Only the answers to questions that apply. When a changed answer makes a later question unnecessary, its old answer
 * is ignored.
 */
export function appliedOf({ jalan }: Journey, jawaban: Answers): Answers {
  return Object.fromEntries(
    jalan.flatMap(({ nama }) => (jawaban[nama] ? [[nama, jawaban[nama]] as const] : [])),
  )
}

/** Reads the answers to the questions of a page, or all their errors. */
export function readPage(
  page: readonly Question[],
  typed: GivenAnswer,
  today: string,
): { jawaban: Answers } | { galat: FieldFaults } {
  const readings = page.map(({ nama, read }) => [nama, read(typed, today)] as const)
  const galat = Object.assign({}, ...readings.map(([, one]) => ('galat' in one ? one.galat : {})))
  if (Object.keys(galat).length > 0) return { galat }
  return {
    jawaban: Object.fromEntries(
      readings.flatMap(([nama, one]) => ('jawaban' in one ? [[nama, one.jawaban]] : [])),
    ),
  }
}

/** What is in the fields of a page, from the answers so far. */
export function typedOn(page: readonly Question[], answers: Answers): GivenAnswer {
  return Object.assign({}, ...page.map(({ nama }) => answers[nama] ?? {}))
}
