import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { lastPayeeBirth } from '../../core/penduduk/penerima.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { findEmergencies } from './emergency-store.ts'
import { type Emergency, URGENT_NEEDS } from './emergency.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { findByNikBulk } from '../../core/penduduk/nik-store.ts'

/** Somebody on an event's list, under the record that their others point to. */
export interface Evacuee {
  individu_id: string
  /** Their proposals, the first listing first. `individu_id` there is the record that was listed. */
  listings: { perkara_id: string; individu_id: string }[]
  fakta: IndividuVersi
  keluarga_id: string | null
  isSealed: boolean
  /** The register says so. She stays on the list, because that record or her NIK may be wrong. */
  isDead: boolean
}

/** People who were listed together. The sealed among them are a family of their own. */
export interface EventFamily {
  /** Who signs for it comes first: the first living adult that was listed. */
  members: [Evacuee, ...Evacuee[]]
  listedAt: Date
  /** An earlier family that it may be, or be part of. */
  twin: EventFamily | null
}

interface ListedRow {
  perkara_id: string
  kepala_id: string
  individu_id: string
  keluarga_id: string | null
  created_at: Date
}

/** Ages that were guessed differ. */
export const GUESSED_YEARS_APART = 3

/**
 * The people of an event whom this session sees, each once, in the order of their listing. Writes no audit entry.
 * A withdrawn proposal takes its person off the list, unless her death has closed it.
 */
export async function readEventFamilies(
  act: Act,
  kejadian_id: string,
  kode_kabkota: string,
): Promise<EventFamily[]> {
  const { rows } = await sql<ListedRow>`
    select o.perkara_id, coalesce(o.kepala_id, p.keluarga_id, o.perkara_id) as kepala_id, p.individu_id, p.keluarga_id, p.created_at
    from kejadian_orang o join perkara p on p.perkara_id = o.perkara_id and p.kode_kabkota = o.kode_kabkota
    where o.kejadian_id = ${kejadian_id} and o.kode_kabkota = ${kode_kabkota} and (p.status <> 'ditarik' or exists (
      select from peristiwa e where e.kode_kabkota = ${kode_kabkota} and e.kode_kabkota = p.kode_kabkota
        and e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.tindakan = 'closeDeceased'))
    order by p.created_at, 2, o.perkara_id is distinct from o.kepala_id, o.perkara_id`.execute(act.tx)
  const roots = await findRoots(
    act,
    kode_kabkota,
    rows.map((row) => row.individu_id),
  )
  const rootOf = ({ individu_id }: ListedRow): string => roots.get(individu_id) ?? individu_id
  const people = await readEvacuees(act, kode_kabkota, Map.groupBy(rows, rootOf))
  const families: EventFamily[] = []
  const placed = new Map<string, EventFamily>()
  const partOf = (row: ListedRow): string => `${row.kepala_id} ${people.get(rootOf(row))?.isSealed}`
  for (const own of Map.groupBy(rows, partOf).values()) {
    const named = [...new Set(own.flatMap((row) => people.get(rootOf(row)) ?? []))]
    const fresh = named.filter(({ individu_id }) => !placed.has(individu_id))
    const [payee, ...others] = fresh.toSorted(
      (a, b) => Number(a.isDead) - Number(b.isDead) || Number(isChild(act, a)) - Number(isChild(act, b)),
    )
    if (!payee || !own[0]) continue
    const twin = named.map(({ individu_id }) => placed.get(individu_id)).find(Boolean) ?? null
    const family: EventFamily = { members: [payee, ...others], listedAt: own[0].created_at, twin }
    for (const { individu_id } of fresh) placed.set(individu_id, family)
    families.push(family)
  }
  noteTwins(families)
  return families
}

/** Aid is only for them. */
export function listLiving({ members }: EventFamily): Evacuee[] {
  return members.filter(({ isDead }) => !isDead)
}

/**
 * The record that each of these stands for. A form with a sealed person's NIK makes an open record of her. Where it has her name
 * too, it counts as hers before a verifier has compared the two: else a shelter's sheet would name her.
 */
async function findRoots(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, string>> {
  const merged = await findAkarBulk(act, ids)
  const listed = await findFaktaBulk(act, [...new Set(ids.map((id) => merged.get(id) ?? id))])
  const owners = await findByNikBulk(
    act,
    [...listed.values()].flatMap(({ nik }) => nik ?? []),
  )
  const { rows } = await sql<{ individu_id: string }>`select individu_id from individu
    where individu_id = any (${[...owners.values()].map((one) => one.individu_id)}::uuid[])
      and kode_kabkota = ${kode_kabkota} and protection_level <> 'biasa'`.execute(act.tx)
  const sealed = await findFaktaBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const wordsOf = (one?: IndividuVersi): string[] =>
    one ? normalizeNama(one.nama_lengkap).norm.split(' ') : []
  return new Map(
    ids.map((id) => {
      const root = merged.get(id) ?? id
      const own = listed.get(root)
      const owner = sealed.get(owners.get(own?.nik ?? '')?.individu_id ?? '')
      return [
        id,
        owner && wordsOf(own).some((word) => wordsOf(owner).includes(word)) ? owner.individu_id : root,
      ]
    }),
  )
}

/** Who has been listed since then for a disaster that has not ended, with its name. */
export async function findRecentListings(
  act: Act,
  kode_kabkota: string,
  since: Date,
): Promise<{ perkara_id: string; kejadian_id: string; nama: string }[]> {
  const { rows } = await sql<{ perkara_id: string; kejadian_id: string; nama: string }>`
    select o.perkara_id, o.kejadian_id, k.nama from kejadian k
    join kejadian_orang o on o.kejadian_id = k.perkara_id and o.kode_kabkota = k.kode_kabkota
    join perkara p on p.perkara_id = o.perkara_id and p.kode_kabkota = o.kode_kabkota
    where k.kode_kabkota = ${kode_kabkota} and k.jenis_kejadian = 'bencana' and k.berlaku_sampai >= ${todayOf(act)}::date
      and p.created_at > ${since} order by o.kejadian_id`.execute(act.tx)
  return rows
}

async function readEvacuees(
  act: Act,
  kode_kabkota: string,
  listed: ReadonlyMap<string, ListedRow[]>,
): Promise<Map<string, Evacuee>> {
  const { rows } = await sql<Pick<Evacuee, 'individu_id' | 'isSealed' | 'isDead'>>`
    select individu_id, protection_level <> 'biasa' as "isSealed", status_hidup = 'meninggal' as "isDead" from individu
    where individu_id = any (${[...listed.keys()]}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and dihapus_pada is null`.execute(act.tx)
  const facts = await findFaktaBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  return new Map(
    rows.flatMap(({ individu_id, ...marks }) => {
      const [fakta, listings = []] = [facts.get(individu_id), listed.get(individu_id)]
      const keluarga_id = listings[0]?.keluarga_id ?? null
      return fakta ? [[individu_id, { individu_id, listings, fakta, keluarga_id, ...marks }] as const] : []
    }),
  )
}

function isChild({ now }: Act, { fakta }: Evacuee): boolean {
  return fakta.tanggal_lahir !== null && fakta.tanggal_lahir > lastPayeeBirth(periodeOf(now))
}

/** One stored family, NIK or payee in two families shows a twin, and so do the names of half of the smaller one. */
function noteTwins(families: readonly EventFamily[]): void {
  const seen = new Map<string, { family: EventFamily; person: Evacuee }[]>()
  for (const family of families) {
    const members = listLiving(family)
    const { isSealed } = family.members[0]
    // who is sealed apart from her family gets aid of her own
    const sure = members.flatMap((one) =>
      listSureKeys(one).flatMap((key) =>
        (seen.get(key) ?? []).filter(
          ({ person }) => !key.startsWith('keluarga') || person.isSealed === isSealed,
        ),
      ),
    )
    const alike = members.flatMap((one, n) =>
      (seen.get(nameKeyOf(one)) ?? []).flatMap((other) =>
        mayBeSame(one, other.person)
          ? { ...other, arePayees: n === 0 && other.family.members[0] === other.person }
          : [],
      ),
    )
    const namesakes = alike.filter(({ family: other, arePayees }) => {
      const shared = alike.filter((one) => one.family === other).length
      return arePayees || shared * 2 >= Math.min(members.length, listLiving(other).length)
    })
    const twins = [...sure, ...namesakes].map((one) => one.family)
    // a sealed twin comes first, because only the head may decide about it
    family.twin = twins.find((one) => one.members[0].isSealed) ?? family.twin ?? twins[0] ?? null
    for (const person of members)
      for (const key of [...listSureKeys(person), nameKeyOf(person)])
        seen.set(key, [...(seen.get(key) ?? []), { family, person }])
  }
}

function listSureKeys({ keluarga_id, fakta: { nik } }: Evacuee): string[] {
  return [...(keluarga_id ? [`keluarga ${keluarga_id}`] : []), ...(nik ? [`nik ${nik}`] : [])]
}

function nameKeyOf({ fakta }: Evacuee): string {
  return `${fakta.kode_desa} ${normalizeNama(fakta.nama_lengkap).norm}`
}

function mayBeSame({ fakta: one }: Evacuee, { fakta: other }: Evacuee): boolean {
  if (one.nik && other.nik) return one.nik === other.nik
  if (!one.tanggal_lahir || !other.tanggal_lahir) return true
  return (
    Math.abs(Number.parseInt(one.tanggal_lahir, 10) - Number.parseInt(other.tanggal_lahir, 10)) <=
    GUESSED_YEARS_APART
  )
}

/** What the listings of these people say, by person. A later listing adds needs, and has the newer place. */
export async function readEmergencies(act: Act, people: readonly Evacuee[]): Promise<Map<string, Emergency>> {
  const notes = await findEmergencies(
    act,
    people.flatMap(({ listings }) => listings),
  )
  return new Map(
    people.map(({ individu_id, listings }) => {
      const own = listings.flatMap(({ perkara_id }) => notes.get(perkara_id) ?? [])
      const mendesak = URGENT_NEEDS.filter((need) => own.some((one) => one.mendesak?.includes(need)))
      const tempat = own.findLast((one) => one.tempat)?.tempat
      return [individu_id, { tempat, kerusakan: own.findLast((one) => one.kerusakan)?.kerusakan, mendesak }]
    }),
  )
}
