import LIST from './exercises.json' with { type: 'json' }
import type { Bahan } from './prepare-case.ts'

/** A guided exercise: what to do, and by what it is recognised. */
export interface Exercise {
  kode: string
  peran: string
  /** An act on a case (`verifyUsulan`), the kind of an audit entry (`kabar.hand_kabar`), or READ. */
  apa: string
  /** The result of the act, if only one counts. */
  ke?: string
  /** What is prepared for each officer who starts it. */
  bahan?: Bahan
  /** Any such act counts, not only one on the prepared case. */
  apaSaja?: true
  /** What the visitor wrote, if the exercise is about that. */
  bukti?: string
  /** The page where it begins; `{id}` is the prepared case or meeting, `{desa}` its village. */
  buka: string
  judul: string
  tugas: string
  petunjuk: string
}

/** The audit entry of an exercise that only asks to read a page: the officer says so. */
export const READ = 'latihan.baca'

export const EXERCISES = LIST as readonly Exercise[]

export function exercisesOf(peran: string): readonly Exercise[] {
  return EXERCISES.filter((one) => one.peran === peran)
}
