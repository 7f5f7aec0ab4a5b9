import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { hashLahirNama } from '../../../core/penduduk/birth-name-key.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga-store.ts'
import { BIT } from '../read/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor } from '../store/impor-store.ts'
import { findKnown, type Known } from '../store/known-store.ts'
import { ciriOf, findByName, findCiri, hasNik, isNamedLike } from '../store/match-rows.ts'
import { idRange, MOST_ROWS } from '../store/row-ids.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { isSamePerson } from '../store/same-person.ts'

export interface PeopleMatched {
  /** The person whom a record means. A record of somebody new is missing. No two records get the same person. */
  known: ReadonlyMap<RowToStore, string>
  /** Who has which of the records' NIKs. */
  holders: ReadonlyMap<string, Known>
}

/**
 * Finds the people of the register whom these records mean: whom the same row became earlier; by NIK and either name or birth date; else by name and birth date on
 * the same family card; else by name, village and what else is known (`isSamePerson`).
 */
export async function matchPeople(
  act: Act,
  list: readonly RowToStore[],
  { impor, earlier }: BatchContext,
): Promise<PeopleMatched> {
  const holders = await findKnown(
    act,
    list.filter(({ read }) => read.nik_well_formed).map(({ read }) => read.nik),
  )
  const known = new Map<RowToStore, string>()
  const taken = new Set<string>()
  const take = (simpan: RowToStore, individu_id: string) => {
    if (taken.has(individu_id)) return false
    taken.add(individu_id)
    known.set(simpan, individu_id)
    return true
  }
  for (const simpan of list) {
    const before = earlier.get(simpan)
    if (before) take(simpan, before.individu_id)
  }
  for (const simpan of list) {
    const holder = known.has(simpan) ? undefined : holders.get(simpan.read.nik)
    if (holder && isMeant(simpan, holder)) take(simpan, holder.individu_id)
  }
  const unknown = list.filter((simpan) => !known.has(simpan))
  const relatives = await findRelatives(act, unknown)
  for (const simpan of unknown) {
    const same = relatives.get(cardKey(simpan) ?? '') ?? []
    same.some(({ individu_id, punya_nik }) => !(punya_nik && hasNik(simpan)) && take(simpan, individu_id))
  }
  const rest = unknown.filter((simpan) => !known.has(simpan))
  const namesakes = await findNamesakes(act, rest, impor)
  const ciri = await findCiri(act, [...new Set([...namesakes.values()].flat())])
  for (const simpan of rest) {
    const said = ciriOf(simpan.fakta, simpan.read.no_kk)
    namesakes.get(simpan)?.some((id) => {
      const stored = ciri.get(id)
      // with a full date, a namesake who was born on another day is somebody else
      const isDated = said.tanggal_lahir !== null && simpan.fakta.presisi_tanggal === 'hari'
      const isOther = isDated && (stored?.tanggal_lahir ?? said.tanggal_lahir) !== said.tanggal_lahir
      return stored !== undefined && !isOther && isSamePerson(stored, said) && take(simpan, id)
    })
  }
  return { known, holders }
}

/**
 * Splits records into the first one about each person, and those that repeat somebody: the same NIK and name; or the same name
 * and birth date on one card, unless both have a NIK.
 */
export function splitRepeated(list: readonly RowToStore[]): { first: RowToStore[]; repeated: RowToStore[] } {
  const seen = new Set<string>()
  const [first, repeated]: [RowToStore[], RowToStore[]] = [[], []]
  for (const simpan of list) {
    const { read, fakta } = simpan
    const [nik, card] = [hasNik(simpan), cardKey(simpan)]
    const { nama_lengkap } = fakta
    const person = read.nik_well_formed
      ? `${read.nik}/${nik ? strictNama(nama_lengkap) : nama_lengkap}`
      : null
    const isSeen =
      (person !== null && seen.has(person)) ||
      (card !== null && (seen.has(`${card}/tanpa_nik`) || (!nik && seen.has(card))))
    if (isSeen) repeated.push(simpan)
    else first.push(simpan)
    for (const key of [person, card, card !== null && !nik ? `${card}/tanpa_nik` : null])
      if (key !== null) seen.add(key)
  }
  return { first, repeated }
}

/** A sealed person has no name that could be compared: the NIK alone decides. */
function isMeant(simpan: RowToStore, holder: Known): boolean {
  if (holder.kode_kabkota !== simpan.kode_desa.slice(0, 4)) return false
  const { tanggal_lahir } = simpan.fakta
  const isBornAlike = tanggal_lahir !== null && tanggal_lahir === holder.tanggal_lahir
  // a name without letters has no strict form
  const isNamed = isNamedLike(simpan, holder) || holder.nama_lengkap === simpan.fakta.nama_lengkap
  return isNamed || isBornAlike || holder.nama_lengkap === null
}

/** What makes a record a certain member of a family card; null when its name or birth date can't say it. */
function cardKey({ read, fakta, mask, kode_desa }: RowToStore): string | null {
  const { nama_lengkap, tanggal_lahir } = fakta
  if (!read.no_kk_well_formed || mask & BIT.A13 || tanggal_lahir === null) return null
  return `${kode_desa.slice(0, 4)}/${read.no_kk}/${strictNama(nama_lengkap)}/${tanggal_lahir}`
}

interface Relative {
  individu_id: string
  nama_lengkap: string
  tanggal_lahir: string | null
  punya_nik: boolean
}

/** The people who are already on the records' family cards, by `cardKey`. */
async function findRelatives(
  act: Act,
  list: readonly RowToStore[],
): Promise<ReadonlyMap<string, readonly Relative[]>> {
  const cards = await findKeluargaOfCards(act, [
    ...new Set(list.flatMap(({ read }) => (read.no_kk_well_formed ? read.no_kk : []))),
  ])
  if (cards.length === 0) return new Map()
  const cardOf = new Map(cards.map((one) => [one.keluarga_id, `${one.kode_kabkota}/${one.no_kk}`]))
  const { rows: members } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga
    where keluarga_id = any (${[...cardOf.keys()]}::uuid[]) and sampai is null`.execute(act.tx)
  const { rows } = await sql<Relative>`
    select individu_id, nama_lengkap, tanggal_lahir, nik_bi is not null as punya_nik from individu
    where individu_id = any (${members.map((one) => one.individu_id)}::uuid[]) and digabung is null
      and nama_lengkap is not null`.execute(act.tx)
  const familyOf = new Map(members.map((one) => [one.individu_id, one.keluarga_id]))
  return Map.groupBy(rows, ({ individu_id, nama_lengkap, tanggal_lahir }) => {
    const card = cardOf.get(familyOf.get(individu_id) ?? '')
    return `${card}/${strictNama(nama_lengkap)}/${tanggal_lahir}`
  })
}

/** People of the same village with the same name, or a name that sounds alike and the same birth date; not of this file. */
async function findNamesakes(
  act: Act,
  list: readonly RowToStore[],
  impor: Impor,
): Promise<ReadonlyMap<RowToStore, string[]>> {
  const found = new Map(await findBornAlike(act, list, impor))
  // without a NIK, the record that lacks the date may also be the stored one
  const undated = list.filter(
    ({ fakta, read }) =>
      fakta.tanggal_lahir === null || fakta.presisi_tanggal !== 'hari' || !read.nik_well_formed,
  )
  // village by village: with all names in all villages at once, every pair would be looked up
  for (const own of Map.groupBy(undated, ({ kode_desa }) => kode_desa).values())
    for (const [simpan, ids] of await findByName(act, own, impor))
      found.set(simpan, [...(found.get(simpan) ?? []), ...ids])
  return found
}

/** People with the same birth date and a name that sounds alike in the same village, not of this file. */
async function findBornAlike(
  act: Act,
  list: readonly RowToStore[],
  { sidik_bi }: Impor,
): Promise<ReadonlyMap<RowToStore, string[]>> {
  const keyed = list.flatMap((simpan) => {
    const nama_norm = normalizeNama(simpan.fakta.nama_lengkap).norm
    const key = hashLahirNama(act.keystore, { ...simpan.fakta, nama_norm })
    return key ? [{ simpan, key }] : []
  })
  const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
  const { rows } = await sql<{ individu_id: string; kode_desa: string; key: string }>`
    select individu_id, kode_desa, encode(lahir_nama_bi, 'hex') as key from individu
    where lahir_nama_bi = any (${keyed.map(({ key }) => key)}::bytea[])
      and digabung is null and not individu_id between ${from} and ${to}`.execute(act.tx)
  const found = Map.groupBy(rows, ({ key, kode_desa }) => `${key}/${kode_desa}`)
  return new Map(
    keyed.map(({ simpan, key }) => {
      const same = found.get(`${key.toString('hex')}/${simpan.kode_desa}`) ?? []
      return [simpan, same.map((row) => row.individu_id)]
    }),
  )
}
