import { CODE_WORDS } from '../../core/penduduk/cells/code-tables.ts'
import { findWords, say, sayCode } from '../../platform/lib/language.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { expectedBirth } from '../../core/penduduk/kehamilan.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'

/** The facts in the order in which they are read. */
export const FACT_NAMES = [
  'nama_lengkap',
  'nama_pilihan',
  'nik',
  'tempat_lahir',
  'tanggal_lahir',
  'jenis_kelamin',
  'nama_ibu_kandung',
  'kode_desa',
  'alamat',
  'telepon',
  'status_kawin',
  'pendidikan',
  'pekerjaan',
  'disabilitas',
  'sakit_menahun',
  'hamil_sampai',
] as const satisfies readonly (keyof IndividuFakta)[]
export type FactName = (typeof FACT_NAMES)[number]

/** Facts that a visitor asks for when the register does not have them. */
const ASKED = ['nik', 'tanggal_lahir', 'jenis_kelamin', 'nama_ibu_kandung', 'alamat', 'telepon'] as const

/** Is this fact missing? A NIK that can't be one was stored as it was written, and tells nothing. */
export function isMissing(name: FactName, fakta: IndividuFakta): boolean {
  return (fakta[name] ?? null) === null || (name === 'nik' && !isWellFormed(fakta.nik ?? ''))
}

export function findMissing(fakta: IndividuFakta): (typeof ASKED)[number][] {
  return ASKED.filter((name) => isMissing(name, fakta))
}

/** One fact in words. `namaDesa`: a village by its code. */
export function tellFact(name: FactName, fakta: IndividuFakta, namaDesa: (kode: string) => string): string {
  const value = fakta[name] ?? null
  if (value === null || value === '') return say('sebutan.belum_diketahui')
  if (Array.isArray(value)) return value.map((one) => sayCode(one)).join(', ') || say('sebutan.tidak_ada')
  if (typeof value === 'boolean') return say(`sakit_menahun.${value ? 'ya' : 'tidak'}`)
  if (name === 'tanggal_lahir') {
    const tanggal = formatTanggal(String(value))
    return fakta.presisi_tanggal === 'hari'
      ? tanggal
      : say(`ketepatan_lahir.${fakta.presisi_tanggal}`, { tanggal })
  }
  if (name === 'jenis_kelamin')
    return value === 'L' ? say('lihat_individu.laki_laki') : say('lihat_individu.perempuan')
  if (name === 'kode_desa') return namaDesa(String(value))
  if (name === 'hamil_sampai') return `anaknya kira-kira lahir ${formatTanggal(expectedBirth(String(value)))}`
  if (name in CODE_WORDS)
    return sayCode(CODE_WORDS[name as keyof typeof CODE_WORDS][Number(value) - 1] ?? String(value))
  return String(value)
}

export function tellSource(sumber: string): string {
  return findWords(`sumber_data.${sumber}`) ?? sayCode(sumber)
}
