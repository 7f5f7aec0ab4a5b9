import type { Decode } from './decode-stream.ts'
import type { Scanner } from './scanner.ts'
import { listOf, numberOf, type Stream } from './value.ts'

/** Where a revision says that an object is: at a place in the file, in an object stream, or nowhere. */
export type Entry =
  | { id: number; kind: 'free' }
  | { id: number; kind: 'plain'; at: number; generation: number }
  | { id: number; kind: 'packed'; stream: number; index: number }

/** Far more than a letter with all its signatures has. */
export const MOST_OBJECTS = 10_000

/** Reads a cross-reference table (ISO 32000-1, section 7.5.4), from after `xref` to after `trailer`. */
export function readTable(scanner: Scanner): Entry[] {
  const entries: Entry[] = []
  while (!scanner.take('trailer')) {
    const first = scanner.readInteger()
    const count = scanner.readInteger()
    if (entries.length + count > MOST_OBJECTS) throw new RangeError('too many objects')
    for (let id = first; id < first + count; id++) {
      scanner.passSpaces()
      // exactly 20 bytes: a viewer that can't read a row rebuilds the table, and may find other objects
      const [, at, generation, kind] = scanner.match(/(\d{10}) (\d{5}) ([nf])(?: \r| \n|\r\n)/y) ?? []
      if (kind === 'f') entries.push({ id, kind: 'free' })
      else if (kind === 'n')
        entries.push({ id, kind: 'plain', at: Number(at), generation: Number(generation) })
      else throw new RangeError('a broken row')
    }
  }
  return entries
}

/** Reads a cross-reference stream (ISO 32000-1, section 7.5.8). */
export function readTableStream(stream: Stream, decode: Decode): Entry[] {
  const numbersOf = (key: string) => listOf(new Map(), stream.head.get(key)).map(numberOf)
  const widths = numbersOf('W')
  const index = stream.head.has('Index') ? numbersOf('Index') : [0, numberOf(stream.head.get('Size'))]
  if (widths.length !== 3 || ![...widths, ...index].every((n) => Number.isSafeInteger(n) && n >= 0))
    throw new RangeError('a broken table')
  const bytes = decode(stream)
  let at = 0
  const readField = (width: number) => {
    let value = 0
    for (let n = 0; n < width; n++) value = value * 256 + bytes.readUInt8(at++)
    return value
  }
  const entries: Entry[] = []
  for (let part = 0; part < index.length; part += 2) {
    const first = numberOf(index[part])
    const count = numberOf(index[part + 1])
    if (entries.length + count > MOST_OBJECTS) throw new RangeError('too many objects')
    for (let id = first; id < first + count; id++) {
      const [type, second = 0, third = 0] = widths.map(readField)
      entries.push(entryOf(id, widths[0] === 0 ? 1 : type, second, third))
    }
  }
  return entries
}

function entryOf(id: number, type: number | undefined, second: number, third: number): Entry {
  if (type === 0) return { id, kind: 'free' }
  if (type === 1) return { id, kind: 'plain', at: second, generation: third }
  if (type === 2) return { id, kind: 'packed', stream: second, index: third }
  throw new RangeError('a broken row')
}
