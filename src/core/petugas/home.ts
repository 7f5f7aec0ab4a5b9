import type { Act } from '../../platform/audit/act.ts'
import type { Pihak } from '../../platform/db/installation/pihak.ts'
import type { OfficeKey } from '../../platform/lib/language.ts'

/** A case's place in its queue is counted up to here. Tasks are always counted in full. */
export const MOST_COUNTED = 400

/** An officers' page, for the menu and the search box. */
export interface OfficeSection {
  path: string
  /** The keys of its name and of the line that explains it. */
  nama: OfficeKey
  keterangan: OfficeKey
  /** The roles that may open the page. */
  peran: readonly string[]
  /** The page itself is derived from the acts of its noun. */
  isDerived?: true
  /** Most offices never have such work: it is in no menu. */
  isRare?: true
  /** It is a form that begins a case of this kind. The inbox offers it beside that kind's other such acts. */
  begins?: string
  /** Only while this party is not on the installation. */
  tanpa?: Pihak
  /** Only while it is. */
  dengan?: Pihak
}

/** A task that the search box found, with what to do at its address. */
export interface FoundTask {
  href: string
  text: string
  hint: string
  /** Every typed word names it. A person's name can be like one word of a task, or like its beginning. */
  isSure?: boolean
  /** It is a section of the handbook. */
  isGuide?: boolean
}

/** The tasks of an officer's role that typed words can mean. */
export type FindTasks = (act: Act, typed: string) => Promise<readonly FoundTask[]> | readonly FoundTask[]
