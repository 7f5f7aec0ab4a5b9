import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../petugas/petugas.ts'
import type { PerkaraRow } from '../perkara-store.ts'

/** The roles that serve people for the social office and the village. */
const SERVING: readonly PeranPetugas[] = ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd']
const OUTSIDE = PERAN_PETUGAS.filter((peran) => !SERVING.includes(peran))

/**
 * Did an officer of another institution, such as a hospital, begin this case and get its ticket? They may have kept it.
 * A new PIN changes nothing, because whoever has the ticket can get one.
 */
export async function isHandedOutside(
  { tx }: Act,
  { perkara_id, kode_kabkota }: Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota'>,
): Promise<boolean> {
  const { rows } = await sql`select from perkara p
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and ${IS_HANDED_OUTSIDE}`.execute(
    tx,
  )
  return rows.length > 0
}

/** The same for case `p`. Who sends a file gets no PIN. */
export const IS_HANDED_OUTSIDE: RawBuilder<unknown> = sql`(p.kanal <> 'impor' and exists (select from peristiwa e
  where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.urutan = 1
    and e.peran = any (${OUTSIDE}::text[])))`
