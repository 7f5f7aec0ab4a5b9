import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inForce } from '../../core/petugas/petugas-store.ts'

/** Is an inspector appointed today for this region or a part of it? '' asks for any. */
export async function hasPengawas({ tx }: Pick<Act, 'tx'>, kode_wilayah: string): Promise<boolean> {
  const { rows } = await sql`
    select from penugasan where peran = 'pengawas' and ${inForce()}
      and (starts_with(${kode_wilayah}, kode_wilayah) or starts_with(kode_wilayah, ${kode_wilayah})) limit 1`.execute(
    tx,
  )
  return rows.length > 0
}
