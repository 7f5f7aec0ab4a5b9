import type pg from 'pg'
import type { Kind } from './steps.ts'

/** Updates the reference table `alur` to the step tables of the program, as the owner. */
export async function loadSteps(owner: pg.Client, kinds: readonly Kind[]): Promise<void> {
  const steps = JSON.stringify(kinds.flatMap((kind) => kind.steps))
  await owner.query(
    'insert into alur select * from jsonb_populate_recordset(null::alur, $1) on conflict do nothing',
    [steps],
  )
}
