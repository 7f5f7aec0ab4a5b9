import { listTitled } from '../../../core/table/table-titles.ts'
import { listRangeColumns } from '../read/give-ranges.ts'
import { DAFTAR, listAnsweredColumns } from '../read/layout/sections.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { findKolom } from '../read/layout/column-names.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { AID_COLUMNS, type AidColumn, namesAid } from '../read/values/mark-words.ts'
import { splitPrograms } from '../read/values/received-programs.ts'
import type { Asking } from './ask-impor.ts'

/** The programmes that a title names, and does not deny. */
export function listNamedAid(title: string): AidColumn[] {
  return listTitled(title, (key) => AID_COLUMNS.filter((aid) => namesAid(aid, key) || findKolom(key) === aid))
}

/** For each sheet that is read, by its title and its name. */
export function listSheetAid({ layout, susunan }: Asking): AidColumn[][] {
  return layout.sheets
    .filter((_, n) => susunan.lembar?.includes(n))
    .map((one) => listNamedAid(`${titleOf(one)} ${one.sheet.nama}`))
}

/** The programme that each of these names, if none names another. */
export function findSharedAid(named: readonly (readonly (AidColumn | undefined)[])[]): AidColumn | null {
  const all = new Set(named.flatMap((own) => (own.length > 0 ? own : [undefined])))
  const [only = null] = all.size === 1 ? all : []
  return only
}

/** The programme that an unread column names in every row. A long list may go on with another. */
export function findColumnAid({ columns, guess }: Asking): AidColumn | null {
  const named = columns
    .filter(({ sebagai, place }) => sebagai === '' && !guess.isOthers[place])
    .filter(({ filled, rows, isSample }) => filled === rows && !isSample)
    .flatMap(
      ({ words }) => findSharedAid(words.map(({ text }) => splitPrograms(text).map(({ aid }) => aid))) ?? [],
    )
  return findSharedAid([named])
}

/** Does a column, a value, a section or a range give proposals their programme? */
export function proposesByRow(susunan: Susunan): boolean {
  const answered = listAnsweredColumns({ ...susunan, jawaban: { ...susunan.jawaban, [DAFTAR]: '' } })
  return [...susunan.kolom, ...answered, ...listRangeColumns(susunan)].includes('program_usulan')
}
