import type { Kode } from '../read/values/codes.ts'
import type { Kolom } from '../../../core/table/vocabulary/column-names.ts'
import { CODED, type WordColumn } from '../read/values/word-columns.ts'

/**
 * The explanation of a finding for a village clerk: the column, what was expected, and what to do. It never blames
 * the clerk.
 */
export interface CatalogueError {
  kolom: Kolom
  expected: string
  tindakan: string
}

const KEEP = 'Data tetap disimpan.'
const ANSWER = 'Jawab pemeriksaannya di lembar berkas ini, atau buka barisnya, cocokkan, dan simpan.'
const MARK =
  'Ya atau tidak, tanda centang, atau nama programnya. Tanda X tidak dibaca: artinya bisa ya, bisa tidak.'

function unknownWord(kolom: WordColumn, expected?: string): CatalogueError {
  const { words, akibat } = CODED[kolom]
  return {
    kolom,
    expected: expected ?? `Salah satu dari: ${words.join('; ')}.`,
    tindakan: `Tulis seperti itu, lalu kirim lagi. ${akibat}`,
  }
}

/** One entry per code; the only place with these texts. */
export const CATALOGUE: Readonly<Record<Kode, CatalogueError>> = {
  A01: {
    kolom: 'nik',
    expected: '16 angka, seperti pada KTP atau KK. Kosongkan bila orang ini belum punya NIK.',
    tindakan: `Cocokkan dengan KTP atau KK, lalu tulis ulang. ${KEEP}`,
  },
  A02: {
    kolom: 'nik',
    expected: 'Angka ke-7 sampai ke-12 berisi tanggal, bulan, tahun lahir (perempuan: tanggal ditambah 40).',
    tindakan: `Cocokkan NIK dengan KTP atau KK. Bila memang begitu tertulis, minta warga mengeceknya di Dukcapil. ${KEEP}`,
  },
  A04: {
    kolom: 'nik',
    expected: 'Satu NIK hanya untuk satu nama.',
    tindakan: `Lihat KTP kedua orang itu dan perbaiki NIK yang tertukar. ${KEEP} Keduanya menunggu pengecekan.`,
  },
  A07: {
    kolom: 'no_kk',
    expected: '16 angka, seperti pada Kartu Keluarga. Kosongkan bila belum punya KK.',
    tindakan: `Cocokkan dengan Kartu Keluarga, lalu tulis ulang. ${KEEP} Nomor yang berisi huruf disimpan kosong.`,
  },
  A09: {
    kolom: 'no_kk',
    expected: 'Satu orang hanya ada di satu Kartu Keluarga.',
    tindakan: `Tanyakan KK mana yang berlaku sekarang, lalu pakai nomor itu di semua baris orang ini. ${KEEP}`,
  },
  A10: {
    kolom: 'hubungan_keluarga',
    expected:
      'Setiap nomor KK punya tepat satu kepala keluarga. Istri, suami, dan anak memakai nomor KK itu.',
    tindakan: `Lihat Kartu Keluarga: tulis "kepala keluarga" pada satu orang saja, atau tambahkan baris kepala keluarganya. ${KEEP}`,
  },
  A11: {
    kolom: 'kode_desa',
    expected: 'Kode desa atau kelurahan yang berlaku sekarang.',
    tindakan: `Kode ini kode lama. Pakai kode yang berlaku untuk tempat tinggal orang ini. ${KEEP}`,
  },
  A13: {
    kolom: 'nama_lengkap',
    expected: 'Nama lengkap, paling sedikit dua huruf, tanpa angka.',
    tindakan: 'Tulis nama seperti pada KTP atau KK.',
  },
  A15: {
    kolom: 'nama_ibu_kandung',
    expected: 'Nama ibu kandung, bukan "ibu" atau tanda strip.',
    tindakan: `Tanyakan nama ibu kandung, atau lihat di KK atau akta lahir. ${KEEP}`,
  },
  A16: {
    kolom: 'tanggal_lahir',
    expected:
      'Tanggal yang ada di kalender, belum lewat hari ini, umur kurang dari 111 tahun. Contoh: 21-11-1980.',
    tindakan: `Cocokkan dengan KTP, KK, atau akta lahir. Bila hanya tahu tahunnya, tulis tahunnya saja. ${KEEP}`,
  },
  A17: {
    kolom: 'jenis_kelamin',
    expected: 'Sama dengan yang ditunjukkan NIK (tanggal pada NIK perempuan ditambah 40).',
    tindakan: `Cocokkan NIK dan jenis kelamin dengan KTP. ${KEEP}`,
  },
  A18: {
    kolom: 'hubungan_keluarga',
    expected:
      'Istri perempuan, suami laki-laki, dan anak lahir paling sedikit 12 tahun setelah kepala keluarga.',
    tindakan: `Periksa hubungan keluarga, jenis kelamin, dan tanggal lahir pada Kartu Keluarga. ${KEEP}`,
  },
  A19: {
    kolom: 'pekerjaan',
    expected: 'Pekerjaan yang wajar untuk umurnya.',
    tindakan: `Periksa pekerjaan dan tanggal lahir orang ini. ${KEEP}`,
  },
  A22: {
    kolom: 'status_kawin',
    expected: 'Anak di bawah 12 tahun belum kawin; suami atau istri tidak berstatus belum kawin.',
    tindakan: `Periksa status kawin, hubungan keluarga, dan tanggal lahir. ${KEEP}`,
  },
  A23: {
    kolom: 'hamil',
    expected: 'Kosong, kecuali untuk perempuan yang sedang hamil, umur 10 sampai 55 tahun.',
    tindakan: `Periksa kolom hamil, jenis kelamin, dan tanggal lahir. ${KEEP}`,
  },
  DITOLAK: {
    kolom: 'kode_desa',
    expected: 'Nama atau NIK, dan kode desa (10 angka) tempat tinggalnya.',
    tindakan: 'Baris ini belum disimpan. Lengkapi di berkas Anda, lalu kirim lagi baris ini.',
  },
  GANDA: {
    kolom: 'nik',
    expected: 'Satu orang cukup satu baris.',
    tindakan: 'Orang ini sudah ada di baris sebelumnya dan disimpan satu kali. Tidak perlu berbuat apa-apa.',
  },
  TANPA_NIK: {
    kolom: 'nik',
    expected: 'NIK, bila orang ini sudah punya.',
    tindakan: `Orang yang belum tercatat diberi nomor sementara dan tetap diproses. Bantu warga mengurus NIK di Dukcapil.`,
  },
  NIK_BEDA_TANGGAL: {
    kolom: 'tanggal_lahir',
    expected: 'Biasanya sama dengan tanggal pada NIK.',
    tindakan:
      'Periksa sekali lagi. Bila tanggal lahir memang begitu, biarkan: NIK tidak berubah seumur hidup.',
  },
  TANGGAL_PENANDA: {
    kolom: 'tanggal_lahir',
    expected: 'Tanggal lahir yang sebenarnya.',
    tindakan: 'Tanggal ini sering dipakai bila tanggal lahir tidak diketahui. Bila memang benar, biarkan.',
  },
  TAHUN_SAJA: {
    kolom: 'tanggal_lahir',
    expected: 'Tanggal, bulan, dan tahun, bila diketahui.',
    tindakan: 'Disimpan sebagai tahun saja. Lengkapi bila warga punya dokumennya.',
  },
  JENIS_KELAMIN_KOSONG: {
    kolom: 'jenis_kelamin',
    expected: 'L atau P, seperti pada KTP atau KK.',
    tindakan: 'Lengkapi bila sudah diketahui.',
  },
  JENIS_KELAMIN_TAK_DIKENAL: {
    kolom: 'jenis_kelamin',
    expected: 'L, P, 1, 2, laki-laki, atau perempuan.',
    tindakan: 'Tulis L atau P seperti pada KTP atau KK. Untuk sementara disimpan kosong.',
  },
  HUBUNGAN_TAK_DIKENAL: {
    kolom: 'hubungan_keluarga',
    expected:
      'Kepala keluarga, suami, istri, anak, menantu, cucu, orang tua, mertua, famili lain, pembantu, lainnya.',
    tindakan: 'Pakai salah satu kata itu. Untuk sementara disimpan kosong.',
  },
  STATUS_KAWIN_TAK_DIKENAL: {
    kolom: 'status_kawin',
    expected: 'Belum kawin, kawin, cerai hidup, atau cerai mati.',
    tindakan: 'Pakai salah satu kata itu. Untuk sementara disimpan kosong.',
  },
  PENDIDIKAN_TAK_DIKENAL: {
    kolom: 'pendidikan',
    expected: 'Kata seperti pada Kartu Keluarga: tamat SD, SLTP, SLTA, D1/D2, D3/akademi, D4/S1, S2, S3.',
    tindakan: 'Pakai salah satu kata itu. Untuk sementara disimpan kosong.',
  },
  PEKERJAAN_TAK_DIKENAL: {
    kolom: 'pekerjaan',
    expected: 'Kata pekerjaan seperti pada Kartu Keluarga.',
    tindakan: 'Pakai kata seperti pada Kartu Keluarga. Untuk sementara disimpan kosong.',
  },
  DISABILITAS_TAK_DIKENAL: unknownWord('disabilitas'),
  HAMIL_TAK_DIKENAL: unknownWord('hamil'),
  SUMBER_TAK_DIKENAL: unknownWord('sumber_usulan'),
  STATUS_DASAR_TAK_DIKENAL: unknownWord('status_dasar'),
  PERINGKAT_TAK_DIKENAL: unknownWord('desil', 'Angka 1 sampai 10, atau rentang seperti 6-10.'),
  BPNT_TAK_DIKENAL: unknownWord('bpnt', MARK),
  PKH_TAK_DIKENAL: unknownWord('pkh', MARK),
  BST_TAK_DIKENAL: unknownWord('bst', MARK),
  BLT_DESA_TAK_DIKENAL: unknownWord('blt_desa', MARK),
  PBI_TAK_DIKENAL: unknownWord('pbi', MARK),
  PIP_TAK_DIKENAL: unknownWord('pip', MARK),
  LANTAI_TAK_DIKENAL: unknownWord('lantai'),
  DINDING_TAK_DIKENAL: unknownWord('dinding'),
  ATAP_TAK_DIKENAL: unknownWord('atap'),
  AIR_TAK_DIKENAL: unknownWord('air'),
  PENERANGAN_TAK_DIKENAL: unknownWord('penerangan'),
  DAYA_TAK_DIKENAL: unknownWord('daya'),
  JAMBAN_TAK_DIKENAL: unknownWord('jamban'),
  LUAS_TAK_DIKENAL: unknownWord('luas_lantai', 'Luas dalam meter persegi, misalnya 36.'),
  KABAR_PERGI: {
    kolom: 'status_dasar',
    expected: 'Orang yang masih hidup dan tinggal di sini.',
    tindakan:
      'Baris ini menunggu karena keterangannya, judul di atasnya, atau jawaban tentang daftarnya. Bila ia masih di sini dan termasuk daftar ini, buka barisnya dan simpan. Bila ia meninggal atau pindah dan sudah tercatat, catat kabar itu di halaman orangnya.',
  },
  DITAHAN_NOMOR: {
    kolom: 'nik',
    expected: 'Setiap nomor 16 angka di baris ini dibaca.',
    tindakan: `Baris ini menunggu karena ada nomor yang tidak dibaca. ${ANSWER}`,
  },
  DITAHAN_ORANG: {
    kolom: 'nik',
    expected: 'Nama dan NIK dari orang yang sama.',
    tindakan: `Baris ini menunggu karena nama dan nomornya tampak milik dua orang. ${ANSWER}`,
  },
  DITAHAN_NIK: {
    kolom: 'nik',
    expected: 'Satu NIK hanya untuk satu nama.',
    tindakan: `Baris ini menunggu karena NIK-nya tercatat dengan nama lain. ${ANSWER}`,
  },
  DITAHAN_TANGGAL: {
    kolom: 'tanggal_meninggal',
    expected: 'Satu kolom untuk tanggal meninggal.',
    tindakan: 'Baris ini menunggu karena tanggalnya belum dibaca. Pilih kolomnya di lembar berkas ini.',
  },
  DITAHAN_KK: {
    kolom: 'nik',
    expected: 'NIK yang berbeda dari nomor KK.',
    tindakan: `Baris ini menunggu karena NIK-nya sama dengan nomor KK. ${ANSWER}`,
  },
  DITAHAN_ISI: {
    kolom: 'nama_lengkap',
    expected: 'Orang yang termasuk daftar ini.',
    tindakan: `Baris ini menunggu karena ada isi kolom yang belum dipastikan. ${ANSWER}`,
  },
  DITAHAN_KOLOM: {
    kolom: 'alamat',
    expected: 'Alamat dengan RT dan RW-nya.',
    tindakan: `Baris ini menunggu karena ada kolom yang belum dibaca. ${ANSWER}`,
  },
  DITAHAN_DAFTAR: {
    kolom: 'nama_lengkap',
    expected: 'Orang yang diusulkan, bukan seluruh penduduk.',
    tindakan: `Baris ini menunggu karena berkasnya mengusulkan sebagian besar desa. ${ANSWER}`,
  },
  DITAHAN_KETERANGAN: {
    kolom: 'nama_lengkap',
    expected: 'Orang yang termasuk daftar ini.',
    tindakan:
      'Baris ini menunggu karena keterangan atau judulnya tampak menolak atau mengganti orang ini. Bila ia termasuk daftar ini, buka barisnya dan simpan.',
  },
  TANPA_NAMA: {
    kolom: 'nama_lengkap',
    expected: 'Nama, atau NIK orang yang sudah tercatat di wilayah Anda.',
    tindakan: 'Baris ini belum disimpan. Tulis namanya, atau periksa NIK-nya.',
  },
  PEKERJAAN_PERLU_DICEK: {
    kolom: 'pekerjaan',
    expected: 'Beberapa program punya aturan khusus untuk pekerjaan ini.',
    tindakan: 'Pastikan pekerjaannya benar. Ini pertanyaan, bukan alasan menolak.',
  },
  KAWIN_USIA_ANAK: {
    kolom: 'status_kawin',
    expected: 'Anak umur 12 sampai 18 tahun biasanya belum kawin.',
    tindakan: 'Bila benar, hubungi petugas perlindungan anak. Orang ini tetap diproses.',
  },
  NIK_DI_TEMPAT_LAIN: {
    kolom: 'nik',
    expected: 'NIK yang belum tercatat pada orang lain.',
    tindakan: `NIK ini sudah tercatat di tempat lain; mungkin orang ini pindah. Petugas akan mencocokkan. ${KEEP}`,
  },
  BUKAN_PENDUDUK: {
    kolom: 'status_dasar',
    expected: 'Orang yang masih hidup dan tinggal di sini.',
    tindakan:
      'Menurut berkasnya orang ini sudah meninggal, pindah, atau hilang, jadi barisnya tidak disimpan. Bila ia tercatat di register, akibatnya disebut dalam perbandingan di halaman impor ini.',
  },
  TANPA_NOMOR: {
    kolom: 'nik',
    expected: 'NIK atau nomor KK, 16 angka.',
    tindakan: 'Tanpa nomor itu keluarganya tidak bisa dicari. Lengkapi salah satunya, lalu kirim lagi.',
  },
  DESIL_TAK_DIKENAL: {
    kolom: 'desil',
    expected: 'Angka 1 sampai 10, atau rentang seperti 6-10. Kosongkan bila keluarga ini belum berperingkat.',
    tindakan: 'Cocokkan dengan daftar aslinya, perbaiki, lalu kirim lagi.',
  },
  DESIL_BEDA: {
    kolom: 'desil',
    expected: 'Satu keluarga punya satu desil.',
    tindakan:
      'Baris lain menyebut desil lain untuk keluarga ini. Yang dipakai baris yang pertama; pastikan itu benar.',
  },
  KELUARGA_TAK_ADA: {
    kolom: 'nik',
    expected: 'NIK atau nomor KK keluarga yang sudah tercatat di wilayah Anda.',
    tindakan: 'Masukkan dahulu orangnya sebagai register atau usulan, lalu kirim lagi berkas desil ini.',
  },
  LUAR_WILAYAH: {
    kolom: 'kode_desa',
    expected:
      'Desa atau kelurahan di wilayah tugas Anda. Untuk usulan, kabupatennya sudah punya verifikator atau kepala dinas di sini.',
    tindakan:
      'Baris ini belum disimpan. Kirim lewat petugas wilayah itu, atau perbaiki kode desanya lalu kirim lagi.',
  },
}
