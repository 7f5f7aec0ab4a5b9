import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inReach } from '../../platform/db/outage.ts'
import { periodeOf, previousPeriode } from '../../core/periode/wib.ts'
import { PROGRAMS } from '../../core/aturan/load-programs.ts'
import { ANY_REGENCY } from '../../core/kepesertaan/ask/regency.ts'
import { statementsSql } from '../../core/kepesertaan/ask/statements.ts'
import { isReal } from '../../platform/db/installation/installation-store.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import { EXAMPLE, isExample } from '../../core/aturan/example.ts'

/** Small tables, one of which has a row as soon as a programme is used. */
const USED_IN = ['penetapan_program', 'usul_daerah', 'kuota', 'rekonsiliasi']
/** A file of people may also record these as their aid. The index `kepesertaan_jarang` has the same codes. */
const RECORDED = [EXAMPLE, 'BST']

/**
 * Without the things whose code is that of the shipped example or of an ended programme, in a real register that has no data
 * for it. Only offers are left out: acts still accept these codes.
 */
export async function keepOffered<T>(
  { tx, now }: Pick<Act, 'tx' | 'now'>,
  all: readonly T[],
  codeOf: (one: T) => string,
): Promise<T[]> {
  const doubted = all.map(codeOf).filter((kode) => isExampleOrEnded(kode, now))
  const unused = await findUnused({ tx }, doubted)
  return all.filter((one) => !unused.has(codeOf(one)))
}

/** Is this the shipped example, in a real register that has no data for it? No month decides it there. */
export async function isUnusedExample(act: Pick<Act, 'tx'>, kode: string): Promise<boolean> {
  return isExample(kode) && (await findUnused(act, [kode])).has(kode)
}

async function findUnused({ tx }: Pick<Act, 'tx'>, doubted: readonly string[]): Promise<Set<string>> {
  if (doubted.length === 0) return new Set()
  const uses = USED_IN.map(
    (table) =>
      sql`select program from ${sql.table(table)} where program = any (${doubted}::text[]) and ${inReach(tx)}`,
  )
  const records = RECORDED.filter((kode) => doubted.includes(kode)).map(
    (kode) => sql`(select program from (${statementsSql(ANY_REGENCY)}) b
      where program = ${sql.lit(kode)} and ${inReach(tx)} order by kode_kabkota limit 1)`,
  )
  const [isOfPeople, { rows: used }] = await readTogether({ tx }, [
    () => isReal({ tx }),
    () => sql<{ program: string }>`${sql.join([...uses, ...records], sql` union `)}`.execute(tx),
  ])
  return new Set(isOfPeople ? doubted : []).difference(new Set(used.map(({ program }) => program)))
}

/** A last month is decided in the next. */
function isExampleOrEnded(kode: string, now: Date): boolean {
  const versions = PROGRAMS.filter(({ program }) => program === kode)
  if (isExample(kode)) return true
  const oldest = previousPeriode(periodeOf(now))
  return (
    versions.length > 0 && versions.every(({ berlaku: { sampai } }) => sampai !== null && sampai < oldest)
  )
}

/** The codes that `keepOffered` leaves out. */
export async function findUnoffered(act: Pick<Act, 'tx' | 'now'>): Promise<string[]> {
  const all = [...new Set(PROGRAMS.map(({ program }) => program))]
  const offered = await keepOffered(act, all, (kode) => kode)
  return all.filter((kode) => !offered.includes(kode))
}
