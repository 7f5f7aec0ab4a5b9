import type { Actor } from '../../platform/db/transaction.ts'
import { csvLine } from '../../platform/lib/formats/csv-write.ts'
import { COLUMNS, type Column } from './read/header.ts'
import type { ImporDeps } from './store/impor-run.ts'
import type { Impor } from './store/impor-store.ts'
import { runImpor } from './run-impor.ts'
import {
  hasWish,
  PROTECTION_NAMES,
  type ProtectionWish,
} from '../../platform/lib/form/protection-question.ts'

/** The corrected cells, as they were typed on the page. */
export interface MendedRow {
  baris: number
  /** Number of earlier corrections. It makes a repeated submit idempotent. */
  kali: number
  cells: Readonly<Partial<Record<Column, string>>>
  /** What the row asked for in its file. */
  wish?: ProtectionWish
}

/**
 * Imports a corrected row as its own file with one record, which is checked and stored like any other but never
 * becomes a second proposal. Returns the finished import.
 */
export function mendRow(deps: ImporDeps, actor: Actor, impor: Impor, row: MendedRow): Promise<Impor> {
  const { baris, kali, cells, wish = {} } = row
  const asked = hasWish(wish) ? PROTECTION_NAMES : []
  const { impor_id: mengganti_id, nama_berkas, kamus } = impor
  // the import ignores this extra column; it makes each correction a different file
  const lines = [
    [...COLUMNS, ...asked, 'perbaikan'],
    [
      ...COLUMNS.map((kolom) => cells[kolom] ?? ''),
      ...asked.map((kolom) => wish[kolom] ?? ''),
      `${mengganti_id}/${baris}/${kali}`,
    ],
  ]
  return runImpor(deps, actor, {
    ...{ nama_berkas, kamus, mengganti: { mengganti_id, mengganti_baris: baris } },
    chunks: bytesOf(lines.map(csvLine).join('')),
  })
}

async function* bytesOf(text: string): AsyncGenerator<Buffer> {
  yield Buffer.from(text)
}
