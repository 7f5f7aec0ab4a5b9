import type pg from 'pg'
import type { Kind } from './steps.ts'

/** Updates the reference table `alur` to the step tables of the program, as the owner. */
export async function loadSteps(owner: pg.Client, kinds: readonly Kind[]): Promise<void> {
  const steps = JSON.stringify(kinds.flatMap((kind) => kind.steps))
  // A write needs each machine of a cluster, and the program has to start while one is down.
  const { rowCount: missing } = await owner.query(
    `select 1 from jsonb_populate_recordset(null::alur, $1) n where n::text not in (select a::text from alur a)`,
    [steps],
  )
  if (missing === 0) return
  await owner.query(
    'insert into alur select * from jsonb_populate_recordset(null::alur, $1) on conflict do nothing',
    [steps],
  )
}
