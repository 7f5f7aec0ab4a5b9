import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

export async function findOfficerNames({ tx }: Act, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const { rows } = await sql<{ petugas_id: string; nama: string }>`
    select petugas_id, nama from petugas where petugas_id = any (${[...new Set(ids)]}::uuid[])`.execute(tx)
  return new Map(rows.map(({ petugas_id, nama }) => [petugas_id, nama]))
}
