import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { HUBUNGAN } from './keluarga.ts'
import { endAnggota, moveAnggotaBulk } from './keluarga-store.ts'
import { type Relative, relationsTo } from './new-head.ts'

export interface Membership {
  individu_id: string
  keluarga_id: string
  hubungan_keluarga: number | null
}
export type FamilyMember = Membership & Relative

/** The members of today: the head first, then the spouse, then by age. */
export async function findMembers(
  act: Act,
  keluarga_id: string,
  kode_kabkota: string,
): Promise<FamilyMember[]> {
  const { rows } = await sql<FamilyMember>`
    select a.individu_id, a.keluarga_id, a.hubungan_keluarga, i.jenis_kelamin from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
    order by coalesce(a.hubungan_keluarga, 11) > 3, least(a.hubungan_keluarga, 2), i.tanggal_lahir, a.individu_id`.execute(
    act.tx,
  )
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

interface Member {
  individu_id: string
  kode_kabkota: string
}

/** Only the dead person leaves the family, on the day of the death or else today; the others stay, with a new head. */
export async function leaveByDeath(
  act: Act,
  { individu_id, kode_kabkota }: Member,
  died: string | null,
): Promise<void> {
  const [own] = await readMemberships(act, individu_id, kode_kabkota)
  if (!own || own.sampai !== null) return
  await lockKeluarga(act, [own.keluarga_id], kode_kabkota)
  const day = died !== null && died < own.today ? died : own.today
  const last = day < own.dari ? own.dari : day
  await endAnggota(act, individu_id, last)
  await passHead(act, own.keluarga_id, kode_kabkota, last)
}

/** The person lives: they are in their family again as before, and so are those who got a new head in their place. */
export async function returnAlive(act: Act, { individu_id, kode_kabkota }: Member): Promise<void> {
  const [own] = await readMemberships(act, individu_id, kode_kabkota)
  if (!own || own.sampai === null) return
  const { keluarga_id, dari, sampai } = own
  await lockKeluarga(act, [keluarga_id], kode_kabkota)
  if (own.hubungan_keluarga === HUBUNGAN.kepala_keluarga)
    await restoreOthers(act, { keluarga_id, kode_kabkota }, sampai)
  await sql`update anggota_keluarga set sampai = null
    where individu_id = ${individu_id} and dari = ${dari}::date and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
}

/** Gives back to each member since `since` what they were to the head before. */
async function restoreOthers(
  { tx }: Act,
  { keluarga_id, kode_kabkota }: { keluarga_id: string; kode_kabkota: string },
  since: string,
): Promise<void> {
  const { rows } = await sql<Pick<Membership, 'individu_id' | 'hubungan_keluarga'> & { lama: number | null }>`
    select a.individu_id, a.hubungan_keluarga, (
      select b.hubungan_keluarga from anggota_keluarga b
      where b.individu_id = a.individu_id and b.kode_kabkota = a.kode_kabkota and b.keluarga_id = a.keluarga_id
        and b.dari < a.dari order by b.dari desc limit 1) as lama
    from anggota_keluarga a
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null and a.dari >= ${since}::date`.execute(
    tx,
  )
  for (const { individu_id, hubungan_keluarga, lama } of rows) {
    const other = hubungan_keluarga === HUBUNGAN.kepala_keluarga ? null : hubungan_keluarga
    await sql`update anggota_keluarga set hubungan_keluarga = ${lama ?? other}
      where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(tx)
  }
}

/** The newest membership of a person, open or ended. */
async function readMemberships({ tx }: Act, individu_id: string, kode_kabkota: string) {
  const { rows } = await sql<Membership & { dari: string; sampai: string | null; today: string }>`
    select individu_id, keluarga_id, hubungan_keluarga, dari, sampai, (jam() at time zone 'Asia/Jakarta')::date as today
    from anggota_keluarga
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}
    order by sampai is null desc, dari desc limit 1`.execute(tx)
  return rows
}
