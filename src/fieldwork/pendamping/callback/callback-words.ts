import type { CALL_WAYS, CALL_RESULTS } from './callback-store.ts'

/** Texts of the officers' pages about call-backs, in Indonesian only. */

export const CAUSE_WORDS: Readonly<Record<string, string>> = {
  undian: 'Terpilih undian',
  cepat: 'Dua usulan terlalu berdekatan',
  telepon: 'Nomor telepon sama dengan warga lain',
  tempat: 'Alamat sama dengan warga lain',
  berkas: 'Foto atau rekaman sama dengan warga lain',
}

export const WAY_WORDS: Readonly<Record<(typeof CALL_WAYS)[number], string>> = {
  telepon: 'Lewat telepon',
  kunjungan: 'Dengan berkunjung',
  tertulis: 'Secara tertulis: pesan atau surat',
  video: 'Lewat panggilan video',
}

export const RESULT_WORDS: Readonly<
  Record<(typeof CALL_RESULTS)[number], { text: string; hint: string; lanjut: string }>
> = {
  sesuai: {
    text: 'Sesuai',
    hint: 'Ia kenal pendampingnya, setuju, dan tahu apa yang diusulkan.',
    lanjut: 'Selesai. Usulannya berjalan seperti biasa.',
  },
  tidak_sesuai: {
    text: 'Tidak sesuai',
    hint: 'Ia tidak setuju, tidak kenal pendampingnya, atau isinya lain.',
    lanjut:
      'Tanyakan apakah ia mau mencabut persetujuannya; tombolnya ada di bawah. Laporkan kepada kepala dinas: ia yang memutuskan apakah pendamping ditangguhkan. Usulannya tetap berjalan.',
  },
  tidak_terhubung: {
    text: 'Belum terhubung',
    hint: 'Tetap ada di daftar. Coba hari lain, atau berkunjung.',
    lanjut: 'Coba lagi pada hari lain, atau berkunjung. Usulannya tetap berjalan.',
  },
}
