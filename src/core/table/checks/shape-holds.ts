import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { oncePerCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { readCell, readOptionalCell } from '../../penduduk/cells/cell.ts'
import { hashWord } from '../table-words.ts'
import { isOneName, mayBeCard } from './pair-columns.ts'

// A sheet notes its doubts among the answers, so that every later pass over the file holds the same rows.

/** An officer's reading has this. One without it has none of these checks, and keeps its rows. */
export const SHAPE_CHECKS = { 'periksa.bentuk': 'tahan' } as const

/** The parameters that answer them. */
export const SHAPE_ANSWER = {
  values: 'periksa.isi',
  /** Keeps a report's unknown statuses as they are written. */
  statuses: 'periksa.keadaan',
  column: (place: number) => `periksa.kolom.${place}`,
  pair: 'periksa.pasangan',
  /** `no_kk` or `nik`: what a number is that stands in both columns. */
  twice: 'periksa.sama',
  village: 'periksa.desa',
} as const

/** An unconfirmed value, an unread column that has what the door lacks, a second person, or a whole village proposed. */
export type ShapeCheck = 'isi' | 'kolom' | 'pasangan' | 'desa'

export interface ShapeHold {
  check: ShapeCheck
  /** The unread column; 0 for a hold on all rows. */
  place: number
  /** For `isi`, the hash of the value. Otherwise what this column, and those behind it, may be read as. */
  about: readonly string[]
}

/** Behind the hash of a value whose rows wait by their own words. The check only counts them, and offers to leave them out. */
export const UNDECIDED = 'tunggu'

export function isUndecided({ check, about }: ShapeHold): boolean {
  return check === 'isi' && about[1] === UNDECIDED
}

/** Behind the hash of a word in a report's column of statuses. It has a line of its own. */
export const UNKNOWN = 'kata'

export function isUnknownStatus({ check, about }: ShapeHold): boolean {
  return check === 'isi' && about[1] === UNKNOWN
}

const PREFIX = 'periksa.tahan.'

export function hasShapeChecks(answers: TableAnswers): boolean {
  return answers['periksa.bentuk'] === SHAPE_CHECKS['periksa.bentuk']
}

export function formatShapeHolds(holds: readonly ShapeHold[]): TableAnswers {
  return Object.fromEntries(
    holds.map(({ check, place, about }, n) => [`${PREFIX}${n}`, [check, place, ...about].join('.')]),
  )
}

export function listShapeHolds(answers: TableAnswers): ShapeHold[] {
  return Object.entries(answers).flatMap(([parameter, text]) => {
    if (!parameter.startsWith(PREFIX)) return []
    const [said, place, ...about] = text.split('.')
    const check = (['isi', 'kolom', 'pasangan', 'desa'] as const).find((one) => one === said)
    return check ? { check, place: Number(place), about } : []
  })
}

export function withoutShapeHolds(answers: TableAnswers = {}): TableAnswers {
  return Object.fromEntries(Object.entries(answers).filter(([parameter]) => !parameter.startsWith(PREFIX)))
}

/** Returns a function that gives the holds on a row. `names`: what each column is read as. */
export function shapeHoldFinder(
  answers: TableAnswers,
  names: readonly string[],
): ((cellAt: (place: number) => string) => ShapeHold[]) | null {
  const holds = listShapeHolds(answers)
  if (holds.length === 0) return null
  const hashOf = oncePerCell((cell) => hashWord(readCell(cell)))
  const isHeld = ({ check, place, about }: ShapeHold, cellAt: (place: number) => string): boolean => {
    if (check === 'desa') return true
    if (check === 'isi') return hashOf(cellAt(place)) === about[0]
    const cell = readOptionalCell(cellAt(place))
    if (check === 'kolom' && about[0] === 'no_kk') return mayBeCard(cell)
    if (check === 'kolom' || cell === '') return cell !== ''
    const own = cellAt(names.indexOf(about[0] ?? ''))
    return about[0] === 'nik' ? cell !== own : !isOneName(cell, own)
  }
  return (cellAt) => holds.filter((one) => isHeld(one, cellAt))
}
