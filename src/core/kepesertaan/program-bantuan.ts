/** Programmes that files and officers name, by code: their name, and whether one person or a family receives. */
export const PROGRAM_BANTUAN = {
  BPNT: { nama: 'Program Sembako (BPNT)', unit: 'keluarga' },
  PKH: { nama: 'Program Keluarga Harapan (PKH)', unit: 'keluarga' },
  BST: { nama: 'Bantuan Sosial Tunai (BST)', unit: 'keluarga' },
  BLT_DESA: { nama: 'Bantuan Langsung Tunai Desa', unit: 'keluarga' },
  PBI: { nama: 'Jaminan kesehatan dibayar negara (PBI-JKN)', unit: 'individu' },
  PIP: { nama: 'Program Indonesia Pintar (PIP)', unit: 'individu' },
} as const satisfies Record<string, { nama: string; unit: 'individu' | 'keluarga' }>

export function isProgramBantuan(kode: string): kode is keyof typeof PROGRAM_BANTUAN {
  return Object.hasOwn(PROGRAM_BANTUAN, kode)
}
