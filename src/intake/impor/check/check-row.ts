import { countLetters } from '../../../platform/lib/text/strict-name.ts'
import {
  NOT_A_DATE,
  isFullTanggal,
  isPlaceholder,
  isYearAlone,
  yearsBetween,
} from '../../../platform/lib/date.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Baris } from '../read/row.ts'
import {
  UNMARRIED,
  WIFE,
  isJobToCheck,
  jobAgeRange,
  HUSBAND,
  SPOUSE,
  UNKNOWN,
} from '../../../core/penduduk/cells/code-tables.ts'
import { BIT } from '../read/values/codes.ts'
import { isMotherUnknown } from '../read/values/mother-name.ts'

/** The lookups that the rules need, in existing and former regions (wilayah/wilayah.ts). */
export type WilayahLookup = Pick<WilayahList, 'isDesa' | 'findRiwayat' | 'read'>

const MALE = 1
const FEMALE = 2
const DIGIT = /\p{Nd}/u
const TEN_DIGITS = /^\d{10}$/

/**
 * Says whether a village exists (`ada`), existed (`bekas`) or is unknown (`asing`). Each code in a file is looked up
 * once.
 */
export function desaReader(wilayah: WilayahLookup): (kode_desa: string) => 'ada' | 'bekas' | 'asing' {
  const seen = new Map<string, 'ada' | 'bekas' | 'asing'>()
  return (kode_desa) => {
    const known = seen.get(kode_desa)
    if (known) return known
    const fresh = !TEN_DIGITS.test(kode_desa)
      ? 'asing'
      : wilayah.isDesa(kode_desa)
        ? 'ada'
        : wilayah.findRiwayat(kode_desa)
          ? 'bekas'
          : 'asing'
    seen.set(kode_desa, fresh)
    return fresh
  }
}

/**
 * The codes that follow from one record alone, as bits (KODE.md); A04, A09, A10, GANDA and A18 of a child need the
 * whole file.
 * @param at the day of import as yyyymmdd
 */
export function checkBaris(baris: Baris, desa: 'ada' | 'bekas' | 'asing', at: number): number {
  if (desa === 'asing' || (baris.nik === '' && baris.nama_lengkap === '')) return BIT.DITOLAK
  const age = ageOf(baris.tanggal_lahir, at)
  return (
    checkNumbers(baris) |
    checkNames(baris) |
    (desa === 'bekas' ? BIT.A11 : 0) |
    checkTanggal(baris, at) |
    checkJenisKelamin(baris) |
    checkPasangan(baris) |
    checkMarriage(baris, age) |
    checkOccupation(baris, age) |
    checkPregnancy(baris, age) |
    unknownWords(baris)
  )
}

/** Age in completed years; null without a valid date (a full date that is not A16). */
export function ageOf(tanggal_lahir: number, at: number): number | null {
  return isGoodTanggal(tanggal_lahir, at) ? yearsBetween(tanggal_lahir, at) : null
}

/** A full date that is not after the day of import and less than 111 completed years ago. */
export function isGoodTanggal(tanggal_lahir: number, at: number): boolean {
  return isFullTanggal(tanggal_lahir) && tanggal_lahir <= at && yearsBetween(tanggal_lahir, at) < 111
}

/** A13: a name with fewer than two letters (without titles) or with a digit. */
export function isNamaFaulty(nama_lengkap: string): boolean {
  return DIGIT.test(nama_lengkap) || countLetters(nama_lengkap) < 2
}

function checkNumbers(baris: Baris): number {
  let mask = 0
  if (baris.nik === '') mask |= BIT.TANPA_NIK
  else if (!baris.nik_well_formed) mask |= BIT.A01
  if (baris.nik.length === 16 && baris.nik_birth === null && /^\d+$/.test(baris.nik)) mask |= BIT.A02
  if (baris.no_kk !== '' && !baris.no_kk_well_formed) mask |= BIT.A07
  return mask
}

function checkNames(baris: Baris): number {
  return (
    (isNamaFaulty(baris.nama_lengkap) ? BIT.A13 : 0) | (isMotherUnknown(baris.nama_ibu_kandung) ? BIT.A15 : 0)
  )
}

function checkTanggal(baris: Baris, at: number): number {
  const { tanggal_lahir, nik_birth, nik_well_formed } = baris
  if (tanggal_lahir === NOT_A_DATE) return BIT.A16
  if (isYearAlone(tanggal_lahir))
    return yearsBetween(tanggal_lahir * 10_000 + 1231, at) >= 111 ? BIT.A16 : BIT.TAHUN_SAJA
  if (!isFullTanggal(tanggal_lahir)) return 0
  if (!isGoodTanggal(tanggal_lahir, at)) return BIT.A16
  let mask = isPlaceholder(tanggal_lahir) ? BIT.TANGGAL_PENANDA : 0
  if (nik_birth && nik_well_formed) {
    const carried = (nik_birth.tahun_dua_angka * 100 + nik_birth.bulan) * 100 + nik_birth.hari
    if (tanggal_lahir % 1_000_000 !== carried) mask |= BIT.NIK_BEDA_TANGGAL
  }
  return mask
}

function checkJenisKelamin(baris: Baris): number {
  const { jenis_kelamin, nik_birth, nik_well_formed } = baris
  if (jenis_kelamin === 0) return BIT.JENIS_KELAMIN_KOSONG
  if (jenis_kelamin === UNKNOWN || !nik_birth || !nik_well_formed) return 0
  return (nik_birth.jenis_kelamin === 'L') === (jenis_kelamin === MALE) ? 0 : BIT.A17
}

/** A18 and A22 of husband and wife; they don't depend on the birth date. */
function checkPasangan(baris: Baris): number {
  const { hubungan_keluarga, jenis_kelamin, status_kawin } = baris
  let mask = 0
  if (hubungan_keluarga === WIFE && jenis_kelamin === MALE) mask |= BIT.A18
  if (hubungan_keluarga === HUSBAND && jenis_kelamin === FEMALE) mask |= BIT.A18
  const isSpouse = hubungan_keluarga === WIFE || hubungan_keluarga === HUSBAND || hubungan_keluarga === SPOUSE
  if (isSpouse && status_kawin === UNMARRIED) mask |= BIT.A22
  return mask
}

function checkMarriage(baris: Baris, age: number | null): number {
  if (age === null || baris.status_kawin <= UNMARRIED) return 0
  if (age < 12) return BIT.A22
  return age <= 18 ? BIT.KAWIN_USIA_ANAK : 0
}

function checkOccupation(baris: Baris, age: number | null): number {
  if (baris.pekerjaan === 0) return 0
  const toCheck = isJobToCheck(baris.pekerjaan) ? BIT.PEKERJAAN_PERLU_DICEK : 0
  const range = jobAgeRange(baris.pekerjaan)
  if (age === null || range === null) return toCheck
  return age < range[0] || age > range[1] ? toCheck | BIT.A19 : toCheck
}

function checkPregnancy(baris: Baris, age: number | null): number {
  if (!baris.hamil) return 0
  if (baris.jenis_kelamin === MALE) return BIT.A23
  const outside = age !== null && (age < 10 || age > 55)
  return baris.jenis_kelamin === FEMALE && outside ? BIT.A23 : 0
}

function unknownWords(baris: Baris): number {
  return (
    (baris.jenis_kelamin === UNKNOWN ? BIT.JENIS_KELAMIN_TAK_DIKENAL : 0) |
    (baris.hubungan_keluarga === UNKNOWN ? BIT.HUBUNGAN_TAK_DIKENAL : 0) |
    (baris.status_kawin === UNKNOWN ? BIT.STATUS_KAWIN_TAK_DIKENAL : 0) |
    (baris.pendidikan === UNKNOWN ? BIT.PENDIDIKAN_TAK_DIKENAL : 0) |
    (baris.pekerjaan === UNKNOWN ? BIT.PEKERJAAN_TAK_DIKENAL : 0)
  )
}
