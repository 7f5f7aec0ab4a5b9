import { runAct } from '../../platform/audit/act.ts'
import { BUKAAN_JOB, deleteOldHours } from '../../platform/audit/opening-budget.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { mendIndividu } from '../../records/individu/mend-individu.ts'
import { READERS } from '../../measures/bnba/conditions.ts'
import { BNBA } from './bnba/address.ts'
import { checkBukaan } from './bukaan/check-bukaan.ts'
import { extendBukaan } from './bukaan/extend-bukaan.ts'
import { chooseBukaan, lookBukaan, alarmsWork } from './bukaan/look-bukaan.ts'
import { findBukaan } from './bukaan/find-bukaan.ts'
import {
  chooseAsked,
  chooseOpener,
  chooseTemuanBukaan,
  lookTemuanBukaan,
  TEMUAN_SECTION,
  breachesWork,
} from './bukaan/look-temuan.ts'
import { closeTemuanBukaan, recordTemuanBukaan } from './bukaan/temuan-acts.ts'
import { BULAN_SECTION } from './bulan/bulan.ts'
import { handCetakan, handKabar } from './kabar/hand-kabar.ts'
import { chooseCetakan, chooseDelivered, chooseKabar, chooseUndelivered } from './kabar/look-kabar.ts'
import { KARTU_PAGE, KARTU_ROLES } from './kartu/kartu-address.ts'
import { undoHandKabar } from './kabar/undo-delivery.ts'
import { chooseFamilyPrograms } from './individu/family-programs.ts'
import { chooseProposable, proposeKeluarga } from './individu/propose-keluarga.ts'
import { startKeluarga } from './individu/start-keluarga.ts'
import { handOverWork } from './kantor/hand-over.ts'
import { addHoliday, lookHolidays, removeHoliday } from './kantor/holiday-acts.ts'
import { KANTOR, KANTOR_READERS } from './kantor/kantor.ts'
import { discardKerja, retryKerja } from './kantor/kerja-acts.ts'
import { lookKantor, lookPermintaan, KANTOR_WORK } from './kantor/look-kantor.ts'
import { chooseKerja, lookKerja } from './kantor/look-kerja.ts'
import { askKuota, askPerpanjangan, refusePermintaan } from './kantor/permintaan-acts.ts'
import { recordKantor, recordKantorDesa } from './kantor/record-kantor.ts'
import { lookSambungan, testSambungan } from './kantor/sambungan-acts.ts'
import { answerLuar } from './luar/answer-luar.ts'
import { chooseLuar, lookLuar } from './luar/look-luar.ts'
import type { OfficeDoors } from './office-doors.ts'
import { confirmPetugas } from './pengakuan/confirm-petugas.ts'
import {
  chooseUnconfirmed,
  lookPengakuan,
  PENGAKUAN_SECTIONS,
  PENGAKUAN_WORK,
} from './pengakuan/look-pengakuan.ts'
import { appointAdmin, chooseAdmin, lookAdmin } from './petugas/appoint-admin.ts'
import { invitePetugasBulk } from './petugas/invite-petugas-bulk.ts'
import {
  choosePenugasan,
  choosePeran,
  choosePetugas,
  chooseProgramDipegang,
  lookPetugas,
} from './petugas/look-petugas.ts'
import {
  appointPetugas,
  createToken,
  endPenugasan,
  invitePetugas,
  recoverPetugas,
  renewUndangan,
  revokeToken,
} from './petugas/petugas-acts.ts'
import { countProgress, PROGRESS_JOB } from './progress/count-progress.ts'
import { PROGRESS_READERS, lateKindsWork } from './progress/progress-store.ts'
import { invitePenelaah } from './stuck/invite-penelaah.ts'
import { endAbsence, recordAbsence } from './kantor/record-absence.ts'
import { chooseColleagues } from './kantor/look-absences.ts'
import { anomaliesWork, unreferredWork } from './repair/board-store.ts'
import { officeLettersWork } from './kabar/office-stack.ts'
import { requestsWork, outsideWork, lettersWork } from './work/sources.ts'

export const feature: Feature<unknown, OfficeDoors> = {
  acts: [
    startKeluarga,
    proposeKeluarga,
    answerLuar,
    handKabar,
    handCetakan,
    undoHandKabar,
    recordKantorDesa,
    extendBukaan,
    checkBukaan,
    findBukaan,
    recordTemuanBukaan,
    closeTemuanBukaan,
    appointAdmin,
    confirmPetugas,
    invitePenelaah,
    invitePetugas,
    invitePetugasBulk,
    renewUndangan,
    recoverPetugas,
    appointPetugas,
    endPenugasan,
    createToken,
    revokeToken,
    handOverWork,
    recordAbsence,
    endAbsence,
    recordKantor,
    askKuota,
    askPerpanjangan,
    refusePermintaan,
    retryKerja,
    discardKerja,
    addHoliday,
    removeHoliday,
    testSambungan,
  ],
  nouns: {
    admin: lookAdmin,
    petugas: lookPetugas,
    pengakuan: lookPengakuan,
    luar: lookLuar,
    bukaan: lookBukaan,
    temuan_bukaan: lookTemuanBukaan,
    hari_libur: lookHolidays,
    kantor: lookKantor,
    permintaan: lookPermintaan,
    kerja: lookKerja,
    sambungan: lookSambungan,
  },
  choices: {
    anggota_usul: chooseProposable,
    program_keluarga: chooseFamilyPrograms,
    kerja_id: chooseKerja,
    kabar_id: chooseKabar,
    cetakan_id: chooseCetakan,
    belum_sampai: chooseUndelivered,
    salah_catat: chooseDelivered,
    kasus_luar_id: chooseLuar,
    petugas_id: choosePetugas,
    admin_id: chooseAdmin,
    penerus_id: chooseColleagues,
    akun_diakui: chooseUnconfirmed,
    peran: choosePeran,
    program_dipegang: chooseProgramDipegang,
    penugasan_id: choosePenugasan,
    bukaan_id: chooseBukaan,
    temuan_bukaan_id: chooseTemuanBukaan,
    tentang_id: chooseOpener,
    lihat_id: chooseAsked,
  },
  work: [
    KANTOR_WORK,
    ...PENGAKUAN_WORK,
    anomaliesWork,
    unreferredWork,
    alarmsWork,
    breachesWork,
    lateKindsWork,
    requestsWork,
    outsideWork,
    lettersWork,
    officeLettersWork,
  ],
  menu: [
    BULAN_SECTION,
    {
      path: KANTOR,
      nama: 'menu.kantor',
      keterangan: 'menu.kantor.petunjuk',
      peran: KANTOR_READERS,
    },
    ...PENGAKUAN_SECTIONS,
    {
      path: '/petugas/permintaan',
      nama: 'menu.permintaan',
      keterangan: 'menu.permintaan.petunjuk',
      peran: ['pusdatin'],
      isDerived: true,
    },
    {
      path: '/petugas/luar',
      isDerived: true,
      isRare: true,
      nama: 'menu.luar',
      keterangan: 'menu.luar.petunjuk',
      peran: answerLuar.oleh,
    },
    {
      path: '/petugas/kabar',
      nama: 'menu.kabar',
      keterangan: 'menu.kabar.petunjuk',
      peran: handKabar.oleh,
    },
    {
      path: KARTU_PAGE,
      isRare: true,
      nama: 'menu.kartu',
      keterangan: 'menu.kartu.petunjuk',
      peran: KARTU_ROLES,
    },
    TEMUAN_SECTION,
    {
      path: '/petugas/perbaiki',
      nama: 'menu.perbaiki',
      keterangan: 'menu.perbaiki.petunjuk',
      peran: mendIndividu.oleh,
    },
    {
      path: '/petugas/bukaan#halaman',
      nama: 'menu.bukaan',
      keterangan: 'menu.bukaan.petunjuk',
      peran: ['dpo', 'auditor'],
    },
    {
      path: '/petugas/desa',
      nama: 'menu.desa',
      keterangan: 'menu.desa.petunjuk',
      peran: ['operator_desa'],
    },
    { path: BNBA, nama: 'menu.bnba', keterangan: 'menu.bnba.petunjuk', peran: READERS },
    {
      path: '/petugas/cakupan',
      nama: 'menu.cakupan',
      keterangan: 'menu.cakupan.petunjuk',
      peran: READERS,
      isRare: true,
    },
    {
      path: '/petugas/angka',
      nama: 'menu.angka',
      keterangan: 'menu.angka.petunjuk',
      peran: ['kepala_opd', 'pusdatin'],
    },
    {
      path: '/petugas/kemajuan',
      nama: 'menu.kemajuan',
      keterangan: 'menu.kemajuan.petunjuk',
      peran: PROGRESS_READERS,
    },
  ],
  jobs: (deps, sistem) => ({
    [PROGRESS_JOB]: {
      about: 'Counts open cases by village, kind and status.',
      cron: '*/10 * * * *',
      atStart: true,
      run: () => countProgress(deps, sistem),
    },
    [BUKAAN_JOB]: {
      about: 'Deletes old hourly counts of opened records that raised no alarm.',
      cron: '45 17 * * *',
      run: () => runAct(deps, sistem, deleteOldHours),
    },
  }),
  routes: async () => (await import('./office-doors.ts')).officeDoors,
}
