import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { HUBUNGAN } from './keluarga.ts'
import { moveAnggotaBulk } from './keluarga-store.ts'
import { type Relative, relationsTo } from './new-head.ts'
import { findAwayBulk, lastAdultBirth } from './at-home.ts'

export interface Membership {
  individu_id: string
  keluarga_id: string
  hubungan_keluarga: number | null
}
export type FamilyMember = Membership & Relative

/** Orders members `a` with their people `i`: the head first, then the spouse, then by age. */
export const SUCCESSION = sql`coalesce(a.hubungan_keluarga, 11) > 3, least(a.hubungan_keluarga, 2), i.tanggal_lahir, a.individu_id`

/**
 * Orders a family's members `a` by relation. Where no head is recorded, the applicant has no relation either: she comes
 * before the children, so that the family is not called after one of them.
 */
export function relationOrderSql(a = 'a'): RawBuilder<number> {
  return sql`coalesce(${sql.ref(`${a}.hubungan_keluarga`)}, ${sql.lit(UNKNOWN_RELATION)})`
}

/** Between spouse and child. */
const UNKNOWN_RELATION = HUBUNGAN.anak - 0.5

/** The members of today, in the order of `SUCCESSION`. */
export async function findMembers(
  act: Act,
  keluarga_id: string,
  kode_kabkota: string,
): Promise<FamilyMember[]> {
  const { rows } = await sql<FamilyMember>`
    select a.individu_id, a.keluarga_id, a.hubungan_keluarga, i.jenis_kelamin from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
    order by ${SUCCESSION}`.execute(act.tx)
  return rows
}

/** Makes the spouse, or else the oldest, head of a family without one. */
export async function passHead(
  act: Act,
  keluarga_id: string,
  kode_kabkota: string,
  dari: string,
): Promise<void> {
  const members = await findMembers(act, keluarga_id, kode_kabkota)
  const [next] = members
  if (next && next.hubungan_keluarga !== HUBUNGAN.kepala_keluarga)
    await makeHead(act, next, members, { dari, kode_kabkota })
}

/** The first of these members. One who is away gives way to an adult relative at home. */
export async function chooseHead(
  act: Act,
  members: readonly FamilyMember[],
  kode_kabkota: string,
): Promise<FamilyMember | undefined> {
  if (members.length < 2) return members[0]
  const away = await findAwayBulk(
    act,
    members.map((one) => one.individu_id),
    kode_kabkota,
  )
  const { rows: adults } = await sql<{ individu_id: string }>`
    select individu_id from individu where individu_id = any (${members.map((one) => one.individu_id)}::uuid[])
      and kode_kabkota = ${kode_kabkota} and tanggal_lahir <= ${lastAdultBirth(act.now)}`.execute(act.tx)
  const atHome = members.filter((one) => !away.has(one.individu_id))
  if (atHome[0] === members[0]) return members[0]
  const mayLead = ({ individu_id, hubungan_keluarga }: FamilyMember): boolean =>
    (hubungan_keluarga ?? 0) < HUBUNGAN.pembantu && adults.some((one) => one.individu_id === individu_id)
  return atHome.find(mayLead) ?? members[0]
}

/** Makes one of these members the head from a day on; the others are from then on what they are to them. */
export async function makeHead(
  act: Act,
  head: FamilyMember,
  members: readonly FamilyMember[],
  since: { dari: string; kode_kabkota: string },
): Promise<void> {
  const { keluarga_id } = head
  const relations = [...relationsTo(head, members)]
  await moveAnggotaBulk(
    act,
    relations.map(([individu_id, hubungan_keluarga]) => {
      return { individu_id, keluarga_id, hubungan_keluarga, ...since }
    }),
  )
}

/**
 * Locks families until the commit, in the order of their ids: two offices that change one family at once take turns, so that neither
 * leaves it without a head.
 */
export async function lockKeluarga(
  { tx }: Act,
  keluargaIds: readonly string[],
  kode_kabkota: string,
): Promise<void> {
  await sql`select from keluarga where keluarga_id = any (${keluargaIds}::uuid[]) and kode_kabkota = ${kode_kabkota}
    order by keluarga_id for update`.execute(tx)
}
