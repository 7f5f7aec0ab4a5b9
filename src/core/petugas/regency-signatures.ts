import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { getPenugasan } from './petugas-store.ts'
import { findSignatures } from './signatures.ts'

/** The regency for which this officer stands in for the ministry; null for the ministry's own officers. */
export function daerahOf({ actor }: Pick<Act, 'actor'>): string | null {
  return actor.kabkota === '*' ? null : (actor.tugas[0]?.slice(0, 4) ?? null)
}

/** For the column `pihak_luar`: with it the database checks that a head acts only while the ministry is absent. */
export function absentOf(act: Pick<Act, 'actor'>): 'kementerian' | null {
  return daerahOf(act) === null ? null : 'kementerian'
}

/** The appointments of the two who decide: officers of the ministry, or in their place a head and a verifikator. */
export async function findDeciders(act: Act, first: { petugas_id: string; tugas: string }): Promise<object> {
  if (daerahOf(act) === null) return findSignatures(act, first)
  const own = await getPenugasan(act, first.tugas)
  const { rows } = await sql<{ penugasan_id: string }>`
    select penugasan_id from penugasan
    where petugas_id = ${first.petugas_id} and peran = 'verifikator' and kode_wilayah = ${first.tugas}
    order by mulai desc limit 1`.execute(act.tx)
  return {
    penugasan_id: own.penugasan_id,
    petugas_id: own.petugas_id,
    peran: own.peran,
    tugas: own.kode_wilayah,
    penugasan_kedua_id: rows[0]?.penugasan_id,
    petugas_kedua_id: first.petugas_id,
    peran_kedua: 'verifikator',
    tugas_kedua: first.tugas,
    pihak_luar: absentOf(act),
  }
}
