import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { arrayOf } from '../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findByNikBulk, indexNik } from '../../../core/penduduk/nik-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import type { PaymentRow } from '../laporan/payment-row.ts'
import { isAcuan, readAcuan } from '../receivers.ts'
import { listRowMonths } from '../list/row-months.ts'
import { type Cut, findMonthsLines, type Terms } from '../../../core/kepesertaan/hak/entries.ts'

/** Whom a row is about. A reference to a family names no person. */
export interface Recipient {
  individu_id: string | null
  /** Null for a sealed person. */
  nama_lengkap: string | null
  /** The families of the person, the latest first. */
  families: readonly { keluarga_id: string; dari: string; sampai: string | null }[]
  kode_kabkota: string
  isSealed: boolean
}

/** Whose aid it is: one of them is null. */
export interface Whose {
  individu_id: string | null
  keluarga_id: string | null
}

/** The family on that day: who has married since was paid for the family of then. */
export function familyOn({ families }: Recipient, tanggal: string): string | null {
  const then = families.find(({ dari, sampai }) => dari <= tanggal && (sampai === null || tanggal < sampai))
  return (then ?? families[0])?.keluarga_id ?? null
}

/** Puts a payee into the family under which a list pays her for a row's month, wherever she lives on the day of payment. */
export async function findListedHomes(
  act: Act,
  rows: readonly PaymentRow[],
  recipients: ReadonlyMap<string, readonly Recipient[]>,
): Promise<(one: Recipient, row: PaymentRow) => Recipient> {
  const spanOf = ({ program, periode, jumlah_bulan }: PaymentRow): string =>
    `${program} ${periode} ${jumlah_bulan}`
  const homes = new Map<string, string>()
  for (const [span, own] of Map.groupBy(rows, spanOf)) {
    const [row] = own
    if (!row) continue
    const named = [...new Set(own.map(({ nik }) => nik))].flatMap((nik) => recipients.get(nik) ?? [])
    for (const [kode_kabkota, people] of Map.groupBy(named, (one) => one.kode_kabkota)) {
      let ids = await findListedElsewhere(act, kode_kabkota, people)
      for (const periode of listRowMonths(row)) {
        if (ids.length === 0) break
        const lines = await findPayeesLines(act, { kode_kabkota, program: row.program, periode }, ids)
        const asked = new Set(ids)
        for (const { individu_id, keluarga_id } of lines)
          if (asked.has(individu_id) && keluarga_id !== individu_id)
            homes.set(`${individu_id} ${span}`, keluarga_id)
        const listed = new Set(lines.map(({ individu_id }) => individu_id))
        ids = ids.filter((id) => !listed.has(id))
      }
    }
  }
  return (one, row) => {
    const keluarga_id = homes.size > 0 && homes.get(`${one.individu_id} ${spanOf(row)}`)
    return keluarga_id
      ? { ...one, families: [{ keluarga_id, dari: '', sampai: null }, ...one.families] }
      : one
  }
}

/** The ids of those whom any list or arrear names under a family that is not their only one. They are few. */
async function findListedElsewhere(
  { tx }: Act,
  kode_kabkota: string,
  people: readonly Recipient[],
): Promise<string[]> {
  const homes = new Map<string, string | null>()
  for (const { individu_id, families } of people) {
    const [home, other] = families
    if (individu_id) homes.set(individu_id, home?.sampai === null && !other ? home.keluarga_id : null)
  }
  const ids = uuidArray(homes.keys())
  const { rows } = await sql<Pick<Terms, 'individu_id' | 'keluarga_id'>>`
    select individu_id, keluarga_id from ${byIdsSql('hak', 'individu_id', ids, kode_kabkota)} h
    union select individu_id, keluarga_id from susulan_keluar
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${ids})`.execute(tx)
  const elsewhere = rows.filter(({ individu_id, keluarga_id }) => homes.get(individu_id) !== keluarga_id)
  return [...new Set(elsewhere.map(({ individu_id }) => individu_id))]
}

/** The lines of a month's list and of its arrears that name these payees, the latest last. */
async function findPayeesLines(
  act: Act,
  cut: Cut,
  ids: readonly string[],
): Promise<Pick<Terms, 'individu_id' | 'keluarga_id'>[]> {
  const { rows: arrears } = await sql<Pick<Terms, 'individu_id' | 'keluarga_id'>>`
    select k.individu_id, k.keluarga_id from susulan_keluar k
    join susulan s on s.susulan_id = k.susulan_id and s.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${cut.kode_kabkota} and k.individu_id = any (${ids}::uuid[])
      and s.program = ${cut.program} and s.periode = ${cut.periode} order by k.waktu`.execute(act.tx)
  return [...(await findMonthsLines(act, cut, ids)), ...arrears]
}

/** The person, or their family; null when a programme for single people names a family. */
export function whoseOf(
  one: Recipient | undefined,
  { program, tanggal }: PaymentRow,
  personal: ReadonlySet<string>,
): Whose | null {
  if (!one) return null
  const keluarga_id = familyOn(one, tanggal)
  if (!personal.has(program) && keluarga_id !== null) return { individu_id: null, keluarga_id }
  return one.individu_id === null ? null : { individu_id: one.individu_id, keluarga_id: null }
}

/** A `Recipient` from the row `i` of `individu`. */
const PERSON = sql`i.individu_id, i.nama_lengkap, i.kode_kabkota, i.protection_level = 'tersegel' as "isSealed",
  coalesce((select json_agg(json_build_object('keluarga_id', a.keluarga_id, 'dari', a.dari, 'sampai', a.sampai) order by a.dari desc)
    from anggota_keluarga a where a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota), '[]') as families`

/**
 * For each NIK, the records that have it: first its owner as the session sees it, then all others, also protected ones.
 * For each reference from our lists, its person or family.
 */
export async function findRecipients(
  act: Act,
  named: readonly string[],
  mitra_id: string | null,
): Promise<ReadonlyMap<string, readonly Recipient[]>> {
  const nikList = named.filter((one) => one !== '' && !isAcuan(one))
  const nikOf = indexNik(act, nikList)
  const owners = await findOwners(act, nikList, nikOf)
  const others = await findOtherHolders(act, owners, nikOf)
  const references = await readAcuan(act, named.filter(isAcuan), mitra_id)
  const referred = [...references.values()].flatMap((one) => [one.individu_id, one.keluarga_id])
  const idsOf = new Map<string, readonly string[]>([
    ...[...owners].map(([nik, { individu_id }]) => [nik, [individu_id]] as const),
    ...[...references].map(([acuan, ids]) => [acuan, [ids.individu_id, ids.keluarga_id]] as const),
  ])
  const ids = [...idsOf.values()].flat()
  const { rows } = await sql<Recipient & { id: string }>`
    select i.individu_id as id, ${PERSON} from individu i where i.individu_id = any (${uuidArray(ids)})
    ${mitra_id === null ? sql`` : sql`union all ${sealedMembers(ids)}`}
    union all
    select keluarga_id, null, null, kode_kabkota, false,
      json_build_array(json_build_object('keluarga_id', keluarga_id, 'dari', '0001-01-01', 'sampai', null))
    from keluarga where keluarga_id = any (${uuidArray(referred)})`.execute(act.tx)
  const known = new Map(rows.map((row) => [row.id, row]))
  return new Map(
    [...idsOf].map(([name, own]) => {
      const first = own.map((id) => known.get(id)).find(Boolean)
      // an owner outside the session's region may be the one who was paid
      return [name, first ? [first, ...(others.get(name) ?? [])] : []]
    }),
  )
}

/** Those of these people whom the session sees. */
export async function findPeople({ tx }: Act, ids: readonly string[]): Promise<Map<string, Recipient>> {
  const { rows } = await sql<Recipient & { individu_id: string }>`
    select ${PERSON} from individu i where i.individu_id = any (${ids}::uuid[])`.execute(tx)
  return new Map(rows.map((row) => [row.individu_id, row]))
}

/** Who has left the session's regions has taken the NIK along, and may still have been paid by a list here. */
async function findOwners(
  act: Act,
  nikList: readonly string[],
  nikOf: ReadonlyMap<string, string>,
): Promise<Map<string, { individu_id: string }>> {
  const owners = new Map<string, { individu_id: string }>(await findByNikBulk(act, nikList, nikOf))
  if (act.actor.kabkota === '*' || nikList.length === 0) return owners
  const movers = await findMovers(act)
  const moved = nikList.filter((nik) => movers.has(nik))
  if (moved.length === 0) return owners
  const { rows } = await sql<{ individu_id: string }>`select individu_id from individu
    where individu_id = any (${moved.flatMap((nik) => owners.get(nik)?.individu_id ?? [])}::uuid[])`.execute(
    act.tx,
  )
  const here = new Set(rows.map(({ individu_id }) => individu_id))
  for (const nik of moved)
    if (!here.has(owners.get(nik)?.individu_id ?? '')) owners.set(nik, { individu_id: movers.get(nik) ?? '' })
  return owners
}

/** A mover's old record has the NIK only in its encrypted facts, which one file opens once. */
const opened = new WeakMap<Act['tx'], Map<string, string | null>>()

/** By NIK, the old records of the payees who have moved to another regency. */
async function findMovers(act: Act): Promise<Map<string, string>> {
  const { rows } = await sql<{ individu_id: string }>`select i.individu_id from individu i
    where i.kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and i.pindah_id is not null
      and i.digabung_ke is null and i.dihapus_pada is null and exists (
        select h.urutan from hak h where h.individu_id = i.individu_id and h.kode_kabkota = i.kode_kabkota)
    order by i.created_at, i.individu_id`.execute(act.tx)
  const known = opened.get(act.tx) ?? new Map<string, string | null>()
  opened.set(act.tx, known)
  const ids = rows.map(({ individu_id }) => individu_id)
  const unread = ids.filter((id) => !known.has(id))
  const facts = unread.length > 0 ? await findFaktaBulk(act, unread) : null
  for (const id of unread) known.set(id, facts?.get(id)?.nik ?? null)
  return new Map(ids.map((id) => [known.get(id) ?? '', id]))
}

/** By NIK, the records that have it besides its owner, oldest first. */
async function findOtherHolders(
  { tx }: Act,
  owners: ReadonlyMap<string, { individu_id: string }>,
  nikOf: ReadonlyMap<string, string>,
): Promise<Map<string, Recipient[]>> {
  if (owners.size === 0) return new Map()
  const hashes = [...nikOf].filter(([, nik]) => owners.has(nik)).map(([hex]) => Buffer.from(hex, 'hex'))
  const ownerIds = [...owners.values()].map(({ individu_id }) => individu_id)
  const { rows } = await withScope({ tx }, SCOPE.allCases, () =>
    sql<Recipient & { hash: string }>`
      select encode(i.nik_bi, 'hex') as hash, ${PERSON} from individu i
      where i.nik_bi = any (${arrayOf('bytea', hashes)}) and i.digabung_ke is null
        and i.individu_id <> all (${uuidArray(ownerIds)})
      order by i.created_at, i.individu_id`.execute(tx),
  )
  return Map.groupBy(rows, ({ hash }) => nikOf.get(hash) ?? '')
}

/** A partner's session never reads a sealed person's own row, but what it reports about her is stored. */
function sealedMembers(ids: readonly string[]) {
  return sql`select individu_id, individu_id, null, kode_kabkota, true,
      json_agg(json_build_object('keluarga_id', keluarga_id, 'dari', dari, 'sampai', sampai) order by dari desc)
    from anggota_keluarga where individu_id = any (${ids}::uuid[]) and segel = 2 group by individu_id, kode_kabkota`
}

/** The families of these sealed people that the village still sees, because somebody stayed there. */
export async function findShared({ tx }: Act, people: readonly Recipient[]): Promise<ReadonlySet<string>> {
  const ids = people.flatMap(({ isSealed, families }) =>
    isSealed ? families.map((one) => one.keluarga_id) : [],
  )
  if (ids.length === 0) return new Set()
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from keluarga where keluarga_id = any (${ids}::uuid[]) and segel < 2`.execute(tx)
  return new Set(rows.map(({ keluarga_id }) => keluarga_id))
}

interface Named {
  row: Pick<PaymentRow, 'program'>
  one: Recipient | undefined
  whose: Whose | null
}

/** Who speaks for a programme. They know its recipients, and learn of nobody else who is registered. */
const SPEAKERS: readonly string[] = ['mitra', 'pemilik_program']

/**
 * May the sender know whom a row is about? Officers of a region know everybody there. Another system and who answers for a programme
 * name only people whom a month or a round gave a place: neither can find out who is registered, or make anybody a recipient.
 */
export async function findServed(
  { tx, actor }: Act,
  rows: readonly Named[],
): Promise<(one: Named) => boolean> {
  if (!SPEAKERS.includes(actor.peran)) return () => true
  const served = new Set<string>()
  const known = rows.flatMap(({ row, one, whose }) => (one && whose ? [{ row, one }] : []))
  for (const [kode_kabkota, own] of Map.groupBy(known, ({ one }) => one.kode_kabkota)) {
    // the key begins with the family, or with the person when no family was known
    const ids = own.flatMap(({ one }) => [
      ...(one.individu_id === null ? [] : [one.individu_id]),
      ...one.families.map(({ keluarga_id }) => keluarga_id),
    ])
    const programs = [...new Set(own.map(({ row }) => row.program))]
    const { rows: lines } = await sql<{ program: string; individu_id: string; keluarga_id: string }>`
      select distinct program, individu_id, keluarga_id from penetapan_butir
      where kode_kabkota = ${kode_kabkota} and program = any (${programs}::text[])
        and keluarga_id = any (${[...new Set(ids)]}::uuid[]) and nomor is not null
      union
      select program, individu_id, keluarga_id from hak
      where kode_kabkota = ${kode_kabkota} and program || '' = any (${programs}::text[]) and berjalan
        and keluarga_id = any (${[...new Set(ids)]}::uuid[])
      union
      select s.program, k.individu_id, k.keluarga_id from susulan_keluar k
      join susulan s on s.susulan_id = k.susulan_id and s.kode_kabkota = k.kode_kabkota
      where k.kode_kabkota = ${kode_kabkota} and k.keluarga_id = any (${[...new Set(ids)]}::uuid[])`.execute(
      tx,
    )
    for (const { program, individu_id, keluarga_id } of lines)
      for (const id of [individu_id, keluarga_id]) served.add(`${program} ${id}`)
  }
  return ({ row, whose }) => served.has(`${row.program} ${whose?.individu_id ?? whose?.keluarga_id}`)
}
