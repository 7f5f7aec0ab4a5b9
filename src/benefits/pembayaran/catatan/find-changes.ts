import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { findPenerima } from '../../../core/penduduk/penerima.ts'
import type { Catatan } from './catatan-store.ts'
import { isListableSql } from '../../../core/penduduk/awaited.ts'

/** A line of a list: who is paid, and for which family; null for a person's own aid. */
export interface Place {
  program: string
  individu_id: string
  keluarga_id: string | null
  kode_desa: string
}

/** What confirming some notes does to the lists. */
export interface Changes {
  added: Place[]
  removed: Place[]
  /** Lines that end, of people whose family of today has one of its own. They lose no aid, so they get no letter. */
  joined: Place[]
  /** The family stays, and somebody else is paid for it. */
  replaced: { before: Place; after: Place }[]
}

/** A person's or a family's aid: one of the two is null. */
export interface Holder {
  individu_id: string | null
  keluarga_id: string | null
}

const AT_ONCE = 5_000

/** Compares the lists of one regency as they are with what they would be after these notes. */
export async function findChanges(
  act: Act,
  kode_kabkota: string,
  notes: readonly Catatan[],
): Promise<Changes> {
  const assumed = notes.map(({ catatan_id }) => catatan_id)
  const holders = await findHolders(act, kode_kabkota, notes)
  const changes: Changes = { added: [], removed: [], joined: [], replaced: [] }
  for (let at = 0; at < holders.length; at += AT_ONCE) {
    const some = holders.slice(at, at + AT_ONCE)
    const before = await findPlaces(act, kode_kabkota, some, [])
    const after = await findPlaces(act, kode_kabkota, some, assumed)
    for (const [key, place] of after) {
      const old = before.get(key)
      if (!old) changes.added.push(place)
      else if (old.individu_id !== place.individu_id) changes.replaced.push({ before: old, after: place })
    }
    for (const [key, place] of before) if (!after.has(key)) changes.removed.push(place)
  }
  const { added, removed, replaced } = withoutCarried(changes)
  const covered = await findCovered(act, kode_kabkota, removed, assumed)
  const joined = removed.filter((place) => covered.has(place))
  return { added, removed: removed.filter((place) => !covered.has(place)), joined, replaced }
}

async function findHolders(
  { tx, luar }: Act,
  kode_kabkota: string,
  notes: readonly Catatan[],
): Promise<Holder[]> {
  const { rows } = await sql<Holder>`
    select distinct individu_id, keluarga_id from kepesertaan
    where kode_kabkota = ${kode_kabkota} and catatan_id = any (${notes.map((note) => note.catatan_id)}::uuid[])
    union
    select null::uuid, unnest(array_remove(array[keluarga_id, tujuan_id], null)) from ubahan
    where kode_kabkota = ${kode_kabkota} and catatan_id = any (${luar.includes('kementerian') ? notes.map((note) => note.catatan_id) : []}::uuid[])
    order by 1, 2`.execute(tx)
  const families = notes.flatMap(({ keluarga_id }) => (keluarga_id ? { keluarga_id, individu_id: null } : []))
  const back = await findReturning({ tx }, kode_kabkota, notes)
  return [...new Map([...rows, ...families, ...back].map((one) => [idOf(one), one])).values()]
}

/** Those whose death or merge was undone, and their families. */
async function findReturning(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  notes: readonly Catatan[],
): Promise<Holder[]> {
  const ids = notes.flatMap(
    ({ jenis, individu_id }) => ((jenis === 'hidup' || jenis === 'pisah') && individu_id) || [],
  )
  if (ids.length === 0) return []
  const { rows } = await sql<Holder>`
    select null as individu_id, keluarga_id from anggota_keluarga
    where individu_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(
    tx,
  )
  return [...rows, ...ids.map((individu_id) => ({ individu_id, keluarga_id: null }))]
}

export function idOf({ individu_id, keluarga_id }: Holder): string {
  return keluarga_id ?? individu_id ?? ''
}

/** By programme and holder. A decided line follows no note, so it is left out. */
async function findPlaces(
  act: Act,
  kode_kabkota: string,
  holders: readonly Holder[],
  assumed: readonly string[],
): Promise<Map<string, Place>> {
  const individuIds = holders.flatMap(({ individu_id }) => individu_id ?? [])
  const keluargaIds = holders.flatMap(({ keluarga_id }) => keluarga_id ?? [])
  const words = await findReceives(act, { kode_kabkota, individuIds, keluargaIds, assumed })
  const receiving = words.filter(({ status, periode }) => status === 'ikut' && periode === null)
  const paid = await findPaid(act, kode_kabkota, receiving, assumed)
  return new Map(
    receiving.flatMap((word) => {
      const { program, keluarga_id } = word
      const one = paid.get(idOf(word))
      if (!one) return []
      const place = { program, keluarga_id, individu_id: one.individu_id, kode_desa: one.kode_desa }
      return [[`${program} ${idOf(word)}`, place]]
    }),
  )
}

type Paid = Pick<Place, 'individu_id' | 'kode_desa'>

/** The living person who is paid for each holder, by the holder's id. */
export async function findPaid(
  act: Act,
  kode_kabkota: string,
  holders: readonly Holder[],
  assumed: readonly string[] = [],
): Promise<Map<string, Paid>> {
  const families = holders.flatMap(({ keluarga_id }) => keluarga_id ?? [])
  const paid = new Map<string, Paid>(await findPenerima(act, families, assumed))
  const { rows } = await sql<Paid>`
    select individu_id, kode_desa from individu i
    where individu_id = any (${holders.flatMap(({ individu_id }) => individu_id ?? [])}::uuid[])
      and kode_kabkota = ${kode_kabkota} and ${isListableSql('i', { assumed })}
      and dihapus_pada is null`.execute(act.tx)
  for (const row of rows) paid.set(row.individu_id, row)
  return paid
}

/** Whose aid only goes from one family's record to another's neither gets nor loses it. */
function withoutCarried({ added, removed, replaced }: Changes): Omit<Changes, 'joined'> {
  const keyOf = ({ program, individu_id }: Place) => `${program} ${individu_id}`
  const carried = new Set(added.map(keyOf)).intersection(new Set(removed.map(keyOf)))
  const isChange = (place: Place) => !carried.has(keyOf(place))
  return { added: added.filter(isChange), removed: removed.filter(isChange), replaced }
}

/** Those of these lines whose person is now in a family that will receive the same programme. */
async function findCovered(
  act: Act,
  kode_kabkota: string,
  places: readonly Place[],
  assumed: readonly string[],
): Promise<Set<Place>> {
  if (places.length === 0) return new Set()
  const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga
    where individu_id = any (${places.map((one) => one.individu_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and sampai is null`.execute(act.tx)
  const familyOf = new Map(rows.map((row) => [row.individu_id, row.keluarga_id]))
  const words = await findReceives(act, { kode_kabkota, keluargaIds: [...familyOf.values()], assumed })
  const receiving = new Set(
    words.flatMap((one) => (one.status === 'ikut' ? `${one.program} ${one.keluarga_id}` : [])),
  )
  return new Set(
    places.filter(({ program, individu_id }) => receiving.has(`${program} ${familyOf.get(individu_id)}`)),
  )
}
