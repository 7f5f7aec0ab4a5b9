import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'

/** A person's change of family, by the time of its recording, which no officer chooses. */
export interface FamilyChange {
  individu_id: string
  /** The family left, or the person's own id. */
  asal_id: string
  tujuan_id: string
  /** The family entered was made for this person. */
  pendiri: boolean
  waktu: Date
}

/** The caller holds the locks of both families. */
export async function recordFamilyChange(
  { tx }: Pick<Act, 'tx'>,
  change: Omit<FamilyChange, 'waktu'> & { kode_kabkota: string },
): Promise<void> {
  const earlier = await findFamilyChanges({ tx }, [change.kode_kabkota], [change.individu_id])
  await insertRows(tx, 'anggota_pindah', [{ ...change, urutan: earlier.length + 1 }])
}

/** Each person's changes, the oldest first. */
export async function findFamilyChanges(
  { tx }: Pick<Act, 'tx'>,
  regencies: readonly string[],
  individuIds: readonly string[],
): Promise<FamilyChange[]> {
  const { rows } = await sql<FamilyChange>`
    select individu_id, asal_id, tujuan_id, pendiri, waktu from anggota_pindah
    where kode_kabkota = any (${regencies}::text[]) and individu_id = any (${individuIds}::uuid[])
    order by individu_id, urutan`.execute(tx)
  return rows
}

/** Everybody who is in one of these families, or ever was. */
export async function findEverMembers(
  { tx }: Pick<Act, 'tx'>,
  regencies: readonly string[],
  keluargaIds: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from anggota_keluarga
    where kode_kabkota = any (${regencies}::text[]) and keluarga_id = any (${keluargaIds}::uuid[])
    union
    select individu_id from anggota_pindah
    where kode_kabkota = any (${regencies}::text[]) and asal_id = any (${keluargaIds}::uuid[])`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}
