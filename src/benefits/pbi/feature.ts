import { KELAHIRAN_JOB } from '../../core/penduduk/tell-kelahiran.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { chooseBerkasBpjs, deliverBerkasBpjs } from './bpjs/deliver-bpjs.ts'
import { choosePengganti, lookPeserta, patientsWork } from './peserta/look-peserta.ts'
import { PASSED_ON_JOB } from './pass-on.ts'
import { PLACES_JOB, runAwaiting, runPlaces } from './pbi-jobs.ts'
import { chooseUninsured, proposePbi } from './propose-pbi.ts'
import { recordDaftarBpjs } from './bpjs/record-daftar-bpjs.ts'
import { ANSWER_JOB, recordBerkasBpjs, runAnswers } from './bpjs/record-jawaban.ts'
import { runKelahiran } from './record-kelahiran.ts'
import { recordPerawatan } from './record-perawatan.ts'
import { recordPeserta } from './peserta/record-peserta.ts'
import { chooseUnanswered, recordSuratBpjs } from './bpjs/record-surat-bpjs.ts'
import { takePassedOn } from './take-passed-on.ts'
import { linePbi } from './line-pbi.ts'
import { exportBpjs } from './bpjs/export-bpjs.ts'
import { runTakeBack } from '../../core/perkara/unggahan/take-back-file.ts'
import { planBpjs, TAKE_BACK_JOB, takeBackBpjs } from './bpjs/take-back-bpjs.ts'
import { MUTASI_JOB, reportMutasi, runMutasi } from './mutasi/report-mutasi.ts'
import { mutasiWork } from './mutasi/mutasi-work.ts'

export const feature: Feature = {
  exports: [exportBpjs],
  acts: [
    recordPerawatan,
    recordBerkasBpjs,
    deliverBerkasBpjs,
    recordDaftarBpjs,
    recordSuratBpjs,
    recordPeserta,
    takeBackBpjs,
    proposePbi,
    reportMutasi,
  ],
  lines: { pbi: linePbi },
  nouns: { peserta: lookPeserta },
  choices: {
    anggota_pbi: chooseUninsured,
    berkas_dijawab_id: chooseUnanswered,
    berkas_bpjs_id: chooseBerkasBpjs,
    pengganti_id: choosePengganti,
  },
  work: [patientsWork, mutasiWork],
  menu: [
    {
      path: '/petugas/peserta#halaman',
      nama: 'menu.pasien',
      keterangan: 'menu.pasien.petunjuk',
      peran: ['petugas_faskes'],
    },
  ],
  jobs: (deps, sistem) => ({
    [TAKE_BACK_JOB]: {
      about: 'Undoes a file from BPJS that was taken back.',
      async run(isi) {
        await runTakeBack(deps, sistem, isi, planBpjs)
        await runAwaiting(deps, sistem, isi)
      },
    },
    [PLACES_JOB]: {
      about:
        'Fits each regency’s PBI places to its newest decree, and moves the removals that waited for a list from BPJS.',
      cron: '6 17 * * *',
      run: (isi) => runPlaces(deps, sistem, isi),
    },
    [MUTASI_JOB]: {
      about: 'Opens a case for BPJS about each insured person on an approved list of deaths and moves.',
      run: (isi) => runMutasi(deps, sistem, isi),
    },
    [ANSWER_JOB]: {
      about: 'Records the answers in a file from BPJS.',
      run: (isi) => runAnswers(deps, sistem, isi),
    },
    [PASSED_ON_JOB]: {
      about: 'Takes what a village or hospital sent by NIK to the case team of a protected person.',
      run: (isi) => takePassedOn(deps, sistem, isi),
    },
    [KELAHIRAN_JOB]: {
      about: 'Insures the newborn of an insured mother, or undoes that.',
      run: (isi) => runKelahiran(deps, sistem, isi),
    },
  }),
  routes: async () => {
    const { reaktivasiRoutes } = await import('./reaktivasi/reaktivasi-routes.ts')
    return ({ db, keystore }) => [reaktivasiRoutes({ db, keystore })]
  },
}
