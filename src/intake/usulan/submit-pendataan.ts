import type { CaseAct } from '../../core/perkara/act.ts'
import { takeAll } from '../../core/perkara/take.ts'
import { submitUsulan } from './submit-usulan.ts'

const declared: CaseAct & { tindakan: 'submitPendataan' } = {
  ...submitUsulan,
  tindakan: 'submitPendataan',
  through: 'pendataan/addPeople',
}

/** The same submission on the ministry's path, by officers on the spot. `acuan` is the event that allows it. */
export const submitPendataan = {
  ...declared,
  take: ((act, inputs) => takeAll(act, declared, inputs)) as typeof submitUsulan.take,
}
