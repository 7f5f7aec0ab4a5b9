import type { Office } from './office.ts'

/** Tests run without autovacuum, whose work this is. */
export async function analyzeChanged(office: Office): Promise<void> {
  const tables = await office.query<{ name: string }>(
    'select relid::regclass::text as name from pg_stat_user_tables where n_mod_since_analyze > 50 + n_live_tup / 3',
  )
  if (tables.length > 0) await office.query(`analyze ${tables.map(({ name }) => name).join()}`)
}
