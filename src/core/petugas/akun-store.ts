import { sql } from 'kysely'
import type { Database } from '../../platform/db/pool.ts'
import { isAlive, isFresh, type SessionTimes } from './session.ts'
import { hashToken } from './token.ts'

export interface OpenSession extends SessionTimes {
  /** The hash of the cookie, in hex: it names the session and can't open it. */
  sesi: string
  perangkat: string
  /** The session that asks. */
  isOwn: boolean
  /** Signed in just now. */
  isFresh: boolean
}

/** The officer's open sessions, the newest first. */
export async function listSessions(db: Database, petugas_id: string, cookie: string): Promise<OpenSession[]> {
  const { rows } = await sql<Omit<OpenSession, 'isFresh'> & { now: Date }>`
    select jam() as now, encode(sesi_hash, 'hex') as sesi, perangkat, peran, created_at, dipakai_pada,
      sesi_hash = ${hashToken(cookie)} as "isOwn"
    from petugas_sesi where petugas_id = ${petugas_id} order by created_at desc`.execute(db.petugas)
  return rows
    .filter((row) => isAlive(row, row.now))
    .map((row) => ({ ...row, isFresh: isFresh(row, row.now) }))
}

/** Ends one of the officer's own sessions, or all others than the one that asks. */
export async function endSessions(
  db: Database,
  petugas_id: string,
  which: { sesi: string } | { except: string },
): Promise<void> {
  const chosen =
    'sesi' in which
      ? sql`encode(sesi_hash, 'hex') = ${which.sesi}`
      : sql`sesi_hash <> ${hashToken(which.except)}`
  await sql`delete from petugas_sesi where petugas_id = ${petugas_id} and ${chosen}`.execute(db.petugas)
}

export interface KunciRow {
  /** The key's id in hex. */
  kunci: string
  perangkat: string
  created_at: Date
  cara: 'passkey' | 'sandi' | 'instansi'
  isOwn: boolean
}

/** The officer's keys that work, the newest first. */
export async function listKunci(db: Database, petugas_id: string, cookie: string): Promise<KunciRow[]> {
  const { rows } = await sql<KunciRow>`
    select encode(k.kunci_id, 'hex') as kunci, k.perangkat, k.created_at, case
        when k.sandi is not null then 'sandi' when k.akun_instansi is not null then 'instansi' else 'passkey' end as cara,
      exists (select from petugas_sesi s where s.sesi_hash = ${hashToken(cookie)} and s.kunci_id = k.kunci_id) as "isOwn"
    from petugas_kunci k where k.petugas_id = ${petugas_id} and k.dicabut is null order by k.created_at desc`.execute(
    db.petugas,
  )
  return rows
}

export interface NewDevice {
  perangkat: string
  created_at: Date
}

/** Browsers that signed in to the account and that the officer has not confirmed. */
export async function listNewDevices(db: Database, petugas_id: string): Promise<NewDevice[]> {
  const { rows } = await sql<NewDevice>`
    select perangkat, created_at from petugas_perangkat
    where petugas_id = ${petugas_id} and dikenali is null order by created_at desc`.execute(db.petugas)
  return rows
}

/** The officer says that the new browsers are theirs. A browser can't confirm itself. */
export async function confirmDevices(db: Database, petugas_id: string, cookie: string): Promise<void> {
  await sql`update petugas_perangkat b set dikenali = jam()
    where b.petugas_id = ${petugas_id} and b.dikenali is null and exists (
      select from petugas_sesi s
      join petugas_perangkat d on d.petugas_id = s.petugas_id and d.perangkat_hash = s.perangkat_hash
      where s.sesi_hash = ${hashToken(cookie)} and d.dikenali is not null)`.execute(db.petugas)
}

/** Has the owner of this sign-in name confirmed this browser as theirs? */
export async function isOwnBrowser(db: Database, nama_masuk: string, hash: Buffer | null): Promise<boolean> {
  const { rows } = await sql`
    select from petugas_kunci k join petugas_perangkat b on b.petugas_id = k.petugas_id
    where k.nama_masuk = ${nama_masuk} and k.dicabut is null and b.perangkat_hash = ${hash}
      and b.dikenali is not null`.execute(db.petugas)
  return rows.length > 0
}
