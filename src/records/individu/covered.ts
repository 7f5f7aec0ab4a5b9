import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga.ts'
import { findMembers } from '../../core/penduduk/head-keluarga.ts'
import { relationsTo } from '../../core/penduduk/new-head.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { FindChoices } from '../../core/perkara/look.ts'
import { findKeluarga } from './enter-keluarga.ts'
import { findPerson, findRecordBulk, type Person } from './open-person.ts'
import { coveredIdOf } from './protect-people.ts'
import { ageOn } from './read-members.ts'
import { chooseFamily } from './split-keluarga.ts'

const ADULT_YEARS = 18
/** Nobody is the parent of somebody who is nearer in age than this. */
const PARENT_YEARS = 12

/** The minors in a person's family who are, or may be, her children. Forms often don't say how members are related. */
export async function findChildren(act: Act, person: Person): Promise<string[]> {
  const keluarga_id = await findKeluarga(act, person)
  const members = keluarga_id === null ? [] : await findMembers(act, keluarga_id, person.kode_kabkota)
  const own = members.find(({ individu_id }) => person.records.includes(individu_id))
  if (!own) return []
  const relations = relationsTo(own, members)
  const ids = members
    .map(({ individu_id }) => individu_id)
    .filter((id) => (relations.get(id) ?? HUBUNGAN.anak) === HUBUNGAN.anak && !person.records.includes(id))
  const today = dateOf(act.now)
  const isChild = ({ tanggal_lahir: born, individu_id }: Person): boolean => {
    if (born === null) return relations.has(individu_id)
    const isYounger = person.tanggal_lahir === null || ageOn(born, person.tanggal_lahir) >= PARENT_YEARS
    return isYounger && ageOn(today, born) < ADULT_YEARS
  }
  return (await findRecordBulk(act, ids)).filter(isChild).map(({ individu_id }) => individu_id)
}

/** Those of her children who are sealed only because she was. A child with a protection of its own keeps it. */
export async function findSealedAlong(act: Act, person: Person): Promise<string[]> {
  const children = await findChildren(act, person)
  const { rows } = await sql<{ perlindungan_id: string; individu_id: string }>`
    select perlindungan_id, individu_id from perlindungan
    where individu_id = any (${[...person.records, ...children]}::uuid[]) and kode_kabkota = ${person.kode_kabkota}
      and arah = 'tersegel'`.execute(act.tx)
  const hers = rows.filter(({ individu_id }) => person.records.includes(individu_id))
  const isAlong = (row: (typeof rows)[number]): boolean =>
    hers.some(({ perlindungan_id }) => coveredIdOf(perlindungan_id, row) === row.perlindungan_id)
  return children.filter((id) => {
    const own = rows.filter(({ individu_id }) => individu_id === id)
    return own.length > 0 && own.every(isAlong)
  })
}

/** Who follows by default when the protection of this person begins, or ends. */
export function findFollowing(act: Act, person: Person): Promise<string[]> {
  return person.isSealed ? findSealedAlong(act, person) : findChildren(act, person)
}

/** The members whom a form offers: those who follow by default, or the others. */
export function chooseCovered(isFollowing: boolean): FindChoices {
  return async (act, chosen, typed = {}) => {
    const { individu_id } = typed
    if (typeof individu_id !== 'string') return []
    const following = await findFollowing(act, await findPerson(act, individu_id))
    const members = await chooseFamily(act, chosen, typed)
    return members.filter(({ value }) => following.includes(value) === isFollowing)
  }
}
