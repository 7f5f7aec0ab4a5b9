import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { lockKeluarga, type Membership, passHead } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import {
  createKeluargaBulk,
  endAnggota,
  moveAnggotaBulk,
} from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { followDesil } from '../ranking/copy-desil.ts'
import type { Person } from '../open-person.ts'
import { protectPeople } from '../protection/protect-people.ts'
import { findTakenAid, shareAid } from './share-aid.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { recordFamilyChange } from './family-changes.ts'

/** The place of a person in a family, from a day on, and what shows it. */
export interface Place {
  keluarga_id: string
  hubungan_keluarga: number
  mulai: string
  bukti: string
}

/** The family of today, or null. */
export async function findKeluarga(act: Act, { records, kode_kabkota }: Person): Promise<string | null> {
  const { rows } = await sql<Pick<Membership, 'keluarga_id'>>`
    select keluarga_id from anggota_keluarga
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota} and sampai is null
    order by individu_id <> ${records[0]} limit 1`.execute(act.tx)
  return rows[0]?.keluarga_id ?? null
}

/**
 * Moves a person into a family. The family they leave gets a new head if it has lost its own. A second record of the same person
 * leaves its family too, so that nobody is in two. Whoever joins a protected household is protected, or would lead to it.
 */
export async function enterKeluarga(act: Act, person: Person, place: Place, pendiri = false): Promise<void> {
  const { individu_id, records, kode_kabkota } = person
  const { keluarga_id, hubungan_keluarga, mulai, bukti } = place
  const found = await findKeluarga(act, person)
  await lockKeluarga(act, found === null ? [keluarga_id] : [found, keluarga_id], kode_kabkota)
  // another office may have moved them while this one waited
  const left = await findKeluarga(act, person)
  if (!person.isSealed && (await isProtectedKeluarga(act, keluarga_id, kode_kabkota))) {
    const perlindungan_id = uuidFrom('perlindungan', keluarga_id, individu_id, mulai)
    await protectPeople(act, [individu_id], { perlindungan_id, diminta_oleh: 'petugas' })
  }
  for (const one of records) if (one !== individu_id) await endAnggota(act, one, mulai)
  await moveAnggotaBulk(act, [{ keluarga_id, individu_id, hubungan_keluarga, dari: mulai, kode_kabkota }])
  const change = { individu_id, asal_id: left ?? individu_id, tujuan_id: keluarga_id, pendiri, kode_kabkota }
  if (left !== keluarga_id) await recordFamilyChange(act, change)
  if (left !== null && left !== keluarga_id) await passHead(act, left, kode_kabkota, mulai)
  const isi = { keluarga_id, hubungan_keluarga, mulai, bukti }
  await recordAudit(act, { jenis: 'individu.enter_keluarga', kode_kabkota, subject_id: individu_id, isi })
}

/** Asks the members, because `keluarga.segel` is set only at the commit. */
async function isProtectedKeluarga({ tx }: Act, keluarga_id: string, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql<{ isProtected: boolean | null }>`
    select bool_and(i.protection_level = 'tersegel') as "isProtected" from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null`.execute(
    tx,
  )
  return rows[0]?.isProtected === true
}

/**
 * Gives a person a family of their own, whose head they are. It keeps their welfare rank; for aid see `shareAid`.
 * `along`: the members who are about to follow.
 */
export async function createOwnKeluarga(
  act: Act,
  person: Person,
  { keluarga_id, mulai, bukti }: Omit<Place, 'hubungan_keluarga'>,
  along: readonly string[] = [],
): Promise<void> {
  const { individu_id, kode_desa, kode_kabkota } = person
  const asal_id = await findKeluarga(act, person)
  const leaving = [...person.records, ...along]
  const taken =
    asal_id === null ? [] : await findTakenAid(act, { keluarga_id: asal_id, kode_kabkota }, leaving)
  await createKeluargaBulk(act, [{ keluarga_id, no_kk: null, kode_desa, sumber: 'petugas' }])
  const hubungan_keluarga = HUBUNGAN.kepala_keluarga
  await enterKeluarga(act, person, { keluarga_id, hubungan_keluarga, mulai, bukti }, true)
  // somebody without a family has a decile under their own id
  await followDesil(act, { individu_id, asal_id: asal_id ?? individu_id, keluarga_id, kode_kabkota })
  if (asal_id !== null) await shareAid(act, { individu_id, asal_id, keluarga_id, kode_kabkota, taken })
}
