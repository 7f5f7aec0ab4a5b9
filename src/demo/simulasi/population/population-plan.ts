import { sumBy } from '../../../platform/lib/sum.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { Random } from '../random.ts'
import { shareUnmarried, shareOfAge, type JenisKelamin, AGE_GROUPS, type Pyramid } from './age-pyramid.ts'

/**
 * A member of a family who has no name yet. `ibu`, `ayah`: index of the parent in the family, or null when the parent
 * is not in it.
 */
export interface SkeletonMember {
  umur: number
  jenis_kelamin: JenisKelamin
  /** SIAK. */
  hubungan_keluarga: number
  status_kawin: number
  ibu: number | null
  ayah: number | null
}

export type Skeleton = SkeletonMember[]

export const UNMARRIED = 1
export const MARRIED = 2
const DIVORCED = 3
export const WIDOWED = 4
/** Born until then: at least 60, whatever the month of the demo. */
export const AGED = '1962-01-01'

const CANDIDATES = 3

/**
 * Generates the next family: draws three, and takes the one that brings ages and sexes closest to the national
 * pyramid. So the family types come from the draw, and the age structure from the choice.
 */
export function createSkeleton(random: Random, pyramid: Pyramid): Skeleton {
  let best = drawSkeleton(random)
  let bestCost = cost(best, pyramid)
  for (let n = 1; n < CANDIDATES; n += 1) {
    const skeleton = drawSkeleton(random)
    const thisCost = cost(skeleton, pyramid)
    if (thisCost < bestCost) [best, bestCost] = [skeleton, thisCost]
  }
  for (const anggota of best) pyramid.add(anggota.jenis_kelamin, anggota.umur)
  return best
}

function cost(skeleton: Skeleton, pyramid: Pyramid): number {
  return sumBy(skeleton, ({ jenis_kelamin, umur }) => pyramid.excess(jenis_kelamin, umur))
}

/** Family types, per thousand; close to the shares of Susenas (about one female head in seven). */
const SHAPES: readonly (readonly [(random: Random) => Skeleton, number])[] = [
  [drawPasangan, 735],
  [drawMotherAsHead, 95],
  [drawFatherAsHead, 22],
  [drawElderAlone, 50],
  [drawAlone, 62],
  [drawGrandparents, 24],
  [drawSiblings, 12],
]

function drawSkeleton(random: Random): Skeleton {
  return random.weighted(SHAPES)(random)
}

/** Share of the men in an age group who head a family with their wife (from 15-19 on). */
const HEADS = [0, 0, 0, 0.01, 0.16, 0.52, 0.82, 0.94, 0.97, 0.97, 0.96, 0.95, 0.92, 0.88, 0.8, 0.6]
const HUSBAND_AGES = HEADS.map((share, kelompok) => [kelompok, share * shareOfAge('L', kelompok)] as const)

function drawPasangan(random: Random): Skeleton {
  const umur = drawAge(random, random.weighted(HUSBAND_AGES))
  const istri = Math.max(16, Math.min(umur + 5, Math.round(umur - 3.2 + random.normal() * 4.2)))
  const skeleton: Skeleton = [
    person(Math.max(19, umur), 'L', HUBUNGAN.kepala_keluarga, MARRIED),
    person(Math.min(istri, 96), 'P', HUBUNGAN.istri, MARRIED),
  ]
  // sometimes the card names the wife as head
  if (random.chance(0.012)) {
    skeleton.reverse()
    setHubungan(skeleton, 0, HUBUNGAN.kepala_keluarga)
    setHubungan(skeleton, 1, HUBUNGAN.suami)
  }
  addChildren(random, skeleton, istri, 0.98)
  if (random.chance(0.085)) addParents(random, skeleton)
  if (random.chance(0.018)) addRelative(random, skeleton)
  return skeleton
}

function setHubungan(skeleton: Skeleton, at: number, hubungan: number): void {
  const anggota = skeleton[at]
  if (anggota) anggota.hubungan_keluarga = hubungan
}

function drawMotherAsHead(random: Random): Skeleton {
  const umur = Math.min(92, Math.max(20, Math.round(50 + random.normal() * 14)))
  const status = random.chance(umur > 50 ? 0.82 : 0.4) ? WIDOWED : DIVORCED
  const skeleton: Skeleton = [person(umur, 'P', HUBUNGAN.kepala_keluarga, status)]
  addChildren(random, skeleton, umur, 0.9)
  if (random.chance(0.1)) addParents(random, skeleton)
  return skeleton
}

function drawFatherAsHead(random: Random): Skeleton {
  const umur = Math.min(90, Math.max(25, Math.round(51 + random.normal() * 14)))
  const status = random.chance(0.6) ? WIDOWED : DIVORCED
  const skeleton: Skeleton = [person(umur, 'L', HUBUNGAN.kepala_keluarga, status)]
  addChildren(random, skeleton, umur - 3, 0.9)
  return skeleton
}

function drawElderAlone(random: Random): Skeleton {
  const jenis_kelamin = random.chance(0.7) ? 'P' : 'L'
  const umur = 60 + Math.floor(random.next() * random.next() * 34)
  const status = random.chance(0.86) ? WIDOWED : random.chance(0.5) ? DIVORCED : UNMARRIED
  return [person(umur, jenis_kelamin, HUBUNGAN.kepala_keluarga, status)]
}

/** One adult with their own card: workers in the city, divorced people. */
function drawAlone(random: Random): Skeleton {
  const jenis_kelamin = random.chance(0.58) ? 'L' : 'P'
  const umur = 18 + Math.floor(random.next() * random.next() * 42)
  const belum = random.chance(Math.max(0.25, shareUnmarried(jenis_kelamin, umur)))
  return [person(umur, jenis_kelamin, HUBUNGAN.kepala_keluarga, belum ? UNMARRIED : DIVORCED)]
}

/** Grandparents with grandchildren whose parents work elsewhere. */
function drawGrandparents(random: Random): Skeleton {
  const umur = random.range(50, 76)
  const pasangan = random.chance(0.6)
  const skeleton: Skeleton = pasangan
    ? [
        person(umur, 'L', HUBUNGAN.kepala_keluarga, MARRIED),
        person(umur - random.range(1, 6), 'P', HUBUNGAN.istri, MARRIED),
      ]
    : [person(umur, 'P', HUBUNGAN.kepala_keluarga, WIDOWED)]
  for (let n = random.range(1, 2); n > 0; n -= 1) {
    skeleton.push(person(random.range(1, 17), drawJenisKelamin(random), HUBUNGAN.cucu, UNMARRIED))
  }
  return skeleton
}

/** Brothers and sisters without parents: the eldest is the head. */
function drawSiblings(random: Random): Skeleton {
  const umur = random.range(18, 32)
  const skeleton = [person(umur, drawJenisKelamin(random), HUBUNGAN.kepala_keluarga, UNMARRIED)]
  for (let n = random.range(1, 2); n > 0; n -= 1) addRelative(random, skeleton, umur - random.range(1, 8))
  return skeleton
}

/** Average number of children so far, by the mother's age group from 15-19 on; older women had more. */
const BIRTHS = [0.35, 0.75, 1.35, 1.95, 2.3, 2.5, 2.65, 2.8, 3.0, 3.3, 3.7, 4.1, 4.4]
/** Share of children of each age group who are still on their parents' card. */
const STILL_ON_CARD = [0.99, 0.99, 0.985, 0.955, 0.76, 0.45, 0.22, 0.12, 0.07, 0.04]

function addChildren(random: Random, skeleton: Skeleton, umur_ibu: number, share: number): void {
  const mean = (BIRTHS[Math.min(BIRTHS.length - 1, Math.max(0, Math.floor(umur_ibu / 5) - 3))] ?? 0) * share
  const count = Math.max(0, Math.round(mean + random.normal() * 1.05))
  const ibu = skeleton.findIndex((anggota) => anggota.jenis_kelamin === 'P')
  const ayah = skeleton.findIndex((anggota) => anggota.jenis_kelamin === 'L')
  let umur_melahirkan = 17 + Math.floor(random.next() * 11)
  const anak: SkeletonMember[] = []
  for (let n = 0; n < count && umur_melahirkan < 44 && umur_melahirkan < umur_ibu + 1; n += 1) {
    const umur = umur_ibu - umur_melahirkan
    const ayah_cukup_umur = umur <= (skeleton[ayah]?.umur ?? umur_ibu) - 16
    if (ayah_cukup_umur && random.chance(STILL_ON_CARD[Math.min(9, Math.floor(umur / 5))] ?? 0)) {
      anak.push({
        ...person(umur, drawJenisKelamin(random), HUBUNGAN.anak, UNMARRIED),
        ibu: ibu < 0 ? null : ibu,
        ayah: ayah < 0 ? null : ayah,
      })
    }
    // one birth in ninety is twins
    if (!random.chance(0.011)) umur_melahirkan += 1 + random.int(6)
  }
  for (const each of anak) addChild(random, skeleton, each)
}

/** A grown child may be married and live with spouse and children on the parents' card, or be divorced and back. */
function addChild(random: Random, skeleton: Skeleton, anak: SkeletonMember): void {
  skeleton.push(anak)
  const at = skeleton.length - 1
  if (anak.umur < 19 || random.chance(Math.min(0.97, shareUnmarried(anak.jenis_kelamin, anak.umur) + 0.3)))
    return
  if (random.chance(0.3)) {
    anak.status_kawin = random.chance(0.85) ? DIVORCED : WIDOWED
    return
  }
  anak.status_kawin = MARRIED
  const lain: JenisKelamin = anak.jenis_kelamin === 'L' ? 'P' : 'L'
  const umur = Math.max(18, anak.umur + (lain === 'L' ? 3 : -3) + random.range(-2, 2))
  skeleton.push(person(umur, lain, HUBUNGAN.menantu, MARRIED))
  const [ibu, ayah] = anak.jenis_kelamin === 'P' ? [at, at + 1] : [at + 1, at]
  const umur_ibu = skeleton[ibu]?.umur ?? 0
  for (
    let lahir = 19 + random.int(5), n = 0;
    n < 2 && lahir <= umur_ibu;
    lahir += 2 + random.int(4), n += 1
  ) {
    const cucu = person(Math.min(30, umur_ibu - lahir), drawJenisKelamin(random), HUBUNGAN.cucu, UNMARRIED)
    if (random.chance(0.75)) skeleton.push({ ...cucu, ibu, ayah })
  }
}

function addParents(random: Random, skeleton: Skeleton): void {
  const [kepala, pasangan] = skeleton
  if (!kepala) return
  const anak = pasangan?.hubungan_keluarga === HUBUNGAN.istri && random.chance(0.4) ? pasangan : kepala
  const umur = anak.umur + 18 + random.int(16)
  if (umur > 98) return
  const jenis_kelamin = random.chance(0.76) ? 'P' : 'L'
  const hubungan = anak === kepala ? HUBUNGAN.orang_tua : HUBUNGAN.mertua
  skeleton.push(person(umur, jenis_kelamin, hubungan, random.chance(0.9) ? WIDOWED : DIVORCED))
  const at = skeleton.length - 1
  if (jenis_kelamin === 'P') anak.ibu = at
  else anak.ayah = at
}

function addRelative(random: Random, skeleton: Skeleton, umur = random.range(5, 68)): void {
  const jenis_kelamin = drawJenisKelamin(random)
  const belum = random.chance(Math.max(0.4, shareUnmarried(jenis_kelamin, umur)))
  const status = belum || umur < 19 ? UNMARRIED : DIVORCED
  skeleton.push(person(Math.max(0, umur), jenis_kelamin, HUBUNGAN.famili_lain, status))
}

function drawAge(random: Random, kelompok: number): number {
  if (kelompok < AGE_GROUPS - 1) return kelompok * 5 + random.int(5)
  return 75 + Math.floor(random.next() * random.next() * 22)
}

/** 105 boys for 100 girls at birth. */
function drawJenisKelamin(random: Random): JenisKelamin {
  return random.chance(0.512) ? 'L' : 'P'
}

function person(
  umur: number,
  jenis_kelamin: JenisKelamin,
  hubungan_keluarga: number,
  status_kawin: number,
): SkeletonMember {
  return { umur, jenis_kelamin, hubungan_keluarga, status_kawin, ibu: null, ayah: null }
}
