import type pg from 'pg'

/** Does autovacuum's work between a test's months: without statistics, the planner takes tables that have grown for empty. */
export async function analyzeChanged(owner: pg.Client): Promise<void> {
  const { rows } = await owner.query<{ name: string }>(
    `select relid::regclass::text as name from pg_stat_user_tables
     where n_mod_since_analyze > 50 + n_live_tup / 3 and schemaname !~ '^pg_temp'`,
  )
  if (rows.length > 0) await owner.query(`analyze ${rows.map(({ name }) => name).join()}`)
}
