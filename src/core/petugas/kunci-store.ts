import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import type { Passkey } from '../../platform/keys/passkey.ts'
import type { Undangan } from './undangan-store.ts'

/**
 * Has the officer ever set a key of their own? Revoked keys count: who has lost all is let in by two administrators,
 * never by one.
 */
export async function hasKunci({ tx }: Pick<Act, 'tx'>, petugas_id: string): Promise<boolean> {
  const { rows } = await sql`
    select from petugas_kunci where petugas_id = ${petugas_id} limit 1`.execute(tx)
  return rows.length > 0
}

/** A password key: see sandi.ts. */
export interface PasswordKey {
  nama_masuk: string
  sandi: string
  langkah_kode: string
}

/** An officer's account at their agency: see akun-instansi.ts. */
export interface AgencyKey {
  akun_instansi: Buffer
}

/**
 * Stores the key that an officer set with an invitation, which is used up with it. The database refuses a second key
 * for the same invitation, and one administrator's invitation for somebody who has a key.
 */
export async function insertKunci(
  tx: Tx,
  undangan: Undangan,
  perangkat: string,
  key: Passkey | ((PasswordKey | AgencyKey) & { kredensial: Buffer }),
): Promise<void> {
  const { petugas_id, kode_wilayah, kode_hash, jenis, kedaluwarsa } = undangan
  const { rows } = await sql<{ urutan: number }>`
    select coalesce(max(urutan), 0) + 1 as urutan from petugas_kunci where petugas_id = ${petugas_id}`.execute(
    tx,
  )
  const { kredensial: kunci_id, ...secrets } = key
  const from = { petugas_id, kode_wilayah, kode_hash, jenis, kode_kedaluwarsa: kedaluwarsa }
  const urutan = rows[0]?.urutan ?? 1
  await insertRows(tx, 'petugas_kunci', [{ kunci_id, ...from, urutan, perangkat, ...secrets }])
}

/** A passkey that was not revoked. */
export async function findPasskey(
  tx: Tx,
  kunci_id: Buffer,
): Promise<{ petugas_id: string; kunci_publik: Buffer; penghitung: string } | null> {
  const { rows } = await sql<{ petugas_id: string; kunci_publik: Buffer; penghitung: string }>`
    select petugas_id, kunci_publik, penghitung from petugas_kunci
    where kunci_id = ${kunci_id} and kunci_publik is not null and dicabut is null`.execute(tx)
  return rows[0] ?? null
}

/** The officer's own passkeys. */
export async function listPasskeys({ tx, actor }: Pick<Act, 'tx' | 'actor'>): Promise<Buffer[]> {
  const { rows } = await sql<{ kunci_id: Buffer }>`
    select kunci_id from petugas_kunci
    where petugas_id = ${actor.petugas_id} and kunci_publik is not null and dicabut is null`.execute(tx)
  return rows.map(({ kunci_id }) => kunci_id)
}

/** The name under which the officer signs in with a password; null without one. */
export async function findOwnSignInName({ tx, actor }: Pick<Act, 'tx' | 'actor'>): Promise<string | null> {
  const { rows } = await sql<{ nama_masuk: string }>`
    select nama_masuk from petugas_kunci
    where petugas_id = ${actor.petugas_id} and nama_masuk is not null and dicabut is null
    order by urutan desc limit 1`.execute(tx)
  return rows[0]?.nama_masuk ?? null
}

export async function setPenghitung(tx: Tx, kunci_id: Buffer, penghitung: number): Promise<void> {
  await sql`update petugas_kunci set penghitung = ${penghitung} where kunci_id = ${kunci_id}`.execute(tx)
}

/**
 * Revokes all keys of an officer who is let in again with this invitation; their sessions end with them, and no browser
 * is known as theirs any more. Once the invitation is used it changes nothing, so that a form that is sent twice can't
 * lock the officer out.
 */
export async function revokeKunciAll(
  { tx }: Pick<Act, 'tx'>,
  petugas_id: string,
  kode_hash: Buffer,
): Promise<void> {
  const { numAffectedRows } = await sql`
    update petugas_kunci set dicabut = jam() where petugas_id = ${petugas_id} and dicabut is null
    and not exists (select from petugas_kunci k where k.kode_hash = ${kode_hash})`.execute(tx)
  if (numAffectedRows) await sql`delete from petugas_perangkat where petugas_id = ${petugas_id}`.execute(tx)
}

/** Ends the officer's own password with this name, which a new one replaces in the same transaction. */
export async function replacePassword(tx: Tx, petugas_id: string, nama_masuk: string): Promise<void> {
  await sql`update petugas_kunci set dicabut = jam()
    where petugas_id = ${petugas_id} and nama_masuk = ${nama_masuk} and dicabut is null`.execute(tx)
}

/** An officer revokes one of their own keys, because its device was lost or passed on. */
export async function revokeOwnKunci(
  { tx, actor }: Pick<Act, 'tx' | 'actor'>,
  kunci_id: Buffer,
): Promise<void> {
  await sql`update petugas_kunci set dicabut = jam()
    where kunci_id = ${kunci_id} and petugas_id = ${actor.petugas_id} and dicabut is null`.execute(tx)
}
