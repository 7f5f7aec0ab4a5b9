import type { Peran } from '../../core/perkara/steps.ts'
import type { StatusPadan } from './pemadanan.ts'

/** Answers that open a repair about a person in the register. (Without a NIK the person gets a referral.) */
export const DIFFERING_ANSWERS = [
  ...['padan_sebagian', 'tidak_padan', 'nik_tidak_ditemukan', 'nik_nonaktif', 'belum_rekam'],
  ...['ganda', 'meninggal', 'pindah_ln'],
] as const satisfies readonly StatusPadan[]
export type DifferingAnswer = (typeof DIFFERING_ANSWERS)[number]

/** The task that follows from an answer: the role, the deadline and the text. */
export interface TugasPadan {
  peran: Peran
  /** Days after the answer. After that the task is shown as late, without other consequences. */
  batas_hari: number
  tugas: string
}

/**
 * Every answer is a match (null) or has a task for somebody. No answer removes or refuses a person, and none is
 * without a next step.
 */
export const TUGAS_PADAN: Readonly<Record<Exclude<StatusPadan, 'padan'>, TugasPadan> & { padan: null }> = {
  padan: null,
  padan_sebagian: {
    peran: 'operator_desa',
    batas_hari: 14,
    tugas:
      'Bandingkan dengan KTP dan KK. Perbaiki yang keliru di sini, atau minta dua petugas menerima bedanya.',
  },
  tidak_padan: {
    peran: 'operator_desa',
    batas_hari: 14,
    tugas: 'Temui orangnya. Periksa NIK, nama, dan tanggal lahir pada KTP atau KK, lalu perbaiki.',
  },
  nik_tidak_ditemukan: {
    peran: 'operator_desa',
    batas_hari: 14,
    tugas: 'Baca ulang NIK pada KTP atau KK. Bila sudah benar, antar ke Dukcapil.',
  },
  nik_nonaktif: {
    peran: 'dukcapil',
    batas_hari: 30,
    tugas: 'Aktifkan kembali NIK, atau jelaskan sebabnya kepada kantor desa.',
  },
  belum_rekam: {
    peran: 'operator_desa',
    batas_hari: 30,
    tugas: 'Bantu orangnya merekam KTP-el. Yang sakit atau tua bisa direkam di rumah.',
  },
  ganda: {
    peran: 'dukcapil',
    batas_hari: 30,
    tugas: 'Tentukan NIK ini milik siapa, lalu perbaiki catatan yang satunya.',
  },
  meninggal: {
    peran: 'operator_desa',
    batas_hari: 14,
    tugas: 'Tanya keluarganya. Catat kabar duka dari keluarga, atau catat bahwa orangnya masih hidup.',
  },
  pindah_ln: {
    peran: 'operator_desa',
    batas_hari: 30,
    tugas: 'Tanya keluarganya di mana orangnya tinggal sekarang.',
  },
  tanpa_dokumen: {
    peran: 'operator_desa',
    batas_hari: 30,
    tugas: 'Bantu mengurus NIK lewat rujukan ke Dukcapil.',
  },
  belum_dicek: { peran: 'sistem', batas_hari: 1, tugas: 'Tanyakan kepada Dukcapil malam ini.' },
  layanan_gangguan: {
    peran: 'sistem',
    batas_hari: 1,
    tugas: 'Tanyakan lagi kepada Dukcapil. Gangguan tidak dihitung melawan siapa pun.',
  },
}

/** For how many days an answer is valid before the registry is asked again. */
export interface PadanValidity {
  /** Agreement. */
  padan_hari: number
  /**
   * For every answer that needs an officer. It is short, because only a new question finds a correction in the
   * registry.
   */
  selisih_hari: number
}

export const PADAN_VALIDITY: PadanValidity = { padan_hari: 30, selisih_hari: 3 }

/** For how many days this answer is valid. */
export function validDays(status: StatusPadan, masa: PadanValidity): number {
  return status === 'padan' ? masa.padan_hari : masa.selisih_hari
}
