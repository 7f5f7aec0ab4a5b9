// The one exception to "one officer, one class": whoever only typed a citizen's form may also judge it at the desk.
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'

/** How the rules read the class `pengisi` of such an officer. It is derived, so it also holds for stored cases. */
export const TYPIST = 'pengetik'

/** Steps that judge nothing. Not among them: a meeting's decision, a review that an officer opens, and aid that needs no visit. */
const TYPING: readonly string[] = [
  'submitUsulan',
  'submitLapangan',
  'completeUsulan',
  'listUsulan',
  'submitSanggahan',
  'submitPerubahan',
]

/** The check `pelaku_meja` has the same list. */
const AT_DESK: readonly string[] = ['verifikator', 'pemeriksa', 'penelaah', 'penyaring', 'pemutus']

/** May a typist take this part as their second class? */
export function isOpenToTypist(peran: string, kelas: string): boolean {
  return peran === 'verifikator' && AT_DESK.includes(kelas)
}

/**
 * The class of row `a` of `pelaku`, with `TYPIST` for who only typed. Of an officer's two rows, `kedua` counts. A companion speaks
 * for the client and writes no step in their own name, so one who is an officer is no typist of a case that came from outside.
 */
export function classSql(tx: Act['tx']): RawBuilder<string> {
  return sql`(case when a.kelas = 'pengisi' and not exists (select from peristiwa k
    where k.perkara_id = a.akar_id and k.kode_kabkota = a.kode_kabkota and ${inRegency(tx, 'k')} and k.kelas = 'pengisi'
      and (k.petugas_id = a.petugas_id and k.tindakan not in (${sql.join(TYPING.map((name) => sql.lit(name)))})
        or k.urutan = 1 and k.petugas_id is null and a.petugas_id in (select d.petugas_id from pendamping d)))
    then ${sql.lit(TYPIST)} else a.kelas end)`
}
