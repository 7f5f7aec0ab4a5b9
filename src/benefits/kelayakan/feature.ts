import type { Feature } from '../../core/perkara/declare-feature.ts'
import { KEJADIAN_JOB } from '../../intake/kejadian/review-jobs.ts'
import { recordKunjungan } from './record-kunjungan.ts'
import { reviewKejadianPeople } from './review-kejadian.ts'

export const feature: Feature = {
  acts: [recordKunjungan],
  jobs: (deps, sistem) => ({
    // six minutes after the start of the day: events that end in sixty days
    [KEJADIAN_JOB]: { cron: '6 17 * * *', run: () => reviewKejadianPeople(deps, sistem) },
  }),
}
