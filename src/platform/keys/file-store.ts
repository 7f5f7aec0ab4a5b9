import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { isKnownCitus } from '../db/citus.ts'
import { transact } from '../db/transact.ts'
import type { Tx } from '../db/transaction.ts'
import { enterScope, SCOPE } from '../db/scopes.ts'
import { Problem } from '../lib/problem.ts'
import {
  decryptFile,
  findFileKey,
  findStoredFile,
  NATION,
  type StoredFile,
  writeFileContent,
} from './file-content.ts'
import type { Keystore } from './keys.ts'
import type { KeyAct } from './keys-store.ts'
import { type FileDb, measurePieces } from './piece-store.ts'

/** What erasing a person does to a stored file (records/individu/files/erase-files.ts). Whoever stores a file says which. */
export type Erasure =
  /** The caller has encrypted it with its person's key. */
  | 'personKey'
  /** It is deleted after `UPLOAD_DAYS`, unless an act has taken it under another declaration (perkara/claim-files.ts). */
  | 'expires'
  /** A table: it is written again without the person's rows. */
  | 'rewritten'
  /** A scan, found by the act that took it (find-scans.ts). One that names others too is withheld first. */
  | 'destroyed'
  /** It names no citizen. */
  | 'nobody'

export const UPLOAD_DAYS = 30

/**
 * Stores files: printed letters, signed files, scans. Each is encrypted with a key of its own, and named by a keyed hash of its
 * bytes: who has a file, or its SHA-256, can't ask for it by name, and the same file always has the same name. So sending a file
 * again does not undo what an erasure did to it.
 */
export interface FileStore {
  /** Stores the bytes and returns their name, 64 hex digits. They are committed when the promise resolves. */
  put(bytes: Uint8Array, erasure: Erasure): Promise<string>
  /** The same for what somebody uploaded: it is scanned first, if a scanner is configured. */
  receive(bytes: Uint8Array, erasure: Erasure): Promise<string>
  /**
   * Returns the bytes stored under that name, or null. Throws when they are damaged. Problems after an erasure: berkas.dimusnahkan,
   * berkas.ditahan.
   */
  get(nama: string): Promise<Buffer | null>
  /** How many bytes it has, without reading it; 0 for an unknown name. */
  measure(nama: string): Promise<number>
  /** The same store for a session with this scope. On a cluster, a regency keeps its files' keys on its own worker. */
  within(kabkota: string): FileStore
}

/** Throws a Problem for a file that must not be taken. */
export type Scan = (bytes: Uint8Array) => Promise<void>

/** What encryption adds: the key's version, the IV and the tag. */
const SEAL_BYTES = 1 + 12 + 16
const NAMA = /^[0-9a-f]{64}$/

/** `db.pekerja` may be a transaction of the system, with the nation as its scope. */
export function openFileStore(db: FileDb, keystore: Keystore, scan?: Scan, scope = '*'): FileStore {
  const get = async (nama: string) => {
    if (!NAMA.test(nama)) throw new RangeError('a file is named by 64 hex digits')
    return asSystem(db, scope, async (tx) => {
      const file = await findStoredFile(tx, nama)
      if (file?.kunci_id && scope !== '*') await widenToKey({ tx, keystore }, file.kunci_id)
      return file && readOffered({ tx, keystore }, file)
    })
  }
  const put = async (bytes: Uint8Array, erasure: Erasure) => {
    const nama = keystore.sharedKey('nama berkas', sidikOf(bytes)).export().toString('hex')
    await asSystem(db, scope, (tx) => storeOnce({ tx, keystore }, nama, bytes, erasure))
    return nama
  }
  const receive = async (bytes: Uint8Array, erasure: Erasure) => {
    await scan?.(bytes)
    return put(bytes, erasure)
  }
  const within = (kabkota: string): FileStore =>
    openFileStore(
      db,
      keystore,
      scan,
      isKnownCitus() && !db.pekerja.isTransaction && /^\d{4}$/.test(kabkota) ? kabkota : '*',
    )
  const measure = async (nama: string) => Math.max(0, (await measurePieces(db, nama)) - SEAL_BYTES)
  return { put, receive, get, within, measure }
}

/** The SHA-256 of a file, which anybody who has the file can compare. */
export function sidikOf(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}

/** Did `get` refuse the file because of an erasure? */
export function isErasedFile(error: unknown): boolean {
  return error instanceof Problem && ['berkas.dimusnahkan', 'berkas.ditahan'].includes(error.code)
}

async function asSystem<T>({ pekerja }: FileDb, scope: string, fn: (tx: Tx) => Promise<T>): Promise<T> {
  if (pekerja.isTransaction) return fn(pekerja as Tx)
  return transact(pekerja, (tx) => {
    enterScope({ tx }, SCOPE.filesOf(scope))
    return fn(tx)
  })
}

/** Widens the session until it sees the key: that of an older file, or of another sender's, lies elsewhere. */
async function widenToKey(act: KeyAct, kunci_id: string): Promise<void> {
  for (const wider of [NATION, '*']) {
    if (await findFileKey(act, kunci_id)) return
    enterScope(act, SCOPE.filesOf(wider))
  }
}

async function readOffered(act: KeyAct, file: StoredFile): Promise<Buffer> {
  if (file.nasib === 'ditahan') throw new Problem('berkas.ditahan')
  const bytes = await decryptFile(act, file)
  if (!bytes) throw new Problem('berkas.dimusnahkan')
  return bytes
}

async function storeOnce(act: KeyAct, nama: string, bytes: Uint8Array, erasure: Erasure): Promise<void> {
  const { tx } = act
  const until =
    erasure === 'expires' ? sql`jam() + ${UPLOAD_DAYS} * interval '1 day'` : sql`null::timestamptz`
  const { rows } = await sql<{ kedaluwarsa: Date | null; isStored: boolean }>`
    select ${until} as kedaluwarsa, exists (select from berkas where nama = ${nama}) as "isStored"`.execute(
    tx,
  )
  const { kedaluwarsa = null, isStored = false } = rows[0] ?? {}
  if (!isStored && (await writeFileContent(act, nama, bytes, { aturan: erasure, kedaluwarsa }))) return
  // sent again: only an upload that still waits for its act gets more time, or another declaration
  await sql`update berkas_aturan set aturan = ${erasure}, kedaluwarsa = ${kedaluwarsa}
    where nama = ${nama} and kedaluwarsa is not null and nasib is distinct from 'ditahan'`.execute(tx)
}
