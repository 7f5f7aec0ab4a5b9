import { Type } from 'typebox'
import { TABLE_FILES } from '../../core/perkara/fields.ts'
import { wrongTable } from '../../core/table/read-table.ts'

/** A table that comes with the act and is not kept: a stored copy would outlast the families' keys. */
export const Upload = Type.String({
  minLength: 1,
  contentEncoding: 'base64',
  contentMediaType: TABLE_FILES,
})

export const MOST_NUMBER = 1_000_000
/** The number of an area, or of a family in its listing. */
export const Nomor = Type.Integer({ minimum: 1, maximum: MOST_NUMBER })

/** A field or cell, and the key of what is wrong with it. */
export type Wrong = readonly [place: string, galat: string]

const MOST_FAULTS = 50

/** A cell of the kind `number` as a whole number from 1, or null. */
export function readCount(cell: string): number | null {
  const value = Number(cell)
  return Number.isInteger(value) && value >= 1 && value <= MOST_NUMBER ? value : null
}

/** Problem masukan.tidak_sah for a table with faults or without rows. */
export function requireSound(field: string, rows: readonly unknown[], faults: readonly Wrong[]): void {
  if (faults.length > 0) throw wrongTable(field, faults.slice(0, MOST_FAULTS))
  if (rows.length === 0) throw wrongTable(field, [[field, 'galat.minItems']])
}
