import { open, rename, rm } from 'node:fs/promises'
import type { FileKeys } from './file-keys.ts'
import { kodeCells, kodeOf } from '../read/values/codes.ts'

const FLUSH_CHARS = 256 * 1024

/**
 * Writes OUT.csv for `--uji --hasil` (KODE.md "Output"): one line per record in file order, with LF; `temuan`
 * contains the soft findings. Written atomically.
 */
export async function writeCodesCsv(path: string, keys: FileKeys): Promise<void> {
  await writeWhole(path, function* () {
    const baris = keys.column('baris')
    const tails = new Map<number, string>()
    let text = 'baris,kode,temuan\n'
    for (let i = 0; i < keys.count; i += 1) {
      const bits = keys.mask(i)
      let tail = tails.get(bits)
      if (tail === undefined) {
        const { kode, temuan } = kodeCells(kodeOf(bits))
        tail = `,${kode},${temuan}\n`
        tails.set(bits, tail)
      }
      text += baris[i] + tail
      if (text.length < FLUSH_CHARS) continue
      yield text
      text = ''
    }
    yield text
  })
}

/**
 * Writes a temporary file, flushes it to disk, then renames it: readers see either the old file or the complete new
 * one.
 */
export async function writeWhole(
  path: string,
  pieces: () => Iterable<string | Buffer> | AsyncIterable<string | Buffer>,
): Promise<void> {
  const beside = `${path}.${process.pid}.tmp`
  try {
    const file = await open(beside, 'w')
    try {
      for await (const piece of pieces()) await file.appendFile(piece)
      await file.sync()
    } finally {
      await file.close()
    }
    await rename(beside, path)
  } catch (error) {
    await rm(beside, { force: true })
    throw error
  }
}
