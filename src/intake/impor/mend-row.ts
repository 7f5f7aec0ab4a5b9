import type { Actor } from '../../platform/db/transaction.ts'
import { csvLine } from '../../platform/lib/formats/csv-write.ts'
import { COLUMNS, type Column } from './read/header.ts'
import type { ImporDeps } from './store/impor-run.ts'
import type { Impor } from './store/impor-store.ts'
import { runImpor } from './run-impor.ts'

/** The corrected cells, as they were typed on the page. */
export interface MendedRow {
  baris: number
  /** Number of earlier corrections. It makes a repeated submit idempotent. */
  kali: number
  cells: Readonly<Partial<Record<Column, string>>>
}

/**
 * Imports a corrected row as its own file with one record, which is checked and stored like any other but never
 * becomes a second proposal. Returns the finished import.
 */
export function mendRow(deps: ImporDeps, actor: Actor, impor: Impor, row: MendedRow): Promise<Impor> {
  const { baris, kali, cells } = row
  const { impor_id: mengganti_id, nama_berkas, kamus } = impor
  // the import ignores this extra column; it makes each correction a different file
  const lines = [
    [...COLUMNS, 'perbaikan'],
    [...COLUMNS.map((kolom) => cells[kolom] ?? ''), `${mengganti_id}/${baris}/${kali}`],
  ]
  return runImpor(deps, actor, {
    ...{ nama_berkas, kamus, mengganti: { mengganti_id, mengganti_baris: baris } },
    chunks: bytesOf(lines.map(csvLine).join('')),
  })
}

async function* bytesOf(text: string): AsyncGenerator<Buffer> {
  yield Buffer.from(text)
}
