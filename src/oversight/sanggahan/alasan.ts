/**
 * The consequence if the objection is right: the person is not eligible (`tidak_layak`), or is (`layak`). This is the
 * branch of the case.
 */
type Direction = 'tidak_layak' | 'layak'

/**
 * Why somebody objects. Bribes and cuts in payments are complaints and not objections: they are not
 * about the person.
 */
export interface AlasanSanggahan {
  readonly arah: Direction
  /** For officers. */
  readonly nama: string
  /** For the person objected to, in plain words. */
  readonly kata: string
}

export const ALASAN_SANGGAHAN = {
  meninggal: {
    arah: 'tidak_layak',
    nama: 'Sudah meninggal',
    kata: 'Ada yang memberi tahu kami bahwa orang ini sudah meninggal.',
  },
  pindah: {
    arah: 'tidak_layak',
    nama: 'Sudah pindah dari desa ini',
    kata: 'Ada yang memberi tahu kami bahwa Anda sudah pindah dari desa ini.',
  },
  tidak_ditemukan: {
    arah: 'tidak_layak',
    nama: 'Tidak tinggal di sini',
    kata: 'Ada yang memberi tahu kami bahwa Anda tidak tinggal di sini.',
  },
  ganda: {
    arah: 'tidak_layak',
    nama: 'Tercatat dua kali',
    kata: 'Ada yang memberi tahu kami bahwa nama Anda tercatat dua kali.',
  },
  asn_tni_polri: {
    arah: 'tidak_layak',
    nama: 'ASN, TNI, atau Polri',
    kata: 'Ada yang memberi tahu kami bahwa Anda ASN, TNI, atau Polri.',
  },
  pensiunan: {
    arah: 'tidak_layak',
    nama: 'Menerima pensiun',
    kata: 'Ada yang memberi tahu kami bahwa Anda menerima pensiun.',
  },
  upah_di_atas_ump: {
    arah: 'tidak_layak',
    nama: 'Upah di atas upah minimum',
    kata: 'Ada yang memberi tahu kami bahwa upah Anda di atas upah minimum.',
  },
  punya_usaha_besar: {
    arah: 'tidak_layak',
    nama: 'Punya usaha besar',
    kata: 'Ada yang memberi tahu kami bahwa Anda punya usaha besar.',
  },
  aset: {
    arah: 'tidak_layak',
    nama: 'Punya rumah atau kendaraan berharga',
    kata: 'Ada yang memberi tahu kami bahwa Anda punya rumah atau kendaraan berharga.',
  },
  pendamping_sosial: {
    arah: 'tidak_layak',
    nama: 'Bekerja sebagai pendamping sosial',
    kata: 'Ada yang memberi tahu kami bahwa Anda bekerja sebagai pendamping sosial.',
  },
  salah_identitas: {
    arah: 'tidak_layak',
    nama: 'Data ini milik orang lain',
    kata: 'Ada yang memberi tahu kami bahwa data ini milik orang lain.',
  },
  lainnya: {
    arah: 'tidak_layak',
    nama: 'Minta diperiksa lagi',
    kata: 'Ada yang meminta data Anda diperiksa lagi.',
  },
  belum_masuk: {
    arah: 'layak',
    nama: 'Seharusnya masuk daftar',
    kata: 'Ada yang memberi tahu kami bahwa Anda seharusnya masuk daftar.',
  },
  keliru_dikeluarkan: {
    arah: 'layak',
    nama: 'Keliru dikeluarkan',
    kata: 'Ada yang memberi tahu kami bahwa Anda keliru dikeluarkan.',
  },
} as const satisfies Readonly<Record<string, AlasanSanggahan>>
export type KodeAlasanSanggahan = keyof typeof ALASAN_SANGGAHAN

export const KODE_SANGGAHAN = Object.keys(ALASAN_SANGGAHAN) as KodeAlasanSanggahan[]

/** The texts of a reason, in the widest type. */
export function alasanOf(kode: KodeAlasanSanggahan): AlasanSanggahan {
  return ALASAN_SANGGAHAN[kode]
}
