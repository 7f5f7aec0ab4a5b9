import type { FieldControl, GivenAnswer, Question } from './journey.ts'
import { MAX_NAMA, squeeze } from './read-fields.ts'

/** Whom the secrecy covers: nobody; the person, their children and whoever moves along; or the person alone. */
export const COVERS = ['tidak', 'ya', 'sendiri'] as const
export type Cover = (typeof COVERS)[number]

/** The answer to the question that every form asks. Nobody is asked why. */
export interface ProtectionWish {
  tersegel?: Cover
  /** The name by which they want to be addressed. */
  nama_pilihan?: string
}

export const PROTECTION_NAMES = ['tersegel', 'nama_pilihan'] as const
export type TypedProtection = Readonly<Partial<Record<(typeof PROTECTION_NAMES)[number], unknown>>>

export const PROTECTION_CONTROLS: readonly FieldControl[] = [
  { kendali: 'pilih', isian: 'tersegel', pilihan: COVERS },
  { kendali: 'teks', isian: 'nama_pilihan' },
]

/** Reads the two fields of any form. It never refuses: an error page would keep her longer at the screen. */
export function readProtection(typed: TypedProtection): ProtectionWish {
  const tersegel = COVERS.find((one) => one === typed.tersegel)
  const name = typeof typed.nama_pilihan === 'string' ? squeeze(typed.nama_pilihan) : ''
  const nama_pilihan = name.slice(0, MAX_NAMA).toWellFormed()
  return { ...(tersegel && { tersegel }), ...(nama_pilihan && { nama_pilihan }) }
}

export function isSecret({ tersegel }: TypedProtection): boolean {
  return tersegel === 'ya' || tersegel === 'sendiri'
}

/** Is there something for the Dinas Sosial to grant? */
export function hasWish(wish: ProtectionWish): boolean {
  return isSecret(wish) || wish.nama_pilihan !== undefined
}

/** The same question with these two fields at its end. */
export function withProtection(question: Question): Question {
  return {
    ...question,
    kendali: [...question.kendali, ...PROTECTION_CONTROLS],
    read(typed: GivenAnswer, today: string) {
      const read = question.read(typed, today)
      return 'galat' in read ? read : { jawaban: { ...read.jawaban, tersegel: '', ...readProtection(typed) } }
    },
  }
}

/** A question with these fields as two, for the list of answers: there secrecy has a row of its own. */
export function splitProtection(question: Question): Question[] {
  const own = question.kendali.filter((one) => !PROTECTION_CONTROLS.includes(one))
  if (own.length === question.kendali.length) return [question]
  return [own, PROTECTION_CONTROLS].map((kendali) => ({ ...question, kendali }))
}
