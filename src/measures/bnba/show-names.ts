import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { KeperluanOrang } from '../../platform/audit/keperluan.ts'
import type { ColumnKey } from './columns.ts'
import type { Unit } from './conditions.ts'
import type { Filter } from './filter.ts'
import type { listBnba, Page } from './rows.ts'

export const PAGE_ROWS = 50

/** What a page and the API tell beside a name. NIKs and health leave only in a file, which costs a passkey. */
export const SHOWN_COLUMNS: Readonly<Record<Unit, readonly ColumnKey[]>> = {
  individu: ['nama', 'umur', 'jenis_kelamin', 'alamat', 'desa', 'terdaftar', 'desil', 'bantuan'],
  keluarga: ['nama', 'jumlah_anggota', 'alamat', 'desa', 'terdaftar', 'desil', 'bantuan'],
}

/** One page of a list, as `list` reads it. Everybody named can read that, and why, and counts toward the hour's budget: problem bukaan.habis. */
export async function showNames<Names extends Page>(
  act: Act,
  filter: Filter,
  { keperluan, after }: { keperluan: KeperluanOrang; after: string | undefined },
  list: (...asked: Parameters<typeof listBnba>) => Promise<Names>,
): Promise<Names> {
  const names = await list(act, filter, { columns: SHOWN_COLUMNS[filter.unit], after, limit: PAGE_ROWS })
  await recordAuditBulk(
    act,
    names.rows.map(({ individu_id: subject_id, kode_kabkota }) => {
      return { jenis: 'individu.list', kode_kabkota, subject_id, isi: { keperluan } }
    }),
  )
  return names
}
