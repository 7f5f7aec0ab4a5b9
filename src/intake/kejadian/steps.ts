import { defineKind } from '../../core/perkara/steps.ts'
import { readKejadian } from './details.ts'

const MINISTRY = { pusdatin: 'pusdatin' } as const
const HEAD = { kepala_opd: 'pengesah' } as const
const SISTEM = { sistem: 'sistem' } as const

/** A year, less the sixty days in which people are asked again. The exact day is that of the decree. */
const UNTIL_REVIEW = 305

/**
 * An event for which the ministry has people listed outside all windows (docs/panduan/kejadian.md): one
 * case for each regency. Without the ministry the head does so, on the regent's emergency decree.
 */
export const kejadian = defineKind('kejadian', {
  jalur: ['umum'],
  subject: 'perkara',
  work: { kind: 'putusan', minutes: 15 },
  details: readKejadian,
  tempo: { pendataan: 14, berlaku: UNTIL_REVIEW, ditinjau: 60 },
  citizen: null,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'openKejadian', oleh: MINISTRY, ke: { pendataan: '' } },
    { dari: ['pendataan'], tindakan: 'closePendataan', oleh: MINISTRY, ke: { berlaku: '' } },
    { dari: ['berlaku'], tindakan: 'reopenPendataan', oleh: MINISTRY, ke: { pendataan: '' } },
    { dari: ['belum_ada'], tindakan: 'openKejadian', oleh: HEAD, ke: { pendataan: '' }, tanpa: 'kementerian' },
    { dari: ['pendataan'], tindakan: 'closePendataan', oleh: HEAD, ke: { berlaku: '' }, tanpa: 'kementerian' },
    { dari: ['berlaku'], tindakan: 'reopenPendataan', oleh: HEAD, ke: { pendataan: '' }, tanpa: 'kementerian' },
    { dari: ['berlaku', 'pendataan'], tindakan: 'reviewKejadian', oleh: SISTEM, ke: { ditinjau: '' } },
    { dari: ['ditinjau'], tindakan: 'closeKejadian', oleh: SISTEM, ke: { selesai: '' } },
  ],
})
