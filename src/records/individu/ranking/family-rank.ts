import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Rank, tellDesil } from '../../../core/penduduk/desil.ts'
import type { NewHunian } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findKeluarga } from '../keluarga/enter-keluarga.ts'
import type { Person } from '../open-person.ts'
import { findDeciles } from '../../../core/penduduk/ubahan/uploads.ts'
import { say } from '../../../platform/lib/language.ts'

/** A family's newest rank, and what this register holds about the family's home. */
export interface FamilyRank {
  rank: (Rank & { sumber: string; versi: string; tanggal: string }) | null
  /** Only while `rank` waits for a second person: the one that lists take meanwhile. */
  counted?: Rank
  hunian: NewHunian | null
}

export async function findFamilyRank(act: Act, person: Person): Promise<FamilyRank> {
  const keluarga_id = (await findKeluarga(act, person)) ?? person.individu_id
  const own = sql`keluarga_id = ${keluarga_id}::uuid and kode_kabkota = ${person.kode_kabkota}`
  const homes = await sql<NewHunian>`select * from hunian where ${own} order by versi desc limit 1`.execute(
    act.tx,
  )
  return { ...(await findRank(act, keluarga_id, person.kode_kabkota)), hunian: homes.rows[0] ?? null }
}

export async function findRank(
  act: Act,
  keluarga_id: string | null,
  kode_kabkota: string,
): Promise<Omit<FamilyRank, 'hunian'>> {
  const { rows } = await sql<NonNullable<FamilyRank['rank']> & { ubahan_id: string | null }>`
    select desil, desil_sampai, sumber, versi, tanggal, ubahan_id from desil
    where keluarga_id = ${keluarga_id}::uuid and kode_kabkota = ${kode_kabkota}
    order by tanggal desc, versi collate "C" desc, sumber collate "C" limit 1`.execute(act.tx)
  const [rank = null] = rows
  if (keluarga_id === null || !rank?.ubahan_id) return { rank }
  const deciles = (await findDeciles(act, kode_kabkota, [{ keluarga_id }])).get(keluarga_id)
  const counted = deciles?.find(({ isOpen }) => !isOpen) ?? { desil: null, desil_sampai: null }
  return tellDesil(counted) === tellDesil(rank) ? { rank } : { rank, counted }
}

/** Adds to an officer's words about a decile that it waits, if it does. */
export function formatWaiting(told: string, counted: Rank | undefined): string {
  if (!counted) return told
  return say('ubahan.desil_menunggu', { desil: told, semula: tellDesil(counted) || say('sebutan.belum_ada') })
}

/** Tells one ranking from another. */
export function versionOf({ rank }: FamilyRank): string {
  return rank ? `${rank.sumber} ${rank.versi}` : ''
}
