import { constants, crc32, deflateRawSync } from 'node:zlib'
import { sumBy } from '../lib/sum.ts'
import type { Answer } from './answer.ts'
import { VARY } from './headers.ts'

const CLASS_BYTES = 256
/** The most bytes that the secret part may add to a page. A test checks the pages against it. */
const RESERVE_BYTES = { plain: 6656, gzip: 2304 }
const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g
const FIXED_UUID = '01234567-89ab-cdef-fedc-ba9876543210'

/**
 * Hides from a network observer whether a page has a secret part. The response, plain or gzip, is padded to a size
 * that is calculated from the same page without that part (`bare`) plus a fixed reserve, so its length does not
 * reveal it.
 */
export function equalAnswer(
  page: string,
  bare: string,
  { status, isGzip }: { status: number; isGzip: boolean },
): Answer {
  const pack = packPage(page, isGzip)
  // random ids compress unevenly, and would decide the size at the edge of a class
  const neutral = bare.replaceAll(UUID, FIXED_UUID)
  const room = packPage(neutral, isGzip).least + RESERVE_BYTES[isGzip ? 'gzip' : 'plain']
  const size = Math.ceil(Math.max(room, pack.least) / CLASS_BYTES) * CLASS_BYTES
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'cache-control': 'no-store',
    vary: VARY,
    ...(isGzip && { 'content-encoding': 'gzip' }),
  }
  return { status, headers, body: pack.to(size) }
}

/** A page that can be sent in any size from `least` bytes up. */
interface Pack {
  least: number
  to(size: number): Buffer
}

/** Packs a page for padding: as plain text with spaces after its end, or as gzip. */
export function packPage(html: string, isGzip: boolean): Pack {
  return isGzip ? packGzip([squeeze(html, true)]) : packPlain([Buffer.from(html)])
}

/**
 * Packs the two sides of a page once. The returned function puts a short text between them. That text is not
 * compressed, which would take as long as the rest of a request, so it adds the same bytes to every page.
 */
export function packAround(before: string, after: string, isGzip: boolean): (middle: string) => Pack {
  if (!isGzip) {
    const [first, last] = [Buffer.from(before), Buffer.from(after)]
    return (middle) => packPlain([first, Buffer.from(middle), last])
  }
  const [first, last] = [squeeze(before, false), squeeze(after, true)]
  return (middle) => packGzip([first, store(middle), last])
}

function packPlain(parts: readonly Buffer[]): Pack {
  const least = lengthOf(parts)
  return { least, to: (size) => Buffer.concat([...parts, Buffer.alloc(size - least, ' ')]) }
}

interface Squeezed {
  text: Buffer
  deflated: Buffer
}

/** Compresses a part of a page. A part that is not the last ends at a whole byte, so that another can follow. */
function squeeze(html: string, isLast: boolean): Squeezed {
  const text = Buffer.from(html)
  const finishFlush = isLast ? constants.Z_FINISH : constants.Z_FULL_FLUSH
  return { text, deflated: deflateRawSync(text, { level: 9, finishFlush }) }
}

/** A part as a stored block (RFC 1951, 3.2.4), which holds at most 65,535 bytes. */
function store(html: string): Squeezed {
  const text = Buffer.from(html)
  const deflated = Buffer.allocUnsafe(5 + text.length)
  deflated.writeUInt8(0, 0)
  deflated.writeUInt16LE(text.length, 1)
  deflated.writeUInt16LE(text.length ^ 0xffff, 3)
  text.copy(deflated, 5)
  return { text, deflated }
}

/** Header of 10 bytes, 6 that announce its extra field, checksum and length of 4 bytes each (RFC 1952). */
const GZIP_FRAME_BYTES = 24
const HEADER = Buffer.from([0x1f, 0x8b, 8, 0x04, 0, 0, 0, 0, 2, 0xff])

/** Pads with the extra field of the gzip header. Go, and so Caddy, refuses a comment of over 511 bytes. */
function packGzip(parts: readonly Squeezed[]): Pack {
  const deflated = parts.map((part) => part.deflated)
  const least = lengthOf(deflated) + GZIP_FRAME_BYTES
  const tail = Buffer.allocUnsafe(8)
  tail.writeUInt32LE(
    parts.reduce((sum, { text }) => crc32(text, sum), 0),
    0,
  )
  tail.writeUInt32LE(lengthOf(parts.map(({ text }) => text)), 4)
  return { least, to: (size) => Buffer.concat([HEADER, createExtraField(size - least), ...deflated, tail]) }
}

function createExtraField(padding: number): Buffer {
  const field = Buffer.allocUnsafe(6 + padding).fill(' ')
  field.writeUInt16LE(4 + padding, 0)
  field.write('SP', 2)
  field.writeUInt16LE(padding, 4)
  return field
}

function lengthOf(parts: readonly Buffer[]): number {
  return sumBy(parts, (part) => part.length)
}
