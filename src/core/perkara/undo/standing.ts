import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'

// A step that was taken back stays in `peristiwa`. Whatever reads or counts decisions must leave it out.

/** The act that takes back the last step of a case (take-back.ts). */
export const TAKE_BACK = 'takeBackStep'

/** The system's own take-back: it reopens a case that was closed for a death, when the person turns out to live. */
const REOPEN = 'reopenDeceased'

/** A case's closing for a death, and its reopening. Once reopened neither stands, but a history names both as they are. */
export const DEATH_STEPS: readonly string[] = ['closeDeceased', REOPEN]

/**
 * True when the step `e`, a row of `peristiwa`, stands: it is no take-back, and was not taken back. Give `tx` on a page that is
 * used all day, so that Citus asks one machine.
 */
export function standsSql(e = 'e', tx?: Act['tx']): RawBuilder<boolean> {
  const column = (name: string) => sql.ref(`${e}.${name}`)
  return sql<boolean>`not exists (select from peristiwa tb
    where tb.perkara_id = ${column('perkara_id')} and tb.kode_kabkota = ${column('kode_kabkota')}
      and ${tx ? inRegency(tx, 'tb') : sql`true`} and tb.tindakan in (${sql.lit(TAKE_BACK)}, ${sql.lit(REOPEN)})
      and tb.urutan >= ${column('urutan')} and coalesce(tb.urutan_pulih, tb.urutan_kembali) < ${column('urutan')})`
}

/** True when the findings `v`, a row of `verifikasi`, belong to a step that stands. */
export function verifikasiStandsSql(v = 'v', tx?: Act['tx']): RawBuilder<boolean> {
  return stepStandsSql(v, 'verifikasi_id', tx)
}

/** The same for any row with `perkara_id` whose column `id` names the step that wrote it. */
export function stepStandsSql(row: string, id: string, tx?: Act['tx']): RawBuilder<boolean> {
  const column = (name: string) => sql.ref(`${row}.${name}`)
  return sql<boolean>`not exists (select from peristiwa tb
    where tb.perkara_id = ${column('perkara_id')} and tb.kode_kabkota = ${column('kode_kabkota')}
      and ${tx ? inRegency(tx, 'tb') : sql`true`} and tb.tindakan = ${sql.lit(TAKE_BACK)}
      and exists (select from peristiwa ts
        where ts.perkara_id = tb.perkara_id and ts.kode_kabkota = tb.kode_kabkota
          and ${tx ? inRegency(tx, 'ts') : sql`true`} and ts.peristiwa_id = ${column(id)}
          and ts.urutan > tb.urutan_pulih and ts.urutan < tb.urutan))`
}
