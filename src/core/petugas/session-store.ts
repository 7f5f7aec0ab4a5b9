import { sql } from 'kysely'
import type { Database } from '../../platform/db/pool.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { findPenelaah } from './penelaah-store.ts'
import {
  IS_KUNCI_UNCONFIRMED,
  IS_KUNCI_WAITING,
  IS_TOKEN_UNCONFIRMED,
  IS_TOKEN_WAITING,
} from './pengakuan-store.ts'
import { BY_MINISTRY, FIGURES_ONLY, PERAN_PETUGAS, type Tugas } from './petugas.ts'
import { chooseActor, inForce, REGENCIES } from './petugas-store.ts'
import { isAlive, MOST_SESSIONS, type SessionTimes } from './session.ts'
import { hashToken, isToken, newSession } from './token.ts'
import { INHERITED } from '../wilayah/former-villages.ts'
import { IS_PENGAKUAN_REQUIRED } from '../../platform/db/installation/installation-store.ts'

/** A signed-in officer in one role, with what the page header shows about the officer. */
export interface SignedIn extends Actor {
  nama: string
  /** All roles that the officer may use. */
  roles: readonly string[]
  /** Somebody signed in to this account from a browser that the officer has not confirmed yet. */
  hasNewDevice?: boolean
}

/** What a session was opened with, and what ends it: one of the two. */
export interface Credential {
  token_hash?: Buffer | null
  kunci_id?: Buffer | null
}

/** The browser of a session. */
export interface Device {
  /** "Chrome, Android" */
  perangkat: string
  /** Hash of the browser's own cookie; null when it should not be remembered. */
  perangkat_hash: Buffer | null
}

/**
 * Finds the officer of a token or browser session, at every request. Null when it is unknown, expired or revoked; the
 * caller can't tell which. For the role it throws the same problems as `findActor`; a session already has a role.
 */
export async function findSignedIn(db: Database, text: string, peran?: string): Promise<SignedIn | null> {
  return isToken(text) ? findByToken(db, text, peran) : findBySession(db, text)
}

/** The same officer as after a switch to this role. The session keeps the role that it has. */
export function findInRole(db: Database, text: string, peran: string): Promise<SignedIn | null> {
  return isToken(text) ? findByToken(db, text, peran) : findBySession(db, text, peran)
}

async function findByToken(db: Database, token: string, peran?: string): Promise<SignedIn | null> {
  const roles = await findRoles(db, { token_hash: hashToken(token) })
  return roles && signIn(roles, peran)
}

interface SessionRow extends SessionTimes {
  token_hash: Buffer | null
  kunci_id: Buffer | null
  now: Date
  hasNewDevice: boolean
}

const TOUCH_MS = 60_000

async function findBySession(db: Database, session: string, asked?: string): Promise<SignedIn | null> {
  const sesi_hash = hashToken(session)
  const { rows } = await sql<SessionRow>`
    select s.token_hash, s.kunci_id, s.peran, s.created_at, s.dipakai_pada, jam() as now,
      d.dikenali is not null and exists (select from petugas_perangkat b
        where b.petugas_id = s.petugas_id and b.dikenali is null) as "hasNewDevice"
    from petugas_sesi s
    left join petugas_perangkat d on d.petugas_id = s.petugas_id and d.perangkat_hash = s.perangkat_hash
    where s.sesi_hash = ${sesi_hash}`.execute(db.petugas)
  const [row] = rows
  if (!row || !isAlive(row, row.now)) return null
  const { token_hash, kunci_id, now, dipakai_pada, hasNewDevice } = row
  const roles = await findRoles(db, { token_hash, kunci_id })
  if (!roles) return null
  if (Math.abs(now.getTime() - dipakai_pada.getTime()) >= TOUCH_MS)
    await sql`update petugas_sesi set dipakai_pada = jam() where sesi_hash = ${sesi_hash}`.execute(db.petugas)
  const chosen = asked ?? row.peran
  // The role may have ended while the session was open.
  const isHeld = roles.tugas.some(({ peran }) => peran === chosen)
  return {
    ...signIn(roles, isHeld ? chosen : firstRole(roles.tugas)),
    ...(hasNewDevice && { hasNewDevice }),
  }
}

interface Roles extends Pick<Actor, 'isUnconfirmed' | 'isWaiting' | 'ditelaah'> {
  petugas_id: string
  nama: string
  tugas: Tugas[]
}

/**
 * The officer's roles today, as far as the token or key gives them: within its region, perhaps only one of them. A token
 * ends when the officer sets their first key: who created it could otherwise go on in the officer's name.
 */
async function findRoles(
  db: Database,
  { token_hash = null, kunci_id = null }: Credential,
): Promise<Roles | null> {
  // Given null as a parameter, a new plan always looks cheaper than the kept one.
  const [token, kunci] = [token_hash ?? sql`null`, kunci_id ?? sql`null`]
  const { rows } = await sql<Tugas & { petugas_id: string; nama: string; belum: boolean; menunggu: boolean }>`
    with masuk as (
      select petugas_id, kode_wilayah, peran, ${IS_TOKEN_UNCONFIRMED} as belum, ${IS_TOKEN_WAITING} as menunggu
      from petugas_token t
      where token_hash = ${token} and dicabut is null and kedaluwarsa > jam()
        and not exists (select from petugas_kunci k
          where k.petugas_id = t.petugas_id and k.urutan = 1 and k.created_at >= t.created_at)
      union all
      select petugas_id, kode_wilayah, null, ${IS_KUNCI_UNCONFIRMED}, ${IS_KUNCI_WAITING} from petugas_kunci k
      where kunci_id = ${kunci} and dicabut is null)
    select p.petugas_id, p.nama, g.peran, g.kode_wilayah, g.program, ${REGENCIES} as kabkota, ${INHERITED} as inherited,
      t.belum and ${IS_PENGAKUAN_REQUIRED} as belum, t.menunggu
    from masuk t join petugas p on p.petugas_id = t.petugas_id
    left join penugasan g on g.petugas_id = p.petugas_id and ${inForce('g')}
      and starts_with(g.kode_wilayah, t.kode_wilayah) and (t.peran is null or g.peran = t.peran)
      and (t.kode_wilayah = '' or g.peran <> all (${BY_MINISTRY}::text[])
        -- an administrator whom a head appointed: by their own key, never by a token that another one made
        or (g.oleh_peran = 'kepala_opd' and ${sql.lit(kunci_id !== null)}))
    order by g.peran, g.kode_wilayah`.execute(db.petugas)
  const [first] = rows
  if (!first) return null
  const isWaiting = first.menunggu && !rows.every(({ peran }) => FIGURES_ONLY.includes(peran))
  const roles: Roles = {
    petugas_id: first.petugas_id,
    nama: first.nama,
    tugas: rows.filter(({ peran }) => peran !== null),
    ...((first.belum || isWaiting) && { isUnconfirmed: true }),
    ...(isWaiting && { isWaiting }),
  }
  const penelaah = roles.tugas.length === 0 && kunci_id ? await findPenelaah(db, first.petugas_id) : null
  if (!penelaah) return roles
  const { kode_wilayah, ditelaah } = penelaah
  return { ...roles, ditelaah, tugas: [{ peran: 'verifikator', kode_wilayah, kabkota: null }] }
}

function signIn({ petugas_id, tugas, ...account }: Roles, peran: string | undefined): SignedIn {
  return { ...chooseActor(petugas_id, peran, tugas), ...account, roles: rolesOf(tugas) }
}

/** Sorted from village roles to national roles. */
function rolesOf(tugas: readonly Tugas[]): string[] {
  return PERAN_PETUGAS.filter((peran) => tugas.some((one) => one.peran === peran))
}

function firstRole(tugas: readonly Tugas[]): string | undefined {
  return rolesOf(tugas)[0]
}

export interface Begun {
  petugas_id: string
  /** The value of the cookie. */
  session: string
  /** The officer's roles, the first of which is active. */
  roles: readonly string[]
}

/** A program's token opened in a browser. */
const BY_TOKEN: Device = { perangkat: 'Token', perangkat_hash: null }

/** Starts a browser session with a token. Null for an invalid one. */
export async function startSession(db: Database, token: string): Promise<Begun | null> {
  return isToken(token) ? openSession(db, { token_hash: hashToken(token) }, BY_TOKEN) : null
}

/**
 * Starts a browser session. Null when the token or key is no longer valid; throws sesi.peran_salah when the officer
 * has no role today. The browser's earlier session ends, and so does the officer's oldest one when there are too many.
 */
export async function openSession(
  db: Database,
  credential: Credential,
  { perangkat, perangkat_hash }: Device,
): Promise<Begun | null> {
  const known = await findRoles(db, credential)
  if (!known) return null
  const { peran } = signIn(known, firstRole(known.tugas))
  const { petugas_id } = known
  const session = newSession()
  if (perangkat_hash) await recordDevice(db, petugas_id, perangkat_hash, perangkat)
  await sql`delete from petugas_sesi
    where created_at < jam() - interval '1 day' or perangkat_hash = ${perangkat_hash}`.execute(db.petugas)
  const { token_hash = null, kunci_id = null } = credential
  await sql`insert into petugas_sesi (sesi_hash, petugas_id, token_hash, kunci_id, peran, perangkat, perangkat_hash)
    values (${hashToken(session)}, ${petugas_id}, ${token_hash}, ${kunci_id}, ${peran}, ${perangkat},
      ${perangkat_hash})`.execute(db.petugas)
  // A program's token may be open in many browsers: people practise with one.
  await sql`delete from petugas_sesi where sesi_hash in (
    select sesi_hash from petugas_sesi where petugas_id = ${petugas_id} and kunci_id is not null
    order by created_at desc, sesi_hash = ${hashToken(session)} desc offset ${MOST_SESSIONS})`.execute(
    db.petugas,
  )
  return { petugas_id, session, roles: rolesOf(known.tugas) }
}

/** Remembers the browser. An officer's first one needs no confirmation. */
async function recordDevice(db: Database, petugas_id: string, hash: Buffer, perangkat: string) {
  await sql`insert into petugas_perangkat (petugas_id, perangkat_hash, perangkat, dikenali)
    select ${petugas_id}, ${hash}, ${perangkat},
      case when not exists (select from petugas_perangkat where petugas_id = ${petugas_id}) then jam() end
    on conflict do nothing`.execute(db.petugas)
}

/** Switches the session to another of the officer's roles. A role that the officer does not have changes nothing. */
export async function switchRole(db: Database, session: string, peran: string): Promise<void> {
  const signedIn = await findBySession(db, session)
  if (signedIn?.roles.includes(peran))
    await sql`update petugas_sesi set peran = ${peran} where sesi_hash = ${hashToken(session)}`.execute(
      db.petugas,
    )
}

export async function endSession(db: Database, session: string): Promise<void> {
  await sql`delete from petugas_sesi where sesi_hash = ${hashToken(session)}`.execute(db.petugas)
}
