import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import { answerPerubahan, confirmPerubahan, withdrawPerubahan } from './acts.ts'
import { lookPerubahan } from './look-perubahan.ts'
import { checkPerubahan, grantPerubahan, settlePerubahan } from './settle-perubahan.ts'
import { perubahan } from './steps.ts'
import { startPerubahan, submitPerubahan } from './submit-perubahan.ts'

/** The acts on a correction of somebody's data. */
const PERUBAHAN = {
  submitPerubahan,
  settlePerubahan,
  checkPerubahan,
  answerPerubahan,
  confirmPerubahan,
  withdrawPerubahan,
  grantKeberatan: grantPerubahan,
}

export const feature: Feature = {
  kinds: [{ ...withActs(perubahan, PERUBAHAN, lookPerubahan), rank: 40 }],
  acts: [{ rank: 20, list: [startPerubahan] }],
}
