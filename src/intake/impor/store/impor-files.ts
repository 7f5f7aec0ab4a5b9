import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { transact } from '../../../platform/db/transact.ts'
import { seal, unseal } from '../../../platform/keys/cipher.ts'
import type { SubjectKey } from '../../../platform/keys/keys.ts'
import {
  type FileDb,
  readPieces,
  writePiece,
  deletePieces,
  listOlderFiles,
} from '../../../platform/keys/piece-store.ts'
import { readOnce } from '../../../platform/lib/memory/read-once.ts'
import type { Unsealing } from '../read/layout/susunan.ts'

const PIECE = 256 * 1024
const HEAD = Buffer.alloc(0)
/** What their names in the table `berkas` begin with. */
const START = 'impor/'

/**
 * The original files of imports, so that an upload can be resumed and its result can show the original rows. They are
 * encrypted in pieces while they arrive, and decrypted only in memory, so no plain text is ever stored. Each piece is
 * bound to its import and position, and the last one is marked as last.
 */
export interface ImporFiles {
  /** The file is committed when the promise resolves. Returns the SHA-256 of the original bytes. */
  keep(impor_id: string, key: SubjectKey, chunks: AsyncIterable<Buffer>): Promise<Buffer>
  /**
   * The file, which can be read as often as needed. Throws while reading when it was changed or cut off, or belongs to
   * another import.
   */
  read(impor_id: string, key: SubjectKey): (() => AsyncIterable<Buffer>) & Unsealing
  /** Puts other content in its place, all or nothing. */
  replace(impor_id: string, key: SubjectKey, chunks: AsyncIterable<Buffer>): Promise<void>
  remove(impor_id: string): Promise<void>
  /** Ids of imports whose files are older than a day. */
  listOld(now: Date): Promise<string[]>
}

export function createImporFiles(db: FileDb): ImporFiles {
  const remove = async (impor_id: string) => {
    await deletePieces(db, START + impor_id)
  }
  return {
    async keep(impor_id, key, chunks) {
      const hash = createHash('sha256')
      let n = 0
      try {
        for await (const piece of sealPieces(chunks, { impor_id, key, see: (bytes) => hash.update(bytes) }))
          await writePiece(db, START + impor_id, n++, piece)
      } catch (error) {
        // Without the database it stays for a day: see `listOld`.
        await remove(impor_id).catch(() => {})
        throw error
      }
      return hash.digest()
    },
    read: (impor_id, key) =>
      Object.assign(
        readOnce(() => openPieces(db, impor_id, key)),
        { unseal: (text: string) => unsealBeside(impor_id, key, text) },
      ),
    async replace(impor_id, key, chunks) {
      // read first: the old file needs a connection of its own
      const whole = Readable.from(await Array.fromAsync(chunks))
      await transact(db.pekerja, (pekerja) => replaceImporFile({ pekerja }, impor_id, key, whole))
    },
    remove,
    async listOld(now) {
      const names = await listOlderFiles(db, START, new Date(now.getTime() - DAY_MS))
      return names.map((nama) => nama.slice(START.length))
    },
  }
}

/** Encrypts a text that belongs to a file, and is stored elsewhere. */
export function sealBeside(impor_id: string, key: SubjectKey, text: string): string {
  return seal(key, START + impor_id, text, HEAD).toString('base64')
}

export function unsealBeside(impor_id: string, key: SubjectKey, text: string): string {
  return unseal(key, START + impor_id, Buffer.from(text, 'base64')).toString()
}

/** Puts other content in a file's place, within a transaction. `chunks` may come from reading the old one. */
export async function replaceImporFile(
  db: FileDb,
  impor_id: string,
  key: SubjectKey,
  chunks: AsyncIterable<Buffer>,
): Promise<void> {
  const [nama, draft] = [START + impor_id, `${START}${impor_id}/baru`]
  let n = 0
  for await (const piece of sealPieces(chunks, { impor_id, key, see() {} }))
    await writePiece(db, draft, n++, piece)
  await deletePieces(db, nama)
  n = 0
  for await (const piece of readPieces(db, draft)) await writePiece(db, nama, n++, piece)
  await deletePieces(db, draft)
}

async function* sealPieces(
  chunks: AsyncIterable<Buffer>,
  { impor_id, key, see }: { impor_id: string; key: SubjectKey; see: (bytes: Buffer) => void },
): AsyncGenerator<Buffer> {
  let rest: Buffer = Buffer.alloc(0)
  let n = 0
  for await (const chunk of chunks) {
    see(chunk)
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk])
    for (; rest.length > PIECE; rest = rest.subarray(PIECE)) {
      yield seal(key, placeOf(impor_id, n, false), rest.subarray(0, PIECE), HEAD)
      n += 1
    }
  }
  yield seal(key, placeOf(impor_id, n, true), rest, HEAD)
}

async function* openPieces(db: FileDb, impor_id: string, key: SubjectKey): AsyncGenerator<Buffer> {
  let held: Buffer | null = null
  let n = 0
  for await (const piece of readPieces(db, START + impor_id)) {
    if (held) yield unseal(key, placeOf(impor_id, n++, false), held)
    held = piece
  }
  yield unseal(key, placeOf(impor_id, n, true), held ?? HEAD)
}

function placeOf(impor_id: string, n: number, isLast: boolean): string {
  return `impor\0${impor_id}\0${n}\0${isLast ? 'akhir' : ''}`
}
