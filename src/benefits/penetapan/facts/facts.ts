import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isCitus } from '../../../platform/db/citus.ts'
import type { Tx } from '../../../platform/db/transaction.ts'
import type { Scope } from '../scope.ts'
import { insertProgramFacts } from './program-facts.ts'
import type { MonthRules } from '../programs.ts'
import { transferPlaces } from '../owed/transfer-places.ts'
import { findHeld, type Difference } from '../ubahan/compare-changes.ts'
import type { Earlier } from '../ubahan/earlier-facts.ts'
import { readRegister } from './read-register.ts'

/** They hold everything that decides a month, besides last month's lines. Only lists of rule version 5 have rows of `fakta_pecah`. */
export const FACT_TABLES = ['fakta_orang', 'fakta_keluarga', 'fakta_pecah', 'fakta_program'] as const

/**
 * Reads the data of the regency's people and families, once for all programmes. Every join in the statements of a
 * month's list includes `kode_kabkota`, so that Citus can run them on the node that has the rows. The register must
 * not change between the statements (repeatable read). Returns the differences that wait for a second officer: their
 * families have their earlier facts.
 */
export async function readFacts(
  act: Pick<Act, 'tx' | 'keystore'>,
  scope: Scope,
  rules: MonthRules,
): Promise<Difference[]> {
  for (const name of FACT_TABLES) await replaceTable(act, name)
  const { differences, earlier } = await findHeld(act, scope, rules)
  await fillFacts(act, scope, rules, earlier)
  return differences
}

/** Fills the empty tables of facts, with `earlier` in place of today's register. */
export async function fillFacts(
  act: Pick<Act, 'tx' | 'keystore'>,
  scope: Scope,
  rules: MonthRules,
  earlier: Earlier,
): Promise<void> {
  const { programs } = rules
  await readRegister(act, scope, rules, { earlier })
  await transferPlaces(act, scope, programs, earlier.marks)
  await insertProgramFacts(act, scope, programs)
  if (!(await isCitus(act.tx))) await sql`analyze fakta_orang, fakta_keluarga, fakta_program`.execute(act.tx)
}

/**
 * Uses a temporary table instead, which is a third faster and leaves nothing behind. Not with Citus, which can't join them
 * with its distributed tables.
 */
export async function replaceTable(
  { tx }: { tx: Tx },
  name: (typeof FACT_TABLES)[number] | 'fakta_butir',
): Promise<void> {
  if (await isCitus(tx)) return
  await sql`create temp table if not exists ${sql.table(name)} (like ${sql.table(`public.${name}`)}) on commit drop`.execute(
    tx,
  )
}

export async function clearFacts({ tx }: { tx: Tx }, { kode_kabkota }: Scope): Promise<void> {
  if (!(await isCitus(tx))) return
  for (const name of FACT_TABLES)
    await sql`delete from ${sql.table(name)} where kode_kabkota = ${kode_kabkota}`.execute(tx)
}
