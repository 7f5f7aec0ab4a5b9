import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { tellHubungan } from '../../core/penduduk/keluarga/keluarga.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { withSuccessors } from '../../core/penduduk/with-successors.ts'
import {
  findEverMembers,
  findKeluarga,
  findPeristiwa,
  isSamePlace,
  type Peristiwa,
  type Person,
} from '../individu/public.ts'
import { hasAuditEntry, MERGE_ENTRIES } from './read-audited.ts'

type People = Pick<Person, 'records' | 'kode_kabkota'>

interface Relative {
  individu_id: string
  keluarga_id: string | null
  hubungan_keluarga: number | null
  kode_kabkota: string
  /** The move that took them out of the regency. */
  pindah_id: string | null
  isMember: boolean
  created_at: Date
}

/** The members of today, if the family has changed since a moment. */
export async function readFamilyChange(act: Act, person: Person, since: Date): Promise<string[]> {
  const relatives = await findPastAndPresentFamily(act, person)
  if (!(await hasFamilyChanged(act, person, relatives, since))) return []
  const keluarga_id = await findKeluarga(act, person)
  const members = await withSuccessors(
    act,
    relatives.flatMap((one) =>
      one.isMember && keluarga_id && one.keluarga_id === keluarga_id ? { ...one, keluarga_id } : [],
    ),
  )
  const facts = await findFaktaBulk(
    act,
    members.map((row) => row.individu_id),
  )
  const named = members.map(({ individu_id, hubungan_keluarga: hubungan }) =>
    [facts.get(individu_id)?.nama_lengkap, hubungan && `(${tellHubungan(hubungan)})`]
      .filter(Boolean)
      .join(' '),
  )
  return named.length > 0 ? [`Anggota keluarga: ${named.join(', ')}`] : []
}

/** The person, and whoever is or was in one family with her. Nobody else who is sealed. */
export async function findPastAndPresentFamily(act: Act, person: Person): Promise<Relative[]> {
  const { records, kode_kabkota } = person
  const { rows: families } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from anggota_keluarga
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const ids = await findEverMembers(
    act,
    [kode_kabkota],
    families.map((row) => row.keluarga_id),
  )
  const { rows } = await sql<Relative>`
    select i.individu_id, a.keluarga_id, a.hubungan_keluarga, i.kode_kabkota, i.pindah_id, i.created_at,
      i.status_hidup = 'hidup' and i.pindah_id is null as "isMember"
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${ids}::uuid[]) and i.kode_kabkota = ${kode_kabkota}
      and (i.protection_level = 'biasa' or i.individu_id = ${person.individu_id})
    order by a.hubungan_keluarga nulls last, i.tanggal_lahir, i.individu_id`.execute(act.tx)
  return rows
}

async function hasFamilyChanged(
  act: Act,
  { records, kode_kabkota }: Person,
  relatives: readonly Relative[],
  since: Date,
): Promise<boolean> {
  // a new member has no event, whichever form or file has entered them
  if (relatives.some((one) => one.keluarga_id !== null && one.created_at > since)) return true
  const people = { records: [...records, ...relatives.map((one) => one.individu_id)], kode_kabkota }
  const moves = { records: relatives.flatMap((one) => one.pindah_id ?? []), kode_kabkota }
  return (
    (await listEventsSince(act, people, since)).some(isAboutFamily) ||
    (await hasDeathChanged(act, people, since)) ||
    (await hasAuditEntry(act, people, [...MERGE_ENTRIES, 'individu.share_hunian'], since)) ||
    (await hasAuditEntry(act, moves, ['individu.pindah'], since))
  )
}

/** The events that were recorded or undone since a moment, but not both. */
export async function listEventsSince(act: Act, people: People, since: Date): Promise<Peristiwa[]> {
  const earlier = await findPeristiwa(act, people, since)
  const stood = new Set(earlier.filter((one) => !one.dibatalkan).map((one) => one.peristiwa_penting_id))
  return (await findPeristiwa(act, people)).filter(
    (one) => one.jenis !== 'pembatalan' && one.dibatalkan === stood.has(one.peristiwa_penting_id),
  )
}

/** These change a family although everybody may keep their place in it. */
const OF_FAMILY: readonly Peristiwa['jenis'][] = ['kepergian', 'kepulangan', 'perkawinan', 'perceraian']

function isAboutFamily({ jenis, kartu, sebelum, sesudah }: Peristiwa): boolean {
  if (OF_FAMILY.includes(jenis) || kartu !== undefined) return true
  return sesudah.some(
    (now) => !sebelum.some((was) => was.individu_id === now.individu_id && isSamePlace(was, now)),
  )
}

async function hasDeathChanged({ tx }: Act, people: People, since: Date): Promise<boolean> {
  const { rows } = await sql`
    select from kematian_keterangan k
    join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
    where k.individu_id = any (${people.records}::uuid[]) and k.kode_kabkota = ${people.kode_kabkota}
      and k.waktu >= ${since} and k.arah = i.status_hidup limit 1`.execute(tx)
  return rows.length > 0
}
