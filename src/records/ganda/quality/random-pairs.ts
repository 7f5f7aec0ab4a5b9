import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { drawRows } from '../../../core/work/draw-rows.ts'
import { type NewPasangan, rowOf } from '../pasangan-store.ts'

/**
 * Draws `jumlah` pairs: those with the lowest SHA-256 of seed and id. The same seed gives the same pairs, in any
 * order.
 */
export function drawSamples<T extends { pasangan_id: string }>(
  kelompok: readonly T[],
  jumlah: number,
  benih: string,
): T[] {
  return drawRows(kelompok, ({ pasangan_id }) => pasangan_id, `contoh pasangan\0${benih}`, jumlah)
}

/**
 * Puts a random sample of the pairs below the threshold into the queue, and stores the probability with which each
 * pair was drawn. Without this sample nobody could know how many true pairs are missed. Pairs already in the queue
 * are not changed. Returns how many were added. `dari`: the size of the whole group, when `kelompok` was already
 * drawn from it with the same seed.
 */
export function addSamples(
  act: Act,
  kelompok: readonly NewPasangan[],
  jumlah: number,
  benih: string,
  dari = kelompok.length,
): Promise<number> {
  const drawn = drawSamples(kelompok, jumlah, benih)
  const chance = { peluang: drawn.length / dari, kelompok: dari, benih }
  return insertRows(
    act.tx,
    'pasangan',
    drawn.map((row) => ({ ...rowOf(row), ...chance })),
    sql`do nothing`,
  )
}
