import { Problem } from '../../../platform/lib/problem.ts'

/** A form with a file: its fields, the file name, and the file's bytes as a stream. */
export interface Upload {
  fields: ReadonlyMap<string, string>
  nama_berkas: string
  chunks: AsyncGenerator<Buffer>
}

const MOST_FIELD_BYTES = 10_000

/**
 * Reads such a form (multipart/form-data, RFC 7578) up to its file, which is returned as a stream and never held in
 * memory. The file must be the last part. Problem masukan.tidak_sah for an invalid or interrupted form.
 */
export async function readUpload(contentType: string, body: AsyncIterable<Buffer>): Promise<Upload> {
  const boundary = /boundary="?([^";]+)"?/i.exec(contentType)?.[1] ?? ''
  const end = Buffer.from(`\r\n--${boundary}`)
  const source = new ByteReader(body)
  const fields = new Map<string, string>()
  await readText(source, end.subarray(2))
  for (;;) {
    const head = await readText(source, Buffer.from('\r\n\r\n'))
    const name = /[; ]name="([^"]*)"/i.exec(head)?.[1]
    const filename = /[; ]filename="([^"]*)"/i.exec(head)?.[1]
    if (name === undefined) throw new Problem('masukan.tidak_sah', { isian: 'berkas' })
    if (filename !== undefined) return { fields, nama_berkas: filename, chunks: source.until(end) }
    fields.set(name, await readText(source, end))
  }
}

async function readText(source: ByteReader, end: Buffer): Promise<string> {
  const pieces: Buffer[] = []
  let size = 0
  for await (const piece of source.until(end)) {
    size += piece.length
    if (size > MOST_FIELD_BYTES) throw new Problem('masukan.tidak_sah')
    pieces.push(piece)
  }
  return Buffer.concat(pieces).toString('utf8')
}

/** Reads a byte stream up to a delimiter, which may be split over two chunks. */
class ByteReader {
  readonly #chunks: AsyncIterator<Buffer>
  #rest: Buffer = Buffer.alloc(0)

  constructor(chunks: AsyncIterable<Buffer>) {
    this.#chunks = chunks[Symbol.asyncIterator]()
  }

  /** The bytes before the delimiter; the delimiter itself is skipped. */
  async *until(mark: Buffer): AsyncGenerator<Buffer> {
    for (;;) {
      const at = this.#rest.indexOf(mark)
      const sure = at < 0 ? Math.max(this.#rest.length - mark.length + 1, 0) : at
      const piece = this.#rest.subarray(0, sure)
      this.#rest = this.#rest.subarray(at < 0 ? sure : at + mark.length)
      if (piece.length > 0) yield piece
      if (at >= 0) return
      const next = await this.#chunks.next()
      if (next.done) throw new Problem('masukan.tidak_sah', { isian: 'berkas' })
      this.#rest = Buffer.concat([this.#rest, next.value])
    }
  }
}
