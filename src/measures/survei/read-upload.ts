import { Type } from 'typebox'
import { TABLE_FILES } from '../../core/perkara/fields.ts'
import { type TableKind, wrongTable } from '../../core/table/read-table.ts'
import type { Act } from '../../platform/audit/act.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import type { Reading } from '../../core/table/table-reading.ts'

/** A table that comes with the act and is not kept: a stored copy would outlast the families' keys. */
export const Upload = Type.String({
  minLength: 1,
  contentEncoding: 'base64',
  contentMediaType: TABLE_FILES,
})

export function openUpload<C extends string>(
  act: Act,
  file: string,
  kind: TableKind<C>,
  sent: Answered & { survei_id: string },
): Promise<Reading<C>> {
  return openReading(act, Buffer.from(file, 'base64'), kind, sent)
}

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
