import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { DifferenceKind } from '../../../core/perkara/differences.ts'
import type { Ringkasan, Impor } from '../store/impor-store.ts'

const MOST_ROWS = 20

/** Counts the rows of a file by what they are to the register. */
export class Summary {
  readonly #ringkasan: Ringkasan

  /** `kinds` are told even when no row is of them. */
  constructor(kinds: readonly DifferenceKind[]) {
    this.#ringkasan = { counts: Object.fromEntries(kinds.map((kind) => [kind, 0])), rows: {} }
  }

  add(kind: DifferenceKind, jumlah = 1): void {
    const { counts } = this.#ringkasan
    if (jumlah > 0) counts[kind] = (counts[kind] ?? 0) + jumlah
  }

  addSame(movesAid: boolean): void {
    this.add('sama')
    if (movesAid) this.#ringkasan.aidOnly = (this.#ringkasan.aidOnly ?? 0) + 1
  }

  addDoubted(isGone: boolean): void {
    this.add('ragu')
    if (isGone) this.#ringkasan.doubtedGone = (this.#ringkasan.doubtedGone ?? 0) + 1
  }

  /** For a row about nobody in the register, which a page can only read from the file. */
  addRow(kind: DifferenceKind, baris: number): void {
    this.add(kind)
    const first = this.#ringkasan.rows[kind] ?? []
    if (baris < (first[MOST_ROWS - 1] ?? Number.POSITIVE_INFINITY))
      this.#ringkasan.rows[kind] = [...first, baris].sort((a, b) => a - b).slice(0, MOST_ROWS)
  }

  async save({ tx }: Act, { impor_id, kode_kabkota }: Impor): Promise<void> {
    await sql`update impor set ringkasan = ${JSON.stringify(this.#ringkasan)}::jsonb
      where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota} and tahap in ('diperiksa', 'ditinjau')`.execute(
      tx,
    )
  }
}
