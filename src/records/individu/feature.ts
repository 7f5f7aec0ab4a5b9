import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { UNRANKED_JOB } from '../../core/penduduk/unranked.ts'
import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import { deleteOldFoto, FOTO_JOB } from '../../intake/usulan/public.ts'
import { addAnggota } from './keluarga/add-anggota.ts'
import { akses, lookAkses, openAkses, openByCode } from './akses.ts'
import { issueKartu } from './keluarga/kartu.ts'
import { assignFamilies } from './keluarga/assign-families.ts'
import { joinKeluarga, leaveKeluarga, moveIndividu } from './keluarga/change-keluarga.ts'
import { chooseCode, chooseHubungan } from './choose-codes.ts'
import { DESIL_JOB, runDesil } from './ranking/copy-desil.ts'
import { correctIndividu } from './correct-individu.ts'
import { finishErasures } from './erasure/erase-individu.ts'
import { recordPerceraian, recordPerkawinan, reportKelahiran } from './events/family-events.ts'
import { expireFiles, FILES_JOB } from './files/expire-files.ts'
import { eraseOldFotoHunian } from './hunian/foto-hunian.ts'
import {
  recordDisabilitas,
  recordKehamilan,
  recordKepergian,
  recordKepulangan,
  recordSekolah,
} from './events/life-events.ts'
import { chooseVisit, visitsWork } from './ranking/look-due.ts'
import { chooseProgram } from './aid/look-kepesertaan.ts'
import { lookIndividu } from './look-lately.ts'
import { choosePeristiwa } from './events/look-peristiwa.ts'
import { recordMedan } from './medan.ts'
import { mendIndividu } from './mend-individu.ts'
import { answerPindah, askPindah, sendPindah, withdrawPindah } from './pindah/move-regency.ts'
import { openDarurat } from './protection/open-darurat.ts'
import { proposePerson } from './propose-person.ts'
import { askDesil } from './ranking/ask-desil.ts'
import { rankKeluarga } from './ranking/rank-keluarga.ts'
import { recordKepesertaan } from './aid/record-kepesertaan.ts'
import { recordPindahKeluar, recordPindahMasuk } from './pindah/record-pindah.ts'
import { sealIndividu, unsealIndividu } from './protection/seal-individu.ts'
import { shareHunian } from './hunian/share-hunian.ts'
import { chooseFamily } from './keluarga/split-keluarga.ts'
import { createSuratTerdaftar } from './surat/surat-terdaftar.ts'
import { undoPeristiwa } from './events/undo-peristiwa.ts'
import { runUnranked } from './ranking/unranked-store.ts'
import { KEMATIAN_SECTION, deathsWork } from './events/waiting-kematian.ts'
import { chooseCovered } from './protection/covered.ts'
import { MEND_JOB, mendProtection } from './protection/mend-protection.ts'
import { movesWork } from './pindah/look-pindah.ts'
import { exposedWork } from './protection/exposed-records.ts'
import { rankingWork, askRankWork } from './ranking/look-unranked.ts'
import { recordKuasa, chooseWakil } from './aid/record-kuasa.ts'
import { kuasaWork } from './aid/kuasa-work.ts'
import { unpayableWork } from './aid/unpayable-work.ts'
import { unansweredSpareWork, unansweredWork } from './unanswered-work.ts'
import { decideBeda } from './beda/decide-beda.ts'
import { decideKolom } from './beda/decide-kolom.ts'
import { lookBedaWithSplits, splitsWork } from './beda/stored-splits.ts'
import { absentWork, bedaWork, chooseBeda, groupsWork } from '../../intake/impor/public.ts'
import { recordAkomodasi } from './akomodasi/record-akomodasi.ts'
import { encryptStored } from './encrypt-stored.ts'

async function deletePhotos(deps: ActDeps, sistem: Actor): Promise<void> {
  await deleteOldFoto(deps, sistem)
  await runAct(deps, sistem, eraseOldFotoHunian)
}

export const feature: Feature<unknown, { alamat: string }> = {
  kinds: [withActs(akses, { openAkses, issueKartu, openByCode }, lookAkses)],
  acts: [
    proposePerson,
    correctIndividu,
    recordKepesertaan,
    addAnggota,
    joinKeluarga,
    leaveKeluarga,
    moveIndividu,
    shareHunian,
    mendIndividu,
    reportKelahiran,
    recordPerkawinan,
    recordPerceraian,
    recordKepergian,
    recordKepulangan,
    recordSekolah,
    recordKehamilan,
    recordDisabilitas,
    recordAkomodasi,
    undoPeristiwa,
    createSuratTerdaftar,
    sendPindah,
    askPindah,
    answerPindah,
    withdrawPindah,
    recordPindahKeluar,
    recordPindahMasuk,
    assignFamilies,
    recordMedan,
    sealIndividu,
    unsealIndividu,
    openDarurat,
    recordKuasa,
    rankKeluarga,
    askDesil,
    decideBeda,
    decideKolom,
  ],
  nouns: { individu: lookIndividu, beda: lookBedaWithSplits },
  choices: {
    kunjungan_id: chooseVisit,
    // they are chosen on a list, so the act's own form does not ask for them
    keluarga_dipilih: async () => [],
    beda_keliru: async () => [],
    peristiwa_penting_id: choosePeristiwa,
    hubungan_keluarga: chooseHubungan,
    anggota_ikut: chooseFamily,
    beda_dipilih: chooseBeda,
    wakil_id: chooseWakil,
    anak_tidak_ikut: chooseCovered(true),
    anggota_lain: chooseCovered(false),
    status_kawin: chooseCode('status_kawin'),
    pendidikan: chooseCode('pendidikan'),
    pekerjaan: chooseCode('pekerjaan'),
    program_bantuan: chooseProgram,
  },
  work: [
    visitsWork,
    movesWork,
    exposedWork,
    deathsWork,
    rankingWork,
    askRankWork,
    unpayableWork,
    kuasaWork,
    unansweredWork,
    unansweredSpareWork,
    bedaWork,
    groupsWork,
    absentWork,
    splitsWork,
  ],
  menu: [
    KEMATIAN_SECTION,
    {
      path: '/petugas/beda',
      nama: 'noun.beda',
      keterangan: 'noun.beda.petunjuk',
      peran: ['verifikator', 'kepala_opd'],
      isDerived: true,
      isRare: true,
    },
    {
      path: '/petugas/giliran',
      nama: 'menu.giliran',
      keterangan: 'menu.giliran.petunjuk',
      peran: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'],
    },
  ],
  jobs: (deps, sistem) => ({
    [DESIL_JOB]: {
      about: 'Gives a family the decile of the family that it split from.',
      run: (isi) => runDesil(deps, sistem, isi),
    },
    // also started by each act that lists people
    [UNRANKED_JOB]: {
      about:
        'Finds the families that are listed without a decile, and counts those of a large regency by village.',
      cron: '50 17 * * *',
      atStart: true,
      run: (isi) => runUnranked(deps, sistem, isi),
    },
    'individu.hapus': {
      about:
        'Finishes erasures that waited for a complaint, or that an earlier version made, and encrypts its reasons and moves.',
      cron: '55 17 * * *',
      atStart: true,
      async run() {
        await finishErasures(deps, sistem)
        await encryptStored(deps, sistem)
      },
    },
    [MEND_JOB]: {
      about:
        'Hides the rows of protected people that an earlier version has stored, and ends PINs that others may know.',
      cron: '55 17 * * *',
      atStart: true,
      run: () => mendProtection(deps, sistem),
    },
    [FOTO_JOB]: {
      about: 'Deletes old photos of proposals and dwellings.',
      cron: '40 17 * * *',
      run: () => deletePhotos(deps, sistem),
    },
    [FILES_JOB]: {
      about: 'Deletes uploads that no act took in 30 days, and destroys scans that were withheld for a year.',
      cron: '42 17 * * *',
      run: () => runAct(deps, sistem, expireFiles),
    },
  }),
  routes: async () => {
    const { suratRoutes } = await import('./surat/surat-routes.ts')
    return ({ db, keystore, alamat }) => [suratRoutes({ db, keystore, alamat })]
  },
}
