/** What a difference between an answer and the register does, with its heading, in the order of the page. */
const CHANGES = {
  berhenti: 'Berhenti: disebut dalam jawaban',
  hilang: 'Berhenti: tidak ada lagi di daftar',
  masuk: 'Masuk',
  terdaftar: 'Menjadi terdaftar',
  desil: 'Desil berubah',
  perkara: 'Kasus yang terjawab',
} as const

/** What changes nothing by itself and waits for an officer, with what to do. */
export const TASKS = {
  usulkan_lagi: 'Berhenti dan rentan: kunjungi, lalu usulkan lagi',
  mungkin_sama: 'Mungkin ada di daftar dengan NIK atau keluarga lain: periksa',
  nama_beda: 'NIK sama, nama berbeda: periksa',
  ganda: 'Cocok dengan beberapa catatan: periksa',
  bertentangan: 'Jawabannya bertentangan: tanyakan ke kementerian',
  diganti: 'Barisnya memuat penerima dan pengganti: periksa siapa yang menerima',
  dilindungi: 'Dilindungi dan tidak ada di daftar: periksa',
  tanpa_nik: 'Tanpa NIK dan tidak ada di daftar: periksa',
  tak_ada_lagi: 'Ada di daftar, di sini meninggal, pindah, atau tanpa keluarga: periksa',
  tanyakan: 'Tiga jawaban tidak menyebutnya: tanyakan ke kementerian',
} as const

/** What is only shown. */
const REMARKS = {
  tak_jelas: 'Baris yang tidak dimengerti',
  tertahan: 'Tidak ada di daftar, tetapi tidak dihentikan',
  tak_dikenal: 'Baris yang tidak cocok dengan siapa pun',
  desil_tak_jelas: 'Desil yang tidak dimengerti',
  menunggu: 'Kasus yang belum terjawab dan tetap menunggu',
  lama: 'Lebih lama dari yang tersimpan: hanya riwayat',
  tetap: 'Sama dengan yang tersimpan',
} as const

export const EFEK = { ...CHANGES, ...TASKS, ...REMARKS } as const
export type Efek = keyof typeof EFEK

export function isEfek(text: string): text is Efek {
  return Object.hasOwn(EFEK, text)
}

/** The effects by which an answer says whether somebody receives. */
export const STATED: readonly Efek[] = ['masuk', 'berhenti', 'hilang', 'tetap']

export function isStop(efek: Efek): boolean {
  return efek === 'berhenti' || efek === 'hilang'
}

/** One difference: a row of `jawaban_butir`, with the ministry's words in clear. */
export interface Butir {
  efek: Efek
  baris?: number | null
  individu_id?: string | null
  keluarga_id?: string | null
  unit_id?: string | null
  perkara_id?: string | null
  semula?: string | null
  menjadi?: string | null
  kata?: string | null
  kode_desa?: string | null
}
