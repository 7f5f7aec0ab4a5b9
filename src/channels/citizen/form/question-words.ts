import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'

/** The texts of one question: its page, its fields and its options. */
export interface QuestionWords {
  judul: string
  /** Its short name in the list of answers. */
  singkat: string
  petunjuk?: string
  isian?: Readonly<Record<string, { label: string; petunjuk?: string }>>
  pilihan?: Readonly<Record<string, { teks: string; petunjuk?: string }>>
}

/** The texts of one kind of form. */
export interface FormWords {
  judul: string
  pembuka: string
  perluDaftar: readonly string[]
  kirimKata: string
  kirim: string
  terimaJudul: string
  terimaKata: string
  terimaLangkah: readonly string[]
  terimaLihat: string
  galat: Readonly<Record<string, string>>
  /** The question about the place asks where somebody lived before. */
  isFormerPlace?: true
  pertanyaan: Readonly<Record<string, QuestionWords>>
}

/** The text of an error, after the part of the field that it is about. */
export function sayFault(kata: Pick<FormWords, 'galat'>, fault: FieldFault): string {
  if (typeof fault === 'string') return kata.galat[fault] ?? fault
  return `"${fault.tertulis}": ${sayFault(kata, fault.key)}`
}

/** The texts of a question. Throws when the catalogue has none; a test finds this first. */
export function wordsOfQuestion(kata: Pick<FormWords, 'pertanyaan'>, nama: string): QuestionWords {
  const tanya = kata.pertanyaan[nama]
  if (!tanya) throw new RangeError(`no words for the question ${nama}`)
  return tanya
}
