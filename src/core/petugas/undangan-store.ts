import { sql } from 'kysely'
import { DAY_MS, HOUR_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import { derivedKode, hashKode, newKode } from '../../platform/keys/one-time-code.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { hasKunci, listPasskeys } from './kunci-store.ts'
import { listAbsentRoles } from './petugas.ts'
import { inForce, reachOf, recordPetugas } from './petugas-store.ts'
import { requireOwnAccount } from './require-account.ts'
import { requireTanda } from './tanda-kunci.ts'

export interface Undangan {
  kode_hash: Buffer
  petugas_id: string
  kode_wilayah: string
  jenis: 'pertama' | 'pulih' | 'sendiri' | 'operator'
  kedaluwarsa: Date
}

/** How long an invitation is valid. */
export const UNDANGAN_HARI = 7

/** The address of an invitation. */
export function undanganPath(kode: string): string {
  return `/petugas/undangan/${kode}`
}

/**
 * Invites an officer to set a key. Returns the code of the link; a retry with the same `undangan_id` returns the same
 * code. Earlier invitations of this officer stop working. `saksi_petugas_id`: the other of two administrators, who together let
 * in an officer who has lost all keys. Problems: petugas.sudah_berkunci: one administrator can invite only an officer
 * who has no key yet; petugas.undang_admin: administrators are invited by the ministry; petugas.wilayah_lain.
 */
export async function inviteOfficer(
  act: Act,
  input: { petugas_id: string; undangan_id?: string; saksi_petugas_id?: string; isPenelaah?: true },
): Promise<string> {
  const { petugas_id, undangan_id, saksi_petugas_id = null } = input
  const { keystore, actor, now } = act
  await requireOwnAccount(act, petugas_id)
  const jenis = actor.petugas_id === null ? 'operator' : saksi_petugas_id === null ? 'pertama' : 'pulih'
  if (jenis === 'pertama' && (await hasKunci(act, petugas_id))) throw new Problem('petugas.sudah_berkunci')
  if (await needsMinistryLink(act, petugas_id)) throw new Problem('petugas.undang_admin')
  if (await isAbsent(act, petugas_id)) throw new Problem('petugas.pihak_luar')
  const kode = undangan_id === undefined ? newKode() : derivedKode(keystore, `${undangan_id}/${petugas_id}`)
  const kedaluwarsa = new Date(now.getTime() + UNDANGAN_HARI * DAY_MS)
  const row = {
    ...{ kode_hash: hashKode(kode), petugas_id, kode_wilayah: reachOf(act), kedaluwarsa, saksi_petugas_id },
    ...{ jenis, oleh_petugas_id: actor.petugas_id },
  }
  if (await isMadeBefore(act, row.kode_hash)) return kode
  await sql`update petugas_undangan set dicabut = jam() where petugas_id = ${petugas_id} and dicabut is null
    and (${actor.kabkota === '*'} or kode_wilayah = any (${['', ...actor.kabkota.split(',')]}::text[]))`.execute(
    act.tx,
  )
  await insertRows(act.tx, 'petugas_undangan', [input.isPenelaah ? { ...row, penelaah_id: petugas_id } : row])
  await recordPetugas(act, 'petugas.invite', petugas_id, { kedaluwarsa: kedaluwarsa.toISOString() })
  return kode
}

/** A retry. Problem petugas.tautan_orang_lain: who repeats another officer's form must not get that officer's link. */
async function isMadeBefore({ tx, actor }: Act, kode_hash: Buffer): Promise<boolean> {
  const { rows } = await sql<{ oleh_petugas_id: string | null }>`
    select oleh_petugas_id from petugas_undangan where kode_hash = ${kode_hash}`.execute(tx)
  if (rows.some(({ oleh_petugas_id }) => oleh_petugas_id !== actor.petugas_id))
    throw new Problem('petugas.tautan_orang_lain')
  return rows.length > 0
}

/** Are all their roles those of parties that have left the installation? */
async function isAbsent({ tx, luar }: Act, petugas_id: string): Promise<boolean> {
  if (luar.length === 0) return false
  const { rows } = await sql<{ isAbsent: boolean | null }>`
    select bool_and(peran = any (${listAbsentRoles(luar)}::text[])) as "isAbsent" from penugasan
    where petugas_id = ${petugas_id} and ${inForce()}`.execute(tx)
  return rows[0]?.isAbsent ?? false
}

/** No administrator makes the link of another. */
export async function needsMinistryLink({ tx, actor }: Act, petugas_id: string): Promise<boolean> {
  if (actor.peran !== 'admin_kabkota') return false
  const { rows } = await sql`select from penugasan
    where petugas_id = ${petugas_id} and peran = 'admin_kabkota' and ${inForce()} limit 1`.execute(tx)
  return rows.length > 0
}

/**
 * An officer adds another device within the hour, with the rights of the key that they use now. An open browser alone
 * must not make one, because a new device can sign everything: who has a passkey signs it, others have just signed in.
 * Problems: petugas.perlu_tanda, sesi.masuk_lagi.
 */
export async function inviteOwnDevice(
  act: Act,
  { lewat_kunci, peristiwa_id, isFresh }: { lewat_kunci: Buffer; peristiwa_id: string; isFresh: boolean },
): Promise<string> {
  const content = { peristiwa_id, tindakan: 'inviteOwnDevice' }
  if ((await listPasskeys(act)).length > 0) await requireTanda(act, content)
  else if (!isFresh) throw new Problem('sesi.masuk_lagi')
  const kode = newKode()
  const kedaluwarsa = new Date(act.now.getTime() + HOUR_MS)
  const { petugas_id } = act.actor
  await sql`insert into petugas_undangan
      (kode_hash, petugas_id, kode_wilayah, jenis, oleh_petugas_id, lewat_kunci, kedaluwarsa)
    select ${hashKode(kode)}, petugas_id, kode_wilayah, 'sendiri', petugas_id, kunci_id, ${kedaluwarsa}
    from petugas_kunci where kunci_id = ${lewat_kunci} and petugas_id = ${petugas_id}`.execute(act.tx)
  await recordPetugas(act, 'petugas.add_device', petugas_id ?? '', { kedaluwarsa: kedaluwarsa.toISOString() })
  return kode
}

/**
 * An invitation that can still be used, with the name of the invited officer. One for another device ends with the key
 * that it was made with: whoever found a lost phone can't stay in.
 */
export async function findUndangan(tx: Tx, kode_hash: Buffer): Promise<(Undangan & { nama: string }) | null> {
  const { rows } = await sql<Undangan & { nama: string }>`
    select u.kode_hash, u.petugas_id, u.kode_wilayah, u.jenis, u.kedaluwarsa, p.nama
    from petugas_undangan u join petugas p on p.petugas_id = u.petugas_id
    where u.kode_hash = ${kode_hash} and u.dicabut is null and u.kedaluwarsa > jam()
      and not exists (select from petugas_kunci k
        where k.kode_hash = u.kode_hash or (k.kunci_id = u.lewat_kunci and k.dicabut is not null))`.execute(
    tx,
  )
  return rows[0] ?? null
}

/** A link from the command line for an officer who had signed in before. */
export interface Recovery {
  nama: string
  waktu: Date
}

export async function listRecoveries({ tx }: Pick<Act, 'tx'>, tahun: string): Promise<Recovery[]> {
  const { rows } = await sql<Recovery>`
    select p.nama, u.created_at as waktu from petugas_undangan u join petugas p using (petugas_id)
    where u.oleh_petugas_id is null and to_char(u.created_at at time zone 'Asia/Jakarta', 'YYYY') = ${tahun}
      and (exists (select from petugas_kunci k where k.petugas_id = u.petugas_id and k.created_at < u.created_at)
        -- whoever came after the first two has taken over a post
        or (select count(*) from petugas q where q.created_at < p.created_at) >= 2)
    order by u.created_at`.execute(tx)
  return rows
}
