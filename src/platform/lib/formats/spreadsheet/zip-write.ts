import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { crc32, createDeflateRaw } from 'node:zlib'
import { sumBy } from '../../sum.ts'

/** One file of an archive, as its text or bytes in pieces. */
export interface ZipEntry {
  name: string
  pieces: Iterable<string | Buffer> | AsyncIterable<string | Buffer>
}

const LOCAL = 0x04034b50
const AFTER = 0x08074b50
const CENTRAL = 0x02014b50
const END = 0x06054b50
/** Sizes follow the data, and names are UTF-8. */
const FLAGS = 0x0808
const DEFLATE = 8
/** 1 January 1980: the same content gives the same bytes on each day. */
const DATE = 0x21

/** Writes a ZIP archive piece by piece; memory use does not grow with its files. Each must stay below 4 GB. */
export async function* writeZip(entries: Iterable<ZipEntry>): AsyncGenerator<Buffer> {
  const directory: Buffer[] = []
  let offset = 0
  for (const { name, pieces } of entries) {
    const head = numbers(
      [LOCAL, 4],
      [20, 2],
      [FLAGS, 2],
      [DEFLATE, 2],
      [0, 2],
      [DATE, 2],
      [0, 4],
      [0, 4],
      [0, 4],
    )
    const local = Buffer.concat([head, nameOf(name), Buffer.from(name)])
    yield local
    const seen = { crc: 0, size: 0 }
    let packed = 0
    for await (const chunk of deflate(pieces, seen)) {
      packed += chunk.length
      yield chunk
    }
    const sizes = numbers([seen.crc, 4], [packed, 4], [seen.size, 4])
    yield Buffer.concat([numbers([AFTER, 4]), sizes])
    const same = numbers([CENTRAL, 4], [20, 2], [20, 2], [FLAGS, 2], [DEFLATE, 2], [0, 2], [DATE, 2])
    const rest = numbers([0, 2], [0, 2], [0, 2], [0, 4], [offset, 4])
    directory.push(Buffer.concat([same, sizes, nameOf(name), rest, Buffer.from(name)]))
    offset += local.length + packed + 4 + sizes.length
  }
  const central = Buffer.concat(directory)
  const count = directory.length
  yield Buffer.concat([
    central,
    numbers([END, 4], [0, 2], [0, 2], [count, 2], [count, 2], [central.length, 4], [offset, 4], [0, 2]),
  ])
}

async function* deflate(
  pieces: ZipEntry['pieces'],
  seen: { crc: number; size: number },
): AsyncGenerator<Buffer> {
  const count = async function* () {
    for await (const piece of pieces) {
      const bytes = Buffer.from(piece)
      seen.crc = crc32(bytes, seen.crc)
      seen.size += bytes.length
      yield bytes
    }
  }
  const packer = createDeflateRaw()
  const done = pipeline(Readable.from(count()), packer)
  // the reader of the packer gets the same failure
  done.catch(() => {})
  for await (const chunk of packer) yield chunk as Buffer
  await done
}

/** The lengths of a name and of the extra field that nothing uses. */
function nameOf(name: string): Buffer {
  return numbers([Buffer.byteLength(name), 2], [0, 2])
}

/** Unsigned numbers of so many bytes, lowest byte first. */
function numbers(...list: readonly (readonly [value: number, bytes: 2 | 4])[]): Buffer {
  const buffer = Buffer.alloc(sumBy(list, ([, bytes]) => bytes))
  let at = 0
  for (const [value, bytes] of list) at = buffer.writeUIntLE(value, at, bytes)
  return buffer
}
