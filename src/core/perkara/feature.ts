import { followPhone, PHONE_JOB } from '../kabar/follow-phone.ts'
import { OFFER_JOB, takePhone } from '../kabar/offer-phone.ts'
import type { Feature } from './declare-feature.ts'
import { RETRACT_JOB, runRetraction } from './retract-notices.ts'

/** The jobs of `kabar`, which stands before this folder and so cannot declare them. */
export const feature: Feature = {
  jobs: (deps, sistem) => ({
    [PHONE_JOB]: { run: (isi) => followPhone(deps, sistem, isi) },
    [OFFER_JOB]: { run: (isi) => takePhone(deps, sistem, isi) },
    [RETRACT_JOB]: { run: (isi) => runRetraction(deps, sistem, isi) },
  }),
}
