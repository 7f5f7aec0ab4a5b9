/**
 * What a programme can say about somebody's aid. The fifteen with a name in `siks` are the payment statuses of SIKS-NG; the
 * next three are what programmes report by themselves; `lain` is any other, kept in the sender's words.
 * What people read stands in src/platform/lib/words under `pembayaran.<code>`.
 */
export const KEADAAN = {
  calon_penerima: { siks: 'SK / CALON PENERIMA', next: 'program', contest: null, isServed: true },
  terdaftar: { siks: null, next: 'program', contest: null, isServed: true },
  proses_burekol: { siks: 'PROSES BUREKOL', next: 'bank', contest: null, isServed: null },
  proses_spm: { siks: 'PROSES SPM', next: 'program', contest: null, isServed: null },
  sukses_spm: { siks: 'SUKSES SPM', next: 'bank', contest: null, isServed: null },
  omspan: { siks: 'OMSPAN', next: 'program', contest: null, isServed: null },
  gagal_omspan: { siks: 'GAGAL OMSPAN', next: 'orangnya', contest: 'perubahan', isServed: null },
  si: { siks: 'SI', next: 'bank', contest: null, isServed: null },
  beda_data: { siks: '-', next: 'orangnya', contest: 'perubahan', isServed: null },
  exclude: { siks: 'EXCLUDE', next: 'orangnya', contest: 'perubahan', isServed: null },
  exclude_pekerjaan: { siks: 'EXCLUDE PEKERJAAN', next: 'orangnya', contest: 'perubahan', isServed: false },
  exclude_meninggal: { siks: 'EXCLUDE MENINGGAL', next: 'orangnya', contest: 'perubahan', isServed: false },
  exclude_tidak_layak_daerah: {
    ...{ siks: 'EXCLUDE TIDAK LAYAK DAERAH', next: 'orangnya', contest: 'keberatan', isServed: false },
  },
  tidak_layak_gis: { siks: 'TIDAK LAYAK GIS', next: 'orangnya', contest: 'keberatan', isServed: false },
  overlap_sdm_kesos: { siks: 'OVERLAP SDM KESOS', next: 'orangnya', contest: 'perubahan', isServed: false },
  dibayar: { siks: null, next: null, contest: 'pengaduan', isServed: true },
  tidak_transaksi: { siks: 'TIDAK TRANSAKSI', next: 'orangnya', contest: 'pengaduan', isServed: null },
  dikembalikan: { siks: null, next: 'orangnya', contest: 'pengaduan', isServed: null },
  lain: { siks: null, next: null, contest: 'keberatan', isServed: null },
} as const satisfies Readonly<Record<string, Keadaan>>

interface Keadaan {
  /** As it stands in the lists of SIKS-NG. */
  siks: string | null
  /** Who has to do something now. */
  next: 'program' | 'bank' | 'orangnya' | null
  /** How the person says that it is wrong: correct the data, appeal, or complain. */
  contest: 'perubahan' | 'keberatan' | 'pengaduan' | null
  /** Whether the person takes part in the programme, if this says so. */
  isServed: boolean | null
}

export type KodeKeadaan = keyof typeof KEADAAN

export const KEADAAN_CODES = Object.keys(KEADAAN) as KodeKeadaan[]
/** The statuses that we know. */
export const CODES = KEADAAN_CODES.filter((kode) => kode !== 'lain')

/** A status by our code or by its name in SIKS-NG, however it is spaced and capitalised. */
export function findKeadaan(text: string): KodeKeadaan | undefined {
  return BY_NAME.get(flattenStatus(text))
}

/** Follows a word for "paid" whose amount is 0, because only amounts above 0 are stored. */
export const BUT_ZERO = ', tetapi Rp0'
/** Stored as the sender's words about somebody whose money went to a replacement. */
export const PASSED_ON = 'Dialihkan kepada pengganti'
/** Stands for a payment that a corrected file no longer has. */
export const WITHDRAWN = 'Ditarik dari laporan'

/** What an unknown status can be said to mean. It is stored as `lain`, with these words. */
export const CARD_KEPT = 'KKS belum diserahkan'
/** The same for a failure that has no code. */
export const NOT_DELIVERED = 'Gagal salur'
/** The same for a row without money, of which nobody has said why. */
export const NOT_PAID = 'Tidak dibayar (Rp0)'

/** Other names that lists use for the same. */
const OTHERS: Readonly<Record<string, KodeKeadaan>> = {
  sk: 'calon_penerima',
  standing_instruction: 'si',
  enrolled: 'terdaftar',
  paid: 'dibayar',
  returned: 'dikembalikan',
  belum_transaksi: 'tidak_transaksi',
  retur: 'dikembalikan',
}

const BY_NAME: ReadonlyMap<string, KodeKeadaan> = new Map([
  ...Object.entries(OTHERS),
  ...CODES.flatMap((kode) =>
    [kode, KEADAAN[kode].siks ?? kode].map((name) => [flattenStatus(name), kode] as const),
  ),
])

export function flattenStatus(text: string): string {
  return text.trim() === '-'
    ? '-'
    : text
        .toLowerCase()
        .replace(/[^a-z]+/g, ' ')
        .trim()
        .replaceAll(' ', '_')
}

/** The plain name of `tidak_transaksi`. */
export const UNCOLLECTED = 'belum diambil'

/** A status for officers, who know the names of SIKS-NG. */
export function tellKeadaan(kode: KodeKeadaan): string {
  const { siks } = KEADAAN[kode]
  if (kode === 'tidak_transaksi') return `${UNCOLLECTED} (${siks})`
  return siks === null || siks === '-' ? kode.replaceAll('_', ' ') : siks
}
