import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { Nama } from '../../../core/kepesertaan/keputusan.ts'
import { findEmergencies } from '../../../intake/kejadian/emergency-store.ts'
import type { EventFamily } from '../../../intake/kejadian/event-families.ts'
import { readEventFamilies } from '../../../intake/kejadian/event-families.ts'
import { looseKey } from '../../../core/penduduk/cells/cell.ts'

/** A row of `kejadian_bantuan`. */
export interface EventGrant {
  perkara_id: string
  anggaran_id: string
  pembagian: number
  nama_id: string
}

export interface AidedFamily extends EventFamily {
  /** Those of any of its members, who may have been listed twice. */
  grants: EventGrant[]
}

/** An event's families with their aid, the sealed ones too. Only those that `isShownFamily` may reach the answer. */
export function readAidedFamilies(
  act: Act,
  kejadian_id: string,
  kode_kabkota: string,
): Promise<AidedFamily[]> {
  return withScope(act, SCOPE.decrees, async () => {
    const families = await readEventFamilies(act, kejadian_id, kode_kabkota)
    const listed = families.flatMap(({ members }) => members.flatMap((one) => one.listings))
    const rows = await findEventGrants(act, kode_kabkota, listed)
    const byListing = Map.groupBy(rows, ({ perkara_id }) => perkara_id)
    return families.map((family) => {
      const listings = family.members.flatMap((one) => one.listings)
      const grants = listings.flatMap(({ perkara_id }) => byListing.get(perkara_id) ?? [])
      return { ...family, grants: [...new Map(grants.map((one) => [one.nama_id, one])).values()] }
    })
  })
}

/** The emergency aid of these listings. Only `SCOPE.decrees` reads it. */
export async function findEventGrants(
  act: Act,
  kode_kabkota: string,
  listings: readonly { perkara_id: string }[],
): Promise<EventGrant[]> {
  const { rows } = await sql<EventGrant>`
    select perkara_id, anggaran_id, pembagian, nama_id from kejadian_bantuan
    where perkara_id = any (${listings.map((one) => one.perkara_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  return rows
}

/** Sealed people get their aid through the head's own list. A family that may be one of them is his to read too. */
export function isShownFamily({ actor }: Act, { members, twin }: EventFamily): boolean {
  return actor.peran === 'kepala_opd' || !(members[0].isSealed || twin?.members[0].isSealed)
}

/** Every member gets a row, so that the aid still counts when the payee dies, is sealed or is taken off the list. */
export async function insertEventGrants(
  act: Act,
  { anggaran_id, kode_kabkota }: Anggaran,
  pembagian: number,
  granted: readonly { family: EventFamily; nama_id: string }[],
): Promise<void> {
  const rows = granted.flatMap(({ family, nama_id }) =>
    family.members.flatMap(({ listings: [first] }) =>
      first ? { perkara_id: first.perkara_id, anggaran_id, pembagian, nama_id, kode_kabkota } : [],
    ),
  )
  await withScope(act, SCOPE.decrees, () => insertRows(act.tx, 'kejadian_bantuan', rows))
}

/** Where the payees of these rows of a decree stay, by row. Only emergency aid has an entry, which is '' for an unknown place. */
export async function findShelters(
  act: Act,
  { anggaran_id, kode_kabkota }: Anggaran,
  names: readonly Nama[],
): Promise<Map<string, string>> {
  if (names.length === 0) return new Map()
  const query = sql<{ nama_id: string; perkara_id: string; individu_id: string }>`
    select b.nama_id, b.perkara_id, p.individu_id from kejadian_bantuan b
    join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.anggaran_id = ${anggaran_id} and b.kode_kabkota = ${kode_kabkota}
      and b.nama_id = any (${names.map((one) => one.nama_id)}::uuid[]) order by b.perkara_id`
  const { rows } = await withScope(act, SCOPE.decrees, () => query.execute(act.tx))
  const notes = await findEmergencies(act, rows)
  // one shelter is spelt in several ways
  const spellings = new Map([...notes.values()].map(({ tempat = '' }) => [looseKey(tempat), tempat]))
  return new Map(
    [...Map.groupBy(rows, ({ nama_id }) => nama_id)].map(([nama_id, own]) => [
      nama_id,
      own
        .map(({ perkara_id }) => spellings.get(looseKey(notes.get(perkara_id)?.tempat ?? '')))
        .find(Boolean) ?? '',
    ]),
  )
}

/** Which families a batch is for. */
export interface AidBatch {
  anggaran_id: string
  pembagian_ke?: number
  beri_juga?: readonly string[]
  terdata_sampai: string
}

export function isDueForAid(
  { grants, twin, members: [payee], listedAt }: AidedFamily,
  batch: AidBatch,
): boolean {
  const { anggaran_id, pembagian_ke = 1, beri_juga = [], terdata_sampai } = batch
  if (payee.isDead) return false
  if (grants.some((one) => one.anggaran_id === anggaran_id && one.pembagian === pembagian_ke)) return false
  // two officers who have given it aid before have settled the doubt
  const isSettled =
    !twin || grants.length > 0 || payee.listings.some((one) => beri_juga.includes(one.perkara_id))
  return isSettled && listedAt <= new Date(terdata_sampai)
}
