import { sql } from 'kysely'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Tx } from '../../../platform/db/transaction.ts'

/**
 * The companion who may create a passkey with this code. The code must be unused and not expired, and the companion
 * active today.
 */
export async function findCodeOwner(
  tx: Tx,
  kode_hash: Buffer,
): Promise<{ pendamping_id: string; nama: string; kode_kedaluwarsa: Date } | null> {
  const { rows } = await sql<{ pendamping_id: string; nama: string; kode_kedaluwarsa: Date }>`
    select p.pendamping_id, p.nama, d.kedaluwarsa as kode_kedaluwarsa
    from pendamping_daftar d join pendamping_kini p on p.pendamping_id = d.pendamping_id
    where d.kode_hash = ${kode_hash} and d.kedaluwarsa > jam()
      and not exists (select from pendamping_kunci k where k.kode_hash = d.kode_hash)
  `.execute(tx)
  return rows[0] ?? null
}

export interface Credential {
  kredensial: Buffer
  pendamping_id: string
  kode_hash: Buffer
  kode_kedaluwarsa: Date
  kunci_publik: Buffer
  penghitung: number
}

export async function insertCredential(tx: Tx, baru: Credential): Promise<void> {
  await insertRows(tx, 'pendamping_kunci', [baru])
}

/** A passkey, if its companion is active today. */
export async function findCredential(
  tx: Tx,
  kredensial: Buffer,
): Promise<{ pendamping_id: string; kunci_publik: Buffer; penghitung: string } | null> {
  const { rows } = await sql<{ pendamping_id: string; kunci_publik: Buffer; penghitung: string }>`
    select k.pendamping_id, k.kunci_publik, k.penghitung
    from pendamping_kunci k join pendamping_kini p on p.pendamping_id = k.pendamping_id
    where k.kredensial = ${kredensial} and k.dicabut is null
  `.execute(tx)
  return rows[0] ?? null
}

export async function setCounter(tx: Tx, kredensial: Buffer, penghitung: number): Promise<void> {
  await sql`update pendamping_kunci set penghitung = ${penghitung} where kredensial = ${kredensial}`.execute(
    tx,
  )
}
