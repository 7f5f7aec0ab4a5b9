import { sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Database } from '../../platform/db/pool.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { hashKode, newKode } from '../../platform/keys/one-time-code.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { nationOr } from '../../platform/audit/nation-or.ts'
import { requireAllCopies } from '../../platform/db/outage.ts'
import { MOST_A_DAY } from './pendamping.ts'

const KODE_DAYS = 7

export interface NewLembaga {
  lembaga_id?: string
  nama: string
  /** Number of the decree. */
  dasar: string
  mulai: string
  sampai: string | null
  /** 6-digit codes, all of one regency. */
  kecamatan: readonly string[]
}

/** Accredits an organisation. The list of accredited organisations is public. */
export async function createLembaga(act: Act, input: NewLembaga): Promise<string> {
  const { lembaga_id = uuid7(act.now), nama, dasar, mulai, sampai, kecamatan } = input
  const kode_kabkota = kecamatan[0]?.slice(0, 4) ?? ''
  await sql`insert into lembaga (lembaga_id, nama, dasar, mulai, sampai, kecamatan, batas_harian, kode_kabkota)
    values (${lembaga_id}, ${nama}, ${dasar}, ${mulai}::date, ${sampai}::date, ${[...kecamatan]}::text[],
      ${MOST_A_DAY}, ${kode_kabkota})`.execute(act.tx)
  const isi = { lembaga: nama, dasar_akreditasi: dasar, mulai, sampai, kecamatan: [...kecamatan] }
  await recordAudit(act, { jenis: 'lembaga.create', kode_kabkota, subject_id: null, isi })
  return lembaga_id
}

type OfLembaga = { lembaga_id: string; kode_kabkota: string }

/** Sets the daily limit and the districts of an organisation. */
export async function updateLembaga(
  act: Act,
  input: OfLembaga & { batas_harian: number; kecamatan: readonly string[] },
): Promise<void> {
  const { lembaga_id, kode_kabkota, batas_harian } = input
  const kecamatan = [...input.kecamatan]
  requireAllCopies(act.tx)
  await sql`update lembaga set batas_harian = ${batas_harian}, kecamatan = ${kecamatan}::text[]
    where lembaga_id = ${lembaga_id}`.execute(act.tx)
  const isi = { lembaga_id, batas_harian, kecamatan }
  await recordAudit(act, { jenis: 'lembaga.change', kode_kabkota, subject_id: null, isi })
}

/** Suspends an organisation, or ends the suspension. Both end the sessions of all its companions. */
export async function suspendLembaga(
  act: Act,
  { lembaga_id, kode_kabkota }: OfLembaga,
  kembali = false,
): Promise<void> {
  requireAllCopies(act.tx)
  await sql`update lembaga set ditangguhkan = ${kembali ? null : act.now} where lembaga_id = ${lembaga_id}`.execute(
    act.tx,
  )
  const { rows } = await sql<{ pendamping_id: string }>`
    select pendamping_id from pendamping where lembaga_id = ${lembaga_id}`.execute(act.tx)
  for (const { pendamping_id } of rows) await endSesiAll(act, pendamping_id)
  const jenis = kembali ? 'lembaga.restore' : 'lembaga.suspend'
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { lembaga_id } })
}

export interface NewPendamping {
  pendamping_id?: string
  lembaga_id: string
  kode_kabkota: string
  nama: string
  tanggal_kode_etik: string
  mulai: string
  sampai: string | null
  /** The id as an officer, when the companion is also an officer. */
  petugas_id: string | null
}

/** Adds a companion to an organisation. The public log has only a pseudonym. */
export async function createPendamping(act: Act, input: NewPendamping): Promise<string> {
  const { pendamping_id = uuid7(act.now) } = input
  const { lembaga_id, kode_kabkota, nama, petugas_id, tanggal_kode_etik, mulai, sampai } = input
  await sql`insert into pendamping
      (pendamping_id, lembaga_id, nama, petugas_id, tanggal_kode_etik, mulai, sampai, kode_kabkota)
    values (${pendamping_id}, ${lembaga_id}, ${nama}, ${petugas_id}, ${tanggal_kode_etik}::date, ${mulai}::date, ${sampai}::date,
      ${kode_kabkota})`.execute(act.tx)
  await recordPendamping(act, 'pendamping.create', pendamping_id, { lembaga_id, mulai, sampai })
  return pendamping_id
}

/** Creates a one-time code with which the companion can create a passkey, valid for a week. It is shown once. */
export async function createKode(act: Act, pendamping_id: string, kode = newKode()): Promise<string> {
  const kedaluwarsa = new Date(act.now.getTime() + KODE_DAYS * DAY_MS)
  await sql`insert into pendamping_daftar (kode_hash, pendamping_id, kedaluwarsa)
    values (${hashKode(kode)}, ${pendamping_id}, ${kedaluwarsa})`.execute(act.tx)
  const isi = { kedaluwarsa: kedaluwarsa.toISOString() }
  await recordPendamping(act, 'pendamping.kode', pendamping_id, isi)
  return kode
}

export async function isKodeMade({ tx }: Act, kode: string): Promise<boolean> {
  const { rows } = await sql`select from pendamping_daftar where kode_hash = ${hashKode(kode)}`.execute(tx)
  return rows.length > 0
}

/** Ends a companion's codes that have made no passkey yet. */
export async function endUnusedKode({ tx, now }: Act, pendamping_id: string): Promise<void> {
  await sql`update pendamping_daftar d set kedaluwarsa = ${now}
    where d.pendamping_id = ${pendamping_id} and d.kedaluwarsa > ${now}
      and not exists (select from pendamping_kunci k where k.kode_hash = d.kode_hash)`.execute(tx)
}

/**
 * Suspends a companion, or ends the suspension. Both end the sessions; while suspended, codes and passkeys don't
 * work.
 */
export async function suspendPendamping(act: Act, pendamping_id: string, kembali = false): Promise<void> {
  if (!kembali) requireAllCopies(act.tx)
  await sql`update pendamping set ditangguhkan = ${kembali ? null : act.now} where pendamping_id = ${pendamping_id}`.execute(
    act.tx,
  )
  await endSesiAll(act, pendamping_id)
  await recordPendamping(act, kembali ? 'pendamping.restore' : 'pendamping.suspend', pendamping_id, {})
}

/** Makes a companion the coordinator of her organisation, or ends that. It holds from her next request on. */
export async function setCoordinator(act: Act, pendamping_id: string, koordinator: boolean): Promise<void> {
  requireAllCopies(act.tx)
  await sql`update pendamping set koordinator = ${koordinator} where pendamping_id = ${pendamping_id}`.execute(
    act.tx,
  )
  await recordPendamping(act, 'pendamping.coordinate', pendamping_id, { koordinator })
}

/** Moves the end of a companion's term; `sampai` is the first day without it. */
export async function endPendamping(act: Act, pendamping_id: string, sampai: string): Promise<void> {
  requireAllCopies(act.tx)
  await sql`update pendamping set sampai = ${sampai}::date where pendamping_id = ${pendamping_id}`.execute(
    act.tx,
  )
  await recordPendamping(act, 'pendamping.end', pendamping_id, { sampai })
}

/** Deletes a companion's passkeys and sessions, when a device was lost. */
export async function revokeKunci(act: Act, pendamping_id: string): Promise<void> {
  await sql`update pendamping_kunci set dicabut = jam() where pendamping_id = ${pendamping_id} and dicabut is null`.execute(
    act.tx,
  )
  await endSesiAll(act, pendamping_id)
  await recordPendamping(act, 'pendamping.revoke', pendamping_id, {})
}

async function endSesiAll(act: Act, pendamping_id: string): Promise<void> {
  await sql`update pendamping_sesi set dicabut = jam() where pendamping_id = ${pendamping_id} and dicabut is null`.execute(
    act.tx,
  )
}

/** Ends an accreditation for all companions of the organisation; `sampai` is the first day without it. */
export async function endLembaga(
  act: Act,
  { lembaga_id, kode_kabkota, sampai, dasar_akhir }: OfLembaga & { sampai: string; dasar_akhir?: string },
): Promise<void> {
  requireAllCopies(act.tx)
  await sql`update lembaga set sampai = ${sampai}::date where lembaga_id = ${lembaga_id}`.execute(act.tx)
  const isi = { lembaga_id, sampai, ...(dasar_akhir && { dasar_akhir }) }
  await recordAudit(act, { jenis: 'lembaga.end', kode_kabkota, subject_id: null, isi })
}

async function recordPendamping(act: Act, jenis: string, pendamping_id: string, isi: JsonObject) {
  const tentang = act.keystore.petugasPseudonym(pendamping_id, act.now.getUTCFullYear())
  const places = sql<{
    kode_kabkota: string
  }>`select kode_kabkota from pendamping where pendamping_id = ${pendamping_id}`
  // a head writes only to the log of their own regency
  const own = act.actor.petugas_id === null ? undefined : (await places.execute(act.tx)).rows[0]
  const kode_kabkota = own?.kode_kabkota ?? (await nationOr(act, places))
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { ...isi, tentang } })
}

/** Organisations with this name or id. */
export async function findLembaga(db: Database, namaOrId: string) {
  const { rows } = await sql<{ lembaga_id: string; kode_kabkota: string }>`
    select lembaga_id, kode_kabkota from lembaga
    where lembaga_id::text = lower(${namaOrId}) or lower(nama) = lower(${namaOrId})`.execute(db.petugas)
  return rows
}

/** Companions with this name or id, optionally within one organisation. */
export async function findPendamping(db: Database, namaOrId: string, lembaga_id: string | null = null) {
  const { rows } = await sql<{ pendamping_id: string }>`
    select pendamping_id from pendamping
    where (pendamping_id::text = lower(${namaOrId}) or lower(nama) = lower(${namaOrId}))
      and (${lembaga_id}::uuid is null or lembaga_id = ${lembaga_id}::uuid)`.execute(db.petugas)
  return rows
}

/** Name and end of each accreditation that still runs; `$1` is today. */
export const ACCREDITATION_ENDINGS: string = `select nama, sampai from lembaga where sampai > $1
     union all select nama, sampai from pendamping where sampai > $1 and ditangguhkan is null`
