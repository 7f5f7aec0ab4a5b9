import type { Feature } from '../../core/perkara/declare-feature.ts'
import { handOverWork } from './hand-over.ts'
import { addHoliday, lookHolidays, removeHoliday } from './holiday-acts.ts'
import { KANTOR, KANTOR_READERS } from './kantor.ts'
import { discardKerja, retryKerja } from './kerja-acts.ts'
import { lookKantor, KANTOR_WORK } from './look-kantor.ts'
import { chooseKerja, lookKerja } from './look-kerja.ts'
import { recordKantor, recordKantorDesa } from './record-kantor.ts'
import { recordVideoIsyarat, removeVideoIsyarat } from './video-acts.ts'
import { lookSambungan, testSambungan } from './sambungan-acts.ts'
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
import { invitePenelaah } from './stuck/invite-penelaah.ts'
import { endAbsence, recordAbsence } from './record-absence.ts'
import { chooseColleagues } from './look-absences.ts'

export const feature: Feature = {
  acts: [
    recordKantorDesa,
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
    recordVideoIsyarat,
    removeVideoIsyarat,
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
    hari_libur: lookHolidays,
    kantor: lookKantor,
    kerja: lookKerja,
    sambungan: lookSambungan,
  },
  choices: {
    kerja_id: chooseKerja,
    petugas_id: choosePetugas,
    admin_id: chooseAdmin,
    penerus_id: chooseColleagues,
    akun_diakui: chooseUnconfirmed,
    peran: choosePeran,
    program_dipegang: chooseProgramDipegang,
    penugasan_id: choosePenugasan,
  },
  work: [KANTOR_WORK, ...PENGAKUAN_WORK],
  menu: [
    {
      path: KANTOR,
      nama: 'menu.kantor',
      keterangan: 'menu.kantor.petunjuk',
      peran: KANTOR_READERS,
    },
    ...PENGAKUAN_SECTIONS,
  ],
}
