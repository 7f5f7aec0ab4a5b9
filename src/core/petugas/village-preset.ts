import type { Actor } from '../../platform/db/transaction.ts'

// A village's own register has two people, who hold existing roles. What is not listed here is not offered there.

export type VillagePost = 'operator' | 'head'

export const VILLAGE_ROLES = {
  operator: ['operator_desa', 'verifikator', 'admin_kabkota'],
  // a file with confirmed aid is taken back by two administrators
  head: ['admin_kabkota', 'verifikator', 'kepala_opd'],
} as const satisfies Record<VillagePost, readonly string[]>

type ByRole = Readonly<Record<VillagePost, Readonly<Record<string, readonly string[]>>>>

// biome-ignore format: lists of names
const ACTS: ByRole = {
  operator: {
    operator_desa: [
      'requestDesil', 'requestBpjs',
      'startKeluarga', 'proposeKeluarga', 'listUsulan', 'decideMusyawarah', 'recordTyping', 'withdrawUsulan',
      'takeBackStep', 'recordMusyawarah', 'recordBeritaAcara', 'recordKantorDesa', 'takeBnba', 'extendBukaan',
      'createAnggaran', 'updateAnggaran', 'discardAnggaran', 'addPenerima', 'uploadPenerima', 'takeBackPenerima',
      'changePenerima', 'endPenerima', 'dropPenerima', 'freezeKeputusan', 'reopenKeputusan', 'recordKeputusan',
      'openTahapDesa', 'recordTunai', 'attachTandaTerima', 'withdrawTandaTerima', 'closeTahap', 'resolveTemuan',
      'reverseLaporan', 'restoreLaporan', 'withdrawPerintah', 'refuseUsul', 'handKabar', 'handCetakan', 'undoHandKabar',
    ],
    verifikator: [
      'recordInterview', 'correctIndividu', 'moveIndividu', 'joinKeluarga', 'leaveKeluarga', 'tellKematian',
      'undoPeristiwa', 'recordPindahKeluar', 'recordKepesertaan', 'sealIndividu', 'unsealIndividu', 'mendIndividu',
      'decideBeda', 'decideKolom', 'judgePasangan', 'judgePasanganPasti', 'unmergeIndividu', 'takeBackDesil',
      'resolveTemuan', 'refuseUsul', 'confirmCatatan', 'refuseCatatan',
    ],
    admin_kabkota: [
      'approveImpor', 'answerImpor', 'takeBackRegister', 'recordDesil', 'takeSusunan', 'nameSusunan', 'forgetSusunan', 'retryKerja',
      'discardKerja', 'refuseUsul',
    ],
  },
  head: {
    verifikator: [
      'recordKeputusan', 'resolveTemuan', 'reverseLaporan', 'restoreLaporan', 'withdrawPerintah', 'tellKematian',
      'refuseUsul',
    ],
    kepala_opd: [
      'confirmCatatan', 'refuseCatatan', 'recordPindahKeluar', 'unsealIndividu', 'takeBackDesil', 'takePenerima',
      'recordTunai', 'resolveTemuan', 'takeBnba', 'extendBukaan', 'refuseUsul',
    ],
    admin_kabkota: ['takeBackRegister', 'refuseUsul'],
  },
}

// biome-ignore format: lists of names
const WORK: ByRole = {
  operator: {
    operator_desa: ['buka_tahap_desa', 'temuan_desa', 'penerima_pergi', 'penerima_ganda', 'kabar', 'usul_berakhir'],
    verifikator: [
      'beda', 'beda_kolom', 'telaah', 'telaah_pasti', 'penerima_mirip', 'anomali', 'kematian', 'surat_keputusan',
      'ubahan_ditolak', 'persetujuan_verifikator', 'beda_absen', 'bantuan_pisah', 'catatan_verifikator', 'ubahan_sampel',
    ],
    admin_kabkota: ['impor_ditinggal', 'impor_dibaca', 'impor_ragu', 'impor_ditahan', 'persetujuan_admin_kabkota'],
  },
  head: {
    verifikator: ['persetujuan_verifikator', 'kematian'],
    kepala_opd: ['persetujuan_kepala_opd', 'catatan_kepala_opd', 'pencatatan', 'ubahan_sampel', 'daftar_tertunda', 'temuan_warga'],
    admin_kabkota: ['persetujuan_admin_kabkota'],
  },
}

/** The menu, by addresses after /petugas/. */
export const VILLAGE_PAGES: Readonly<Record<VillagePost, readonly string[]>> = {
  operator: ['tugas', 'cari', 'desa', 'kartu', 'impor', 'musyawarah', 'program', 'bnba'],
  head: ['tugas', 'cari', 'program', 'bnba'],
}

/** Nobody here could keep these from the village, or would read them in time. */
export const UNASKED_IN_VILLAGE: readonly string[] = ['tersegel', 'nama_pilihan', 'akomodasi', 'pesan']

type Officer = Pick<Actor, 'peran' | 'roles'>

export function villagePostOf({ peran, roles = [peran] }: Officer): VillagePost {
  return roles.includes('kepala_opd') ? 'head' : 'operator'
}

/** The roles in which this officer takes an act. None: it is not offered to her. */
export function listVillageActRoles(officer: Officer, tindakan: string): string[] {
  const own: Readonly<Record<string, readonly string[]>> = ACTS[villagePostOf(officer)]
  return Object.keys(own).filter((peran) => own[peran]?.includes(tindakan))
}

export function isVillageWork(officer: Officer, name: string): boolean {
  return WORK[villagePostOf(officer)][officer.peran]?.includes(name) ?? false
}
