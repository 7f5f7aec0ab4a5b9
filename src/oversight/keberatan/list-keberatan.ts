import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import type { Keberatan } from './details.ts'

export interface ListedKeberatan
  extends Pick<
      PerkaraRow,
      | 'perkara_id'
      | 'akar_id'
      | 'individu_id'
      | 'jenis'
      | 'jalur'
      | 'status'
      | 'tenggat'
      | 'created_at'
      | 'kode_kabkota'
    >,
    Pick<Keberatan, 'atas_urutan' | 'program'> {}

/** The appeals against decisions of these cases, oldest first. A withdrawn one does not count. */
export async function listKeberatanOf(
  { tx }: Act,
  kode_kabkota: string,
  akarIds: readonly string[],
): Promise<ListedKeberatan[]> {
  if (akarIds.length === 0) return []
  const { rows } = await sql<ListedKeberatan>`
    select p.perkara_id, p.akar_id, p.individu_id, p.jenis, p.jalur, p.status, p.tenggat, p.created_at, p.kode_kabkota,
      b.atas_urutan, b.program
    from keberatan b join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.akar_id = any (${akarIds}::uuid[]) and b.kode_kabkota = ${kode_kabkota} and b.berlaku
    order by p.created_at, p.perkara_id`.execute(tx)
  return rows
}
