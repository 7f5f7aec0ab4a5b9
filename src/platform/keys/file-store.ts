import { createHash } from 'node:crypto'
import type { Keystore } from './keys.ts'
import { type FileDb, measurePieces, readPieces, writePiece } from './piece-store.ts'

/**
 * Stores files: printed letters, signed files, scans. They are encrypted, and named by a keyed hash of their bytes: who
 * has a file, or its SHA-256, can't ask for it by name, and the same file always has the same name.
 */
export interface FileStore {
  /** Stores the bytes and returns their name, 64 hex digits. They are committed when the promise resolves. */
  put(bytes: Uint8Array): Promise<string>
  /** The same for what somebody uploaded: it is scanned first, if a scanner is configured. */
  receive(bytes: Uint8Array): Promise<string>
  /** Returns the bytes stored under that name, or null. Throws when they were changed since. */
  get(nama: string): Promise<Buffer | null>
  /** How many bytes it takes, a few more than the file has, without reading it; 0 for an unknown name. */
  measure(nama: string): Promise<number>
}

/** Throws a Problem for a file that must not be taken. */
export type Scan = (bytes: Uint8Array) => Promise<void>

const NAMA = /^[0-9a-f]{64}$/

export function openFileStore(db: FileDb, keystore: Keystore, scan?: Scan): FileStore {
  const cellOf = (nama: string) => ({ table: 'berkas', column: 'isi', id: nama })
  const keyOf = (nama: string) => keystore.sharedKey('isi berkas', nama)
  const get = async (nama: string) => {
    if (!NAMA.test(nama)) throw new RangeError('a file is named by 64 hex digits')
    for await (const sealed of readPieces(db, nama))
      try {
        return keystore.decryptBytes(keyOf(nama), cellOf(nama), sealed)
      } catch (cause) {
        throw new Error('a stored file is damaged: restore it', { cause })
      }
    return null
  }
  const put = async (bytes: Uint8Array) => {
    const nama = keystore.sharedKey('nama berkas', sidikOf(bytes)).export().toString('hex')
    await writePiece(db, nama, 0, keystore.encryptField(keyOf(nama), cellOf(nama), Buffer.from(bytes)))
    return nama
  }
  const receive = async (bytes: Uint8Array) => {
    await scan?.(bytes)
    return put(bytes)
  }
  return { put, receive, get, measure: (nama) => measurePieces(db, nama) }
}

/** The SHA-256 of a file, which anybody who has the file can compare. */
export function sidikOf(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}
