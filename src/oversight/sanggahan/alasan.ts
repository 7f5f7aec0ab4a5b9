/**
 * The consequence if the objection is right: the person is not eligible (`tidak_layak`), or is (`layak`). This is the
 * branch of the case.
 */
type Direction = 'tidak_layak' | 'layak'

/**
 * Why somebody objects. Bribes and cuts in payments are complaints and not objections: they are not
 * about the person. Officers read `kantor.sebab_sanggahan.<code>`, the person `alasan_sanggahan.<code>`.
 */
export const ALASAN_SANGGAHAN = {
  meninggal: { arah: 'tidak_layak' },
  pindah: { arah: 'tidak_layak' },
  tidak_ditemukan: { arah: 'tidak_layak' },
  ganda: { arah: 'tidak_layak' },
  asn_tni_polri: { arah: 'tidak_layak' },
  pensiunan: { arah: 'tidak_layak' },
  upah_di_atas_ump: { arah: 'tidak_layak' },
  punya_usaha_besar: { arah: 'tidak_layak' },
  aset: { arah: 'tidak_layak' },
  pendamping_sosial: { arah: 'tidak_layak' },
  salah_identitas: { arah: 'tidak_layak' },
  lainnya: { arah: 'tidak_layak' },
  belum_masuk: { arah: 'layak' },
  keliru_dikeluarkan: { arah: 'layak' },
} as const satisfies Readonly<Record<string, { arah: Direction }>>
export type KodeAlasanSanggahan = keyof typeof ALASAN_SANGGAHAN

export const KODE_SANGGAHAN = Object.keys(ALASAN_SANGGAHAN) as KodeAlasanSanggahan[]
