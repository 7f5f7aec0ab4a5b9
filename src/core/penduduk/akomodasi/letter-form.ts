import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { type Akomodasi, NO_NEEDS } from './akomodasi.ts'

/** What somebody's needs mean for a letter. */
export interface LetterForm {
  isLarge: boolean
  isEasy: boolean
  isReadAloud: boolean
  isAlone: boolean
  /** The name of the confirmed supporter who receives it. "See me alone" comes first, because a supporter may be a relative. */
  receiver: string | null
}

export function readLetterForm({ needs, supporter }: Akomodasi): LetterForm {
  const isAlone = needs.includes('sendirian')
  return {
    isLarge: needs.includes('huruf_besar'),
    isEasy: needs.includes('mudah'),
    isReadAloud: needs.includes('dibacakan'),
    isAlone,
    receiver: needs.includes('pendamping') && supporter?.isConfirmed && !isAlone ? supporter.nama : null,
  }
}

/** The form in which this actor prints and carries. A large or easy print would tell the village the need. */
export function readShownForm({ actor }: Pick<Act, 'actor'>, akomodasi: Akomodasi): LetterForm {
  return NEIGHBOURS.includes(actor.peran) ? readSharedForm(akomodasi) : readLetterForm(akomodasi)
}

/** The form of whatever passes through the village's hands. */
export function readSharedForm(akomodasi: Akomodasi): LetterForm {
  const needs = akomodasi.isShared ? akomodasi.needs.filter((need) => need !== 'sendirian') : []
  return readLetterForm({ ...NO_NEEDS, needs })
}

/**
 * How a letter in her form travels. `desa`: the village may print it. `lisan`: the village may also read it out. `dinas`: the
 * social office carries it, for one of several reasons, so that the village can't tell which. `tertutup` is only in stored
 * notices: the village carries it shut if it is printed already.
 */
export type Route = 'desa' | 'lisan' | 'tertutup' | 'dinas'

/** Visits are arranged for people with needs, so such a letter tells its carrier of one. So does its correction. */
const TELLING: readonly string[] = ['usulan.janji', 'kabar.ditarik']

/** For a notice with this code. Null for an ordinary letter. */
export function chooseRoute(akomodasi: Akomodasi, kode: string): Route | null {
  if (TELLING.includes(kode) && akomodasi.needs.length > 0 && !akomodasi.isShared) return 'dinas'
  const { isLarge, isEasy, isReadAloud, isAlone, receiver } = readLetterForm(akomodasi)
  if (isAlone || receiver !== null) return 'dinas'
  if (isReadAloud) return akomodasi.isShared ? 'lisan' : 'dinas'
  // more sheets make a thicker envelope, which would tell its carrier of the need
  if (isLarge || isEasy) return akomodasi.isShared ? 'desa' : 'dinas'
  return null
}
