const GRANTED = [
  'ditetapkan',
  'ditetapkan_daerah',
  'dikabulkan',
  'aktif',
  'diubah',
  'dipulihkan',
  'dilanjutkan',
  'dicatat_lagi',
]
const REFUSED = [
  'tidak_disepakati',
  'tidak_layak',
  'tidak_ditetapkan',
  'tidak_ditetapkan_daerah',
  'ditolak',
  'dikecualikan',
  'dihentikan',
  'dicatat_berhenti',
  'nonaktif',
]
const ASKED = ['perlu_dilengkapi', 'perlu_perbaikan', 'diusulkan_tidak_layak', 'penghapusan_diusulkan']

/** The class of a status's tag: approval, refusal, and what waits for the reader look different. */
export function toneOf(status: string): string | undefined {
  if (GRANTED.includes(status)) return 'tanda--baik'
  if (REFUSED.includes(status)) return 'tanda--tidak'
  return ASKED.includes(status) ? 'tanda--perlu' : undefined
}
