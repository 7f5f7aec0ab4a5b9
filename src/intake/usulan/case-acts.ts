import {
  completeUsulan,
  listUsulan,
  mergeUsulan,
  requestCompletion,
  skipMusyawarah,
  withdrawUsulan,
} from './small-acts.ts'
import { submitLapangan } from './submit-lapangan.ts'
import { skipVisit, submitPendataan } from './submit-pendataan.ts'
import { submitUsulan } from './submit-usulan.ts'
import { recordTyping } from './record-typing.ts'

/** The acts that file, complete or withdraw a proposal. */
export const USULAN_INTAKE = {
  recordTyping,
  submitUsulan,
  submitLapangan,
  submitPendataan,
  skipVisit,
  requestCompletion,
  completeUsulan,
  listUsulan,
  skipMusyawarah,
  withdrawUsulan,
  mergeUsulan,
}
