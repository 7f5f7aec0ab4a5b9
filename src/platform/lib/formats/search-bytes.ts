import { constants, inflateSync } from 'node:zlib'
import { LIMITS } from '../limits.ts'
import { readChunks } from './csv/csv-file.ts'
import { sourceOf } from './table/table-file.ts'
import { openXlsx, unpackPart } from './spreadsheet/xlsx-package.ts'

/** So much of a piece is read again with the next, so that a name is found across their border. */
const OVERLAP = 2_000

/**
 * Searches a file of any format for a text: in its bytes, in the parts of a ZIP, and in the compressed streams of a PDF. What a picture
 * shows, or a PDF writes in a font of its own, is not found.
 */
export async function searchBytes(bytes: Buffer, pattern: RegExp): Promise<boolean> {
  if (await searchPieces(readChunks(sourceOf(bytes)), pattern)) return true
  const start = bytes.toString('latin1', 0, 4)
  if (start === '%PDF') return searchPieces(inflateStreams(bytes), pattern)
  if (start !== 'PK\x03\x04') return false
  try {
    const file = await openXlsx(sourceOf(bytes))
    for (const name of file.entries.keys())
      if (await searchPieces(unpackPart(file, name), pattern)) return true
  } catch {
    // damaged, locked or too large: there is nothing more to read
  }
  return false
}

export async function searchPieces(pieces: AsyncIterable<Buffer>, pattern: RegExp): Promise<boolean> {
  let before = ''
  for await (const piece of pieces) {
    // without the zeros of UTF-16
    const text = before + piece.toString().replaceAll('\0', '')
    if (pattern.test(text)) return true
    before = text.slice(-OVERLAP)
  }
  return false
}

async function* inflateStreams(pdf: Buffer): AsyncGenerator<Buffer> {
  let left: number = LIMITS.unpackedBytes
  for (const { 0: word, index } of pdf.toString('latin1').matchAll(/(?<!end)stream\r?\n/g)) {
    const stream = inflate(pdf.subarray(index + word.length))
    left -= stream?.length ?? LIMITS.fileBytes
    if (stream) yield* readChunks(sourceOf(stream))
    if (left < 0) return
  }
}

/** Empty for a stream that is not compressed this way; null for one that is too large. */
function inflate(stream: Buffer): Buffer | null {
  try {
    return inflateSync(stream, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: LIMITS.fileBytes })
  } catch (error) {
    return error instanceof RangeError ? null : Buffer.alloc(0)
  }
}
