import { createHash } from 'node:crypto'
import { remarkFate } from '../read/guard-answers.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { arrangeRecords } from '../read/open-file.ts'
import type { Sender } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'

/** Do both give the same rows? Their answers can't tell: "all rows" and a yes for each value are one reading. */
export async function isSameReading(
  layout: Layout,
  sender: Sender,
  one: Confirmed,
  other: Confirmed,
): Promise<boolean> {
  return (await hashReading(layout, sender, one)) === (await hashReading(layout, sender, other))
}

async function hashReading(layout: Layout, sender: Sender, { susunan, kamus }: Confirmed): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify([kamus, susunan.kolom, susunan.bulan_dulu]))
  let head: readonly string[] | undefined
  for await (const batch of arrangeRecords(layout, { ...sender, susunan })())
    for (const record of batch) {
      // an answer may add a column that stays empty
      const filled = head?.flatMap((name, at) => (record.cells[at] ? [name, record.cells[at]] : []))
      hash.update(JSON.stringify([record.baris, remarkFate(record, susunan.jawaban), filled]))
      hash.update(JSON.stringify([record.replaced?.gone, record.replaced?.cells.filter(Boolean)]))
      head ??= record.cells
    }
  return hash.digest('hex')
}
