import { createHash } from 'node:crypto'
import { MAX_WAIT } from '../../../src/benefits/program/facts/facts-sql.ts'
import { addPeriode, nextPeriode } from '../../../src/core/periode/periode.ts'
import { compareText, type Desil, type Hunian, type Orang } from './facts.ts'

/** The values that decide a family's rank, the most important first. */
export interface Sort {
  keluarga_id: string
  /** 1 to 10, lowest first; unknown last. */
  desil: number | null
  /** Number of criteria of Kepmensos 262/HUK/2022 that are met, highest first; 9 without a place to live. */
  kriteria: number
  /** A member is disabled, pregnant, 70 or older, or younger than six: ranked first. */
  rentan: boolean
  /** Whole months of waiting, longest first. */
  menunggu: number
  /** SHA-256(seed ‖ keluarga_id), lowest first. */
  random: Buffer
}

/** Negative when family a comes before family b. Two different families are never equal. */
export function compareSort(a: Sort, b: Sort): number {
  return (
    (a.desil ?? 99) - (b.desil ?? 99) ||
    b.kriteria - a.kriteria ||
    Number(b.rentan) - Number(a.rentan) ||
    b.menunggu - a.menunggu ||
    Buffer.compare(a.random, b.random) ||
    compareText(a.keluarga_id, b.keluarga_id)
  )
}

/**
 * Decides between equal ranks. Nobody can influence it: the hash of the seed is published before the population is
 * known.
 */
export function randomOf(benih: string, keluarga_id: string): Buffer {
  return createHash('sha256').update(benih).update(keluarga_id).digest()
}

/**
 * The desil that is valid in a month: the one with the latest date before the month ends, then with the latest
 * version.
 */
export function latestDesil(rows: readonly Desil[], periode: string): Desil | null {
  const end = `${nextPeriode(periode)}-01`
  const known = rows.filter((row) => row.tanggal < end)
  known.sort(
    (a, b) =>
      compareText(b.tanggal, a.tanggal) || compareText(b.versi, a.versi) || compareText(a.sumber, b.sumber),
  )
  return known[0] ?? null
}

/**
 * Criteria that the latest version of the dwelling meets: 0 to 8. Having no place to live is the decree's first
 * question and does not need the others, so it ranks above all eight: 9. A dwelling that nobody has seen has 0.
 */
export function kriteriaOf(rows: readonly Hunian[]): number {
  const latest = rows.reduce<Hunian | null>((a, b) => (a && a.versi > b.versi ? a : b), null)
  if (!latest) return 0
  return latest.tanpa_tempat_tinggal ? 9 : latest.kriteria_262
}

/** True for people who are disabled, pregnant, 70 or older, or younger than six on the first day of the month. */
export function isVulnerable(orang: Orang, periode: string): boolean {
  const { tanggal_lahir, hamil_sampai, disabilitas } = orang
  const yearsAgo = (years: number) => `${addPeriode(periode, -12 * years)}-01`
  if (disabilitas && disabilitas.length > 0) return true
  if (hamil_sampai !== null && hamil_sampai >= `${periode}-01`) return true
  return tanggal_lahir !== null && (tanggal_lahir <= yearsAgo(70) || tanggal_lahir > yearsAgo(6))
}

/** Whole months of waiting since `sejak`, at most MAX_WAIT. */
export function waitOf(periode: string, sejak: string): number {
  return Math.max(0, Math.min(MAX_WAIT, monthNumber(periode) - monthNumber(sejak)))
}

/** The distance from the quota in three classes: up to a tenth of the quota, up to a half, more. */
export function positionClass(urutan: number, kuota: number): 'dekat' | 'sedang' | 'jauh' {
  if (urutan * 10 <= kuota * 11) return 'dekat'
  return urutan * 2 <= kuota * 3 ? 'sedang' : 'jauh'
}

function monthNumber(periode: string): number {
  return Number(periode.slice(0, 4)) * 12 + Number(periode.slice(5))
}
