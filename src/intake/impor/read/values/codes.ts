/**
 * The codes of a record as bits of one integer, so that the check of a file needs only 4 bytes per record for them.
 * Hard codes are in the column `kode` of the result, in ascending order (KODE.md); soft ones are tasks and hints.
 */
const HARD = [
  'A01',
  'A02',
  'A04',
  'A07',
  'A09',
  'A10',
  'A11',
  'A13',
  'A15',
  'A16',
  'A17',
  'A18',
  'A19',
  'A22',
  'A23',
  'DITOLAK',
] as const

const SOFT = [
  'GANDA',
  'TANPA_NIK',
  'NIK_BEDA_TANGGAL',
  'TANGGAL_PENANDA',
  'TAHUN_SAJA',
  'JENIS_KELAMIN_KOSONG',
  'JENIS_KELAMIN_TAK_DIKENAL',
  'HUBUNGAN_TAK_DIKENAL',
  'STATUS_KAWIN_TAK_DIKENAL',
  'PENDIDIKAN_TAK_DIKENAL',
  'PEKERJAAN_TAK_DIKENAL',
  'PEKERJAAN_PERLU_DICEK',
  'KAWIN_USIA_ANAK',
  'NIK_DI_TEMPAT_LAIN',
  'LUAR_WILAYAH',
  'BUKAN_PENDUDUK',
] as const

/**
 * Soft codes for a word that is not understood in the other coded columns. The 32 bits of the codes above are all
 * taken, so these stand above them in a mask. `&` still finds the others there; change such a mask with `changeMask`.
 * A number has room for 21 of them.
 */
const WORD = [
  'DISABILITAS_TAK_DIKENAL',
  'HAMIL_TAK_DIKENAL',
  'SUMBER_TAK_DIKENAL',
  'STATUS_DASAR_TAK_DIKENAL',
  'PERINGKAT_TAK_DIKENAL',
  'BPNT_TAK_DIKENAL',
  'PKH_TAK_DIKENAL',
  'BST_TAK_DIKENAL',
  'BLT_DESA_TAK_DIKENAL',
  'PBI_TAK_DIKENAL',
  'PIP_TAK_DIKENAL',
  'LANTAI_TAK_DIKENAL',
  'DINDING_TAK_DIKENAL',
  'ATAP_TAK_DIKENAL',
  'AIR_TAK_DIKENAL',
  'PENERANGAN_TAK_DIKENAL',
  'DAYA_TAK_DIKENAL',
  'JAMBAN_TAK_DIKENAL',
  'LUAS_TAK_DIKENAL',
  'KABAR_PERGI',
  'TANPA_NAMA',
] as const
const ABOVE = 2 ** 32

/** Why the sheet holds a row: a failed check, or the row's own words against its person. */
export const HELD_CODE = {
  nomor: 'DITAHAN_NOMOR',
  orang: 'DITAHAN_ORANG',
  nik: 'DITAHAN_NIK',
  hari: 'DITAHAN_TANGGAL',
  keterangan: 'DITAHAN_KETERANGAN',
  sama: 'DITAHAN_KK',
  isi: 'DITAHAN_ISI',
  kolom: 'DITAHAN_KOLOM',
  desa: 'DITAHAN_DAFTAR',
  pasangan: 'DITAHAN_ORANG',
} as const
export type HeldCode = (typeof HELD_CODE)[keyof typeof HELD_CODE]
const HELD: readonly HeldCode[] = [...new Set(Object.values(HELD_CODE))]
/** No bit is left for them. These two never meet in a row, so together they say that the other word bits are a place in HELD. */
const IS_HELD = wordBitOf('KABAR_PERGI') | wordBitOf('TANPA_NAMA')

/** What may be wrong with a row of a file of welfare tenths, which describes no people. */
export const DESIL = ['TANPA_NOMOR', 'DESIL_TAK_DIKENAL', 'DESIL_BEDA', 'KELUARGA_TAK_ADA'] as const

type HardCode = (typeof HARD)[number]
export type SoftCode = (typeof SOFT)[number]
export type WordCode = (typeof WORD)[number]
export type DesilCode = (typeof DESIL)[number]
/** A code about a person's record. */
export type PersonCode = HardCode | SoftCode | WordCode | HeldCode
type BitCode = HardCode | SoftCode
export type Kode = PersonCode | DesilCode

const ALL: readonly BitCode[] = [...HARD, ...SOFT]

/** Every code about a person's record, in the order in which they are told. */
export const PERSON_CODES: readonly PersonCode[] = [...ALL, ...WORD, ...HELD]

/** The bit of each code. */
export const BIT = Object.fromEntries(ALL.map((kode, i) => [kode, 1 << i])) as Readonly<
  Record<BitCode, number>
>

/** Records with one of these are only in the result. */
export const NOT_STORED = BIT.DITOLAK | BIT.LUAR_WILAYAH | BIT.BUKAN_PENDUDUK

/** These keep a row out by the bit of another code, which is not told then: nobody is said to be gone, or refused for good. */
const WAITING: readonly (readonly [WordCode | HeldCode, number])[] = [
  ['STATUS_DASAR_TAK_DIKENAL', BIT.BUKAN_PENDUDUK],
  ['KABAR_PERGI', BIT.BUKAN_PENDUDUK],
  ['TANPA_NAMA', BIT.DITOLAK],
  ...HELD.map((kode) => [kode, BIT.BUKAN_PENDUDUK] as const),
]

/** The codes of rows that wait for an officer's word. */
export const WAITING_CODES: readonly Kode[] = WAITING.map(([kode]) => kode)

/** Why a row is left out. Of several reasons the first one counts. */
export const UNSTORED: readonly Kode[] = [
  'DITOLAK',
  'TANPA_NAMA',
  'LUAR_WILAYAH',
  ...HELD,
  'KABAR_PERGI',
  'STATUS_DASAR_TAK_DIKENAL',
  'BUKAN_PENDUDUK',
  ...DESIL.filter((kode) => kode !== 'DESIL_BEDA'),
]

function waitingBits(codes: readonly string[]): number {
  return WAITING.reduce((bits, [kode, bit]) => (codes.includes(kode) ? bits | bit : bits), 0)
}

/** The codes in the mask of a person's record: hard codes first, then soft ones, each in the order of its list. */
export function kodeOf(mask: number): PersonCode[] {
  const held = findHeld(mask)
  const words = held ? [held] : WORD.filter((kode) => hasWordCode(mask, kode))
  const told = mask & ~waitingBits(words)
  return [...ALL.filter((kode) => (told & BIT[kode]) !== 0), ...words]
}

/** The bit of a word code among the word codes; 0 for any other code. */
export function wordBitOf(kode: string): number {
  const at = WORD.findIndex((one) => one === kode)
  return at < 0 ? 0 : 1 << at
}

export function hasWordCode(mask: number, kode: WordCode): boolean {
  return mask >= ABOVE && (Math.floor(mask / ABOVE) & wordBitOf(kode)) !== 0 && !findHeld(mask)
}

export function isHeldCode(kode: string): kode is HeldCode {
  return HELD.some((one) => one === kode)
}

/** The word bits of a held row, in place of all others. */
export function heldBitsOf(kode: HeldCode): number {
  return IS_HELD | HELD.indexOf(kode)
}

function findHeld(mask: number): HeldCode | undefined {
  const words = mask >= ABOVE ? Math.floor(mask / ABOVE) : 0
  return (words & IS_HELD) === IS_HELD ? HELD[words & ~IS_HELD] : undefined
}

/** One mask from the bits of the hard and soft codes, and those of the word codes. */
export function joinMask(bits: number, words: number): number {
  return words === 0 ? bits : words * ABOVE + (bits >>> 0)
}

/** A mask with other hard and soft codes, and the word codes that it had. */
export function changeMask(mask: number, bits: number): number {
  return joinMask(bits, mask >= ABOVE ? Math.floor(mask / ABOVE) : 0)
}

/** `kodeOf` for a file with this purpose. The bits of a file of welfare tenths are those of its own list. */
export function readMask(mask: number, tujuan: string): readonly Kode[] {
  return tujuan === 'desil' ? DESIL.filter((_, bit) => mask & (1 << bit)) : kodeOf(mask)
}

/** The mask for codes that `readMask` reads. */
export function maskOf(codes: readonly string[], tujuan: string): number {
  const list: readonly string[] = tujuan === 'desil' ? DESIL : ALL
  const bits = codes.reduce(
    (mask, kode) => (list.includes(kode) ? mask | (1 << list.indexOf(kode)) : mask),
    0,
  )
  const held = codes.find(isHeldCode)
  const words = held ? heldBitsOf(held) : codes.reduce((mask, kode) => mask | wordBitOf(kode), 0)
  return joinMask(bits | waitingBits(codes), words)
}

/** True for a hard code, which goes in the column `kode` of the result. */
export function isHard(kode: Kode): boolean {
  return !SOFT.some((soft) => soft === kode) && wordBitOf(kode) === 0 && !isHeldCode(kode)
}

/** The cells `kode` and `temuan` of the result: codes separated by one space. */
export function kodeCells(codes: readonly Kode[]): { kode: string; temuan: string } {
  return {
    kode: codes.filter(isHard).join(' '),
    temuan: codes.filter((kode) => !isHard(kode)).join(' '),
  }
}
