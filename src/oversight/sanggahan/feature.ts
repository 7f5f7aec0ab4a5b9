import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import { answerSanggahan, askAnswer, endAnswerTime, recordTold } from './answer-sanggahan.ts'
import { dismissSanggahan } from './dismiss-sanggahan.ts'
import { followSanggahan } from './follow-sanggahan.ts'
import { lookSanggahan } from './look-sanggahan.ts'
import { SANGGAHAN_JOB } from './open-store.ts'
import { continueSanggahan } from './sanggahan-jobs.ts'
import { closeSanggahan, divertSanggahan, screenSanggahan } from './screen-sanggahan.ts'
import { sanggahan } from './steps.ts'
import { submitSanggahan } from './submit-sanggahan.ts'
import { concludeSanggahan, verifySanggahan, withdrawSanggahan } from './verify-sanggahan.ts'

/** The acts on an objection to somebody else's data. */
const SANGGAHAN = {
  submitSanggahan,
  screenSanggahan,
  divertSanggahan,
  closeSanggahan,
  dismissSanggahan,
  askAnswer,
  recordTold,
  answerSanggahan,
  endAnswerTime,
  verifySanggahan,
  concludeSanggahan,
  withdrawSanggahan,
  followSanggahan,
}

export const feature: Feature = {
  kinds: [withActs(sanggahan, SANGGAHAN, lookSanggahan)],
  jobs: (deps, sistem) => ({
    [SANGGAHAN_JOB]: {
      about: 'Advances objections that follow another, or whose time to answer has ended.',
      cron: '3 17 * * *',
      run: () => continueSanggahan(deps, sistem),
    },
  }),
}
