import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { INSIDE } from '../../../platform/db/protection.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatTicks } from '../../../core/penduduk/akomodasi/instructions.ts'
import { SUCCESSION } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { findListed } from '../../../core/penduduk/list-individu.ts'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import type { Task } from '../../../administration/tugas/inbox.ts'

/** A family without its sealed members, and the member after whom it is called. */
interface Family {
  keluarga_id: string
  individu_id: string
  kode_desa: string
  jumlah: number
}

export interface Names {
  people: ReadonlyMap<string, string>
  families: ReadonlyMap<string, Family & { nama: string }>
}

/** The names in these rows, for an officer who may look people up. Somebody who lives alone is not called a family. */
export async function findNames(act: Act, tasks: readonly Task[]): Promise<Names> {
  if (tasks.length === 0 || !PERAN_CARI.includes(act.actor.peran))
    return { people: new Map(), families: new Map() }
  const found = await findFamilies(
    act,
    tasks.flatMap(([first]) => first.keluarga_id ?? []),
  )
  const ofPeople = new Set(
    tasks.flatMap(([first]) => (first.perkara || first.individu_id ? first.keluarga_id : [])),
  )
  const families = found.filter(({ keluarga_id, jumlah }) => jumlah > 1 || !ofPeople.has(keluarga_id))
  const ids = new Set([...tasks.flat(), ...families].flatMap(({ individu_id }) => individu_id ?? []))
  const listed = await findListed(
    act,
    [...ids].map((individu_id) => ({ individu_id, perkara_id: null })),
    'diperiksa',
  )
  const people = new Map([...listed].map(([id, { nama_lengkap }]) => [id, nama_lengkap]))
  return {
    people,
    families: new Map(
      families.map((one) => [one.keluarga_id, { ...one, nama: people.get(one.individu_id) ?? '' }]),
    ),
  }
}

async function findFamilies({ tx }: Act, keluargaIds: readonly string[]): Promise<Family[]> {
  if (keluargaIds.length === 0) return []
  const { rows } = await sql<Family>`
    select a.keluarga_id, (array_agg(a.individu_id order by ${SUCCESSION}))[1] as individu_id,
      min(i.kode_desa) as kode_desa, count(*)::int as jumlah
    from anggota_keluarga a join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${keluargaIds}::uuid[]) and a.sampai is null and i.protection_level = 'biasa'
      and ${inRegency(tx, 'a')}
    group by a.keluarga_id, a.kode_kabkota`.execute(tx)
  return rows
}

/**
 * For each row, how its people are to be met. A list can be read over a shoulder, so "see me alone", her note and her
 * supporter's name stand only on her own pages.
 */
export async function findInstructions(
  act: Act,
  rows: readonly { people: readonly string[]; cases: readonly string[] }[],
): Promise<string[][]> {
  if (!INSIDE.includes(act.actor.peran)) return []
  const personOf = await findPeopleOfCases(
    act,
    rows.flatMap(({ cases }) => cases),
  )
  const asked = [...personOf.values(), ...rows.flatMap(({ people }) => people)]
  if (asked.length === 0) return []
  const found = await findNeeds(act, asked)
  return rows.map(({ people, cases }) => {
    const met = [...people, ...cases.flatMap((id) => personOf.get(id) ?? [])]
    const needs = [...new Set(met.flatMap((id) => found.of(id, cases).needs))]
    const notes = met.map((id) => found.of(id, cases).note).join(' ')
    return formatTicks(
      needs.filter((need) => need !== 'sendirian'),
      notes,
    )
  })
}

async function findPeopleOfCases({ tx }: Act, cases: readonly string[]): Promise<Map<string, string>> {
  if (cases.length === 0) return new Map()
  const { rows } = await sql<{ perkara_id: string; individu_id: string }>`
    select perkara_id, individu_id from perkara
    where perkara_id = any (${cases}::uuid[]) and individu_id is not null and ${inRegency(tx)}`.execute(tx)
  return new Map(rows.map((row) => [row.perkara_id, row.individu_id]))
}
