import type { Decode } from './decode-stream.ts'
import { type Entry, MOST_OBJECTS, readTable, readTableStream } from './read-references.ts'
import { Scanner } from './scanner.ts'
import {
  type Dictionary,
  dictionaryOf,
  numberOf,
  type Objects,
  Reference,
  resolve,
  Stream,
  type Value,
} from './value.ts'

/** The file as it was after one saving (ISO 32000-1, section 7.5.6). */
export interface Revision {
  /** All objects, also those of earlier revisions. */
  objects: Objects
  trailer: Dictionary
  /** Its `startxref`. */
  table: number
  /** It ends somewhere between these places: after `%%EOF`, and after the white space that follows. */
  end: readonly [least: number, most: number]
}

/** Something that a cross-reference may point to: at its first byte, or at the white space before it. */
interface Placed {
  from: number
  at: number
}
type Body = Map<number, Placed & { generation: number; value: Value }>

const MOST_REVISIONS = 32

/**
 * Reads a PDF from its first byte to its last. Viewers follow the cross-references instead, so both ways must find the
 * same objects: a file that a viewer would have to repair could show anything. Throws RangeError otherwise.
 */
export function readRevisions(bytes: Buffer, decode: Decode): Revision[] {
  const scanner = new Scanner(bytes, true)
  const revisions: Revision[] = []
  while (scanner.at < bytes.length) {
    if (revisions.length === MOST_REVISIONS) throw new RangeError('too many revisions')
    revisions.push(readRevision(scanner, bytes, decode, revisions.at(-1)))
  }
  return revisions
}

function readRevision(scanner: Scanner, bytes: Buffer, decode: Decode, before?: Revision): Revision {
  const body = readBody(scanner, bytes)
  const section = readSection(scanner, body, decode)
  scanner.expect('startxref')
  scanner.passSpaces()
  const table = Number(scanner.match(/\d+/y)?.[0])
  scanner.passSpaces()
  if (!scanner.match(/%%EOF/y) || !pointsTo(table, section)) throw new RangeError('a broken end')
  const least = scanner.at
  scanner.passSpaces()
  const { trailer, entries } = section
  if (trailer.get('Prev') !== before?.table || trailer.has('XRefStm')) throw new RangeError('another history')
  const objects = applyEntries(before?.objects ?? new Map(), entries, body, decode)
  const listed = new Set(entries.filter(({ kind }) => kind === 'plain').map(({ id }) => id))
  for (const [id, { at, value }] of body) {
    if (!listed.has(id) && at !== section.at) throw new RangeError('an object is not listed')
    if (value instanceof Stream && resolve(objects, value.head.get('Length')) !== value.data.length)
      requireLooseLength(value, resolve(objects, value.head.get('Length')))
  }
  if (Math.max(...objects.keys()) >= numberOf(trailer.get('Size'))) throw new RangeError('a wrong size')
  return { objects, trailer, table, end: [least, scanner.at] }
}

/** A stream whose length is written after it was read up to `endstream`, which includes a line end. */
function requireLooseLength({ data }: Stream, length: Value): void {
  const rest = data.subarray(numberOf(length)).toString('latin1')
  if (!/^(?:\r\n|\r|\n)$/.test(rest)) throw new RangeError('a wrong length')
}

function readBody(scanner: Scanner, bytes: Buffer): Body {
  const body: Body = new Map()
  while (scanner.hasMore() && /\d/.test(scanner.text.charAt(scanner.at))) {
    const place = placeOf(scanner)
    const id = scanner.readInteger()
    const generation = scanner.readInteger()
    if (body.has(id) || body.size === MOST_OBJECTS) throw new RangeError('an object twice, or too many')
    scanner.expect('obj')
    const head = scanner.readValue()
    const value = head instanceof Map && scanner.take('stream') ? readStream(scanner, bytes, head) : head
    scanner.expect('endobj')
    body.set(id, { ...place, generation, value })
  }
  return body
}

function placeOf({ text, at }: Scanner): Placed {
  let from = at
  while (/[\r\n ]/.test(text.charAt(from - 1))) from--
  return { from, at }
}

function pointsTo(offset: number, { from, at }: Placed): boolean {
  return from <= offset && offset <= at
}

function readStream(scanner: Scanner, bytes: Buffer, head: Dictionary): Stream {
  if (!scanner.match(/\r?\n/y)) throw new RangeError('a line end was expected')
  const from = scanner.at
  const length = head.get('Length')
  const to = length instanceof Reference ? scanner.text.indexOf('endstream', from) : from + numberOf(length)
  if (to < from || !Number.isInteger(to)) throw new RangeError('a wrong length')
  scanner.at = to
  scanner.passSpaces()
  if (!scanner.match(/endstream/y)) throw new RangeError('a wrong length')
  return new Stream(head, bytes.subarray(from, to))
}

/** The cross-references: a table, or the last such stream of the body. */
function readSection(scanner: Scanner, body: Body, decode: Decode) {
  const place = placeOf(scanner)
  if (scanner.take('xref')) {
    const entries = readTable(scanner)
    return { ...place, entries, trailer: dictionaryOf(new Map(), scanner.readValue()) }
  }
  for (const { from, at, value } of [...body.values()].toReversed())
    if (value instanceof Stream && value.head.get('Type') === 'XRef')
      return { from, at, entries: readTableStream(value, decode), trailer: value.head }
  throw new RangeError('no cross-references')
}

function applyEntries(before: Objects, entries: readonly Entry[], body: Body, decode: Decode): Objects {
  if (new Set(entries.map(({ id }) => id)).size < entries.length) throw new RangeError('an object twice')
  const objects = new Map(before)
  const unpacked = new Map<number, [id: number, value: Value][]>()
  for (const entry of entries) {
    const old = before.get(entry.id)?.value
    // earlier objects are found through it
    if (old instanceof Stream && old.head.has('First')) throw new RangeError('an object stream is replaced')
    if (entry.kind === 'free') objects.delete(entry.id)
    if (entry.kind === 'plain') {
      const written = body.get(entry.id)
      if (written?.generation !== entry.generation || !pointsTo(entry.at, written))
        throw new RangeError('an object is elsewhere')
      objects.set(entry.id, written)
    }
    if (entry.kind === 'packed') {
      const packed = unpacked.get(entry.stream) ?? unpack(body.get(entry.stream)?.value, decode)
      unpacked.set(entry.stream, packed)
      const [id, value = null] = packed[entry.index] ?? []
      if (id !== entry.id) throw new RangeError('an object is elsewhere')
      objects.set(id, { generation: 0, value })
    }
  }
  if (objects.size > MOST_OBJECTS) throw new RangeError('too many objects')
  return objects
}

/** The objects of an object stream (ISO 32000-1, section 7.5.7). */
function unpack(stream: Value | undefined, decode: Decode): [id: number, value: Value][] {
  if (!(stream instanceof Stream) || stream.head.get('Type') !== 'ObjStm')
    throw new RangeError('an object stream was expected')
  const count = numberOf(stream.head.get('N'))
  const first = numberOf(stream.head.get('First'))
  if (count > MOST_OBJECTS || typeof stream.head.get('Length') !== 'number')
    throw new RangeError('a broken object stream')
  const scanner = new Scanner(decode(stream))
  const places = Array.from({ length: count }, () => [scanner.readInteger(), scanner.readInteger()] as const)
  if (new Set(places.map(([id]) => id)).size < count) throw new RangeError('an object twice')
  return places.map(([id, offset]) => {
    if (first + offset < scanner.at) throw new RangeError('objects overlap')
    scanner.at = first + offset
    return [id, scanner.readValue()]
  })
}
