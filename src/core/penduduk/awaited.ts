import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isUndecidedSql } from './catatan-bantuan.ts'

// Two humans take a line off by a death, a merge or a removal. One officer puts the register right, and lists wait for a second human.

interface Within {
  /** Citus needs the regency as a value in a statement with `offset 0`. */
  kode_kabkota?: string
  /** Notes that count as confirmed. */
  assumed?: readonly string[]
}

/** The unconfirmed notes `w` of these kinds about the person `table`. */
function notesSql(table: string, jenis: readonly ('hidup' | 'pisah')[], within: Within): RawBuilder<unknown> {
  const { kode_kabkota, assumed = [] } = within
  const row = sql.ref(table)
  return sql`from catatan_bantuan w
    where w.individu_id = ${row}.individu_id and w.kode_kabkota = ${kode_kabkota ?? sql`${row}.kode_kabkota`}
      and w.jenis in (${sql.join(jenis.map((one) => sql.lit(one)))}) and ${isUndecidedSql('w', 'confirmed')}
      ${assumed.length === 0 ? sql`` : sql`and w.catatan_id <> all (${assumed}::uuid[])`}`
}

/** A condition on a row of `individu`: a list may name this record. */
export function isListableSql(table: string, within: Within = {}): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`${row}.status_hidup = 'hidup' and ${row}.digabung_ke is null
    and not exists (select w.catatan_id ${notesSql(table, ['hidup', 'pisah'], within)})`
}

/** A condition on a row of `individu`: the person lives, by more than one officer's word against a recorded death. */
export function isLivingSql(table: string, within: Within = {}): RawBuilder<unknown> {
  return sql`${sql.ref(table)}.status_hidup = 'hidup' and not exists (select w.catatan_id ${notesSql(table, ['hidup'], within)})`
}

/** `digabung_ke` of a row of `individu`, as lists take it. */
export function mergedIntoSql(table: string, within: Within): RawBuilder<unknown> {
  return sql`coalesce(${sql.ref(table)}.digabung_ke,
    (select w.tujuan_id ${notesSql(table, ['pisah'], within)} order by w.waktu limit 1))`
}

/** A condition on a case of `kelayakan`: its last step is one officer's restoring, which no second human has confirmed. */
function isRestoreWaitingSql(table: string): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`(${row}.status = 'dipulihkan' and exists (select w.catatan_id from peristiwa we
    join catatan_bantuan w on w.catatan_id = we.peristiwa_id and w.kode_kabkota = we.kode_kabkota
    where we.perkara_id = ${row}.perkara_id and we.urutan = ${row}.urutan and we.kode_kabkota = ${row}.kode_kabkota
      and ${isUndecidedSql('w', 'confirmed')}))`
}

/** A condition on a case of `kelayakan`: a decision took the person out, and that still holds. */
export function isExcludedSql(table: string): RawBuilder<unknown> {
  return sql`(${sql.ref(table)}.status = 'dikecualikan' or ${isRestoreWaitingSql(table)})`
}

/** What one officer has undone about this record and no second human has confirmed. */
export async function findAwaited(
  { tx }: Pick<Act, 'tx'>,
  individu_id: string,
): Promise<('hidup' | 'pisah')[]> {
  const { rows } = await sql<{ jenis: 'hidup' | 'pisah' }>`
    select distinct w.jenis from catatan_bantuan w
    join individu i on i.individu_id = w.individu_id and i.kode_kabkota = w.kode_kabkota
    where w.individu_id = ${individu_id} and w.jenis in ('hidup', 'pisah') and ${isUndecidedSql('w', 'confirmed')}
      and i.status_hidup = 'hidup' and i.digabung_ke is null
    order by w.jenis`.execute(tx)
  return rows.map(({ jenis }) => jenis)
}
