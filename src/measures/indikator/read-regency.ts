import type { RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import type { Month } from './rows/month.ts'

/** Runs a statement over all rows of the month's regency. The policies admit a row sooner for one regency than for all. */
export async function readRegency<T>(act: Act, month: Month, statement: RawBuilder<T>): Promise<T[]> {
  const { rows } = await withScope(act, SCOPE.oneRegency(month.kode_kabkota), () => statement.execute(act.tx))
  return rows
}
