/**
 * The codes of a record as bits of one integer, so that the check of a file needs only 4 bytes per record for them.
 * Hard codes are in the column `kode` of the result, in ascending order (KODE.md); soft ones are tasks and hints.
 */
export const HARD = [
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

export const SOFT = [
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

/** What may be wrong with a row of a file of welfare tenths, which describes no people. */
export const DESIL = ['TANPA_NOMOR', 'DESIL_TAK_DIKENAL', 'DESIL_BEDA', 'KELUARGA_TAK_ADA'] as const

export type HardCode = (typeof HARD)[number]
export type SoftCode = (typeof SOFT)[number]
export type DesilCode = (typeof DESIL)[number]
/** A code about a person's record. */
export type PersonCode = HardCode | SoftCode
export type Kode = PersonCode | DesilCode

const ALL: readonly PersonCode[] = [...HARD, ...SOFT]

/** The bit of each code. */
export const BIT = bits()

/** Records with one of these are only in the result. */
export const NOT_STORED = BIT.DITOLAK | BIT.LUAR_WILAYAH | BIT.BUKAN_PENDUDUK

function bits(): Readonly<Record<PersonCode, number>> {
  const record = Object.fromEntries(ALL.map((kode, i) => [kode, 1 << i]))
  if (isComplete(record)) return record
  throw new Error('a code without a bit')
}

function isComplete(record: Record<string, number>): record is Record<PersonCode, number> {
  return ALL.every((kode) => kode in record)
}

/** The codes in the mask of a person's record: hard codes first, then soft ones, each in the order of its list. */
export function kodeOf(mask: number): PersonCode[] {
  return ALL.filter((kode) => (mask & BIT[kode]) !== 0)
}

/** The same for a file with this purpose. The bits of a file of welfare tenths are those of its own list. */
export function readMask(mask: number, tujuan: string): readonly Kode[] {
  return tujuan === 'desil' ? DESIL.filter((_, bit) => mask & (1 << bit)) : kodeOf(mask)
}

/** The mask for codes that `readMask` reads. */
export function maskOf(codes: readonly string[], tujuan: string): number {
  const list: readonly string[] = tujuan === 'desil' ? DESIL : ALL
  return codes.reduce((mask, kode) => (list.includes(kode) ? mask | (1 << list.indexOf(kode)) : mask), 0)
}

/** True for a hard code, which goes in the column `kode` of the result. */
export function isHard(kode: Kode): boolean {
  return !SOFT.some((soft) => soft === kode)
}

/** The cells `kode` and `temuan` of the result: codes separated by one space. */
export function kodeCells(codes: readonly Kode[]): { kode: string; temuan: string } {
  return {
    kode: codes.filter(isHard).join(' '),
    temuan: codes.filter((kode) => !isHard(kode)).join(' '),
  }
}
