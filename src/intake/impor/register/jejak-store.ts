import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'

/** The kinds of row in `impor_jejak`; its migration explains them. */
type JejakKind = 'terdaftar' | 'penerima' | 'anggota' | 'kartu' | 'tetap'

interface Jejak {
  individu_id: string
  kode_kabkota: string
  keluarga_id?: string
  hubungan_keluarga?: number | null
}

/** Notes what a file changes about people, so that it can be taken back. The first note about a person stays. */
export async function recordJejak(
  act: Act,
  impor_id: string,
  hal: JejakKind,
  list: readonly Jejak[],
): Promise<void> {
  const rows = list.map(({ individu_id, kode_kabkota, keluarga_id = null, hubungan_keluarga = null }) => ({
    individu_id,
    impor_id,
    hal,
    keluarga_id,
    hubungan_keluarga,
    kode_kabkota,
  }))
  await insertRows(act.tx, 'impor_jejak', rows, sql`do nothing`)
}
