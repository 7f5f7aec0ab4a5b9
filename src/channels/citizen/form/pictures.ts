import { NEED_PICTURES } from '../../../core/form/need-pictures.ts'

/**
 * Drawings beside the answers, for people who read with difficulty: lines on a field of 40 by 40, by the name of the
 * field and the answer. An answer that no drawing can say has none; the words always say it.
 */
const NOT = 'M5 35L35 5'
const HOUSE = 'M5 19L20 7l15 12M9 16v18h22V16'
const CARD = 'M4 9h32v22H4zM9 26c0-4 2-5 4.5-5s4.5 1 4.5 5M13.5 13.5a3 3 0 100 6 3 3 0 000-6M23 16h8M23 21h8'
const BOWL = 'M5 19h30c0 8-6 14-15 14S5 27 5 19z'
const ONE = 'M20 5a6 6 0 100 12 6 6 0 000-12M8 35c0-9 5-14 12-14s12 5 12 14'
const FAMILY =
  'M11 6a4.5 4.5 0 100 9 4.5 4.5 0 000-9M29 6a4.5 4.5 0 100 9 4.5 4.5 0 000-9M20 18a3.5 3.5 0 100 7 3.5 3.5 0 000-7M3 33c0-9 3-14 8-14 3 0 5 2 6 4M37 33c0-9-3-14-8-14-3 0-5 2-6 4M13 36c0-6 3-8 7-8s7 2 7 8'
const OTHER = 'M12 8a5 5 0 100 10 5 5 0 000-10M3 34c0-8 4-12 9-12s9 4 9 12M24 14h12M31 8l6 6-6 6'
const BOOK = 'M20 11c-4-3-9-4-15-4v23c6 0 11 1 15 4 4-3 9-4 15-4V7c-6 0-11 1-15 4zM20 11v23'
const PENCIL = 'M7 33l2-9L27 6l7 7-18 18zM23 10l7 7'
const MONEY = 'M4 11h32v18H4zM20 15.5a4.5 4.5 0 100 9 4.5 4.5 0 000-9M9 20h.5M30.5 20h.5'
const PAPER = 'M9 4h15l7 7v25H9zM24 4v7h7'

export const PICTURES: Readonly<Record<string, string>> = {
  'untuk.diri': ONE,
  'untuk.keluarga': FAMILY,
  'untuk.lain': OTHER,
  'minta.masuk_dtks': 'M8 5h24v30H8zM13 13l2 2 4-4M22 13h5M13 21l2 2 4-4M22 21h5M14 29h13',
  'minta.BPNT':
    'M13 12C7 18 5 24 7 30c1 4 5 5 13 5s12-1 13-5c2-6 0-12-6-18M12 5l3 7h10l3-7-8 3zM20 19v10M16 23c2 0 4 2 4 4M24 23c-2 0-4 2-4 4',
  'minta.PKH': FAMILY,
  'minta.PIP': BOOK,
  'minta.jaminan': 'M20 34C9 26 4 21 4 14a8 8 0 0116-3 8 8 0 0116 3c0 7-5 12-16 20zM20 15v10M15 20h10',
  'minta.perubahan': PENCIL,
  'jaminan.miskin': `${MONEY}${NOT}`,
  'jaminan.kronis': 'M12 28a7 7 0 010-10l6-6a7 7 0 0110 10l-6 6a7 7 0 01-10 0zM15 15l10 10',
  'jaminan.darurat':
    'M3 12h21v18H3zM24 18h7l6 6v6H24M10 27a4 4 0 100 8 4 4 0 000-8M29 27a4 4 0 100 8 4 4 0 000-8M13 15v8M9 19h8M10 8h7',
  'alamat_jenis.tetap': HOUSE,
  'alamat_jenis.tidak_tetap': `${HOUSE}${NOT}`,
  'kelamin.L': 'M20 3a4 4 0 100 8 4 4 0 000-8M13 14h14v11h-3v12h-3V26h-2v11h-3V25h-3z',
  'kelamin.P': 'M20 3a4 4 0 100 8 4 4 0 000-8M16 14h8l6 14h-6v9h-3v-9h-2v9h-3v-9h-6z',
  'punya_nik.ada': CARD,
  'punya_nik.belum': `${CARD}${NOT}`,
  'punya_nik.lupa': 'M12 14c0-5 3-8 8-8s8 3 8 7c0 6-8 6-8 13M20 32v.5',
  'bukti.kk': CARD,
  'bukti.akta_lahir': `${PAPER}M20 16a3 3 0 100 6 3 3 0 000-6M15 31c0-4 2-6 5-6s5 2 5 6`,
  'bukti.surat_pengganti': `${PAPER}M14 17h12M14 22h12M14 30l3 2 6-6`,
  'bukti.surat_lain': `${PAPER}M14 17h12M14 22h12M14 27h12`,
  'bukti.surat_lembaga': `${PAPER}M14 23l6-5 6 5M16 22v8h8v-8`,
  'bukti.belum_ada': `${PAPER}${NOT}`,
  'bukti.dua_saksi':
    'M12 8a5 5 0 100 10 5 5 0 000-10M28 8a5 5 0 100 10 5 5 0 000-10M3 33c0-8 4-11 9-11s8 3 8 11M20 33c0-8 4-11 8-11s9 3 9 11',
  'keadaan.tanpa_tempat_tinggal': `${HOUSE}${NOT}`,
  'keadaan.kepala_tidak_bekerja': `M8 32L24 16M19 8l13 13 4-4L23 4zM6 30l4 4${NOT}`,
  'keadaan.khawatir_makan': `${BOWL}M13 13c4-3-2-5 2-8M20 13c4-3-2-5 2-8M27 13c4-3-2-5 2-8${NOT}`,
  'keadaan.pangan_lebih_separuh': `${BOWL}M20 3a6 6 0 100 12 6 6 0 000-12M20 6v6`,
  'keadaan.tanpa_belanja_pakaian': `M14 6L4 12l4 8 4-2v16h16V18l4 2 4-8-10-6c-1 3-3 4-6 4s-5-1-6-4z${NOT}`,
  'keadaan.lantai_tanah':
    'M5 15L20 4l15 11M9 13v13h22V13M4 31h4M12 31h4M20 31h4M28 31h4M8 36h4M16 36h4M24 36h4',
  'keadaan.dinding_bambu': 'M5 15L20 4l15 11M9 13v22M14.5 9v26M20 5v30M25.5 9v26M31 13v22M9 24h22',
  'keadaan.tanpa_jamban': `M9 4h12v13H9zM7 17h25c0 7-4 10-9 11v7H12v-9c-3-2-5-5-5-9z${NOT}`,
  'keadaan.listrik_450': 'M14 26c-4-3-6-6-6-11a12 12 0 0124 0c0 5-2 8-6 11v4H14zM15 35h10M20 12l-4 6h8l-4 6',
  'kesulitan.melihat':
    'M3 20c5-7 10-11 17-11s12 4 17 11c-5 7-10 11-17 11S8 27 3 20zM20 15a5 5 0 100 10 5 5 0 000-10',
  'kesulitan.mendengar':
    'M12 17c0-7 3-11 9-11s9 4 9 10c0 7-7 8-7 14 0 3-2 5-5 5s-5-2-5-5M17 17c0-3 1-5 4-5s4 2 4 4c0 3-4 3-4 6',
  'kesulitan.bicara': 'M5 7h30v20H19l-8 7v-7H5zM12 17h.5M20 17h.5M28 17h.5',
  'kesulitan.berjalan': 'M4 35h9v-8h9v-8h9v-8h6M9 4a3 3 0 100 6 3 3 0 000-6M9 11v8l5 5M9 14l6 3',
  'kesulitan.tangan':
    'M12 21V9a2.5 2.5 0 015 0v9V6a2.5 2.5 0 015 0v12V8a2.5 2.5 0 015 0v11-7a2.5 2.5 0 015 0v12c0 8-4 12-11 12-6 0-8-3-10-6l-5-8c1-3 4-2 6 0z',
  'kesulitan.merawat_diri':
    'M6 36V10a5 5 0 0110 0M10 13h12M11 19v3M16 19v3M21 19v3M11 27v3M16 27v3M21 27v3M30 16v18M27 16h6',
  'kesulitan.belajar': BOOK,
  'kesulitan.mengingat':
    'M13 35v-6c-5-3-7-7-7-11C6 10 12 5 20 5s13 5 13 12l3 6h-4v6h-7v6M16 15c0-3 2-4 4-4s4 1 4 4-4 3-4 6M20 25v.5',
  'kesulitan.perilaku': 'M20 5a15 15 0 100 30 15 15 0 000-30M14 16h.5M26 16h.5M13 27c2-4 12-4 14 0',
  ...Object.fromEntries(Object.entries(NEED_PICTURES).map(([need, path]) => [`akomodasi.${need}`, path])),
  'cara.tempat_lain': 'M20 36C12 27 8 21 8 16a12 12 0 0124 0c0 5-4 11-12 20zM20 12a4 4 0 100 8 4 4 0 000-8',
  'tersegel.tidak': 'M9 18h22v16H9zM13 18v-5a7 7 0 0113-4M20 24v4',
  'tersegel.ya': 'M9 18h22v16H9zM13 18v-5a7 7 0 0114 0v5M15 24v4M20 24v4M25 24v4',
  'tersegel.sendiri': 'M9 18h22v16H9zM13 18v-5a7 7 0 0114 0v5M20 24v4',
  'alasan.meninggal': 'M11 34V15a9 9 0 0118 0v19M5 34h30M16 18h8M16 23h8',
  'alasan.mampu': MONEY,
  'alasan.data_keliru': PENCIL,
  'alasan.lainnya': 'M5 7h30v20H19l-8 7v-7H5zM12 17h.5M20 17h.5M28 17h.5',
  'alasan.pindah': 'M3 20l11-9 11 9M6 18v15h16V18M27 26h10M32 21l5 5-5 5',
  'alasan.ganda': 'M4 5h24v16H4zM12 26v8h24V18h-3M9 11h14M9 15h9',
  'alasan.upah_di_atas_ump': MONEY,
  'alasan.punya_usaha_besar': 'M6 17v18h28V17M3 17l4-11h26l4 11zM15 35V24h10v11',
  'alasan.aset':
    'M4 28v-8l5-2 4-8h15l5 8 4 2v8zM12 24a4 4 0 100 8 4 4 0 000-8M29 24a4 4 0 100 8 4 4 0 000-8M13 18h19',
  'alasan.belum_masuk': `${PAPER}M20 17v12M14 23h12`,
  'alasan.keliru_dikeluarkan': `${PAPER}M15 18l10 10M25 18L15 28`,
  'jenis.suap': MONEY,
  'jenis.potongan': 'M11 24a5 5 0 100 10 5 5 0 000-10M29 24a5 5 0 100 10 5 5 0 000-10M14 25L28 5M26 25L12 5',
  'jenis.perilaku': 'M20 5a15 15 0 100 30 15 15 0 000-30M12 14l5 2M28 14l-5 2M13 27c2-4 12-4 14 0',
}
