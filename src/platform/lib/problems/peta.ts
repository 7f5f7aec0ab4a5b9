import type { ProblemEntry } from './entry.ts'

export const peta = {
  'batas.tidak_terbaca': {
    status: 422,
    pesan: 'Berkas ini tidak terbaca sebagai batas wilayah.',
    langkah: 'Kirim GeoJSON, TopoJSON, atau ZIP berisi .shp, .dbf, dan .prj. Belum ada yang berubah.',
  },
  'batas.sumbu_tertukar': {
    status: 422,
    pesan: 'Lintang dan bujur di berkas ini tertukar: bujur harus ditulis lebih dahulu.',
    langkah:
      'Tukar keduanya, misalnya dengan Swap X and Y coordinates di QGIS, lalu kirim lagi. Belum ada yang berubah.',
  },
  'batas.proyeksi_lain': {
    status: 422,
    pesan: 'Koordinat di berkas ini bukan derajat WGS 84 di Indonesia.',
    langkah: 'Simpan ulang dengan sistem koordinat EPSG:4326, lalu kirim lagi. Belum ada yang berubah.',
  },
  'batas.kode_asing': {
    status: 422,
    pesan: 'Berkas ini tidak memakai kode wilayah Kemendagri.',
    langkah:
      'Beri tiap bentuk kode Kemendagri, bukan kode BPS, atau sebut kolom yang memuatnya. Belum ada yang berubah.',
  },
  'batas.kosong': {
    status: 422,
    pesan: 'Tidak ada bentuk di berkas ini yang bisa dimuat.',
    langkah: 'Kirim poligon wilayah Anda sendiri, dengan kodenya. Belum ada yang berubah.',
  },
} as const satisfies Record<string, ProblemEntry>
