import { sayCode } from '../../../platform/lib/language.ts'
import type { Sumber } from '../individu.ts'

/** SIAK relation codes. */
export const HUBUNGAN = {
  kepala_keluarga: 1,
  suami: 2,
  istri: 3,
  anak: 4,
  menantu: 5,
  cucu: 6,
  orang_tua: 7,
  mertua: 8,
  famili_lain: 9,
  pembantu: 10,
  lainnya: 11,
} as const

/** SIAK codes of the marital status. */
export const MARITAL = { belum_kawin: 1, kawin: 2, cerai_hidup: 3, cerai_mati: 4 } as const

/** A relation in words, as on the family card; '' when it is unknown. */
export function tellHubungan(hubungan_keluarga: number | null): string {
  const [name] = Object.entries(HUBUNGAN).find(([, kode]) => kode === hubungan_keluarga) ?? []
  return name ? sayCode(name) : ''
}

/**
 * A family as a family card lists it, or one declared without a card (`no_kk` null). It is not a rumah tangga and not
 * a house.
 */
export interface NewKeluarga {
  keluarga_id: string
  no_kk: string | null
  kode_desa: string
  sumber: string
}

/** A person's membership of a family from a given day. `hubungan_keluarga` is a SIAK code; null means unknown. */
export interface NewAnggota {
  keluarga_id: string
  individu_id: string
  hubungan_keluarga: number | null
  dari: string
  kode_kabkota: string
}

/**
 * The first question and the eight criteria of Kepmensos 262/HUK/2022; null means not asked or not seen. There is no
 * official number of criteria that makes a family poor, so no decision depends on counting them.
 */
export const KRITERIA_262 = [
  'tanpa_tempat_tinggal',
  'kepala_tidak_bekerja',
  'khawatir_makan',
  'pangan_lebih_separuh',
  'tanpa_belanja_pakaian',
  'lantai_tanah',
  'dinding_bambu',
  'tanpa_jamban',
  'listrik_450',
] as const
export type Kriteria262 = Record<(typeof KRITERIA_262)[number], boolean | null>

/** What a family only tells, about food and money. The other criteria can be seen from the street. */
export const CONFIDED: readonly string[] = ['khawatir_makan', 'pangan_lebih_separuh', 'tanpa_belanja_pakaian']

/** A ticked box means yes. An empty box means unknown, not no. */
export function tickedKriteria(ticked: readonly string[]): Kriteria262 {
  return Object.fromEntries(
    KRITERIA_262.map((kode) => [kode, ticked.includes(kode) ? true : null]),
  ) as Kriteria262
}

/** The dwelling as a source saw it. Codes as in the Regsosek form, luas_lantai in m². */
export interface NewHunian extends Kriteria262, Sumber {
  hunian_id: string
  keluarga_id: string
  lantai: number | null
  dinding: number | null
  atap: number | null
  air: number | null
  penerangan: number | null
  daya: number | null
  jamban: number | null
  luas_lantai: number | null
  aset: string[] | null
  kode_kabkota: string
}

/** A welfare tenth from outside. `desil` null is a valid state: the source knows the family but has not ranked it. */
export interface NewDesil {
  keluarga_id: string
  sumber: string
  versi: string
  tanggal: string
  desil: number | null
  /** The highest tenth of a range that begins at `desil`. */
  desil_sampai?: number | null
  impor_id?: string | null
  /** The upload of one officer that brought it. */
  ubahan_id?: string | null
  kode_kabkota: string
}
