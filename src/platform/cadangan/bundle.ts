import { sum } from '../lib/sum.ts'

/** One file in a bundle. Large content is stored in parts, since its size must be known first. */
export interface Entry {
  nama: string
  isi: Buffer
}

const BLOCK = 512

/** Packs entries as a tar archive (POSIX ustar). */
export async function* packEntries(entries: AsyncIterable<Entry>): AsyncGenerator<Buffer> {
  for await (const { nama, isi } of entries) {
    yield headerOf(nama, isi.length)
    yield isi
    yield Buffer.alloc(restOf(isi.length))
  }
  yield Buffer.alloc(2 * BLOCK)
}

/** The entries of such an archive, in their order. Throws when it has no end. */
export async function* unpackEntries(source: AsyncIterable<Buffer>): AsyncGenerator<Entry> {
  const chunks = source[Symbol.asyncIterator]()
  let held: Buffer = Buffer.alloc(0)
  const take = async (size: number): Promise<Buffer> => {
    const parts = [held]
    for (let length = held.length; length < size;) {
      const { value, done } = await chunks.next()
      if (done) throw new Error('the archive has no end')
      parts.push(value)
      length += value.length
    }
    const all = parts.length === 1 ? held : Buffer.concat(parts)
    held = all.subarray(size)
    return all.subarray(0, size)
  }
  for (let head = await take(BLOCK); head[0] !== 0; head = await take(BLOCK)) {
    const size = Number.parseInt(textAt(head, 124, 12), 8)
    yield { nama: textAt(head, 0, 100), isi: await take(size) }
    await take(restOf(size))
  }
  while (!(await chunks.next()).done); // so that the end of the source is checked too
}

function headerOf(nama: string, size: number): Buffer {
  if (Buffer.byteLength(nama) >= 100) throw new RangeError('a name in a bundle has less than 100 bytes')
  const head = Buffer.alloc(BLOCK)
  const octal = (value: number, length: number) => value.toString(8).padStart(length, '0')
  head.write(nama, 0)
  for (const [n, value] of [0o600, 0, 0].entries()) head.write(octal(value, 7), 100 + 8 * n)
  head.write(`${octal(size, 11)}\0${octal(0, 11)}\0`, 124)
  head.write('        0', 148) // the checksum counts as spaces
  head.write('ustar', 257)
  head.write('00', 263)
  head.write(`${octal(sum(head), 6)}\0 `, 148)
  return head
}

function textAt(head: Buffer, at: number, length: number): string {
  return head.toString('utf8', at, at + length).replace(/\0.*$/s, '')
}

function restOf(size: number): number {
  return (BLOCK - (size % BLOCK)) % BLOCK
}
