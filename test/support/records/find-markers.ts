import { createCipheriv } from 'node:crypto'
import type { Keystore, SubjectKey } from '../../../src/platform/keys/keys.ts'
import type { TestDatabase } from '../database.ts'

/** A marker, and the column in which it was found: `audit.isi`. */
export interface Found {
  marker: string
  place: string
}

interface Cell {
  place: string
  bytes: Buffer
}

const BLOCK = 16
/** Version and IV before a ciphertext. */
const HEAD = 13

/** From now on, collects the keys that the keystore derives. The installation can derive them again at any time. */
export function watchDerivedKeys(keystore: Keystore): () => SubjectKey[] {
  const derived = new Map<string, SubjectKey>()
  const derive = keystore.sharedKey.bind(keystore)
  keystore.sharedKey = (tujuan, secret) => {
    const key = derive(tujuan, secret)
    derived.set(`${tujuan}/${secret}`, key)
    return key
  }
  return () => [...derived.values()]
}

/**
 * Where the database has these words, in any case: as text, as bytes, in hex, or in a ciphertext that one of its keys or
 * of `moreKeys` opens. It tries every key on every cell, so it needs no declaration. Use markers of eight characters or more.
 */
export async function findMarkers(
  testDb: TestDatabase,
  keystore: Keystore,
  markers: readonly string[],
  moreKeys: readonly SubjectKey[] = [],
): Promise<Found[]> {
  const spellings = new Map(
    markers.flatMap((one) =>
      [one.toLowerCase(), Buffer.from(one).toString('hex')].map((text) => [text, one] as const),
    ),
  )
  const pattern = new RegExp([...spellings.keys()].map((one) => RegExp.escape(one)).join('|'), 'gi')
  const found = new Map<string, Found>()
  const search = (bytes: Buffer, placeAt: (index: number) => string) => {
    for (const { 0: text, index } of bytes.toString('latin1').matchAll(pattern)) {
      const one = { marker: spellings.get(text.toLowerCase()) ?? text, place: placeAt(index) }
      found.set(`${one.place} ${one.marker}`, one)
    }
  }
  const { texts, binary } = await dump(testDb)
  for (const { place, bytes } of [...texts, ...binary]) search(bytes, () => place)
  const { rows } = await testDb.owner.query<{ wrapped: Buffer; kek_version: number }>(
    'select wrapped, kek_version from keys.subject_key',
  )
  const dialogs = await testDb.owner.query('select wrapped, kek_version from sms_dialog')
  const keys = [...rows, ...dialogs.rows].map((row) => keystore.openSubjectKey(row))
  const { open, placeAt } = joinCiphertexts(binary)
  for (const key of [...keys, ...moreKeys]) search(open(key), placeAt)
  return [...found.values()]
}

/** Every column of every table but the regions, which are large and loaded from files. */
async function dump({ owner }: TestDatabase): Promise<{ texts: Cell[]; binary: Cell[] }> {
  const { rows: tables } = await owner.query<{ nama: string; bytea: string[] }>(
    `select c.oid::regclass::text as nama, array(select attname::text from pg_attribute
       where attrelid = c.oid and atttypid = 'bytea'::regtype and not attisdropped) as bytea
     from pg_class c where c.relkind in ('r', 'p') and not c.relispartition and c.relname !~ '^(wilayah|jendela_hari|alur)'
       and c.relnamespace::regnamespace::text in ('public', 'keys', 'graphile_worker')`,
  )
  const [texts, binary]: [Cell[], Cell[]] = [[], []]
  for (const { nama, bytea } of tables)
    for (const row of (await owner.query(`select * from ${nama}`)).rows)
      for (const [column, value] of Object.entries<unknown>(row)) {
        const place = `${nama}.${column}`
        if (Buffer.isBuffer(value) && bytea.includes(column)) binary.push({ place, bytes: value })
        else if (value !== null) texts.push({ place, bytes: Buffer.from(JSON.stringify(value)) })
        // a sealed job
        if (column === 'payload' && typeof row.payload.isi === 'string')
          binary.push({ place, bytes: Buffer.from(row.payload.isi, 'base64') })
      }
  return { texts, binary }
}

/** AES-GCM is counter mode with a tag. Without the tag, one pass decrypts all cells, whatever they are bound to. */
function joinCiphertexts(cells: readonly Cell[]) {
  const sealed = cells.filter(({ bytes }) => bytes[0] === 1 && bytes.length > HEAD + BLOCK)
  const places = sealed.flatMap(({ place, bytes }) =>
    Array.from({ length: Math.ceil((bytes.length - HEAD) / BLOCK) }, () => place),
  )
  const [counters, joined] = [Buffer.alloc(places.length * BLOCK), Buffer.alloc(places.length * BLOCK)]
  let at = 0
  for (const { bytes } of sealed) {
    bytes.copy(joined, at, HEAD)
    for (let block = 0; block * BLOCK < bytes.length - HEAD; block++, at += BLOCK) {
      bytes.copy(counters, at, 1, HEAD)
      counters.writeUInt32BE(block + 2, at + HEAD - 1)
    }
  }
  const open = (key: SubjectKey) => {
    const stream = createCipheriv('aes-256-ecb', key, null).update(counters)
    for (let n = 0; n < stream.length; n++) stream[n] = (stream[n] ?? 0) ^ (joined[n] ?? 0)
    return stream
  }
  return { open, placeAt: (index: number) => places[Math.floor(index / BLOCK)] ?? '' }
}
