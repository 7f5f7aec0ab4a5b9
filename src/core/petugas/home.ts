import type { Act } from '../../platform/audit/act.ts'
import type { Pihak } from '../../platform/db/pihak.ts'
import type { OfficeKey } from '../../platform/lib/language.ts'

/**
 * Counting stops here and shows "more than", because counting all cases takes time and nobody can work on four hundred
 * in a day.
 */
export const MOST_COUNTED = 400

/** A kind of work for officers, with the page where it is done. */
export interface OfficeSection {
  path: string
  /** The keys of its name and of the line that explains it. */
  nama: OfficeKey
  keterangan: OfficeKey
  /** The roles that may open the page. */
  peran: readonly string[]
  /** Counts the items that wait for this officer, within the officer's scope, at least up to MOST_COUNTED; null for work that is not counted. */
  count: ((act: Act) => Promise<number>) | null
  due?: (act: Act) => Promise<FirstDue | null>
  /** The page itself is derived from the acts of its noun. */
  isDerived?: true
  /** Most offices never have such work: it is in no menu, and on the home page only while some waits. */
  isRare?: true
  /** It is a form that begins a case of this kind. The inbox offers it beside that kind's other such acts. */
  begins?: string
  /** Only while this party is not on the installation. */
  tanpa?: Pihak
  /** Only while it is. */
  dengan?: Pihak
}

/** The day by which the first item of some work is due, YYYY-MM-DD. */
export interface FirstDue {
  hari: string
  isLate: boolean
}

/** A task that the search box found, with what to do at its address. */
export interface FoundTask {
  href: string
  text: string
  hint: string
}

/** The tasks of an officer's role that typed words can mean. */
export type FindTasks = (act: Act, typed: string) => readonly FoundTask[]

/** A kind of work with the number of items for one officer. */
export interface CountedSection extends Pick<OfficeSection, 'path' | 'nama' | 'keterangan'> {
  jumlah: number | null
  due?: FirstDue
}

/** The kinds of work for this officer's role, each with the number of waiting items. */
export async function countSections(act: Act, list: readonly OfficeSection[]): Promise<CountedSection[]> {
  const counted: CountedSection[] = []
  for (const { path, nama, keterangan, peran, count, due, isRare } of list) {
    if (!peran.includes(act.actor.peran)) continue
    const jumlah = count && (await count(act))
    const first = jumlah ? await due?.(act) : null
    if (jumlah || !isRare) counted.push({ path, nama, keterangan, jumlah, ...(first && { due: first }) })
  }
  return counted
}
