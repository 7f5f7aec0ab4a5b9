import { ALASAN_PROGRAM } from './alasan-program.ts'

/**
 * A reason for a decision: its legal basis, the evidence it needs, the text for the person, and what would change it.
 */
export interface Alasan {
  readonly dasar: string
  readonly bukti: string
  readonly kata: string
  readonly ubah: string
}

/** A reason that an officer gives for a refusal. One about the household concerns every member, whoever was given it. */
interface AlasanPenolakan extends Alasan {
  readonly about: 'household' | 'person'
}

const VERVAL = 'UU 13/2011 Pasal 8; Permensos 3/2021'
const POOR = 'UU 13/2011 Pasal 8; Kepmensos 262/HUK/2022'
const OWN_WISH = 'Kata Anda sendiri, dikonfirmasi petugas lewat kunjungan atau telepon.'

/**
 * Reasons why a person or a family isn't eligible. A negative decision must use one of these
 * codes; officers can't invent others. None of them refers to a protected attribute.
 */
export const ALASAN_TIDAK_LAYAK = {
  meninggal: {
    about: 'person',
    dasar: VERVAL,
    bukti: 'Dua sumber: catatan sipil dan keterangan keluarga atau desa.',
    kata: 'Orang ini tercatat sudah meninggal.',
    ubah: 'Jika ini keliru, datang ke kantor desa atau minta petugas berkunjung. Data akan dipulihkan.',
  },
  pindah_luar_wilayah: {
    about: 'person',
    dasar: VERVAL,
    bukti: 'Surat pindah, atau keterangan desa asal dan desa tujuan.',
    kata: 'Orang yang diusulkan sudah pindah ke daerah lain.',
    ubah: 'Usulan ini ikut pindah. Hubungi kantor desa di tempat tinggal yang baru.',
  },
  ganda: {
    about: 'person',
    dasar: 'Kepmensos 150/HUK/2022',
    bukti: 'Dua catatan dibandingkan dan dinyatakan orang yang sama oleh dua petugas.',
    kata: 'Sudah ada usulan lain untuk orang ini. Usulan itu yang dilanjutkan.',
    ubah: 'Jika ini orang yang berbeda, tunjukkan dokumen atau minta petugas berkunjung.',
  },
  mampu: {
    about: 'household',
    dasar: POOR,
    bukti: 'Kriteria yang tidak terpenuhi, bukti, dan tanggal pemeriksaannya.',
    kata: 'Menurut pemeriksaan, keluarga ini belum memenuhi kriteria miskin.',
    ubah: 'Jika keadaan berubah atau pemeriksaan keliru, ajukan keberatan dengan keterangan baru.',
  },
  asn_tni_polri: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Keterangan instansi tempat bekerja, yang sudah ditanyakan kepada orangnya.',
    kata: 'Ada anggota keluarga yang tercatat sebagai ASN, TNI, atau Polri.',
    ubah: 'Jika catatan itu keliru atau sudah berhenti, bawa surat keterangan atau ajukan keberatan.',
  },
  pensiunan_berpenghasilan: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Keterangan lembaga pembayar pensiun, yang sudah ditanyakan kepada orangnya.',
    kata: 'Ada anggota keluarga yang menerima pensiun tetap.',
    ubah: 'Jika pensiun sudah berhenti atau tidak cukup, ajukan keberatan dengan buktinya.',
  },
  upah_di_atas_ump: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Catatan upah yang masih berlaku, yang sudah ditanyakan kepada orangnya.',
    kata: 'Menurut catatan, upah salah satu anggota keluarga di atas upah minimum.',
    ubah: 'Jika sudah berhenti bekerja atau nama dipinjam orang, ajukan keberatan.',
  },
  tidak_ditemukan: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Dua kunjungan pada hari berbeda dan satu kali mencoba lewat telepon atau tetangga.',
    kata: 'Petugas sudah datang dua kali, tetapi belum bertemu.',
    ubah: 'Beri tahu kami di mana dan kapan Anda bisa ditemui. Usulan dibuka lagi.',
  },
  menolak: {
    about: 'person',
    dasar: 'UU 27/2022 Pasal 9',
    bukti: OWN_WISH,
    kata: 'Anda sendiri meminta tidak didata atau tidak menerima bantuan.',
    ubah: 'Anda boleh berubah pikiran kapan saja. Ajukan usulan baru.',
  },
  data_tidak_benar: {
    about: 'household',
    dasar: 'UU 13/2011 Pasal 11',
    bukti: 'Bukti bahwa keterangan itu keliru; belum terbukti saja tidak cukup.',
    kata: 'Keterangan penting pada usulan ternyata tidak sesuai kenyataan.',
    ubah: 'Perbaiki keterangannya, atau ajukan keberatan jika pemeriksaan keliru.',
  },
} as const satisfies Record<string, AlasanPenolakan>
export type AlasanTidakLayak = keyof typeof ALASAN_TIDAK_LAYAK

/** True for a refusal's reason that is about the household (assets, income, address), not about one person. */
export function isFamilyReason(kode: string): boolean {
  return Object.entries(ALASAN_TIDAK_LAYAK).some(([one, { about }]) => one === kode && about === 'household')
}

/** A reason that only health insurance paid by the state (src/benefits/pbi) has besides those above. */
const ALASAN_JAMINAN = {
  pindah_segmen: {
    about: 'person',
    dasar: 'PP 76/2015; Permensos 21/2019',
    bukti:
      'Catatan BPJS bahwa iurannya dibayar pemberi kerja atau orangnya sendiri, yang sudah ditanyakan kepadanya.',
    kata: 'Jaminan kesehatan Anda sudah dibayar tempat kerja, atau dibayar sendiri.',
    ubah: 'Jika sudah berhenti bekerja atau tidak sanggup membayar, beri tahu kami.',
  },
} as const satisfies Record<string, AlasanPenolakan>

const RECORDED = {
  dasar: 'UU 13/2011 Pasal 11',
  bukti: 'Jawaban Kementerian Sosial yang dicatat dua petugas.',
  ubah: 'Jika ini keliru, ajukan keberatan. Anda juga boleh mengusulkan lagi kapan saja.',
} as const
/** Reasons of a recorded answer. The ministry's own words stand beside them, whatever they are. */
const ALASAN_KEMENTERIAN = {
  'kementerian.beralasan': { ...RECORDED, kata: 'Kementerian Sosial memberi alasan ini:' },
  'kementerian.tanpa_alasan': { ...RECORDED, kata: 'Kementerian Sosial tidak menyebut alasannya.' },
  'kementerian.dihentikan': {
    ...RECORDED,
    kata: 'Kementerian Sosial menghentikan bantuan ini.',
    ubah: 'Jika ini keliru, ajukan keberatan dengan tiket di surat kami. Belum ada suratnya? Tanya Dinas Sosial.',
  },
  'kementerian.tidak_tercantum': {
    ...RECORDED,
    kata: 'Menurut catatan kami, Anda belum ada di daftar penerima bantuan ini.',
    ubah: 'Anda boleh mengusulkannya kapan saja. Kementerian Sosial yang memutuskan.',
  },
} as const satisfies Record<string, Alasan>

/** The reason's code for what the ministry wrote about somebody, or did not. */
export function alasanKementerian(
  kata: string | null | undefined,
): 'kementerian.beralasan' | 'kementerian.tanpa_alasan' {
  return kata?.trim() ? 'kementerian.beralasan' : 'kementerian.tanpa_alasan'
}

/** Reasons of the monthly penetapan: one for each line of the list. */
export const ALASAN_PENETAPAN = {
  'dtks.ditetapkan': {
    dasar: 'Permensos 3/2021',
    bukti: 'Usulan lolos semua pemeriksaan dan disahkan kepala daerah.',
    kata: 'Anda terdaftar di DTKS.',
    ubah: 'Laporkan bila ada perubahan keluarga, alamat, atau keadaan.',
  },
  ...ALASAN_PROGRAM,
} as const satisfies Record<string, Alasan>

const BERKATA = {
  ...ALASAN_TIDAK_LAYAK,
  ...ALASAN_JAMINAN,
  ...ALASAN_KEMENTERIAN,
  ...ALASAN_PENETAPAN,
} as const
/** Every reason that has its own text. */
export type KodeAlasan = keyof typeof BERKATA

const REMOVED = 'dtks.dikeluarkan_'
/** Every code that a decision can have. `dtks.dikeluarkan_*` uses the text of the reason in its name. */
export const ALASAN: Readonly<Record<string, Alasan>> = {
  ...BERKATA,
  ...Object.fromEntries(Object.entries(ALASAN_TIDAK_LAYAK).map(([kode, alasan]) => [REMOVED + kode, alasan])),
}

/**
 * The text of a decision's code, and the code of the reason that the text comes from. Throws RangeError for an
 * unknown code.
 */
export function getAlasan(kode: string): Alasan & { kode: KodeAlasan } {
  const asal = kode.startsWith(REMOVED) ? kode.slice(REMOVED.length) : kode
  if (!Object.hasOwn(ALASAN, kode) || !isKodeAlasan(asal))
    throw new RangeError(`a reason that is not in the catalogue: ${kode}`)
  return { ...BERKATA[asal], kode: asal }
}

function isKodeAlasan(kode: string): kode is KodeAlasan {
  return Object.hasOwn(BERKATA, kode)
}
