import type { Feature } from '../../core/perkara/declare-feature.ts'
import { KEJADIAN_JOB } from '../../intake/kejadian/review-jobs.ts'
import { recordKunjungan } from './record-kunjungan.ts'
import { reviewKejadianPeople } from './review-kejadian.ts'

export const feature: Feature = {
  acts: [recordKunjungan],
  jobs: (deps, sistem) => ({
    [KEJADIAN_JOB]: {
      about: 'Opens a review of those who are listed only for an event that is about to end.',
      cron: '6 17 * * *',
      run: () => reviewKejadianPeople(deps, sistem),
    },
  }),
}
