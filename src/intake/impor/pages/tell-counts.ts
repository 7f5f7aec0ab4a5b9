import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Impor } from '../store/impor-store.ts'

const COUNTS: Readonly<Record<Impor['tujuan'], readonly [string, string]>> = {
  usulan: ['Usulan baru', 'Sudah diusulkan, datanya diperbarui'],
  register: ['Orang baru', 'Sudah tercatat'],
  desil: ['Keluarga yang desilnya dicatat', ''],
}

const KNOWN = {
  register: 'Sudah tercatat menurut NIK dan nama',
  desil: 'Keluarga yang ditemukan',
} as const

/** What an import has counted, in words; nothing while it is being checked. */
export function countsOf(impor: Impor) {
  const { tahap, tujuan, jumlah_tersimpan, jumlah_diperbarui } = impor
  if (['disusun', 'diperiksa', 'ditolak'].includes(tahap)) return []
  const doubted = tahap === 'ditinjau' && tujuan === 'register' ? (impor.ringkasan?.counts.ragu ?? 0) : 0
  const [made, old] = COUNTS[tujuan]
  const stored: [string, number][] = [
    [made, jumlah_tersimpan],
    ...(old === '' ? [] : [[old, jumlah_diperbarui] as [string, number]]),
  ]
  const rows: [string, number][] = [
    ['Baris dibaca', impor.jumlah],
    ...(tahap === 'ditinjau' && tujuan !== 'usulan' && (tujuan === 'desil' || !impor.ringkasan)
      ? [[KNOWN[tujuan], impor.jumlah_tercatat] as [string, number]]
      : []),
    ...(tahap === 'ditinjau' ? [] : stored),
    ['Belum bisa disimpan', impor.jumlah_ditolak],
  ]
  if (doubted > 0) rows.push(['Menunggu jawaban Anda', doubted])
  return rows.map(([key, value]) => ({ key, value: formatAngka('id', value) }))
}
