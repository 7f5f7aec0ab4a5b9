import type { Tujuan } from './check/check-types.ts'

/** What an uploaded list can be, and the door that takes it. */
export const KINDS = [
  { nilai: 'usulan', door: 'usulan', label: 'Usulan bantuan' },
  { nilai: 'penduduk', door: 'register', label: 'Penduduk dan keluarganya' },
  { nilai: 'penerima', door: 'register', label: 'Penerima sebuah program' },
  { nilai: 'pergi', door: 'register', label: 'Orang yang meninggal atau pindah' },
  { nilai: 'desil', door: 'desil', label: 'Peringkat kesejahteraan (desil) keluarga' },
  { nilai: 'pembayaran', door: 'pembayaran', label: 'Laporan pembayaran' },
] as const

export function doorOf(kind: string | undefined): Tujuan | 'pembayaran' | undefined {
  return KINDS.find(({ nilai }) => nilai === kind)?.door
}
