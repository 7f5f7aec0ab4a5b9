import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertKabar, type NewKabar } from '../../core/kabar/kabar-store.ts'
import type { Scope } from './scope.ts'
import { codesOf, type Listed } from './programs.ts'
import { DTKS, TOLD } from './rule.ts'

const PEOPLE_AT_ONCE = 5_000

/**
 * Sends one notice to each person whose lines are new or different from last month. Where a programme is decided for the first time,
 * only who gets it now: the others have what they had, and are most of a register that was brought in. People in `told` already got a
 * notice about their case with the same text. Somebody with a case on the special path hears it from their case team.
 * Returns the number of notices.
 */
export async function tellLines(
  act: Act,
  scope: Scope,
  programs: readonly Listed[],
  told: ReadonlySet<string>,
): Promise<number> {
  const [kode_kabkota, periode] = [sql.lit(scope.kode_kabkota), sql.lit(scope.periode)]
  const first = programs.filter(({ isFirst }) => isFirst).map(({ rule }) => rule.program)
  // Uses a cursor, because it can be most of a regency.
  await sql`
    declare kabar_baru no scroll cursor for
    select distinct on (b.individu_id) b.individu_id, ${TOLD} as alasan, b.periode, b.kode_desa, b.kode_kabkota,
      case when exists (select from perkara p where p.individu_id = b.individu_id and p.kode_kabkota = b.kode_kabkota
        and right(p.jalur, 6) = 'khusus') then 'tim' else 'desa' end as pembawa
    from penetapan_butir b
    where b.kode_kabkota = ${kode_kabkota} and b.periode = ${periode} and b.baru
      and b.program = any (${sql.lit(`{${codesOf(scope, programs).join()}}`)}::text[])
      and (b.program <> all (${sql.lit(`{${first.join()}}`)}::text[]) or b.nomor is not null and b.sejak = b.periode)
    order by b.individu_id, b.program = ${sql.lit(DTKS)}`.execute(act.tx)
  let count = 0
  for (;;) {
    const { rows } = await sql<Omit<NewKabar, 'kode'>>`
      fetch ${sql.lit(PEOPLE_AT_ONCE)} from kabar_baru`.execute(act.tx)
    if (rows.length === 0) break
    const fresh = rows.filter((row) => !told.has(row.individu_id))
    await insertKabar(
      act,
      fresh.map((row) => ({ ...row, kode: 'penetapan.hasil' })),
    )
    count += fresh.length
  }
  await sql`close kabar_baru`.execute(act.tx)
  return count
}
