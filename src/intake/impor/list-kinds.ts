import type { Tujuan } from './check/check-types.ts'
import type { Impor } from './store/impor-store.ts'

/** What an uploaded list can be, and the door that takes it. */
export const KINDS = [
  { nilai: 'usulan', door: 'usulan', label: 'Usulan bantuan' },
  { nilai: 'penduduk', door: 'register', label: 'Penduduk dan keluarganya' },
  { nilai: 'penerima', door: 'register', label: 'Penerima sebuah program' },
  { nilai: 'pergi', door: 'register', label: 'Orang yang meninggal atau pindah' },
  { nilai: 'desil', door: 'desil', label: 'Peringkat kesejahteraan (desil) keluarga' },
  { nilai: 'pembayaran', door: 'pembayaran', label: 'Laporan pembayaran' },
] as const

/** What a list is at each door, unless somebody says otherwise. */
export const PLAIN = { usulan: 'usulan', register: 'penduduk', desil: 'desil' } as const

export function doorOf(kind: string | undefined): Tujuan | 'pembayaran' | undefined {
  return KINDS.find(({ nilai }) => nilai === kind)?.door
}

/** What the answers on a sheet call its list, if that belongs to another door. */
export function findOtherKind({ tujuan, susunan }: Pick<Impor, 'tujuan' | 'susunan'>): string | null {
  const kind = susunan?.jawaban?.['daftar'] ?? ''
  return (doorOf(kind) ?? tujuan) === tujuan ? null : kind
}
