import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findSilenced } from '../../kabar/silence.ts'
import type { Cell, Section } from '../look.ts'

/** A mobile number as it is stored or typed, or a foreign one with its plus. */
const NUMBER = /(?<![\d+])(?:(?:62|0)[ .-]?8|\+\d)(?:[ .-]?\d){7,13}(?!\d)/g

/** Says beside each telephone number in these tables whether it must not be contacted. It gives no reason. */
export async function markSilenced(act: Act, sections: readonly Section[]): Promise<readonly Section[]> {
  const silent = await findSilenced(
    act,
    sections.flatMap(({ rows }) => rows.flat().flatMap(numbersIn)),
  )
  if (silent.size === 0) return sections
  const mark = (cell: Cell): Cell =>
    numbersIn(cell).some((nomor) => silent.has(nomor))
      ? { text: textOf(cell), tag: say('jangan_hubungi'), tone: 'bad' }
      : cell
  return sections.map((section) => ({ ...section, rows: section.rows.map((row) => row.map(mark)) }))
}

function numbersIn(cell: Cell): string[] {
  return textOf(cell).match(NUMBER) ?? []
}

function textOf(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text
}
