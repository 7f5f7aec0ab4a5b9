import { sql } from 'kysely'
import { monthOf } from '../../core/periode/periode.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Scope } from './scope.ts'
import type { Listed } from './programs.ts'
import type { Exclusion } from '../../records/individu/exclusions.ts'

/** A holder whom an earlier exclusion keeps from entering a programme. */
export interface KeptOut extends Pick<Exclusion, 'perkara_id' | 'created_at'> {
  id: string
}

/** No list has carried out a letter of this month or a later one. */
export function unlistedSince({ lalu, periode }: Scope): string {
  return monthOf(lalu ?? periode)
}

/** An exclusion ends one place, once. Afterwards it only bars entry, so it takes no place that somebody has brought along. */
export async function findKeptOut(
  { tx }: Pick<Act, 'tx'>,
  scope: Scope,
  { rule, isFirst }: Listed,
  exclusions: readonly Exclusion[],
): Promise<KeptOut[]> {
  const barred = exclusions
    .filter(({ program }) => program === rule.program)
    .flatMap(({ individu_id, families, perkara_id, created_at }) =>
      (rule.isPersonal ? [individu_id] : families).map((id) => ({ id, perkara_id, created_at })),
    )
  // the places of a first list come from files, which may be older than the exclusion
  if (barred.length === 0 || isFirst) return barred
  const ids = barred.map(({ id }) => id)
  const holder = sql.ref(rule.isPersonal ? 'individu_id' : 'keluarga_id')
  const own = sql`kode_kabkota = ${scope.kode_kabkota} and program = ${rule.program}`
  const { rows } = await sql<{ id: string }>`
    select ${holder} as id from penetapan_butir
    where ${own} and periode = ${scope.lalu ?? ''} and nomor is not null and ${holder} = any (${ids}::uuid[])
    union all
    select id from fakta_program where ${own} and hal in ('kembali', 'beralih') and id = any (${ids}::uuid[])`.execute(
    tx,
  )
  const holding = new Set(rows.map(({ id }) => id))
  return barred.filter(({ id }) => !holding.has(id))
}
