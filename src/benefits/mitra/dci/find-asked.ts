import { sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { findAkar, findAkarBulk } from '../../../core/penduduk/merged-store.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findIndividuByNik } from '../../../core/penduduk/nik-store.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type KolomMitra, maySee, type Mitra } from '../mitra.ts'
import { fromPseudonym } from '../pseudonym.ts'
import { findRegencies, type Found, readPeople, type Wanted, type Whom } from './find-people.ts'
import { PSEUDONYM } from './records.ts'
import { Refused } from './refused.ts'
import { homesSql } from '../../../core/kepesertaan/follow-payees.ts'
import { listPlacesSql } from '../../../core/kepesertaan/ask/list-lines.ts'
import { ANY_REGENCY } from '../../../core/kepesertaan/ask/regency.ts'

/** Names of the same identifier in other systems, and what the partner must be allowed to see to ask by it. */
const TYPES: Readonly<Record<string, { kind: 'nik' | 'no_kk'; kolom: KolomMitra }>> = {
  ...Object.fromEntries(
    ['NIK', 'UIN', 'NIN', 'NID', 'NATIONALID'].map((name) => [name, { kind: 'nik', kolom: 'nik' }]),
  ),
  ...Object.fromEntries(
    ['KK', 'NO_KK', 'HOUSEHOLD_ID'].map((name) => [name, { kind: 'no_kk', kolom: 'no_kk' }]),
  ),
}

export interface Asked extends Whom {
  kode_kabkota: string
  /** False: the person who was asked about has died or moved away. */
  hidup: boolean
  /** The person who was asked about; null: the whole family. */
  individu_id: string | null
}

/**
 * The person or family with an identifier (`idtype-value`), if they have a place in one of the partner's programmes. Nobody is found
 * outside of them. Throws Refused.
 */
export async function findAsked(
  act: Act,
  mitra: Mitra,
  entity: Wanted['entity'],
  query: unknown,
): Promise<Found[]> {
  const found: Found[] = []
  for (const { individu_id, kode_kabkota, hidup, ...whom } of await findNamed(act, mitra, query)) {
    if (!hidup) continue
    const isPerson = entity === 'Member' && individu_id !== null
    const own = isPerson ? { ...whom, individu_ids: [individu_id] } : whom
    const held_ids = await findHeld(act, kode_kabkota, whom)
    const wanted = {
      entity,
      whom: { ...own, held_ids },
      program: mitra.program,
      wilayah: mitra.wilayah,
      filter: null,
    }
    for (const regency of await findRegencies(act, { ...wanted, wilayah: [kode_kabkota] })) {
      const places = await readPeople(act, wanted, regency, { skip: 0, limit: MOST_MEMBERS })
      const [first] = places
      // aid for a family is in one member's name, but the partner asked about this one
      if (isPerson && first) found.push({ ...first, individu_id })
      else found.push(...places)
    }
  }
  return found
}

async function findHeld({ tx, luar }: Act, kode_kabkota: string, { individu_ids }: Whom): Promise<string[]> {
  if (!luar.includes('kementerian')) return []
  const { rows } = await homesSql(kode_kabkota, individu_ids).execute(tx)
  return rows.flatMap(({ keluarga_id, isHeld }) => (isHeld ? keluarga_id : []))
}

const MOST_MEMBERS = 100
const refuse = (message: string) => new Refused('rjct.search_criteria.invalid', message)

function readQuery(query: unknown): { type: string; value: string } {
  if (typeof query !== 'object' || query === null || !('type' in query) || !('value' in query))
    throw refuse('query needs type and value')
  const { type, value } = query
  if (typeof type !== 'string' || (typeof value !== 'string' && typeof value !== 'number'))
    throw refuse('type and value are texts')
  return { type: type.toUpperCase(), value: String(value) }
}

/** The person or family with an identifier, whether they have a place or not. Throws Refused. */
export async function findNamed(act: Act, mitra: Mitra, query: unknown): Promise<Asked[]> {
  const { type, value } = readQuery(query)
  if (type === PSEUDONYM) return findByPseudonym(act, mitra, value)
  const known = Object.hasOwn(TYPES, type) ? TYPES[type] : undefined
  if (!known) throw refuse(`unknown type: write ${PSEUDONYM}, NIK or KK`)
  if (!maySee(mitra, { kolom: known.kolom })) throw refuse(`${type}: outside of your permission`)
  if (known.kind === 'no_kk') {
    const cards = await findKeluargaOfCards(act, [value])
    return findFamilies(
      act,
      cards.map(({ keluarga_id }) => keluarga_id),
    )
  }
  const person = await findIndividuByNik(act, value)
  // the same statements for a NIK that nobody has: else the time would tell who is hidden
  if (!person) await findAkarBulk(act, [NOBODY])
  return findFamilyOf(act, person?.individu_id ?? NOBODY)
}

const NOBODY = '00000000-0000-0000-0000-000000000000'

async function findByPseudonym(act: Act, mitra: Mitra, value: string): Promise<Asked[]> {
  if (!Value.Check(Uuid, value)) throw refuse(`${PSEUDONYM}: this is none of our ids`)
  const individu_id = fromPseudonym(act.keystore, mitra, 'individu', value)
  const akar = await findAkar(act, individu_id)
  const people = await findFamilyOf(act, akar)
  if (people.length > 0) return people
  const keluarga_id = fromPseudonym(act.keystore, mitra, 'keluarga', value)
  const families = await findFamilies(act, [keluarga_id])
  return families.length > 0 ? families : findHeirs(act, mitra, keluarga_id)
}

/** Lists name families that are no more: the family of today of who received for it last. */
async function findHeirs(act: Act, { program }: Mitra, keluarga_id: string): Promise<Asked[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select b.individu_id from keluarga k
    join penetapan_kabkota p on p.kode_kabkota = k.kode_kabkota
    join (${listPlacesSql(ANY_REGENCY)}) b
      on b.holder_id = k.keluarga_id and b.kode_kabkota = k.kode_kabkota and b.periode = p.periode
    where k.keluarga_id = ${keluarga_id} and b.program = any (${program}::text[])
    order by b.periode desc limit 1`.execute(act.tx)
  const [last] = rows
  if (!last) return []
  const { individu_id } = last
  const akar = await findAkar(act, individu_id)
  return (await findFamilyOf(act, akar)).map((one) => ({ ...one, individu_id: null }))
}

/** A person with their family. Nothing for somebody who is protected or lives elsewhere: the database hides them. */
async function findFamilyOf(act: Act, individu_id: string): Promise<Asked[]> {
  // a record that was merged into this one may still say the family
  const { rows } = await sql<{ keluarga_id: string | null; kode_kabkota: string; hidup: boolean }>`
    select a.keluarga_id, i.kode_kabkota, i.status_hidup = 'hidup' as hidup from individu i
    left join individu m on m.kode_kabkota = i.kode_kabkota and (m.individu_id = i.individu_id or m.digabung_ke = i.individu_id)
    left join anggota_keluarga a on a.individu_id = m.individu_id and a.kode_kabkota = m.kode_kabkota and a.sampai is null
    where i.individu_id = ${individu_id}
    order by a.keluarga_id is null, m.individu_id <> i.individu_id limit 1`.execute(act.tx)
  const [place] = rows
  if (!place) return []
  const { keluarga_id, ...own } = place
  if (keluarga_id === null)
    return [{ ...own, individu_id, keluarga_ids: [individu_id], individu_ids: [individu_id] }]
  return (await findFamilies(act, [keluarga_id])).map((one) => ({
    ...{ ...one, ...own, individu_id },
    keluarga_ids: [...one.keluarga_ids, individu_id],
  }))
}

/** Families with their members of today. */
async function findFamilies({ tx }: Act, keluargaIds: readonly string[]): Promise<Asked[]> {
  const { rows } = await sql<Asked>`
    select null as individu_id, true as hidup, array[keluarga_id] || array_agg(individu_id) as keluarga_ids,
      array_agg(individu_id) as individu_ids, kode_kabkota
    from anggota_keluarga where keluarga_id = any (${keluargaIds}::uuid[]) and sampai is null
    group by keluarga_id, kode_kabkota`.execute(tx)
  return rows
}
