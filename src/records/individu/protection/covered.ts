import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findChildren } from '../../../core/penduduk/keluarga/find-children.ts'
import type { FindChoices } from '../../../core/perkara/look.ts'
import { findPerson, type Person } from '../open-person.ts'
import { coveredIdOf } from './protect-people.ts'
import { findTickedChildren } from './ticked-store.ts'
import { chooseFamily } from '../keluarga/split-keluarga.ts'
import { dateOf } from '../../../core/periode/wib.ts'

/** Those of her children who are sealed only because she was. A child with a protection of its own keeps it. */
async function findSealedAlong(act: Act, person: Person): Promise<string[]> {
  const children = await findChildren(act, person, dateOf(act.now))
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
export async function findFollowing(act: Act, person: Person): Promise<string[]> {
  if (!person.isSealed) return findChildren(act, person, dateOf(act.now))
  return [...(await findSealedAlong(act, person)), ...(await findTickedChildren(act, person))]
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
