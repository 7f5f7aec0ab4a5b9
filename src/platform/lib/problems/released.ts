import type { ProblemEntry } from './entry.ts'
import { perkara } from './perkara.ts'

/** Only at the addresses of version 0.1.0: the codes that they gave, and what is done in another way today. */
export const released = {
  'sanggahan.tidak_ada': perkara['perkara.tidak_ada'],
  'sanggahan.langkah_salah': perkara['perkara.langkah_salah'],
  'sanggahan.orang_sama': perkara['perkara.orang_sama'],
  'usulan.tidak_ada': perkara['perkara.tidak_ada'],
  'usulan.langkah_salah': perkara['perkara.langkah_salah'],
  'usulan.orang_sama': perkara['perkara.orang_sama'],
  'usulan.tanpa_paraf': perkara['perkara.tanpa_paraf'],
  'jendela.tutup': perkara['perkara.jendela_tutup'],
  'sanggahan.belum_dijawab': {
    status: 409,
    pesan: 'Orangnya belum menjawab, dan waktunya belum habis.',
    langkah: 'Tunggu jawabannya, atau sampai waktunya habis. Bantu ia menjawab bila perlu.',
  },
  'sanggahan.bukan_pemeriksa': {
    status: 403,
    pesan: 'Sanggahan dan keberatan kini hanya dibaca petugas yang memeriksanya.',
    langkah:
      'Sanggahan dibaca verifikator dan petugas lapangan di /petugas/sanggahan. Keberatan dibaca verifikator, kepala dinas, dan Pusdatin di /petugas/keberatan.',
  },
  'sanggahan.bukan_lewat_desa': {
    status: 403,
    pesan: 'Jawaban atas sanggahan tidak lagi dicatat kantor desa, karena petugasnya tetangga kedua pihak.',
    langkah:
      'Orangnya menjawab di /kasus dengan tiket dan PIN-nya, atau kepada petugas lapangan. Jawaban ini belum tersimpan.',
  },
  'pengesahan.belum_dibandingkan': {
    status: 409,
    pesan: 'Surat ini perlu dibandingkan dahulu oleh verifikator, juga bila tanda tangannya elektronik.',
    langkah:
      'Verifikator mengunggah berkas yang sama di /petugas/pengesahan, lalu kepala dinas mengesahkannya. Belum ada yang disahkan.',
  },
  'petugas.token_bukan_untuk_masuk': {
    status: 403,
    pesan: 'Token kini hanya untuk program, dan tidak membuka halaman petugas.',
    langkah:
      'Masuk di /petugas/masuk dengan kunci sandi atau kata sandi. Bila belum punya, minta undangan kepada admin. Program mengirim token dalam header Authorization.',
  },
} as const satisfies Record<string, ProblemEntry>
