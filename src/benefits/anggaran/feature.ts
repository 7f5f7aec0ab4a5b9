import type { Feature } from '../../core/perkara/declare-feature.ts'
import { addPenerima } from './add-penerima.ts'
import { changePenerima, dropPenerima, endPenerima } from './change-penerima.ts'
import { createAnggaran, createMendadak, discardAnggaran, updateAnggaran } from './create-anggaran.ts'
import { freezeKeputusan, reopenKeputusan } from './freeze-keputusan.ts'
import { grantBantuan } from './grant-bantuan.ts'
import { CHOICES } from './look-anggaran.ts'
import { ANGGARAN_WORK } from './lost-work.ts'
import { openTahap, openTahapDesa } from './open-tahap.ts'
import { recordKeputusan } from './record-keputusan.ts'
import { recordTunai } from './record-tunai.ts'
import { exportBank, exportTandaTerima } from './export-tahap.ts'
import { uploadPenerima } from './upload-penerima.ts'
import { KEPUTUSAN_EXPORTS } from './export-keputusan.ts'
import { takeBackPenerima } from './take-back-penerima.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'
import { exportNames } from './export-names.ts'
import { attachTandaTerima } from './foto/attach-sheet.ts'
import { withdrawTandaTerima } from './foto/withdraw-sheet.ts'
import { answerSampel } from './sampel/answer-sampel.ts'
import { drawRecipients } from './sampel/draw-recipients.ts'
import { cashSampleWork } from './sampel/sampel-store.ts'
import { EVENT_AID_WORK } from './kejadian/event-work.ts'
import { exportMonitoring } from './kriteria/export-monitoring.ts'
import { INVITATION_EXPORTS } from './papers/export-invitations.ts'
import { grantKejadian } from './kejadian/grant-kejadian.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [
    createAnggaran,
    createMendadak,
    updateAnggaran,
    discardAnggaran,
    addPenerima,
    uploadPenerima,
    takeBackPenerima,
    changePenerima,
    endPenerima,
    dropPenerima,
    freezeKeputusan,
    reopenKeputusan,
    recordKeputusan,
    openTahap,
    openTahapDesa,
    grantBantuan,
    grantKejadian,
    recordTunai,
    attachTandaTerima,
    withdrawTandaTerima,
    answerSampel,
  ],
  choices: CHOICES,
  exports: [
    ...KEPUTUSAN_EXPORTS,
    exportBank,
    exportTandaTerima,
    exportNames,
    exportMonitoring,
    ...INVITATION_EXPORTS,
  ],
  work: [...ANGGARAN_WORK, cashSampleWork, EVENT_AID_WORK],
  jobs: (deps, sistem) => ({
    'pembayaran.sampel': {
      about: 'Once a month, draws a few recipients of villages’ cash, whom the regency asks whether it came.',
      cron: '40 19 * * *',
      run: () => drawRecipients(deps, sistem),
    },
  }),
  officePages: async () => {
    const { addLocalPages } = await import('./pages/local-routes.ts')
    const { addSheetPages } = await import('./foto/sheet-routes.tsx')
    const { addSamplePage } = await import('./sampel/sampel-routes.tsx')
    return ({ office }) => [
      office.mount(addLocalPages),
      office.mount(addSheetPages),
      office.mount(addSamplePage),
    ]
  },
}
