import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { findRecordBulk, mayOpen, type Person, requireOpenable } from '../open-person.ts'
import { relationsShown } from '../../../core/penduduk/keluarga/new-head.ts'
import { withSuccessors } from '../../../core/penduduk/with-successors.ts'

export interface Member extends Person {
  fakta: IndividuVersi
  /** Among those who are shown (`relationsShown`). */
  hubungan_keluarga: number | null
}

/** A family as an officer may know it. */
export interface Family {
  /** Null for somebody without a family, who is a family of one. */
  keluarga_id: string | null
  kode_kabkota: string
  /** The living members who are not protected: the head first, then by relation and age. */
  members: readonly Member[]
  /** The person who was asked for, also one who has died or moved away; or else the first member. */
  person: Member
  /** The address named a person, not the family. */
  isAsked: boolean
  /** Somebody was left out. Never show this: it only says which figures must be left out too. */
  hasHidden: boolean
}

/**
 * The family with this id, or that of the person with it. Protected members appear only to their case team, and only when one of
 * them was asked for. Writes no audit entry. Problem individu.tidak_ada.
 */
export async function getFamily(act: Act, id: string): Promise<Family> {
  const family = sql<{ kode_kabkota: string }>`
    select kode_kabkota from keluarga where keluarga_id = ${id} and ${inRegency(act.tx)}`
  const [{ rows }, [record]] = await readTogether(act, [
    () => family.execute(act.tx),
    () => findRecordBulk(act, [id]),
  ])
  const [found] = rows
  return found
    ? readFamily(act, id, found.kode_kabkota, null)
    : getFamilyOfPerson(act, await requireOpenable(act, record))
}

/** The same for somebody whom `findPerson` has given. */
export async function getFamilyOfPerson(act: Act, person: Person): Promise<Family> {
  return readFamily(act, await findOwnKeluarga(act, person), person.kode_kabkota, person)
}

async function readFamily(
  act: Act,
  keluarga_id: string | null,
  kode_kabkota: string,
  asked: Person | null,
): Promise<Family> {
  const relations = await findRelations(act, keluarga_id, kode_kabkota)
  const found = await findRecordBulk(act, [...relations.keys()])
  const shown: Person[] = asked ? [asked] : []
  for (const one of found)
    if (one.individu_id !== asked?.individu_id && (await isShown(act, one, asked))) shown.push(one)
  const all = await readMembers(act, shown, keluarga_id, relations)
  const members = all.filter(({ status_hidup }) => status_hidup === 'hidup')
  const person = asked ? all.find(({ individu_id }) => individu_id === asked.individu_id) : members[0]
  if (!person) throw new Problem('individu.tidak_ada')
  const hasHidden = [...relations.keys()].some((one) => !all.some(({ records }) => records.includes(one)))
  return { keluarga_id, kode_kabkota, members, person, isAsked: asked !== null, hasHidden }
}

/** Who has died is shown with the family that they left. */
async function findOwnKeluarga({ tx }: Act, person: Person): Promise<string | null> {
  const { individu_id, records, kode_kabkota, status_hidup } = person
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from anggota_keluarga
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and (sampai is null or ${status_hidup === 'meninggal'})
    order by sampai is not null, individu_id <> ${individu_id}, dari desc limit 1`.execute(tx)
  return rows[0]?.keluarga_id ?? null
}

type Relations = ReadonlyMap<string, number | null>

async function findRelations(
  { tx }: Act,
  keluarga_id: string | null,
  kode_kabkota: string,
): Promise<Relations> {
  const { rows } = await sql<{ individu_id: string; hubungan_keluarga: number | null }>`
    select individu_id, hubungan_keluarga from anggota_keluarga
    where keluarga_id = ${keluarga_id}::uuid and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(
    tx,
  )
  return new Map(rows.map((row) => [row.individu_id, row.hubungan_keluarga]))
}

async function isShown(act: Act, member: Person, asked: Person | null): Promise<boolean> {
  if (member.status_hidup !== 'hidup') return false
  return !member.isSealed || (asked?.isSealed === true && (await mayOpen(act, member)))
}

async function readMembers(
  act: Act,
  people: readonly Person[],
  keluarga_id: string | null,
  relations: Relations,
): Promise<Member[]> {
  const facts = await findFaktaBulk(
    act,
    people.map(({ individu_id }) => individu_id),
  )
  const relationOf = ({ records }: Person): number | null =>
    records.map((one) => relations.get(one)).find((kode) => typeof kode === 'number') ?? null
  const related = people
    .filter(({ records }) => records.some((one) => relations.has(one)))
    .map((one) => ({ ...one, keluarga_id, hubungan_keluarga: relationOf(one) }))
  const shown = relationsShown(await withSuccessors(act, related))
  const members = people.flatMap((one): Member[] => {
    const fakta = facts.get(one.individu_id)
    return fakta ? [{ ...one, fakta, hubungan_keluarga: shown.get(one.individu_id) ?? null }] : []
  })
  // the family is called after its first member, and a form that names no head leaves its applicant without a relation
  const hasHead = members.some((one) => one.hubungan_keluarga === HUBUNGAN.kepala_keluarga)
  const unknown = hasHead ? HUBUNGAN.lainnya : HUBUNGAN.kepala_keluarga
  return members.toSorted(
    (a, b) =>
      (a.hubungan_keluarga ?? unknown) - (b.hubungan_keluarga ?? unknown) ||
      (a.tanggal_lahir ?? '').localeCompare(b.tanggal_lahir ?? '') ||
      a.fakta.nama_lengkap.localeCompare(b.fakta.nama_lengkap),
  )
}

/** The living members of a family who are in this officer's region and not protected. */
export async function findShownMembers(
  act: Act,
  keluarga_id: string,
  kode_kabkota: string,
): Promise<Person[]> {
  const found = await findRecordBulk(act, [...(await findRelations(act, keluarga_id, kode_kabkota)).keys()])
  return found.filter(({ status_hidup, isSealed }) => status_hidup === 'hidup' && !isSealed)
}

/** The members, and after them the person who was asked for but is no longer one. */
export function peopleOf({ members, person }: Family): readonly Member[] {
  return members.includes(person) ? members : [...members, person]
}

/** An entry for each of these people, who can read that they were shown, and why. `asked`: the one whom the officer looked up. */
export async function recordOpened(
  act: Act,
  people: readonly Person[],
  keperluan: Keperluan,
  asked?: Person,
): Promise<void> {
  await recordAuditBulk(
    act,
    people.map(({ individu_id: subject_id, kode_kabkota }) => {
      const isRelative = asked !== undefined && asked.individu_id !== subject_id
      return { jenis: 'individu.open', kode_kabkota, subject_id, isi: { keperluan }, isRelative }
    }),
  )
}
