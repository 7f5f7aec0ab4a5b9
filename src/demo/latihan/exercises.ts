import LIST from './exercises.json' with { type: 'json' }
import type { Pihak } from '../../platform/db/installation/pihak.ts'
import { listAbsentRoles } from '../../core/petugas/petugas.ts'
import type { Bahan } from './recipes.ts'

/** A guided exercise: what to do, and by what it is recognised. */
export interface Exercise {
  kode: string
  peran: string
  /** An act on a case (`verifyUsulan`), the kind of an audit entry (`kabar.hand_kabar`), or a stored fact of `findAttempts`. */
  apa: string
  /** The result of the act, if only one counts. */
  ke?: string
  /** It exists only without, or only with, this party. */
  tanpa?: Pihak
  dengan?: Pihak
  /** What is prepared for each officer who starts it. */
  bahan?: Bahan
  /** Any such act counts, not only one on the prepared case. */
  apaSaja?: true
  /** What the visitor wrote, if the exercise is about that. */
  bukti?: string
  /** The page where it begins; `{id}` is what was prepared, `{desa}` its village, `{program}` its code. */
  buka: string
  judul: string
  tugas: string
  petunjuk: string
}

export const EXERCISES = LIST as readonly Exercise[]

/** What a role can practise while the parties `luar` are absent. */
export function exercisesOf(peran: string, luar: readonly Pihak[]): readonly Exercise[] {
  if (listAbsentRoles(luar).includes(peran)) return []
  const exists = ({ tanpa, dengan }: Exercise): boolean =>
    (!tanpa || luar.includes(tanpa)) && !(dengan && luar.includes(dengan))
  return EXERCISES.filter((one) => one.peran === peran && exists(one))
}
