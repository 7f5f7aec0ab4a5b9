import { followPhone, PHONE_JOB } from '../kabar/follow-phone.ts'
import { OFFER_JOB, takePhone } from '../kabar/offer-phone.ts'
import type { Feature } from './declare-feature.ts'

/** The jobs of `kabar`, which stands before this folder and so cannot declare them. */
export const feature: Feature = {
  jobs: (deps, sistem) => ({
    [PHONE_JOB]: { run: (isi) => followPhone(deps, sistem, isi) },
    [OFFER_JOB]: { run: (isi) => takePhone(deps, sistem, isi) },
  }),
}
