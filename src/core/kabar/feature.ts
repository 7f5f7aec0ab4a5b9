import type { Feature } from '../perkara/declare-feature.ts'
import { followPhone, PHONE_JOB } from './follow-phone.ts'
import { OFFER_JOB, takePhone } from './offer-phone.ts'

export const feature: Feature = {
  jobs: (deps, sistem) => ({
    [PHONE_JOB]: { run: (isi) => followPhone(deps, sistem, isi) },
    [OFFER_JOB]: { run: (isi) => takePhone(deps, sistem, isi) },
  }),
}
