import type { Random } from '../random.ts'
import type { JenisKelamin } from './age-pyramid.ts'
import { UNMARRIED, MARRIED } from './population-plan.ts'

/**
 * Education, occupation and other data that depend on a hidden welfare score. The numbers are SIAK codes.
 */

export const PEKERJAAN = {
  belum_tidak_bekerja: 1,
  mengurus_rumah_tangga: 2,
  pelajar: 3,
  pensiunan: 4,
  pns: 5,
  tni: 6,
  polri: 7,
  petani: 9,
  nelayan: 11,
  karyawan_swasta: 15,
  honorer: 18,
  buruh_harian: 19,
  buruh_tani: 20,
  pembantu_rt: 23,
  guru: 65,
  bidan: 73,
  perawat: 74,
  sopir: 81,
  pedagang: 84,
  perangkat_desa: 85,
  wiraswasta: 88,
} as const

/**
 * Highest finished education: for young people by age, for adults by generation, place and what the family could pay.
 */
export function drawEducation(random: Random, umur: number, welfare: number): number {
  if (umur < 7) return 1
  if (umur < 13) return 2
  if (umur < 16) return random.chance(0.97) ? 3 : 2
  if (umur < 19) return random.chance(0.85) ? 4 : 3
  const score =
    welfare * 0.75 + random.normal() * 0.8 + (umur < 30 ? 0.75 : umur < 45 ? 0.35 : umur < 60 ? -0.15 : -0.95)
  const level = LEVELS.findIndex((limit) => score < limit)
  const pendidikan = level < 0 ? 10 : level + 1
  return umur < 23 ? Math.min(pendidikan, 5) : pendidikan
}

/** Upper limits of the score for SIAK 1 to 9. */
const LEVELS = [-2.1, -1.45, -0.5, 0.12, 1.35, 1.43, 1.62, 2.45, 2.95]

export interface WorkingPerson {
  umur: number
  jenis_kelamin: JenisKelamin
  pendidikan: number
  status_kawin: number
  urban: boolean
  pesisir: boolean
}

/** An occupation that fits age, sex, education and place, so that rule A19 of data/usulan/KODE.md finds no error. */
export function drawOccupation(random: Random, orang: WorkingPerson): number {
  const { umur, jenis_kelamin, pendidikan, status_kawin } = orang
  if (umur < 5) return PEKERJAAN.belum_tidak_bekerja
  if (umur < 16) return random.chance(0.97) ? PEKERJAAN.pelajar : PEKERJAAN.belum_tidak_bekerja
  if (umur < 19) return random.chance(0.8) ? PEKERJAAN.pelajar : drawWork(random, orang)
  if (umur < 24 && pendidikan >= 5 && status_kawin === UNMARRIED && random.chance(0.36))
    return PEKERJAAN.pelajar
  if (umur >= 58 && pendidikan >= 5 && random.chance(0.35)) return PEKERJAAN.pensiunan
  if (umur >= 75 && random.chance(0.6)) return PEKERJAAN.belum_tidak_bekerja
  if (
    jenis_kelamin === 'P' &&
    status_kawin !== UNMARRIED &&
    random.chance(status_kawin === MARRIED ? 0.58 : 0.35)
  ) {
    return PEKERJAAN.mengurus_rumah_tangga
  }
  return random.chance(0.07) ? PEKERJAAN.belum_tidak_bekerja : drawWork(random, orang)
}

const { petani, nelayan, karyawan_swasta, honorer, buruh_harian, buruh_tani, pembantu_rt } = PEKERJAAN
const { pns, tni, polri, guru, bidan, perawat, sopir, pedagang, perangkat_desa, wiraswasta } = PEKERJAAN
type Bobot = readonly (readonly [number, number])[]

const SIMPLE_VILLAGE_WORK: Bobot = [
  [petani, 34],
  [buruh_tani, 24],
  [buruh_harian, 18],
  [10, 2],
  [13, 4],
  [pedagang, 8],
  [wiraswasta, 7],
  [24, 0.4],
  [26, 2],
  [27, 1],
]
const COASTAL: Bobot = [
  [nelayan, 40],
  [21, 16],
  [petani, 14],
  [buruh_harian, 14],
  [pedagang, 9],
  [wiraswasta, 7],
]
const SIMPLE_TOWN_WORK: Bobot = [
  [buruh_harian, 36],
  [pedagang, 15],
  [wiraswasta, 16],
  [karyawan_swasta, 14],
  [sopir, 6],
  [13, 3],
  [35, 1.5],
  [30, 2],
  [34, 0.5],
  [petani, 3],
  [14, 2],
]
const MIDDLE_WORK: Bobot = [
  [karyawan_swasta, 36],
  [wiraswasta, 27],
  [buruh_harian, 12],
  [pedagang, 8],
  [honorer, 3],
  [sopir, 3],
  [8, 3],
  [12, 3],
  [perangkat_desa, 1],
  [tni, 0.6],
  [polri, 0.7],
]
const HIGH_WORK: Bobot = [
  [pns, 20],
  [guru, 14],
  [karyawan_swasta, 34],
  [honorer, 9],
  [wiraswasta, 15],
  [perawat, 2.5],
  [16, 2],
  [64, 1],
  [72, 0.7],
  [75, 0.4],
]
const SIMPLE_WORK_OF_WOMEN: Bobot = [
  [buruh_harian, 20],
  [pembantu_rt, 12],
  [pedagang, 27],
  [wiraswasta, 15],
  [30, 5],
  [buruh_tani, 11],
  [petani, 8],
  [46, 2],
]

function drawWork(random: Random, orang: WorkingPerson): number {
  const { jenis_kelamin, pendidikan, urban, pesisir, umur } = orang
  if (umur < 18) return random.chance(0.5) ? PEKERJAAN.belum_tidak_bekerja : PEKERJAAN.buruh_harian
  if (pendidikan >= 7) {
    if (jenis_kelamin === 'P' && random.chance(0.03)) return bidan
    const pekerjaan = random.weighted(HIGH_WORK)
    return umur < 24 && pekerjaan !== honorer ? karyawan_swasta : pekerjaan
  }
  if (pendidikan >= 5) return random.weighted(MIDDLE_WORK)
  if (jenis_kelamin === 'P') return random.weighted(SIMPLE_WORK_OF_WOMEN)
  if (urban) return random.weighted(SIMPLE_TOWN_WORK)
  return random.weighted(pesisir ? COASTAL : SIMPLE_VILLAGE_WORK)
}

/** Domains in the style of the Washington Group in which a person has much difficulty or needs help. */
const DOMAINS = [
  'melihat',
  'mendengar',
  'berjalan',
  'tangan',
  'belajar',
  'perilaku',
  'bicara',
  'merawat_diri',
  'mengingat',
] as const
const DOMAINS_OF_ELDERS: readonly (readonly [string, number])[] = [
  ['melihat', 34],
  ['mendengar', 22],
  ['berjalan', 27],
  ['mengingat', 11],
  ['merawat_diri', 6],
]

/** Null for most people. About 8.5% of all people have at least one domain, and three in ten old people. */
export function drawDisabilitas(random: Random, umur: number): string[] | null {
  const share = umur < 18 ? 0.026 : umur < 45 ? 0.055 : umur < 60 ? 0.105 : umur < 75 ? 0.28 : 0.55
  if (!random.chance(share)) return null
  const first = umur < 60 ? random.pick(DOMAINS) : random.weighted(DOMAINS_OF_ELDERS)
  const second = random.chance(0.3) ? random.pick(DOMAINS) : first
  return first === second ? [first] : [first, second].sort()
}

/** Limits between the deciles, for a score with mean 0 and variance 1. */
const DESIL_LIMITS = [-1.2816, -0.8416, -0.5244, -0.2533, 0, 0.2533, 0.5244, 0.8416, 1.2816]

/** 1 (poorest) to 10. */
export function desilOf(welfare: number): number {
  return DESIL_LIMITS.filter((limit) => welfare >= limit).length + 1
}
