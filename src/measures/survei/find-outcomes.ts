import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { addDays } from '../../platform/lib/date.ts'
import { findReceives, receivesSql } from '../../core/kepesertaan/receives.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { nextPeriode } from '../../core/periode/wib.ts'
import { NOT_ASKED } from './ciri.ts'
import type { Survei } from './published-store.ts'
import type { Outcome, Visited } from './results.ts'
import type { Settled } from './settle-unlinked.ts'
import { type Drawn, openCiri, type StoredBlok } from './survei-store.ts'

/** `isSealed`: one of its people is protected. */
export type Compared = Drawn & Outcome & { isSealed: boolean }

/** What the register says about one person, in the survey's month. */
interface Standing {
  /** The families of that month; for somebody who was entered later, today's. */
  keluargaIds: readonly string[]
  penerima: boolean
  terdaftar: boolean
  isSealed: boolean
}

interface Membership {
  individu_id: string
  keluarga_id: string | null
  dari: string | null
  sampai: string | null
  terdaftar_sejak: string | null
  isSealed: boolean
}

/** Does the register know any recipient of the programme in that month? Without one, who is missed is unknown. */
export async function hasRecipients(
  { tx }: Act,
  { kode_kabkota, program, periode }: Survei,
): Promise<boolean> {
  const all = receivesSql({ kode_kabkota, program, hari: lastDayOf(periode) })
  const { rows } = await sql`select r.program from (${all}) r where r.status = 'ikut' limit 1`.execute(tx)
  return rows.length > 0
}

/** Compares the drawn families with the register. A family receives, or is registered, when any member is. */
export async function findOutcomes(act: Act, survei: Survei, drawn: readonly Settled[]): Promise<Compared[]> {
  const ids = drawn.flatMap(({ answer, reviews }) => [
    ...(answer?.tautan ?? []),
    ...reviews.flatMap(({ individu_id }) => individu_id ?? []),
  ])
  const regencies = [
    ...new Set([survei.kode_kabkota, ...drawn.flatMap(({ answer }) => answer?.wilayah_lain ?? [])]),
  ]
  // a protected family would otherwise count as excluded, and its address be handed to the office
  const standings = await withScope(act, SCOPE.protected, () =>
    withScope(act, SCOPE.alsoRegencies(regencies), () => findStandings(act, survei, regencies, ids)),
  )
  const answers = await openCiri(act, drawn)
  return drawn.map((family) => {
    const people = linkedPeople(family, standings)
    return {
      ...family,
      hasil: family.answer?.hasil ?? 'tidak_ditemui',
      miskin: family.answer?.miskin ?? null,
      ciri: answers.get(family.cacah_id) ?? NOT_ASKED,
      penerima: people?.some((one) => one.penerima) ?? null,
      terdaftar: people?.some((one) => one.terdaftar) ?? null,
      isSealed: people?.some((one) => one.isSealed) ?? false,
    }
  })
}

export function groupByBlok(areas: readonly StoredBlok[], families: readonly Compared[]): Visited[] {
  const byBlok = Map.groupBy(families, (one) => one.blok)
  return areas.map((area) => ({ ...area, families: byBlok.get(area.blok) ?? [] }))
}

/** Empty: there is nobody, or both reviewers found nobody. Null: doubtful, because they differ or doubt, or the family gave no consent. */
function linkedPeople(
  { answer, reviews, isAbsent }: Settled,
  standings: ReadonlyMap<string, Standing>,
): Standing[] | null {
  if (!answer?.isi_enc) return null
  if (answer.tautan.length > 0) return answer.tautan.flatMap((id) => standings.get(id) ?? [])
  if (isAbsent) return []
  const [first, second] = reviews
  if (first?.putusan === 'tidak_ada' && second?.putusan === 'tidak_ada') return []
  const [one, other] = reviews.map(({ individu_id }) => standings.get(individu_id ?? ''))
  if (!one || !other) return null
  return one === other || one.keluargaIds.some((id) => other.keluargaIds.includes(id)) ? [one, other] : null
}

async function findStandings(
  act: Act,
  { program, periode }: Survei,
  regencies: readonly string[],
  ids: readonly string[],
): Promise<ReadonlyMap<string, Standing>> {
  const hari = lastDayOf(periode)
  const recordsOf = await findSeorangBulk(act, [...new Set(ids)])
  const own = await findMemberships(act, regencies, 'i.individu_id', [...recordsOf.values()].flat(), hari)
  const keluargaIds = [...new Set(own.flatMap((row) => row.keluarga_id ?? []))]
  const relatives = await findMemberships(act, regencies, 'a.keluarga_id', keluargaIds, hari)
  const individuIds = [...new Set([...own, ...relatives].map((row) => row.individu_id))]
  const all = await findReceives(act, { kode_kabkota: regencies, hari, individuIds, keluargaIds })
  const holdersOf = (kode: string) => {
    const rows = all.filter((row) => row.program === kode && row.status === 'ikut')
    return new Set(
      rows.flatMap((row) => [row.individu_id, row.keluarga_id, row.penerima_id].flatMap((id) => id ?? [])),
    )
  }
  const [recipients, listed] = [holdersOf(program), holdersOf('DTKS')]
  const byPerson = Map.groupBy(own, (row) => row.individu_id)
  const byFamily = Map.groupBy(relatives, (row) => row.keluarga_id)
  const standings = [...recordsOf].map(([id, records]): [string, Standing] => {
    const rows = records.flatMap((record) => byPerson.get(record) ?? [])
    const families = rows.flatMap((row) => row.keluarga_id ?? [])
    const members = [...rows, ...families.flatMap((family) => byFamily.get(family) ?? [])]
    const holders = [...families, ...members.map((row) => row.individu_id)]
    const isListed = members.some(
      ({ terdaftar_sejak: sejak }) => sejak !== null && sejak.slice(0, 7) <= periode,
    )
    const standing = {
      keluargaIds: families,
      penerima: holders.some((holder) => recipients.has(holder)),
      terdaftar: isListed || holders.some((holder) => listed.has(holder)),
      isSealed: members.some((row) => row.isSealed),
    }
    return [id, standing]
  })
  return new Map(standings)
}

/** For each person the membership of that day, or else the first one after it, or else the last. */
async function findMemberships(
  { tx }: Act,
  regencies: readonly string[],
  column: 'i.individu_id' | 'a.keluarga_id',
  ids: readonly string[],
  hari: string,
): Promise<Membership[]> {
  const { rows } = await sql<Membership>`
    select i.individu_id, a.keluarga_id, a.dari, a.sampai, i.terdaftar_sejak, i.protection_level = 'tersegel' as "isSealed"
    from individu i left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
    where ${sql.ref(column)} = any (${ids}::uuid[]) and i.kode_kabkota = any (${regencies}::text[])
    order by a.dari`.execute(tx)
  const lasts = ({ sampai }: Membership) => sampai === null || sampai > hari
  if (column === 'a.keluarga_id') return rows.filter(lasts)
  return [...Map.groupBy(rows, (row) => row.individu_id).values()].flatMap(
    (all) => all.find(lasts) ?? all.slice(-1),
  )
}

function lastDayOf(periode: string): string {
  return addDays(`${nextPeriode(periode)}-01`, -1)
}
