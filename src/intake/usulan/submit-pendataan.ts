import { type CaseAct, defineAct } from '../../core/perkara/act.ts'
import { takeAll } from '../../core/perkara/take.ts'
import { submitUsulan } from './submit-usulan.ts'
import { usulan } from './steps.ts'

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

/** The officer who lists them has met them, which stands for the visit. The verifier may still ask for one. */
export const skipVisit = defineAct(usulan, 'skipVisit', {
  correction: { by: 'verifyUsulan' },
  ke: { terverifikasi_lapangan: {} },
  through: 'pendataan/addPeople',
})
