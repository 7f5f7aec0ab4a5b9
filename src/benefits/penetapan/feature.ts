import { ALIVE_JOB } from '../../core/penduduk/kematian/record-kematian.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { DAERAH_JOB } from '../program/public.ts'
import { openBenih, promiseBenih } from './sample/benih.ts'
import { chooseList, correctMonth } from './month/correct-month.ts'
import { runDaerah } from './daerah/daerah-jobs.ts'
import { decideDaerah, recordDaerah } from './daerah/decide-daerah.ts'
import { determineMonth } from './month/determine-month.ts'
import { AGREEMENT_READERS } from './look-agreement.ts'
import { chooseDaerah, DAERAH_SECTION, lookDaerah } from './daerah/look-daerah.ts'
import { lookBenih, lookKuota, lookPenetapan } from './look-penetapan.ts'
import { oweAlive } from './owed/owe-alive.ts'
import { LISTS_JOB, runLists, runSamples, SAMPLE_JOB } from './penetapan-jobs.ts'
import { PREVIEW_JOB, previewMonth, runPreview } from './preview/preview-month.ts'
import { previewDaerah, proposeDaerah, repeatDaerah } from './daerah/propose-daerah.ts'
import { recordDesil } from './desil/record-desil.ts'
import { recordKuota, recordKuotaDecree } from './record-kuota.ts'
import { referReviewed, REVIEW_JOB } from './reviews/refer-reviewed.ts'
import { REPEAT_JOB, repeatList, runRepeat } from './list/repeat-list.ts'
import { DAERAH_WORK } from './daerah/daerah-work.ts'
import { DECISION_WORK } from './month/decision-work.ts'
import { COMPARE_JOB } from '../../core/penduduk/ubahan/ubahan.ts'
import { PINDAH_JOB } from '../../records/individu/public.ts'
import { runPindah } from '../pbi/move-insured.ts'
import { compareDeparting, runComparison } from './ubahan/note-differences.ts'
import { FORECAST_JOB, announceFalls } from './nilai/announce-falls.ts'
import { exportKeputusanDaerah } from './daerah/export-keputusan.ts'
import { exportLampiranDaerah } from './daerah/export-lampiran.ts'
import { runTakeBack } from '../../core/perkara/unggahan/take-back-file.ts'
import { lookDesil, planDesil, TAKE_BACK_JOB, takeBackDesil } from './desil/take-back-desil.ts'
import { exportDesilLetter } from './desil/export-desil-letter.ts'

export const feature: Feature<{ sampel_per_10000: number }> = {
  exports: [exportKeputusanDaerah, exportLampiranDaerah, exportDesilLetter],
  acts: [
    proposeDaerah,
    previewDaerah,
    decideDaerah,
    recordDaerah,
    repeatDaerah,
    recordDesil,
    takeBackDesil,
    recordKuota,
    recordKuotaDecree,
    promiseBenih,
    openBenih,
    previewMonth,
    repeatList,
    determineMonth,
    correctMonth,
  ],
  nouns: {
    desil: lookDesil,
    kuota: lookKuota,
    benih: lookBenih,
    daerah: lookDaerah,
    penetapan: lookPenetapan,
  },
  choices: { usul_daerah_id: chooseDaerah, kabkota_daftar: chooseList },
  work: [...DAERAH_WORK, DECISION_WORK],
  menu: [
    DAERAH_SECTION,
    {
      path: '/petugas/mutu',
      nama: 'menu.mutu',
      keterangan: 'menu.mutu.petunjuk',
      peran: AGREEMENT_READERS,
    },
  ],
  jobs: (deps, sistem) => ({
    [TAKE_BACK_JOB]: {
      about: 'Deletes the deciles of a table that was taken back.',
      run: (isi) => runTakeBack(deps, sistem, isi, planDesil),
    },
    [SAMPLE_JOB]: {
      about: 'Advances matched proposals, and draws the university’s sample.',
      cron: '*/10 * * * *',
      run: () => runSamples(deps, sistem, deps.sampel_per_10000),
    },
    // also started by a decision
    [LISTS_JOB]: {
      about: 'Writes the missing lists of decided months, also where a quota came later.',
      cron: '35 * * * *',
      atStart: true,
      run: (isi) => runLists(deps, sistem, isi),
    },
    [DAERAH_JOB]: {
      about: 'Advances proposals for a regency’s own programmes, and writes their lists.',
      cron: '*/10 * * * *',
      atStart: true,
      run: (isi) => runDaerah(deps, sistem, isi),
    },
    [REVIEW_JOB]: {
      about: 'After each list, opens a review of recipients whom the rule would refuse.',
      run: (isi) => referReviewed(deps, sistem, isi),
    },
    [FORECAST_JOB]: {
      about: 'Also after each list: announces two months ahead that aid may fall or end.',
      cron: '40 14 5 * *',
      run: (isi) => announceFalls(deps, sistem, isi),
    },
    [ALIVE_JOB]: {
      about: 'Restores the aid of people who were wrongly recorded as dead.',
      run: (isi) => oweAlive(deps, sistem, isi),
    },
    // nightly too: a birthday or a passed proposal can make an older change matter
    [COMPARE_JOB]: {
      about: 'Shows a second officer what one officer’s changes would do to aid.',
      cron: '50 19 * * *',
      run: (isi) => runComparison(deps, sistem, isi),
    },
    [PINDAH_JOB]: {
      about: 'Carries out agreed moves between regencies, also those that waited for an open case.',
      cron: '8 17 * * *',
      async run(isi) {
        await compareDeparting(deps, sistem)
        await runPindah(deps, sistem, isi)
      },
    },
    [PREVIEW_JOB]: {
      about: 'Counts what the month’s decision would give each regency.',
      run: (isi) => runPreview(deps, sistem, isi),
    },
    [REPEAT_JOB]: {
      about: 'Computes a decided list again, and compares it with the stored one.',
      run: (isi) => runRepeat(deps, sistem, isi),
    },
  }),
}
