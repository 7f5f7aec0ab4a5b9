import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/**
 * Regencies with people in the register. Jumps from one to the next in the index on villages, because counting all
 * people would be slow.
 */
export async function findPopulatedKabkota(act: Act): Promise<string[]> {
  const found: string[] = []
  for (let after = ''; ;) {
    const { rows } = await sql<{ kode: string | null }>`
      select left(min(kode_desa), 4) as kode from individu where kode_desa > ${after}`.execute(act.tx)
    const kode = rows[0]?.kode
    if (!kode) return found
    found.push(kode)
    after = `${kode}999999`
  }
}
