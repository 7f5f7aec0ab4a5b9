import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { FindMitra } from '../mitra/find-mitra.ts'
import { restoreLaporan, reverseLaporan } from './laporan/reverse-laporan.ts'
import { lookPembayaran } from './look-pembayaran.ts'
import { lookPenerima, untakenWork } from './list/look-penerima.ts'
import { recordPembayaran } from './laporan/record-pembayaran.ts'
import { takePenerima } from './list/take-penerima.ts'
import { unsettledPayerWork } from './list/unsettled-payers.ts'
import { traceDaftar } from './list/trace-daftar.ts'
import { CATATAN_WORK, repairWork, sampleWork } from './catatan/catatan-work.ts'
import { confirmCatatan, refuseCatatan } from './catatan/decide-catatan.ts'
import { CATATAN_SECTION, chooseCatatan, lookCatatan } from './catatan/look-catatan.ts'
import { decideSusulan } from './susulan/decide-susulan.ts'
import { decideSusulanBulk } from './susulan/decide-round.ts'
import { ARREARS_WORK } from './susulan/look-susulan.ts'
import { ARREARS_JOB } from '../../core/kepesertaan/hak/arrears.ts'
import { runArrears } from './susulan/follow-arrears.ts'
import { PASS_JOB } from '../../core/kepesertaan/passed-on.ts'
import { runPassing } from './recorded/pass-aid.ts'
import { RECOUNT_JOB } from '../../core/kepesertaan/enqueue-recount.ts'
import { closeTahap, resolveTemuan } from './reconcile/decide-findings.ts'
import { FINDINGS_WORK } from './reconcile/findings-work.ts'
import { runRecount } from './reconcile/recount.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'
import { ADOPT_JOB, adoptDownloads } from './perintah/adopt-downloads.ts'
import { lookSealedPayees, recordJawabanPenerima, SEALED_PAGE, sealedPayeeWork } from './sealed/ask-sealed.ts'
import { watchSealedPayees } from './sealed/watch-sealed.ts'
import { reassignPerintah, withdrawPerintah } from './perintah/putusan/decide-orders.ts'
import { chooseMitra } from '../mitra/look-mitra.ts'
import { announceJadwal, withdrawJadwal } from './jadwal/announce-jadwal.ts'
import { JADWAL_JOB, runJadwal } from './jadwal/tell-jadwal.ts'
import { deferredWork } from './outage/deferred-work.ts'
import { explainKeadaan, statusWordWork } from './meaning/ask-meaning.ts'
import { giveMeanings, MEANING_JOB } from './meaning/give-meanings.ts'

export const feature: Feature<unknown, { findMitra: FindMitra; office: PageDeps }> = {
  acts: [
    recordPembayaran,
    reverseLaporan,
    restoreLaporan,
    explainKeadaan,
    takePenerima,
    withdrawPerintah,
    reassignPerintah,
    decideSusulan,
    decideSusulanBulk,
    traceDaftar,
    confirmCatatan,
    refuseCatatan,
    recordJawabanPenerima,
    resolveTemuan,
    closeTahap,
    announceJadwal,
    withdrawJadwal,
  ],
  work: [
    untakenWork,
    deferredWork,
    statusWordWork,
    unsettledPayerWork,
    sealedPayeeWork,
    ...ARREARS_WORK,
    ...CATATAN_WORK,
    sampleWork,
    repairWork,
    ...FINDINGS_WORK,
  ],
  nouns: {
    pembayaran: lookPembayaran,
    penerima: lookPenerima,
    penerima_dilindungi: lookSealedPayees,
    catatan_bantuan: lookCatatan,
  },
  choices: { catatan_dipilih: chooseCatatan, penyalur_baru: chooseMitra },
  menu: [
    CATATAN_SECTION,
    {
      path: SEALED_PAGE,
      nama: 'noun.penerima_dilindungi',
      keterangan: 'noun.penerima_dilindungi.petunjuk',
      peran: recordJawabanPenerima.oleh,
      isDerived: true,
      isRare: true,
    },
  ],
  jobs: (deps, sistem) => ({
    [PASS_JOB]: {
      about:
        'Passes recorded aid on when a family or record has nobody left, gives it back, and opens the review of a split.',
      run: (isi) => runPassing(deps, sistem, isi),
    },
    'pembayaran.dilindungi': {
      about: 'Has a sealed payee asked about her household, and about money that a bank has not reported.',
      cron: '*/10 * * * *',
      run: () => watchSealedPayees(deps, sistem),
    },
    [JADWAL_JOB]: {
      about:
        'Tells those who asked for SMS when and where their aid is paid, and corrects letters that say otherwise.',
      cron: '5 0 * * *',
      run: (isi) => runJadwal(deps, sistem, isi),
    },
    [RECOUNT_JOB]: {
      about: 'Reconciles each period whose lists, payment reports or people have changed.',
      cron: '20 19 * * *',
      run: (isi) => runRecount(deps, sistem, isi),
    },
    [MEANING_JOB]: {
      about: 'Gives stored payment reports the meaning of their status, or the one that the head has said.',
      atStart: true,
      cron: '10 19 * * *',
      run: () => giveMeanings(deps, sistem),
    },
    [ADOPT_JOB]: {
      about: 'Writes the payment orders of lists that an earlier release has sent.',
      atStart: true,
      run: () => adoptDownloads(deps),
    },
    [ARREARS_JOB]: {
      about:
        'Owes the months that a ticked box has cost, takes arrears along with who has moved, and closes those that were paid.',
      cron: '50 18 * * *',
      run: (isi) => runArrears(deps, sistem, isi),
    },
  }),
  routes: async () => {
    const { addMitraListRoutes } = await import('./list/mitra-list-routes.ts')
    return ({ db, keystore, berkas, findMitra }) => [
      (app) => addMitraListRoutes(app, { db, keystore, berkas, findMitra }),
    ]
  },
  officePages: async () => {
    const { addPenerimaRoutes } = await import('./pages/penerima-routes.ts')
    return ({ office }) => [office.mount(addPenerimaRoutes)]
  },
}
