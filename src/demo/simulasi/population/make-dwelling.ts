import { type Kriteria262, type NewHunian, tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { Random } from '../random.ts'

type Fakta = Pick<
  NewHunian,
  'lantai' | 'dinding' | 'atap' | 'air' | 'penerangan' | 'daya' | 'jamban' | 'luas_lantai' | 'aset'
>

export interface HunianInput {
  welfare: number
  urban: boolean
  /** Wooden houses and houses on stilts: Borneo, Sulawesi, Papua, the coast. */
  regency: boolean
  jumlah_anggota: number
  kepala_tidak_bekerja: boolean
}

/** Dwelling and answers of Kepmensos 262/HUK/2022 that loosely follow the welfare score. */
export function createHunian(random: Random, input: HunianInput): Fakta & Kriteria262 {
  const fakta = createFakta(random, input)
  const { welfare } = input
  return {
    ...fakta,
    tanpa_tempat_tinggal: false,
    kepala_tidak_bekerja: input.kepala_tidak_bekerja,
    khawatir_makan: random.chance(slope(-welfare * 1.5 - 0.9)),
    pangan_lebih_separuh: random.chance(slope(-welfare * 1.2 + 0.3)),
    tanpa_belanja_pakaian: random.chance(slope(-welfare * 1.5 - 1.6)),
    lantai_tanah: slip(random, fakta.lantai !== null && [6, 7, 8].includes(fakta.lantai)),
    dinding_bambu: slip(random, fakta.dinding !== null && fakta.dinding > 1),
    tanpa_jamban: slip(random, fakta.jamban !== 1),
    listrik_450: slip(random, fakta.penerangan !== 1 || fakta.daya === 450),
  }
}

/** No place to live: the first criterion of the decree. The questions about a house are not asked. */
export const NO_HUNIAN: Fakta & Kriteria262 = {
  lantai: null,
  dinding: null,
  atap: null,
  air: null,
  penerangan: null,
  daya: null,
  jamban: null,
  luas_lantai: null,
  aset: [],
  ...tickedKriteria(['tanpa_tempat_tinggal']),
}

/**
 * Maps a number to a value between 0 and 1, with 0.5 at 0. Uses only + - * /, so that the result is the same on every
 * machine.
 */
export function slope(x: number): number {
  return 0.5 + (0.5 * x) / (1 + (x < 0 ? -x : x))
}

/** Makes one answer in forty wrong. */
function slip(random: Random, answer: boolean): boolean {
  return random.chance(0.025) ? !answer : answer
}

function createFakta(random: Random, { welfare, urban, regency, jumlah_anggota }: HunianInput): Fakta {
  const quality = () => welfare + random.normal() * 0.7 + (urban ? 0.25 : -0.1)
  const penerangan =
    quality() > -1.9 ? (quality() > -1.4 ? 1 : 2) : random.chance(regency ? 0.7 : 0.3) ? 3 : 4
  return {
    lantai: floorOf(quality(), regency),
    dinding: wallOf(quality(), regency),
    atap: regency
      ? step(quality(), [-2.2, 1.9], [7, 3, 1])
      : step(quality(), [-2.6, -1.2, 1.9], [7, 4, 2, 1]),
    air: urban
      ? step(quality(), [-1.6, -0.6, 0.2, 1.3], [6, 5, 4, 2, 1])
      : step(quality(), [-2, -1.3, -0.3, 0.8, 1.6], [9, 6, 5, 4, 3, 2]),
    penerangan,
    daya: penerangan === 1 ? step(quality(), [-0.55, 0.75, 1.6, 2.3], [450, 900, 1300, 2200, 3500]) : null,
    jamban: step(quality(), [-2.1, -1.6, -1.25, -0.85], [6, 4, 3, 2, 1]),
    luas_lantai: Math.max(9, Math.round(34 + jumlah_anggota * 5 + quality() * 15)),
    aset: assetsOf(random, welfare),
  }
}

function floorOf(quality: number, regency: boolean): number {
  if (regency) return step(quality, [-2.4, 0.5, 2.3], [7, 5, 2, 1])
  return step(quality, [-1.75, -1.6, -0.65, -0.45, 2.2], [8, 7, 6, 4, 2, 1])
}

function wallOf(quality: number, regency: boolean): number {
  if (regency) return step(quality, [-2.2, 0.8], [6, 3, 1])
  return step(quality, [-2.1, -1.6, -1.2, -1.0], [6, 4, 3, 2, 1])
}

/** Returns the value for the first limit above x; the last value when x is above all limits. */
function step(x: number, limits: readonly number[], values: readonly number[]): number {
  const at = limits.findIndex((limit) => x < limit)
  return values[at < 0 ? limits.length : at] ?? 0
}

const ASSETS: readonly (readonly [string, number])[] = [
  ['ac', 1.9],
  ['emas_10_gram', 1.2],
  ['komputer', 1.3],
  ['lahan', 0.6],
  ['lemari_es', -0.3],
  ['mobil', 1.7],
  ['rumah_lain', 2.1],
  ['sapi', 1.4],
  ['sepeda', -0.1],
  ['sepeda_motor', -0.9],
  ['tabung_gas', 1.5],
  ['telepon_pintar', -1.1],
  ['televisi', -0.8],
]

/** What the family owns, in alphabetical order. */
function assetsOf(random: Random, welfare: number): string[] {
  return ASSETS.filter(([, level]) => random.chance(slope((welfare - level) * 3))).map(([nama]) => nama)
}
