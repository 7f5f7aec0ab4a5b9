import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Bukti, FirstTingkatBukti } from './bukti.ts'

/** Fields that only a referral has: what shows who the person is. */
export interface Rujukan {
  tingkat_bukti: FirstTingkatBukti
  bukti_kode: readonly Bukti[]
}

/** Reads the fields that only referrals have, for several cases at once. */
export async function readRujukan(act: Act, ids: readonly string[]): Promise<ReadonlyMap<string, Rujukan>> {
  const { rows } = await sql<Rujukan & { perkara_id: string }>`
    select perkara_id, tingkat_bukti, bukti_kode from rujukan
    where perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}
