import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import pg from 'pg'
import type { Tx } from '../db/transaction.ts'
import { findOnlyRegency } from '../db/citus.ts'
import type { Cell, SubjectKey } from './keys.ts'
import {
  createSubjectKeys,
  eraseSubject,
  type KeyAct,
  openedSubjectKey,
  openSubjectKeys,
} from './keys-store.ts'
import { writePiece } from './piece-store.ts'

/** What an erasure did to a file: rewritten, withheld, destroyed. */
export type Nasib = 'ditulis_ulang' | 'ditahan' | 'dimusnahkan'

/** A file of the store, still encrypted. */
export interface StoredFile {
  nama: string
  /** Null once it is destroyed. */
  isi: Buffer | null
  /** Null for a file of an earlier version, whose key follows from its name. */
  kunci_id: string | null
  nasib: Nasib | null
}

/** The store belongs to no regency. */
export const NATION = '0000'

const cellOf = (nama: string): Cell => ({ table: 'berkas', column: 'isi', id: nama })

/** The driver reads bytes as one text of hex digits, which holds no more than 268 MB. */
const PIECE_BYTES = 32_000_000

export async function findStoredFile(tx: Tx, nama: string): Promise<StoredFile | null> {
  const piece = (at: number) => sql`substring(isi from ${at + 1}::int for ${PIECE_BYTES}::int)`
  const { rows } = await sql<StoredFile & { bita: number | null }>`
    select nama, b.isi, b.bita, a.kunci_id, a.nasib
    from (select nama, ${piece(0)} as isi, length(isi) as bita from berkas where nama = ${nama}) b
    full join (select nama, kunci_id, nasib from berkas_aturan where nama = ${nama}) a using (nama)`.execute(
    tx,
  )
  if (!rows[0]) return null
  const { bita, ...file } = rows[0]
  if (!file.isi || bita === file.isi.length) return file
  const isi = Buffer.alloc(bita ?? 0)
  for (let at = file.isi.copy(isi); at < isi.length; at += PIECE_BYTES) {
    const more = await sql<{
      isi: Buffer
    }>`select ${piece(at)} as isi from berkas where nama = ${nama}`.execute(tx)
    more.rows[0]?.isi.copy(isi, at)
  }
  return { ...file, isi }
}

/** Null when its key is destroyed, as in an older backup of the data too. Throws when it was changed in the database. */
export async function decryptFile(act: KeyAct, { nama, isi, kunci_id }: StoredFile): Promise<Buffer | null> {
  if (!isi) return null
  try {
    const key =
      kunci_id === null ? act.keystore.sharedKey('isi berkas', nama) : await findFileKey(act, kunci_id)
    return key ? act.keystore.decryptBytes(key, cellOf(nama), isi) : null
  } catch (cause) {
    if (cause instanceof pg.DatabaseError) throw cause
    throw new Error('a stored file is damaged: restore it', { cause })
  }
}

export async function findFileKey(act: KeyAct, kunci_id: string): Promise<SubjectKey | undefined> {
  return (await openSubjectKeys(act, [kunci_id])).get(kunci_id)
}

export async function createFileKey(
  act: KeyAct,
  kunci_id: string,
  kode_kabkota: string,
): Promise<SubjectKey> {
  await createSubjectKeys(act, [{ subject_id: kunci_id, kode_kabkota }])
  return openedSubjectKey(act, kunci_id)
}

/** Stores a new file under a new key. False, and nothing is written, when the name is taken. */
export async function writeFileContent(
  act: KeyAct,
  nama: string,
  bytes: Uint8Array,
  { aturan, kedaluwarsa }: { aturan: string; kedaluwarsa: Date | null },
): Promise<boolean> {
  const kunci_id = randomUUID()
  const { numAffectedRows } = await sql`insert into berkas_aturan (nama, aturan, kunci_id, kedaluwarsa)
    values (${nama}, ${aturan}, ${kunci_id}, ${kedaluwarsa}) on conflict do nothing`.execute(act.tx)
  if (numAffectedRows === 1n) await encryptFile(act, nama, kunci_id, bytes)
  return numAffectedRows === 1n
}

/** What stands in a file's place after an erasure. */
type Replacement =
  | { nasib: 'ditulis_ulang'; bytes: Uint8Array }
  | { nasib: 'ditahan'; bytes: Uint8Array; kedaluwarsa: Date }
  | { nasib: 'dimusnahkan' }

/** Destroys a file's content and key, and stores what replaces it under a new key. Its name stays. Only the system may do this. */
export async function replaceFileContent(act: KeyAct, file: StoredFile, next: Replacement): Promise<void> {
  const { nama } = file
  await deleteFileContent(act, file)
  const kunci_id = 'bytes' in next ? randomUUID() : null
  const kedaluwarsa = 'kedaluwarsa' in next ? next.kedaluwarsa : null
  // an upload that was rewritten still expires
  const until = next.nasib === 'ditulis_ulang' ? sql`a.kedaluwarsa` : sql`excluded.kedaluwarsa`
  await sql`insert into berkas_aturan as a (nama, kunci_id, kedaluwarsa, nasib)
    values (${nama}, ${kunci_id}, ${kedaluwarsa}, ${next.nasib})
    on conflict (nama) do update set kunci_id = excluded.kunci_id, nasib = excluded.nasib, kedaluwarsa = ${until}
  `.execute(act.tx)
  if ('bytes' in next && kunci_id) await encryptFile(act, nama, kunci_id, next.bytes)
}

export async function deleteFileContent(
  act: KeyAct,
  { nama, kunci_id }: Pick<StoredFile, 'nama' | 'kunci_id'>,
): Promise<void> {
  await sql`delete from berkas where nama = ${nama}`.execute(act.tx)
  if (kunci_id !== null) await eraseSubject(act, kunci_id)
}

async function encryptFile(act: KeyAct, nama: string, kunci_id: string, bytes: Uint8Array): Promise<void> {
  const key = await createFileKey(act, kunci_id, findOnlyRegency(act.tx) ?? NATION)
  await writePiece(
    { pekerja: act.tx },
    nama,
    0,
    act.keystore.encryptField(key, cellOf(nama), Buffer.from(bytes)),
  )
}
