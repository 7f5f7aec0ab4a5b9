import { SAXParser } from 'sax'
import yauzl, { type Entry, type ZipFile } from 'yauzl'
import { checkLimit, LIMITS, LimitProblem } from '../../limits.ts'
import { type FileSource, readChunks } from '../csv/csv-file.ts'
import { FormatFault } from '../table/table-fault.ts'
import { XlsxFault } from './xlsx-fault.ts'

const RATIO_MATTERS_BYTES = 5_000_000
const PIECE_BYTES = 65_536
/** XML forbids these characters, but sax lets them through. */
// oxlint-disable-next-line no-control-regex
const FORBIDDEN = /[\0-\x08\v\f\x0e-\x1f\ufffe\uffff]/

/** An opened .xlsx or .ods, in memory. All its entries were checked before any of them was unpacked. */
export interface XlsxPackage {
  entries: ReadonlyMap<string, Entry>
  zip: ZipFile
}

/**
 * Opens a .xlsx file and refuses these attacks: zip bombs by ratio and size, names
 * outside the package (zip slip), encryption, too many entries. yauzl detects false sizes while reading.
 * @throws XlsxFault, FormatFault and LimitProblem
 */
export async function openXlsx(source: FileSource): Promise<XlsxPackage> {
  return orFault(async () => {
    const options = { lazyEntries: true, autoClose: false, strictFileNames: true }
    const zip = await yauzl.fromBufferPromise(await readWhole(source), options)
    try {
      return { zip, entries: await readEntries(zip) }
    } catch (error) {
      zip.close()
      throw error
    }
  })
}

/** The bytes of a workbook. Throws LimitProblem. */
export async function readWhole(source: FileSource): Promise<Buffer> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of readChunks(source)) {
    size += chunk.length
    checkLimit('workbookBytes', size)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

async function readEntries(zip: ZipFile): Promise<Map<string, Entry>> {
  checkLimit('workbookParts', zip.entryCount)
  const entries = new Map<string, Entry>()
  let unpacked = 0
  for await (const entry of zip.eachEntry()) {
    const { uncompressedSize, compressedSize, fileName } = entry
    if (entry.isEncrypted()) throw new FormatFault('bersandi', 'ZIP')
    unpacked += uncompressedSize
    checkLimit('unpackedBytes', unpacked)
    if (uncompressedSize > RATIO_MATTERS_BYTES) checkLimit('packRatio', uncompressedSize / compressedSize)
    entries.set(fileName, entry)
  }
  return entries
}

/** Callbacks for reading one XML part. Names come without their namespace prefix. */
export interface XmlHandler {
  open?(name: string, attributes: Record<string, string>): void
  text?(text: string): void
  close?(name: string): void
}

/** The bytes of one part in pieces. A missing part is empty. */
export async function* unpackPart({ zip, entries }: XlsxPackage, name: string): AsyncGenerator<Buffer> {
  const entry = entries.get(name)
  if (!entry) return
  try {
    // a part that is not compressed comes in one piece
    for await (const piece of (await zip.openReadStreamPromise(entry)) as AsyncIterable<Buffer>)
      for (let at = 0; at < piece.length; at += PIECE_BYTES) yield piece.subarray(at, at + PIECE_BYTES)
  } catch {
    throw new XlsxFault('broken', 'ZIP')
  }
}

/** Reads one XML part and yields after each piece. A missing part is read as empty. */
export async function* parsePart(file: XlsxPackage, name: string, handler: XmlHandler): AsyncGenerator<void> {
  if (!file.entries.has(name)) return
  // the parser holds a text or a tag until it ends
  let held = 0
  const parser = createParser(handler, () => (held = 0))
  const decoder = new TextDecoder('utf-8', { fatal: true })
  for await (const piece of unpackPart(file, name)) {
    held += piece.length
    if (held > LIMITS.rowCharacters) throw new LimitProblem('cellCharacters')
    await orFault(async () => {
      const text = decoder.decode(piece, { stream: true })
      if (FORBIDDEN.test(text)) throw new XlsxFault('broken', 'XML')
      parser.write(text)
    })
    yield
  }
  await orFault(async () => parser.write(decoder.decode()).close())
  yield
}

/** Reads a whole small part. */
export async function readPart(file: XlsxPackage, name: string, handler: XmlHandler): Promise<void> {
  const pieces = parsePart(file, name, handler)
  while (!(await pieces.next()).done);
}

function createParser(handler: XmlHandler, onTag: () => void): SAXParser {
  let depth = 0
  // `parsePart` limits what is held; the parser's own limit would cut a text in two
  const parser = new SAXParser(true, { position: false, strictEntities: true, maxBufferLength: Infinity })
  const refuseDeclaration = (): never => {
    throw new XlsxFault('unsafe', 'DOCTYPE')
  }
  parser.ondoctype = refuseDeclaration
  parser.onsgmldeclaration = refuseDeclaration
  // oxlint-disable-next-line unicorn/prefer-add-event-listener
  parser.onerror = () => {
    throw new XlsxFault('broken', 'XML')
  }
  parser.onopentag = ({ name, attributes }) => {
    depth += 1
    checkLimit('nesting', depth)
    onTag()
    handler.open?.(localName(name), attributes)
  }
  // oxlint-disable-next-line unicorn/prefer-add-event-listener
  parser.ontext = (text) => handler.text?.(text)
  parser.oncdata = (text) => handler.text?.(text)
  parser.onclosetag = (name) => {
    depth -= 1
    handler.close?.(localName(name))
  }
  return parser
}

function localName(name: string): string {
  const colon = name.indexOf(':')
  return colon < 0 ? name : name.slice(colon + 1)
}

async function orFault<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read()
  } catch (error) {
    const isCoded =
      error instanceof XlsxFault || error instanceof FormatFault || error instanceof LimitProblem
    throw isCoded ? error : new XlsxFault('broken', 'not a readable spreadsheet')
  }
}
