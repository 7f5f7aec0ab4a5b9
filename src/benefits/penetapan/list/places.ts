import { type RawBuilder, sql } from 'kysely'
import type { Scope } from '../scope.ts'
import type { Listed } from '../programs.ts'

/** Whose place it is: that of the person `o`, under the record that stands for them, or of their family. */
export function holderSql({ rule }: Pick<Listed, 'rule'>): RawBuilder<unknown> {
  return rule.isPersonal
    ? sql`case when o.lebur then o.digabung_ke else o.individu_id end`
    : sql`o.keluarga_id`
}

/** Last month's lines, by holder. */
export function lastLines(
  { kode_kabkota, lalu }: Scope,
  { rule }: Pick<Listed, 'rule'>,
): RawBuilder<unknown> {
  const id = sql.ref(rule.isPersonal ? 'individu_id' : 'keluarga_id')
  // each has one line: said, so that the planner builds its hash table of them and not of the whole regency
  return sql`
    select distinct on (${id}) ${id} as id, kode_kabkota, nomor, sejak, alasan
    from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and program = ${rule.program} and periode = ${lalu ?? ''}
    order by ${id}`
}

/** Last month's places that have gone to another holder (transfer-places.ts), as `lastLines`. Of several, the oldest. */
export function transferredLines(scope: Scope, own: Listed): RawBuilder<unknown> {
  return sql`
    select distinct on (id, kode_kabkota) id, kode_kabkota, 1 as nomor, dari as sejak, alasan from fakta_program
    where kode_kabkota = ${scope.kode_kabkota} and program = ${own.rule.program} and hal = 'beralih'
    order by id, kode_kabkota, dari, asal_id`
}

/** The rows of `pindah_program` that this list takes over, each with its holder of today as `id`. */
export function arrivalsSql({ kode_kabkota }: Scope, { rule }: Pick<Listed, 'rule'>): RawBuilder<unknown> {
  return sql`
    select f.id, p.* from fakta_program f
    join pindah_program p on p.individu_id = f.asal_id and p.program = f.program and p.kode_kabkota = f.kode_kabkota
    where f.kode_kabkota = ${kode_kabkota} and f.program = ${rule.program} and f.hal = 'datang'`
}
