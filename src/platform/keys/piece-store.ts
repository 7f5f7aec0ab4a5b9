import { sql } from 'kysely'
import type { Database } from '../db/pool.ts'

/** Pieces read at once. Few at first, because many readers want only the start of a file. */
const AT_FIRST = 2
const AT_ONCE = 16

/**
 * Files in the database, as encrypted pieces under a name: each process on each machine finds them, and each backup
 * contains them.
 */
export type FileDb = Pick<Database, 'pekerja'>

/** Stores a piece, unless the name has it already. It is committed when the promise resolves. */
export async function writePiece(db: FileDb, nama: string, urutan: number, isi: Buffer): Promise<void> {
  await sql`insert into berkas (nama, urutan, isi) values (${nama}, ${urutan}, ${isi}) on conflict do nothing`.execute(
    db.pekerja,
  )
}

/** The pieces in their order; none for an unknown name. */
export async function* readPieces(db: FileDb, nama: string): AsyncGenerator<Buffer, void> {
  for (let from = 0; ;) {
    const count = Math.min(AT_FIRST + from, AT_ONCE)
    const { rows } = await sql<{ isi: Buffer }>`
      select isi from berkas where nama = ${nama} and urutan >= ${from} and urutan < ${from + count}
      order by urutan`.execute(db.pekerja)
    for (const { isi } of rows) yield isi
    if (rows.length < count) return
    from += count
  }
}

export async function measurePieces(db: FileDb, nama: string): Promise<number> {
  const { rows } = await sql<{ bytes: number }>`
    select coalesce(sum(octet_length(isi)), 0)::int as bytes from berkas where nama = ${nama}`.execute(
    db.pekerja,
  )
  return rows[0]?.bytes ?? 0
}

export async function deletePieces(db: FileDb, nama: string): Promise<void> {
  await sql`delete from berkas where nama = ${nama}`.execute(db.pekerja)
}

/** The names with this prefix whose first piece was written before that time. */
export async function listOlderFiles(db: FileDb, prefix: string, before: Date): Promise<string[]> {
  const { rows } = await sql<{ nama: string }>`
    select nama from berkas where starts_with(nama, ${prefix}) and urutan = 0 and waktu < ${before}`.execute(
    db.pekerja,
  )
  return rows.map((row) => row.nama)
}
