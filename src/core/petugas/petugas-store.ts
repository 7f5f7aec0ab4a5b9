import type pg from 'pg'
import { sql } from 'kysely'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { isServed } from '../../platform/db/installation/layanan.ts'
import type { Database } from '../../platform/db/pool.ts'
import { type Actor, NATIONAL_ROLES } from '../../platform/db/transaction.ts'
import type { Act } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { actorOf, BY_MINISTRY, isPeranPetugas, listAbsentRoles, type Tugas } from './petugas.ts'
import { requireAllCopies } from '../../platform/db/outage.ts'
import { nationOr } from '../../platform/audit/nation-or.ts'
import { INHERITED } from '../wilayah/former-villages.ts'
import { reviewOfficers } from './review-officers.ts'

export interface NewPenugasan {
  penugasan_id?: string
  petugas_id: string
  peran: string
  /** 0 digits (the whole nation), 2, 4, 6 or 10 digits. */
  kode_wilayah: string
  /** YYYY-MM-DD, the first day. */
  mulai: string
  /** The day after the last one; null means until further notice. */
  sampai: string | null
  /** Number of the decree. */
  dasar: string
  /** The programme that a pemilik_program answers for; nobody else has one. */
  program?: string | null
  /** The absent officer for whom it stands in. */
  mengganti_id?: string
}

/** Creates an officer. Calling it again with the same id changes nothing. */
export async function createPetugas(
  act: Act,
  input: { petugas_id?: string; nama: string; surel?: string | null },
): Promise<string> {
  const petugas_id = input.petugas_id ?? uuid7(act.now)
  const row = { petugas_id, nama: input.nama, surel: input.surel ?? null }
  if (await insertRows(act.tx, 'petugas', [row], sql`do nothing`))
    await recordPetugas(act, 'petugas.create', petugas_id, {})
  return petugas_id
}

/**
 * Gives an officer a role in a region, based on a decree. Calling it again with the same id changes nothing. An
 * officer can only do this within an appointment of their own. Problems: petugas.peran_tidak_ada for a role that the
 * caller can't assign, petugas.tanpa_wilayah, petugas.tanpa_program, petugas.diri_sendiri, sesi.di_luar_wilayah.
 */
export async function createPenugasan(act: Act, input: NewPenugasan): Promise<string> {
  const { petugas_id, peran, kode_wilayah, mulai, sampai, dasar, program = null, mengganti_id = null } = input
  if (listAbsentRoles(act.luar).includes(peran)) throw new Problem('petugas.pihak_luar', { peran })
  if (!isPeranPetugas(peran) || !mayGive(act.actor.peran, peran)) throw new Problem('petugas.peran_tidak_ada')
  if (!isServed(act.layanan, kode_wilayah)) throw new Problem('petugas.luar_layanan', { kode_wilayah })
  if (peran === 'kemendagri') {
    if (kode_wilayah !== '') throw new Problem('petugas.hanya_nasional')
  } else if (kode_wilayah === '' && !NATIONAL_ROLES.includes(peran))
    throw new Problem('petugas.tanpa_wilayah')
  if ((peran === 'pemilik_program') !== (program !== null)) throw new Problem('petugas.tanpa_program')
  if (petugas_id === act.actor.petugas_id) throw new Problem('petugas.diri_sendiri')
  const penugasan_id = input.penugasan_id ?? uuid7(act.now)
  const row = { penugasan_id, petugas_id, peran, kode_wilayah, mulai, sampai, dasar, program, mengganti_id }
  const own = act.actor.petugas_id === null ? null : await getPenugasan(act, kode_wilayah)
  const appointer = own && {
    ...{ oleh_penugasan_id: own.penugasan_id, oleh_petugas_id: own.petugas_id },
    ...{ oleh_peran: own.peran, oleh_wilayah: own.kode_wilayah },
  }
  const written = await insertRows(act.tx, 'penugasan', [{ ...row, ...appointer }], sql`do nothing`)
  if (written > 0)
    await recordPetugas(act, 'petugas.assign', petugas_id, {
      ...{ peran, kode_wilayah, mulai, sampai, ...(program !== null && { program }) },
      dasar_tugas: dasar,
    })
  return penugasan_id
}

/** Only the ministry, or an operator at the command line, assigns administrators and the roles of the ministry. */
function mayGive(giver: string, peran: string): boolean {
  if (giver === 'admin_kabkota') return !BY_MINISTRY.includes(peran)
  return giver === 'pusdatin' || giver === 'sistem'
}

/**
 * The appointment that allows this officer to act in a region ('' is the whole nation). Problem sesi.di_luar_wilayah.
 */
export async function getPenugasan(act: Act, kode_wilayah: string) {
  const { petugas_id, peran, tugas } = act.actor
  const own = tugas.find((kode) => kode_wilayah.startsWith(kode))
  const { rows } = await sql<{
    penugasan_id: string
    petugas_id: string
    peran: string
    kode_wilayah: string
  }>`
    select penugasan_id, petugas_id, peran, kode_wilayah from penugasan
    where petugas_id = ${petugas_id} and peran = ${peran} and kode_wilayah = ${own ?? null} and ${inForce()}
    order by penugasan_id limit 1`.execute(act.tx)
  if (!rows[0]) throw new Problem('sesi.di_luar_wilayah')
  return rows[0]
}

/**
 * Ends an appointment; `sampai` is the first day without it. An appointment that ends earlier is not changed. Problem
 * petugas.penugasan_tidak_ada when there is none that this officer may end; akses.belum_diakhiri while a Citus worker is down.
 */
export async function endPenugasan(act: Act, penugasan_id: string, sampai: string): Promise<void> {
  requireAllCopies(act.tx)
  const { rows } = await sql<{ petugas_id: string; peran: string }>`
    update penugasan set sampai = greatest(mulai, ${sampai}::date)
    where penugasan_id = ${penugasan_id} and (sampai is null or sampai > ${sampai}::date)
    returning petugas_id, peran`.execute(act.tx)
  const [row] = rows
  if (row?.peran === 'verifikator' || row?.peran === 'kepala_opd') await reviewOfficers(act)
  if (row) return recordPetugas(act, 'petugas.unassign', row.petugas_id, { peran: row.peran, sampai })
  const { rows: ended } = await sql`
    select from penugasan where penugasan_id = ${penugasan_id} and sampai <= ${sampai}::date`.execute(act.tx)
  if (ended.length === 0) throw new Problem('petugas.penugasan_tidak_ada')
}

/**
 * Where the tokens and invitations of this administrator are valid: in their regency, or for the ministry and the
 * command line in the whole nation ('').
 */
export function reachOf({ actor }: Act): string {
  return ['admin_kabkota', 'kepala_opd'].includes(actor.peran) ? (actor.kabkota.split(',')[0] ?? '') : ''
}

/** The log of appointments is public, but the officer's identity is not: the entry has a pseudonym. */
export async function recordPetugas(
  act: Act,
  jenis: string,
  petugas_id: string,
  isi: Record<string, string | null>,
): Promise<void> {
  const tentang = act.keystore.petugasPseudonym(petugas_id, act.now.getUTCFullYear())
  const { kabkota } = act.actor
  const places = sql`select kode_wilayah from penugasan where petugas_id = ${petugas_id}`
  const kode_kabkota = kabkota === '*' ? await nationOr(act, places) : (kabkota.split(',')[0] ?? NASIONAL)
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { ...isi, tentang } })
}

/** Finds officers by this name or id. */
export async function findPetugas(
  db: Database,
  namaOrId: string,
): Promise<{ petugas_id: string; nama: string }[]> {
  const { rows } = await sql<{ petugas_id: string; nama: string }>`select petugas_id, nama from petugas
    where petugas_id::text = lower(${namaOrId}) or lower(nama) = lower(${namaOrId}) order by petugas_id`.execute(
    db.petugas,
  )
  return rows
}

/** SQL condition for appointments that are valid today; `table` is `penugasan` or its alias. */
export function inForce(table = 'penugasan') {
  const [mulai, sampai] = [sql.ref(`${table}.mulai`), sql.ref(`${table}.sampai`)]
  const today = sql`(jam() at time zone 'Asia/Jakarta')::date`
  return sql`(${mulai} <= ${today} and (${sampai} is null or ${sampai} > ${today}))`
}

/** Replaces a province by its regencies. */
export const REGENCIES = sql`case when length(g.kode_wilayah) = 2 then (
  select array_agg(w.kode order by w.kode) from wilayah w where w.kode_induk = g.kode_wilayah) end`

/**
 * The officer as actor, with the scope of today's assignments. `peran` may be omitted if the officer has only one
 * role. Throws `sesi.peran_salah` for a role that the officer does not have, `sesi.peran_ganda` when a role must be
 * chosen.
 */
export async function findActor(db: Database, petugas_id: string, peran?: string): Promise<Actor> {
  const { rows } = await sql<Tugas>`
    select g.peran, g.kode_wilayah, g.program, ${REGENCIES} as kabkota, ${INHERITED} as inherited from penugasan g
    where g.petugas_id = ${petugas_id} and ${inForce('g')} order by g.peran, g.kode_wilayah`.execute(
    db.petugas,
  )
  return chooseActor(petugas_id, peran, rows)
}

/** The actor in the given role, or in the officer's only role. */
export function chooseActor(petugas_id: string, peran: string | undefined, tugas: readonly Tugas[]): Actor {
  const held = [...new Set(tugas.map((one) => one.peran))]
  if (peran === undefined && held.length > 1) throw new Problem('sesi.peran_ganda', { peran: held.join() })
  const actor = actorOf(petugas_id, peran ?? held[0] ?? '', tugas)
  if (!actor) throw new Problem('sesi.peran_salah')
  return actor
}

/** The name of the officer who acts, for a file that says who took it. */
export async function findOwnName({ tx, actor }: Act): Promise<string> {
  const { rows } = await sql<{ nama: string }>`
    select nama from petugas where petugas_id = ${actor.petugas_id}`.execute(tx)
  return rows[0]?.nama ?? ''
}

/** An administrator of this region, if possible one who has had a key. */
export async function findRegionAdmin(
  owner: Pick<pg.ClientBase, 'query'>,
  kode: string,
): Promise<{ petugas_id: string; hasKey: boolean } | undefined> {
  const { rows } = await owner.query<{ petugas_id: string; hasKey: boolean }>(
    `select petugas_id, exists (select from petugas_kunci k where k.petugas_id = g.petugas_id) as "hasKey"
       from penugasan g where peran = 'admin_kabkota' and kode_wilayah = $1 order by 2 desc limit 1`,
    [kode],
  )
  return rows[0]
}

export interface RoleHolder {
  petugas_id: string
  nama: string
  hasKey: boolean
}

/** The officer who got this role last, and has it without an end. */
export async function findRoleHolder(owner: pg.Client, peran: string): Promise<RoleHolder | undefined> {
  const { rows } = await owner.query<RoleHolder>(
    `select petugas_id, p.nama,
       exists (select from petugas_kunci k where k.petugas_id = p.petugas_id and k.dicabut is null) as "hasKey"
     from penugasan g join petugas p using (petugas_id)
     where g.peran = $1 and g.sampai is null order by g.mulai desc limit 1`,
    [peran],
  )
  return rows[0]
}
