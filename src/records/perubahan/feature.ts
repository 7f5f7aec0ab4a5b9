import type { Feature } from '../../core/perkara/declare-feature.ts'
import {
  answerPerubahan,
  confirmPerubahan,
  resumePerubahan,
  tracePerubahan,
  withdrawPerubahan,
} from './acts.ts'
import { carryOutErasure, confirmErasure, weighErasure } from './erase-perubahan.ts'
import { followPerubahan, followWaiting } from './follow-perubahan.ts'
import { movePerubahan } from './move-perubahan.ts'
import { rankPerubahan, visitPerubahan } from './rank-perubahan.ts'
import { checkPerubahan, grantPerubahan, settlePerubahan } from './settle-perubahan.ts'
import { FOLLOW_JOB } from './steps.ts'
import { startPerubahan, submitPerubahan } from './submit-perubahan.ts'
import { PASS_JOB, passOnPerubahan, runPassOn } from './pass-on.ts'
import { WISH_JOB } from '../../core/perkara/protection/pass-wish.ts'
import { openWishCase } from './open-wish.ts'

/** The acts on a correction of somebody's data. */
export const PERUBAHAN = {
  submitPerubahan,
  settlePerubahan,
  movePerubahan,
  visitPerubahan,
  rankPerubahan,
  checkPerubahan,
  tracePerubahan,
  weighErasure,
  confirmErasure,
  carryOutErasure,
  resumePerubahan,
  followPerubahan,
  passOn: passOnPerubahan,
  answerPerubahan,
  confirmPerubahan,
  withdrawPerubahan,
  grantKeberatan: grantPerubahan,
}

export const feature: Feature = {
  acts: [startPerubahan],
  jobs: (deps, sistem) => ({
    // also started by each visit
    [FOLLOW_JOB]: {
      about: 'Advances corrections whose visit, decile or answer has arrived.',
      cron: '*/10 * * * *',
      run: () => followWaiting(deps, sistem),
    },
    [WISH_JOB]: {
      about: 'Opens a hidden case for a wish for secrecy that came with an officer’s form or a file.',
      run: (isi) => openWishCase(deps, sistem, isi),
    },
    [PASS_JOB]: {
      about: 'Passes on cases of protected people that wait for the village or the university.',
      cron: '*/10 * * * *',
      run: () => runPassOn(deps, sistem),
    },
  }),
}
