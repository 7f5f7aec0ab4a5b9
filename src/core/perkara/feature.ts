import { followPhone, PHONE_JOB } from '../kabar/follow-phone.ts'
import { OFFER_JOB, takePhone } from '../kabar/offer-phone.ts'
import type { Feature } from './declare-feature.ts'
import { RETRACT_JOB, runRetraction } from './undo/retract-notices.ts'
import { chooseUnggahan } from './unggahan/look-unggahan.ts'

/** The jobs of `kabar`, which stands before this folder and so cannot declare them. */
export const feature: Feature = {
  choices: { unggahan_id: chooseUnggahan },
  jobs: (deps, sistem) => ({
    [PHONE_JOB]: {
      about: 'Redirects a person’s notices after their phone number has changed.',
      run: (isi) => followPhone(deps, sistem, isi),
    },
    [OFFER_JOB]: {
      about: 'Directs a person’s notices to the number given in a proposal.',
      run: (isi) => takePhone(deps, sistem, isi),
    },
    [RETRACT_JOB]: {
      about: 'Retracts the notices of a step that was taken back.',
      run: (isi) => runRetraction(deps, sistem, isi),
    },
  }),
}
