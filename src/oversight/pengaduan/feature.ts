import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import {
  answerPengaduan,
  closePengaduan,
  confirmPengaduan,
  examinePengaduan,
  forwardPengaduan,
  reopenPengaduan,
  withdrawPengaduan,
} from './acts.ts'
import { closeAnswered, PENGADUAN_JOB } from './close-jobs.ts'
import { lookPengaduan } from './look-pengaduan.ts'
import { pengaduan } from './steps.ts'
import { submitPengaduan } from './submit-pengaduan.ts'

/** The acts on a complaint. */
const PENGADUAN = {
  submitPengaduan,
  examinePengaduan,
  forwardPengaduan,
  answerPengaduan,
  confirmPengaduan,
  reopenPengaduan,
  closePengaduan,
  withdrawPengaduan,
}

export const feature: Feature = {
  kinds: [withActs(pengaduan, PENGADUAN, lookPengaduan)],
  jobs: (deps, sistem) => ({
    [PENGADUAN_JOB]: {
      about: 'Closes answered complaints whose time for a reply has ended.',
      cron: '4 17 * * *',
      run: () => closeAnswered(deps, sistem),
    },
  }),
}
