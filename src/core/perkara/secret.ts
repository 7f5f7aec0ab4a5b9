import { type RawBuilder, sql } from 'kysely'
import type { PerkaraRow } from './perkara-store.ts'

/** The village does not see case `p`. */
export const IS_SECRET = sql`(right(p.jalur, 6) = 'khusus' or p.jenis = 'pengaduan')`

/**
 * A case on the special path keeps its person out of lists, hand-overs and maps. Not if only a ticked box put it there, and she
 * has since said that she does not hide. A case never changes its branch, so the village still does not see that one.
 */
export function hidesPerson({ jalur, tak_rahasia }: Pick<PerkaraRow, 'jalur' | 'tak_rahasia'>): boolean {
  return jalur.endsWith('khusus') && !tak_rahasia
}

/** `hidesPerson` for a row of `perkara`. */
export function hidesPersonSql(p = 'p'): RawBuilder<boolean> {
  return sql`(right(${sql.ref(`${p}.jalur`)}, 6) = 'khusus' and not ${sql.ref(`${p}.tak_rahasia`)})`
}
