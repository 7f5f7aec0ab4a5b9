// A workbook is opened again for its sheet, its review and its storing, and parsing it costs more than any of them.
import { AsyncLocalStorage } from 'node:async_hooks'
import { createHmac, createSecretKey, hash, type KeyObject } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import { seal, unseal } from '../../platform/keys/cipher.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { TableFile } from '../../platform/lib/formats/table/table-file.ts'
import type { TableSheet } from '../../platform/lib/formats/table/table-sheet.ts'
import { pace } from '../../platform/lib/memory/pace.ts'
import { sumBy } from '../../platform/lib/sum.ts'

/** Long enough for a person to look at a sheet and answer it. */
const KEPT_MS = 10 * 60_000
const MOST_WORKBOOKS = 4
const BATCH = 250
/** Many cells of a workbook can share one long text, and a kept row has a copy in each. */
const MOST_CHARACTERS = 5_000
/** For one workbook, compressed. Later rows are parsed again in each pass. */
const MOST_BYTES = 16 * 2 ** 20
const MOST_FINDINGS = 16
const MOST_FINDING_BYTES = 2 ** 18

/** The first records of a sheet, in sealed batches. */
interface KeptSheet {
  batches: Buffer[]
  count: number
  isWhole: boolean
}

interface Outline {
  format: TableFile['format']
  sheets: Omit<TableSheet, 'read'>[]
}

interface Kept {
  outline: Buffer
  sheets: KeptSheet[]
  /** Sealed, by a keyed hash of what was asked. The one that was used last comes last. */
  findings: Map<string, Buffer>
  size: number
  expiry: NodeJS.Timeout
}

type Batches = AsyncIterable<FileRecord[]> | Iterable<FileRecord[]>

const workbooks = new Map<string, Kept>()
/** The sheets that were handed out. One that is made from them has other rows, and is not among these. */
const origins = new WeakMap<TableSheet, { kept: Kept; n: number; key: KeyObject }>()
/** A timer would hold on to its request, and so to the uploaded bytes. */
const outsideRequest = AsyncLocalStorage.snapshot()

/**
 * What `parse` makes of these bytes, from the records that earlier readers have parsed. They are encrypted with a key that
 * only the bytes give, so once a file is erased no process can read its rows.
 */
export async function keepWorkbook(bytes: Buffer, parse: () => Promise<TableFile>): Promise<TableFile> {
  const secret = hash('sha512', bytes, 'buffer')
  const key = createSecretKey(secret.subarray(0, 32))
  const name = secret.subarray(32).toString('base64')
  let parsing: Promise<TableFile> | undefined
  const open = (): Promise<TableFile> => (parsing ??= parse())
  const kept = workbooks.get(name) ?? beginKeeping(name, key, await open())
  kept.expiry.refresh()
  const { format, sheets }: Outline = JSON.parse(unpack(key, kept.outline).toString())
  const readSheet = async (n: number) => (await open()).sheets[n]?.read() ?? []
  return {
    format,
    sheets: sheets.map((outline, n) => {
      const sheet = { ...outline, read: () => readKept(kept, n, key, () => readSheet(n)) }
      origins.set(sheet, { kept, n, key })
      return sheet
    }),
  }
}

/**
 * What a pass over these sheets finds, without the pass if an earlier reader has made it. It is kept with their rows, under
 * the same key. `asked` must hold everything else that the result depends on, and the result must be plain data.
 */
export async function keepFinding<T>(
  sheets: readonly TableSheet[],
  asked: unknown,
  find: () => Promise<T>,
): Promise<T> {
  const found = sheets.map((sheet) => origins.get(sheet))
  const [first] = found
  if (!first || found.some((one) => one?.kept !== first.kept)) return find()
  const { key } = first
  const { findings } = first.kept
  // JSON would write every map and set alike
  const question = JSON.stringify([found.map((one) => one?.n), asked], (_, value: unknown) =>
    value instanceof Map || value instanceof Set ? [...value] : value,
  )
  const name = createHmac('sha256', key).update(question).digest('base64')
  const known = findings.get(name)
  const result: T = known ? deserialize(unpack(key, known)) : await find()
  const sealed = known ?? pack(key, serialize(result))
  findings.delete(name)
  if (sealed.length <= MOST_FINDING_BYTES) findings.set(name, sealed)
  const [oldest = ''] = findings.keys()
  if (findings.size > MOST_FINDINGS) findings.delete(oldest)
  return result
}

function beginKeeping(name: string, key: KeyObject, file: TableFile): Kept {
  const expiry = outsideRequest(() => setTimeout(forget, KEPT_MS, name).unref())
  const outline = pack(key, JSON.stringify(file))
  const kept: Kept = { outline, sheets: [], findings: new Map(), size: 0, expiry }
  forget(name)
  workbooks.set(name, kept)
  const [oldest = ''] = workbooks.keys()
  if (workbooks.size > MOST_WORKBOOKS) forget(oldest)
  return kept
}

function forget(name: string): void {
  clearTimeout(workbooks.get(name)?.expiry)
  workbooks.delete(name)
}

async function* readKept(
  kept: Kept,
  n: number,
  key: KeyObject,
  parse: () => Promise<Batches>,
): AsyncGenerator<FileRecord[]> {
  const sheet = (kept.sheets[n] ??= { batches: [], count: 0, isWhole: false })
  let given = 0
  for (const sealed of sheet.batches) {
    await pace()
    const batch: FileRecord[] = JSON.parse(unpack(key, sealed).toString())
    given += batch.length
    yield batch
  }
  if (sheet.isWhole) return
  // a parser cannot begin in the middle of a sheet
  let parsed = 0
  for await (const whole of gatherRecords(await parse())) {
    const batch = whole.slice(Math.max(0, given - parsed))
    parsed += whole.length
    if (batch.length === 0) continue
    if (sheet.count === given && kept.size < MOST_BYTES && batch.every(isUsual)) {
      const sealed = pack(key, JSON.stringify(batch))
      sheet.batches.push(sealed)
      sheet.count += batch.length
      kept.size += sealed.length
    }
    given += batch.length
    yield batch
  }
  sheet.isWhole = sheet.count === given
}

function isUsual({ cells }: FileRecord): boolean {
  return sumBy(cells, (cell) => cell.length + 1) <= MOST_CHARACTERS
}

/** A parser gives a few dozen records at a time, and each sealed batch has a cost. Those before a fault still come. */
async function* gatherRecords(batches: Batches): AsyncGenerator<FileRecord[]> {
  let gathered: FileRecord[] = []
  try {
    for await (const batch of batches) {
      gathered = gathered.concat(batch)
      if (gathered.length >= BATCH) yield gathered.splice(0)
    }
  } catch (error) {
    yield gathered
    throw error
  }
  yield gathered
}

function pack(key: KeyObject, plain: Buffer | string): Buffer {
  return seal(key, '', zstdCompressSync(plain), Buffer.alloc(0))
}

function unpack(key: KeyObject, sealed: Buffer): Buffer {
  return zstdDecompressSync(unseal(key, '', sealed))
}
