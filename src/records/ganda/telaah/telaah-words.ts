import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { PasanganRow } from '../pasangan-store.ts'
import type { Putusan, StatusPasangan } from './telaah.ts'
import type { Geser } from '../quality/quality.ts'

/** Texts for the officers' pages about pairs. Only in Indonesian. */

export const FIELD_WORDS: Readonly<Record<string, string>> = {
  nik: 'NIK',
  no_kk: 'Nomor KK',
  nama_lengkap: 'Nama',
  nama_ibu_kandung: 'Nama ibu',
  tanggal_lahir: 'Tanggal lahir',
  jenis_kelamin: 'Jenis kelamin',
  tempat_lahir: 'Tempat lahir',
  kode_desa: 'Desa',
  alamat: 'Alamat',
}

const LEVEL_WORDS: Readonly<Record<string, string>> = {
  kosong: 'salah satu tidak diketahui',
  sama: 'sama',
  lain: 'berbeda',
  tukar_sama: 'sama, tetapi tertukar tempat',
  tukar_mirip: 'hampir sama, tetapi tertukar tempat',
  urutan: 'kata yang sama, urutan lain',
  bagian: 'yang satu punya kata lebih',
  satu_huruf: 'beda satu huruf',
  dua_huruf: 'beda dua huruf',
  bunyi: 'bunyinya sama',
  vokal_akhir: 'huruf hidup terakhir berbeda',
  inisial: 'yang satu disingkat',
  panggilan: 'yang satu nama panggilan',
  sebutan: 'sebutan lain untuk hal yang sama',
  beberapa: 'beberapa perbedaan kecil',
  sebagian_besar: 'sebagian besar sama',
  sebagian: 'sebagian sama',
  mirip: 'agak mirip',
  sedikit_mirip: 'sedikit mirip',
  sedikit: 'hampir tidak ada yang sama',
  hari_bulan_tukar: 'hari dan bulan tertukar',
  satu_angka: 'beda satu angka',
  dua_angka: 'beda dua angka',
  angka_hilang: 'satu angka hilang',
  nomor_urut: 'hanya nomor urutnya berbeda',
  lahir: 'hanya bagian tanggal lahirnya sama',
  tahun_dekat: 'tahunnya berdekatan',
  pengganti: 'yang satu tanggal pengganti (1 Januari)',
  dua_bagian: 'dua dari tiga bagian sama',
  tahun: 'hanya tahunnya sama',
  hari_bulan: 'hanya hari dan bulannya sama',
  tahun_hampir: 'tahunnya hampir sama',
  terpotong: 'yang satu tidak lengkap',
  serba_hampir: 'setiap bagian hampir sama',
  awalan: 'awalnya sama',
  akhiran: 'akhirnya sama',
  pendek: 'terlalu pendek untuk dibandingkan',
  terbit: 'terbit di tempat dan hari yang sama',
  kecamatan: 'kecamatan yang sama',
  kabkota: 'kabupaten/kota yang sama',
  provinsi: 'provinsi yang sama',
}

export const sayLevel = (taraf: string): string => LEVEL_WORDS[taraf] ?? taraf.replaceAll('_', ' ')

export const STATUS_WORDS: Readonly<Record<StatusPasangan, string>> = {
  terbuka: 'Belum diputuskan',
  ragu: 'Ragu',
  sama: 'Satu orang',
  beda: 'Beda orang',
}

export const PUTUSAN_WORDS: Readonly<Record<Putusan, { text: string; hint: string }>> = {
  sama: { text: 'Satu orang', hint: 'Perlu pendapat petugas kedua sebelum digabung.' },
  beda: { text: 'Dua orang yang berbeda', hint: 'Kedua catatan tetap terpisah.' },
  ragu: { text: 'Belum tahu', hint: 'Pasangan ini tetap ada di daftar sampai ada data lain.' },
}

export const ORIGIN_WORDS: Readonly<Record<PasanganRow['asal'], string>> = {
  ganda: 'Tampak tercatat dua kali',
  nik: 'Satu NIK pada dua catatan',
}

/** What a person can bring, or an officer can ask, when a field is missing or gives no evidence. */
export const DECIDER_WORDS: Readonly<Record<string, string>> = {
  nik: 'NIK dari KTP atau KK kedua catatan.',
  no_kk: 'Kartu Keluarga: apakah orangnya tercantum di satu kartu?',
  nama_lengkap: 'Ejaan nama seperti di KTP, akta, atau ijazah.',
  nama_ibu_kandung: 'Nama ibu kandung. Ini jarang sama pada dua orang.',
  tanggal_lahir: 'Tanggal lahir dari akta, KTP, atau surat baptis.',
  jenis_kelamin: 'Jenis kelamin seperti di KTP.',
  tempat_lahir: 'Tempat lahir seperti di KTP atau akta.',
  kode_desa: 'Desa tempat tinggal sekarang. Tanyakan kepada kepala dusun.',
  alamat: 'Alamat sekarang, sampai RT dan RW.',
}

/** Formats 2.25 as `+2,3`. */
export function sayBits(bits: number): string {
  const text = Math.abs(bits).toFixed(1).replace('.', ',')
  if (text === '0,0') return '0'
  return `${bits < 0 ? '−' : '+'}${text}`
}

const STRENGTHS = [
  [6, 'sangat kuat'],
  [2, 'kuat'],
  [0.5, 'sedikit'],
] as const

/** The evidence of a field in words: `kuat, tanda satu orang`. */
export function sayStrength(bits: number): string {
  const found = STRENGTHS.find(([least]) => Math.abs(bits) >= least)
  if (!found) return 'tidak menentukan'
  return `${found[1]}, tanda ${bits > 0 ? 'satu orang' : 'beda orang'}`
}

const MOST = 1_000_000

/** The evidence as a ratio of frequencies: `128 kali lebih sering pada satu orang`. */
export function sayTimes(bits: number): string {
  const times = 2 ** Math.abs(bits)
  if (times < 1.5) return 'sama seringnya pada satu orang dan pada dua orang'
  const rounded = Number(times.toPrecision(2))
  const text = times > MOST ? 'lebih dari sejuta kali' : `${formatAngka('id', rounded)} kali`
  return `${text} lebih sering pada ${bits > 0 ? 'satu orang' : 'dua orang'}`
}

/** The total score in words. */
export function sayWeight(bits: number, ambang: number): string {
  if (bits >= ambang) return 'Menurut hitungan, ini sangat mungkin satu orang. Hitungan bisa keliru.'
  if (bits >= 0) return 'Menurut hitungan, ini mungkin satu orang. Perlu dilihat baik-baik.'
  return 'Menurut hitungan, ini mungkin dua orang. Perlu dilihat baik-baik.'
}

/** A change since the training, in a sentence. */
export function sayShift({ jenis, bidang, taraf, kini, dulu }: Geser): string {
  const from = `dahulu ${sayPercent(dulu)}, sekarang ${sayPercent(kini)}`
  if (jenis === 'putusan') return `Petugas menyatakan "satu orang" pada pasangan berbobot tinggi: ${from}.`
  return `${FIELD_WORDS[bidang ?? ''] ?? bidang}, "${sayLevel(taraf ?? '')}": ${from}.`
}

export function sayPercent(share: number): string {
  return `${(share * 100).toFixed(1).replace('.', ',')}%`
}
