import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { caresFor, familyTeamSql } from '../../core/perkara/case-team.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { listedSinceSql } from '../../core/penduduk/listed-since.ts'

/** A person of the register, under the record that all others of the same person point to. */
export interface Person {
  individu_id: string
  /** All records of this person, this one included. */
  records: readonly string[]
  kode_desa: string
  kode_kabkota: string
  nomor_sementara: string | null
  /** The provisional number stays when a NIK is recorded. */
  hasNik: boolean
  status_hidup: string
  jenis_kelamin: 'L' | 'P' | null
  tanggal_lahir: string | null
  terdaftar_sejak: string | null
  isSealed: boolean
  created_at: Date
}

/** A person whom this officer may open. Problem individu.tidak_ada: out of their region, or sealed and not in their care; individu.dihapus. */
export async function findPerson(act: Act, individu_id: string): Promise<Person> {
  return requireOpenable(act, await findRecord(act, individu_id))
}

/** The same for what `findRecordBulk` has given. */
export async function requireOpenable(act: Act, person: Person | undefined): Promise<Person> {
  if (!person || !(await mayOpen(act, person))) throw new Problem('individu.tidak_ada')
  await requireKept(act, person)
  return person
}

/** Problem individu.dihapus for somebody who was erased. Erasure also seals. */
export async function requireKept(act: Act, { individu_id, isSealed }: Person): Promise<void> {
  if (isSealed) await getSubjectKey(act, individu_id)
}

/** Nobody but their case team opens a protected person, or reads their name in a list. */
export async function mayOpen(act: Act, person: Person): Promise<boolean> {
  return !person.isSealed || isInTeam(act, person)
}

/** A person of this region, sealed or not. Show nothing of it without `findPerson`. Problem individu.tidak_ada. */
export async function findRecord(act: Act, individu_id: string): Promise<Person> {
  const [person] = await findRecordBulk(act, [individu_id])
  if (!person) throw new Problem('individu.tidak_ada')
  return person
}

/** The same for several records, each person once. People outside the region are left out. */
export async function findRecordBulk(act: Act, individuIds: readonly string[]): Promise<Person[]> {
  const found = await readRecords(act, individuIds)
  // few people have several records
  const hasMerged = found.some(({ isMerged }) => isMerged)
  const people = hasMerged ? [...(await findSeorangBulk(act, individuIds)).values()] : []
  const rows = hasMerged ? await readRecords(act, people.flat()) : found
  return rows.flatMap(({ isMerged, ...row }) =>
    isMerged
      ? []
      : { ...row, records: people.find((one) => one.includes(row.individu_id)) ?? [row.individu_id] },
  )
}

type RecordRow = Omit<Person, 'records'> & { isMerged: boolean }

/** These records, and those that were merged into them. */
async function readRecords(act: Act, ids: readonly string[]): Promise<RecordRow[]> {
  const { tx } = act
  const { rows } = await sql<RecordRow>`
    select individu_id, kode_desa, kode_kabkota, nomor_sementara, status_hidup, jenis_kelamin, tanggal_lahir,
      ${listedSinceSql(act)} as terdaftar_sejak,
      protection_level = 'tersegel' as "isSealed", nik_bi is not null as "hasNik", created_at,
      digabung_ke is not null as "isMerged"
    from individu i
    where (individu_id = any (${ids}::uuid[]) or digabung_ke = any (${ids}::uuid[])) and ${inRegency(tx)}`.execute(
    tx,
  )
  return rows
}

/** Opens a person's page: an entry that the person can read says who did, and why. Problem individu.tidak_ada. */
export async function openPerson(act: Act, individu_id: string, keperluan: Keperluan): Promise<Person> {
  const person = await findPerson(act, individu_id)
  const { individu_id: subject_id, kode_kabkota } = person
  await recordAudit(act, { jenis: 'individu.open', kode_kabkota, subject_id, isi: { keperluan } })
  return person
}

/** Their named officer, who took part in one of the person's cases, who sealed them, who may see them in an emergency, and the second human who is asked to unseal them or to confirm their move or who collects their aid. */
async function isInTeam(act: Act, { records, kode_kabkota }: Person): Promise<boolean> {
  const { tx, actor } = act
  if (actor.peran === 'sistem') return true
  // a citizen is in no team, and Citus refuses these subqueries with a null for the officer
  if (actor.petugas_id === null || NEIGHBOURS.includes(actor.peran)) return false
  // a village's two people are everybody's team
  if (isVillageRegister(act)) return true
  const { rows } = await sql`
    select 1 from individu i
    where i.individu_id = any (${records}::uuid[]) and i.kode_kabkota = ${kode_kabkota} and ${caresFor(act)}
    union all
    select 1 from bukaan_darurat
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and petugas_pertama = ${actor.petugas_id}
    union all
    select 1 from usul_tindakan
    where tentang_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and tindakan in ('unsealIndividu', 'recordPindahKeluar', 'recordPindahMasuk', 'recordKuasa') and diambil_pada is null and ${actor.peran} = 'kepala_opd'
    limit 1`.execute(tx)
  if (rows.length > 0) return true
  const family = await sql`${familyTeamSql(actor.petugas_id, kode_kabkota, caresFor(act))}
    and o.individu_id = any (${records}::uuid[]) limit 1`.execute(tx)
  return family.rows.length > 0
}
