import type pg from 'pg'
import type { CaseAct } from './act.ts'
import { correctionOf } from './undo/correction.ts'
import { type Step, stepsOfAct } from './steps.ts'

/** Updates the reference table `alur` to the steps of the program's acts, as the owner. */
export async function loadSteps(owner: pg.Client, acts: readonly CaseAct[]): Promise<void> {
  const steps = JSON.stringify(acts.filter(({ writesNoStep }) => !writesNoStep).flatMap(storedSteps))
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

/** With the forms that a step has after a take-back (`afterTakeBack` in options.ts). */
function storedSteps(declared: CaseAct): Step[] {
  return stepsOfAct(declared).flatMap((step): Step[] => {
    if (step.syarat === 'kembali') return [step, { ...step, syarat: 'pulih' }]
    const isRepeatable = step.syarat === 'sekali' && correctionOf(declared, step) === 'takeBack'
    return isRepeatable ? [step, { ...step, syarat: 'ulang' }] : [step]
  })
}
