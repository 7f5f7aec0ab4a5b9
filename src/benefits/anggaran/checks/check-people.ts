import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import { type Anggaran, listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { listAllLines, type Nama } from '../../../core/kepesertaan/keputusan.ts'
import { openPayees } from '../../../core/kepesertaan/open-payees.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { findFactsSince, type PastFacts } from '../../../core/penduduk/past-facts.ts'
import { isUnderAge } from '../../../core/penduduk/penerima.ts'
import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import { findGoneReports, formatGoneReport, schemeOf } from '../../pembayaran/public.ts'
import { findNameable, findResidents, IS_OFFERED, type Resident } from '../find-people.ts'
import type { State } from '../own-anggaran.ts'
import { narrowByAccount, narrowByPhone } from './narrow-list.ts'
import { findOtherAid, type Span } from './other-aid.ts'
import { readRelativesSince } from './read-households.ts'
import { type CheckName, CHECKS, findOfficialJob, listPhones, type Member, SharedNumbers } from './rules.ts'

/** A job or relative that was edited away is still told for so long, or one officer could silence the warning. */
const RECENT_DAYS = 180
const SHOWN_DIGITS = 4

/** Whose numbers are compared. */
export interface Compared {
  /** The rows in question, which have the accounts. */
  rows: readonly Nama[]
  /** All rows of the list, these too. */
  list: readonly Nama[]
  /** Each payee's `HINT_KEY`, where this request has read them already. */
  keys?: ReadonlyMap<string, string> | undefined
}

/** The draft, within everybody who would be paid in some round under it. */
export function compareDraft({ anggaran, signed, frozen, draft }: State): Compared {
  const ruling = frozen ?? { ...anggaran, mulai_tahap: 1, keperluan: null, names: draft }
  const rows = ruling.names.filter(({ berjalan }) => berjalan)
  if (signed.length === 0) return { rows, list: rows }
  const list = new Map<string, Nama>()
  for (const lines of new Set(listAllLines(anggaran, [...signed, ruling])))
    for (const line of lines.values()) list.set(line.nama_id, line)
  return { rows, list: [...list.values()] }
}

/** The year's checks before the money goes: each person's warnings, by their id. None rests on somebody whom the reader may not know. */
export async function checkPeople(
  act: Act,
  state: State,
  people: readonly Resident[],
  compared: Compared,
): Promise<Map<string, string[]>> {
  const { anggaran } = state
  const today = dateOf(act.now)
  const members = await findHouseholds(act, anggaran, people)
  const ids = members.map((one) => one.individu_id)
  const facts = await findFactsSince(act, anggaran.kode_kabkota, ids, addDays(today, -RECENT_DAYS))
  const factsOf = ({ individu_id }: Resident): PastFacts[] => facts.get(individu_id) ?? []
  const phonesOf = (member: Resident): string[] => listPhones(factsOf(member).slice(-1))
  const alike = await narrowByPhone(act, anggaran, compared.list, members.flatMap(phonesOf), compared.keys)
  const phones = new SharedNumbers()
  for (const { member, number } of await readPhones(act, anggaran, alike)) phones.add(member, number)
  const accounts = await findSharedAccounts(act, anggaran, compared)
  const aid = await findOtherAid(act, schemeOf(anggaran), members, spanOf(act, state, compared))
  const households = Map.groupBy(members, (one) => one.keluarga_id)
  const familyOf = ({ keluarga_id }: Resident): Resident[] => households.get(keluarga_id) ?? []
  const sharesPhone = (member: Resident): boolean =>
    phonesOf(member).some((one) => phones.isShared(member, one))
  const parted = await findPartedOfficials(act, anggaran, people, familyOf)
  const gone = await findGoneReports(act, {
    kode_kabkota: anggaran.kode_kabkota,
    individuIds: people.map((one) => one.individu_id),
  })
  // a card asks only about `findSuspects`, so a wider check must be widened there too
  const checks: Record<CheckName, (person: Resident) => string[]> = {
    meninggal: ({ individu_id, status_hidup }) =>
      status_hidup === 'meninggal'
        ? [say('anggaran.ragu.meninggal')]
        : [gone.get(individu_id) ?? []].flat().map(formatGoneReport),
    pegawai: (person) => [
      ...familyOf(person).flatMap((one) => sayJob(factsOf(one), one.individu_id === person.individu_id)),
      ...(parted.get(person.individu_id) ?? []),
    ],
    anak: ({ tanggal_lahir }) => (isUnderAge(tanggal_lahir, today) ? [say('anggaran.ragu.anak')] : []),
    telepon: (person) => (familyOf(person).some(sharesPhone) ? [say('anggaran.ragu.telepon')] : []),
    rekening: ({ individu_id }) => accounts.get(individu_id) ?? [],
    ganda: ({ keluarga_id }) => [...(aid.get(keluarga_id) ?? [])],
  }
  return new Map(
    people.map((person) => [
      person.individu_id,
      [...new Set(CHECKS.flatMap((name) => checks[name](person)))],
    ]),
  )
}

/** These people, and their living relatives in the programme's region who are not protected. */
async function findHouseholds(
  act: Act,
  anggaran: Anggaran,
  people: readonly Resident[],
): Promise<Resident[]> {
  const families = uuidArray(new Set(people.map((one) => one.keluarga_id)))
  const relatives = await findResidents(
    act,
    anggaran,
    sql`${IS_OFFERED} and a.keluarga_id = any (${families})`,
  )
  return [...new Map([...people, ...relatives].map((one) => [one.individu_id, one])).values()]
}

/** In words, by person: the officials who were on their card until lately, and still live in the region unprotected. */
export async function findPartedOfficials<Person extends Member & { isSealed?: boolean }>(
  act: Act,
  anggaran: Anggaran,
  people: readonly Person[],
  familyOf: (person: Person) => Person[],
): Promise<Map<string, string[]>> {
  const { kode_kabkota } = anggaran
  const since = addDays(dateOf(act.now), -RECENT_DAYS)
  // the family from which somebody hides does not count against her
  const asked = people.flatMap((one) => (one.isSealed ? [] : one.individu_id))
  const relatives = await withScope(act, SCOPE.decrees, () =>
    readRelativesSince(act, kode_kabkota, asked, since),
  )
  const listParted = (person: Person): string[] =>
    (relatives.get(person.individu_id) ?? []).filter((id) =>
      familyOf(person).every((one) => one.individu_id !== id),
    )
  const parted = people.flatMap(listParted)
  if (parted.length === 0) return new Map()
  const shown = await findResidents(
    act,
    anggaran,
    sql`${IS_OFFERED} and i.individu_id = any (${uuidArray(parted)})`,
  )
  const shownIds = shown.map((one) => one.individu_id)
  const facts = await findFactsSince(act, kode_kabkota, shownIds, since)
  const sayParted = (id: string): string[] => {
    const nama = findOfficialJob(facts.get(id) ?? [])
    if (!nama) return []
    return [say('anggaran.ragu.baru_diubah', { kata: say('anggaran.ragu.keluarga_pegawai', { nama }) })]
  }
  return new Map(people.map((person) => [person.individu_id, listParted(person).flatMap(sayParted)]))
}

/** The numbers of these payees' families. */
export async function readPhones(
  act: Act,
  anggaran: Anggaran,
  payeeIds: readonly string[],
): Promise<{ member: Resident; number: string }[]> {
  if (payeeIds.length === 0) return []
  const payees = await findNameable(act, anggaran, payeeIds)
  // the dead have left their family, and would pass for strangers to their heirs
  const living = [...payees.values()].filter(({ status_hidup }) => status_hidup === 'hidup')
  const members = await findHouseholds(act, anggaran, living)
  const facts = await findFaktaBulk(
    act,
    members.map((one) => one.individu_id),
  )
  return members.flatMap((member) =>
    listPhones([facts.get(member.individu_id) ?? []].flat()).map((number) => ({ member, number })),
  )
}

/** In words, by payee. The last digits show who shares with whom. */
async function findSharedAccounts(
  act: Act,
  anggaran: Anggaran,
  compared: Compared,
): Promise<Map<string, string[]>> {
  const shared = new Map<string, string[]>()
  const rows = compared.rows.filter(({ rekening_enc }) => rekening_enc)
  if (rows.length === 0) return shared
  const list = await narrowByAccount(act, compared.list, rows)
  if (list.length === 0) return shared
  const people = await findNameable(
    act,
    anggaran,
    list.map((one) => one.individu_id),
  )
  const sealedIds = [...people.values()].flatMap((one) => (one.isSealed ? one.individu_id : []))
  const payees = await openPayees(act, anggaran, list, sealedIds)
  const accounts = new SharedNumbers()
  for (const row of list) {
    const nomor = payees.get(row.nama_id)?.rekening?.nomor
    if (nomor) accounts.add(row, nomor)
  }
  for (const row of rows) {
    const nomor = payees.get(row.nama_id)?.rekening?.nomor
    if (!nomor || !accounts.isShared(row, nomor)) continue
    const { individu_id } = people.get(row.individu_id) ?? row
    const text = say('anggaran.ragu.rekening', { nomor: nomor.slice(-SHOWN_DIGITS) })
    shared.set(individu_id, [...(shared.get(individu_id) ?? []), text])
  }
  return shared
}

/** From the next round, or an earlier one that a row in question changes, to the end of the year. */
export function spanOf(act: Act, { anggaran, opened }: State, { rows }: Compared): Span {
  const starts = new Set(rows.map(({ mulai_tahap }) => mulai_tahap))
  const tahap = Math.min(opened.length + 1, anggaran.jumlah_tahap, ...starts)
  const last = `${anggaran.mulai.slice(0, 4)}-12`
  const first = anggaran.mendadak ? periodeOf(act.now) : (listRounds(anggaran)[tahap - 1]?.[0] ?? last)
  return { first: first < last ? first : last, last }
}

function sayJob(versions: readonly PastFacts[], isOwn: boolean): string[] {
  const nama = findOfficialJob(versions)
  if (!nama) return []
  const text = say(isOwn ? 'anggaran.ragu.pegawai' : 'anggaran.ragu.keluarga_pegawai', { nama })
  return [findOfficialJob(versions.slice(-1)) ? text : say('anggaran.ragu.baru_diubah', { kata: text })]
}
