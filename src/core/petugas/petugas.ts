import type { Pihak } from '../../platform/db/installation/pihak.ts'
import type { Actor } from '../../platform/db/transaction.ts'

/**
 * Roles that a person can have. `sistem` is not one of them: a person never acts as the system, and the system never
 * acts as a person.
 */
export const PERAN_PETUGAS = [
  'operator_desa',
  'camat',
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'penandatangan',
  'admin_kabkota',
  'pengawas',
  'dpo',
  'auditor',
  'provinsi',
  'kemendagri',
  'perguruan_tinggi',
  'peneliti',
  'dukcapil',
  'petugas_faskes',
  'pemilik_program',
  'pusdatin',
  'menteri',
] as const
export type PeranPetugas = (typeof PERAN_PETUGAS)[number]

/**
 * Roles that only the ministry gives, and only its links and tokens open. An administrator who could make another one
 * would be both of the two who let somebody in again.
 */
export const BY_MINISTRY: readonly string[] = [
  'admin_kabkota',
  'pemilik_program',
  'pusdatin',
  'menteri',
  'kemendagri',
]

/** Roles that read figures and no person, so their tokens and links need not wait for a confirmation. */
export const FIGURES_ONLY: readonly string[] = ['provinsi', 'kemendagri']

/** The accounts of each party. BPJS has none: it sends files. */
const PERAN_OF: Readonly<Record<Pihak, readonly PeranPetugas[]>> = {
  kementerian: ['menteri', 'pusdatin', 'pemilik_program', 'kemendagri'],
  dukcapil: ['dukcapil'],
  perguruan_tinggi: ['perguruan_tinggi'],
  bpjs: [],
  camat: ['camat'],
  bupati: ['penandatangan'],
  // a village's two officers hold its roles
  dinas: [],
}

/** The roles that nobody can be given while these parties are not on the installation. */
export function listAbsentRoles(luar: readonly Pihak[]): string[] {
  return luar.flatMap((pihak) => PERAN_OF[pihak])
}

export function isPeranPetugas(text: string): text is PeranPetugas {
  return PERAN_PETUGAS.some((peran) => peran === text)
}

/** A role in a region, valid today. `kode_wilayah` has 0 (the whole nation), 2, 4, 6 or 10 digits. */
export interface Tugas {
  peran: string
  kode_wilayah: string
  /** The regencies of a province; null for other regions. */
  kabkota: string[] | null
  /** Villages in which it holds too, because a code was abolished. */
  inherited?: readonly string[]
  /** The programme of a pemilik_program. */
  program?: string | null
}

/** An officer in one role, with the scope of all regions where the officer has it. Null when there are none. */
export function actorOf(petugas_id: string, peran: string, tugasList: readonly Tugas[]): Actor | null {
  const own = tugasList.filter((one) => one.peran === peran)
  if (own.length === 0 || !isPeranPetugas(peran)) return null
  const inherited = own.flatMap((one) => one.inherited ?? []).sort()
  const tugas = [...new Set([...own.map(({ kode_wilayah }) => kode_wilayah).sort(), ...inherited])]
  const places = [...own, ...inherited.map((kode_wilayah) => ({ kode_wilayah, kabkota: null }))]
  const program = [...new Set(own.flatMap((one) => one.program ?? []))].sort()
  return { petugas_id, peran, tugas, ...(program.length > 0 && { program }), ...scopeOf(places) }
}

/** A region of any level. `kabkota`: the regencies of a province; null for other regions. */
type Place = Pick<Tugas, 'kode_wilayah' | 'kabkota'>

/** What a session sees that has all these regions. */
export function scopeOf(own: readonly Place[]): Pick<Actor, 'kabkota' | 'desa'> {
  if (own.some(({ kode_wilayah }) => kode_wilayah === '')) return { kabkota: '*', desa: '' }
  const kabkota = [...new Set(own.flatMap(regenciesOf))].sort()
  return { kabkota: kabkota.join(), desa: desaScope(own) }
}

function regenciesOf(tugas: Place): string[] {
  return tugas.kabkota ?? [tugas.kode_wilayah.slice(0, 4)]
}

/**
 * A multirange of village codes for an officer who, in some place, sees less than a regency. Regencies that the
 * officer sees as a whole are then also written as ranges.
 */
function desaScope(own: readonly Place[]): string {
  if (own.every((tugas) => tugas.kode_wilayah.length <= 4)) return ''
  const prefixes = own.flatMap((tugas) =>
    tugas.kode_wilayah.length <= 4 ? regenciesOf(tugas) : tugas.kode_wilayah,
  )
  const ranges = [...new Set(prefixes)]
    .sort()
    .map((prefix) => `[${prefix.padEnd(10, '0')},${prefix.padEnd(10, '9')}]`)
  return `{${ranges.join()}}`
}

/** Roles that may search for people by name: officers who meet, visit or check them. */
export const PERAN_CARI: readonly string[] = [
  'operator_desa',
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'pusdatin',
]
