import type { Command } from './command.ts'
import { DEVELOPER_COMMANDS } from './developer-commands.ts'
import { LOG_COMMANDS } from './log-commands.ts'
import { OPERATOR_COMMANDS } from './operator-commands.ts'

/** How the file of an import is read. */
const READING = {
  'kolom-benar': { arti: 'Nama kolom berkas sudah dikenali dengan benar' },
  desa: { nilai: 'KODE|NAMA', arti: 'Desa untuk baris yang tidak menyebut desanya' },
  kata: { nilai: 'KOLOM:KATA=ARTI', arti: 'Arti kata yang tidak dikenal; beberapa dipisah titik koma' },
  lembar: { nilai: 'NAMA', arti: 'Baca lembar ini saja; beberapa dipisah titik koma' },
  tersembunyi: { arti: 'Baca juga baris yang tersembunyi' },
  urutan: { nilai: 'hari|bulan', arti: 'Yang ditulis dahulu pada tanggal; tanpa ini, menurut isi berkas' },
  'kk-turun': {
    nilai: 'ya|tidak',
    arti: 'Orang tanpa nomor KK ikut KK di atasnya; tanpa ini, menurut isi berkas',
  },
}

/** Every command, in the order of --help. To add one, add an entry here and a file `command-<name>.ts`. */
export const COMMANDS: readonly Command[] = [
  {
    nama: 'mulai',
    ringkas: 'Siapkan segalanya, mainkan tiga bulan contoh, lalu jalankan situs (npm start).',
    load: () => import('./command-mulai.ts'),
  },
  {
    nama: 'latihan',
    ringkas: 'Jalankan register latihan: orang buatan, halaman yang sama, lima latihan terbimbing per peran.',
    opsi: {
      kabkota: { nilai: 'KODE', fallback: '3201', arti: 'Kode kabupaten atau kota, 4 angka' },
      keluarga: { nilai: 'N', fallback: '500', arti: 'Berapa keluarga tiruan' },
    },
    load: () => import('./command-latihan.ts'),
  },
  ...OPERATOR_COMMANDS,
  ...LOG_COMMANDS,
  {
    nama: 'generate',
    ringkas: 'Buat penduduk tiruan dan simpan, atau tulis ke folder. Tidak ada orang sungguhan.',
    opsi: {
      kabkota: { nilai: 'KODE', fallback: '3201', arti: 'Kode kabupaten atau kota, 4 angka' },
      keluarga: { nilai: 'N', fallback: '2000', arti: 'Berapa keluarga' },
      seed: { nilai: 'N', fallback: '7', arti: 'Benih acak; benih yang sama memberi penduduk yang sama' },
      ke: {
        nilai: 'FOLDER',
        arti: 'Tulis berkas ke folder ini, juga usulan.csv dan dukcapil.jsonl; basis data tidak disentuh',
      },
    },
    load: () => import('./command-generate.ts'),
  },
  {
    nama: 'impor usulan',
    ringkas: 'Periksa berkas usulan (CSV atau XLSX), lalu simpan.',
    argumen: ['BERKAS'],
    opsi: {
      uji: { arti: 'Periksa saja, jangan simpan' },
      hasil: { nilai: 'BERKAS', arti: 'Tulis hasil tiap baris ke CSV atau XLSX ini' },
      tanggal: { nilai: 'TTTT-BB-HH', arti: 'Tanggal pemeriksaan; tanpa ini, hari ini di Jakarta' },
      kamus: {
        nilai: 'siak|dtks',
        fallback: 'siak',
        arti: 'Daftar kode hubungan keluarga yang dipakai berkas',
      },
      ...READING,
      petugas: { nilai: 'NAMA', arti: 'Petugas yang mengimpor; wajib bila disimpan' },
      peran: { nilai: 'PERAN', arti: 'Peran petugas itu, bila ia memegang lebih dari satu' },
    },
    load: () => import('./command-impor-usulan.ts'),
  },
  {
    nama: 'impor register',
    ringkas: 'Masukkan register yang sudah ada (SIKS-NG, OpenSID, DTKS lama), atau desilnya.',
    argumen: ['BERKAS'],
    opsi: {
      petugas: { nilai: 'NAMA', wajib: true, arti: 'Admin kabupaten atau Pusdatin yang memasukkannya' },
      peran: { nilai: 'PERAN', arti: 'Peran petugas itu, bila ia memegang lebih dari satu' },
      asal: { nilai: 'NAMA', wajib: true, arti: 'Dari mana datanya, misalnya SIKS-NG' },
      tanggal: { nilai: 'TTTT-BB-HH', arti: 'Data per tanggal; tanpa ini, hari ini di Jakarta' },
      kamus: {
        nilai: 'siak|dtks',
        fallback: 'siak',
        arti: 'Daftar kode hubungan keluarga yang dipakai berkas',
      },
      ...READING,
      desil: { arti: 'Berkas berisi desil keluarga yang sudah tercatat' },
      terdaftar: { nilai: 'TTTT-BB', arti: 'Orangnya ditetapkan dalam DTKS sejak bulan ini (Pusdatin)' },
      simpan: { arti: 'Simpan; tanpa ini berkas hanya diperiksa' },
      disetujui: { nilai: 'NAMA', arti: 'Petugas yang menyetujui temuannya; untuk --terdaftar orang lain' },
      hasil: { nilai: 'BERKAS', arti: 'Tulis hasil tiap baris ke CSV atau XLSX ini' },
    },
    load: () => import('./command-impor-register.ts'),
  },
  {
    nama: 'cetak formulir',
    ringkas: 'Cetak formulir usulan kosong (PDF) dengan kode QR, untuk diisi dengan tangan.',
    opsi: {
      desa: { nilai: 'KODE', arti: 'Desa yang dicetak pada formulir; tanpa ini, ditulis tangan' },
      besar: { arti: 'Huruf besar (18 poin)' },
      bahasa: { nilai: 'id|en|jv|su', fallback: 'id', arti: 'Bahasa formulir' },
      jumlah: { nilai: 'N', fallback: '1', arti: 'Berapa lembar; tiap lembar bernomor sendiri' },
      ke: { nilai: 'BERKAS', arti: 'Berkas hasil; tanpa ini, di SETARA_DATA/cetak' },
    },
    load: () => import('./command-cetak-formulir.ts'),
  },
  {
    nama: 'bulan',
    ringkas: 'Mainkan satu bulan dari usulan sampai penetapan, lalu cetak laporannya.',
    argumen: ['[BERKAS...]'],
    opsi: {
      periode: { nilai: 'TTTT-BB', wajib: true, arti: 'Bulan yang dimainkan' },
      kabkota: { nilai: 'KODE', fallback: '3201', arti: 'Kode kabupaten atau kota, 4 angka' },
      keluarga: { nilai: 'N', fallback: '2000', arti: 'Berapa keluarga tiruan' },
      seed: { nilai: 'N', fallback: '7', arti: 'Benih penduduk tiruan' },
    },
    load: () => import('./command-bulan.ts'),
  },
  {
    nama: 'dukcapil',
    ringkas: 'Jalankan tiruan layanan Dukcapil; tanpa berkas dukcapil.jsonl, atas penduduk tiruan.',
    argumen: ['[BERKAS]'],
    opsi: {
      port: { nilai: 'N', fallback: '8090', arti: 'Porta' },
      kabkota: { nilai: 'KODE', fallback: '3201', arti: 'Wilayah penduduk tiruan' },
      keluarga: { nilai: 'N', fallback: '2000', arti: 'Berapa keluarga' },
      seed: { nilai: 'N', fallback: '7', arti: 'Benih penduduk tiruan' },
      lambat: { nilai: 'MS', fallback: '0', arti: 'Tunda tiap jawaban, milidetik' },
      mati: { arti: 'Jawab selalu dengan gangguan' },
    },
    load: () => import('./command-dukcapil.ts'),
  },
  {
    nama: 'pemadanan jalan',
    ringkas: 'Tanyakan penduduk sebuah wilayah kepada Dukcapil, atau teruskan putaran yang terhenti.',
    opsi: {
      kabkota: { nilai: 'KODE', wajib: true, arti: 'Kode kabupaten atau kota, 4 angka' },
      semua: { arti: 'Juga orang yang jawabannya masih berlaku' },
    },
    load: () => import('./command-padan-jalan.ts'),
  },
  {
    nama: 'pemadanan laporan',
    ringkas: 'Cetak hasil pemadanan sebuah bulan menurut wilayah, hanya angka.',
    opsi: {
      periode: { nilai: 'TTTT-BB', wajib: true, arti: 'Bulan yang dilaporkan' },
      kabkota: { nilai: 'KODE', arti: 'Satu kabupaten atau kota saja' },
      desa: { arti: 'Juga menurut desa; untuk petugas, jangan diumumkan' },
    },
    load: () => import('./command-padan-laporan.ts'),
  },
  {
    nama: 'pemadanan impor-lama',
    ringkas: 'Simpan kode pemadanan alat MK 2021 (kolom nik dan kode, CSV) sebagai riwayat.',
    argumen: ['BERKAS'],
    load: () => import('./command-padan-impor-lama.ts'),
  },
  {
    nama: 'kunci ganti',
    ringkas: 'Ganti kunci induk dan sandikan ulang kunci semua orang, selagi situs melayani.',
    opsi: {
      lanjut: { arti: 'Tanpa kunci baru: teruskan yang terhenti, atau yang ditulis server lama' },
      buang: { arti: 'Buang kunci lama: cadangan kunci dari waktu itu tidak bisa dibuka lagi' },
    },
    load: () => import('./command-kunci-ganti.ts'),
  },
  {
    nama: 'kunci indeks',
    ringkas: 'Ganti kunci indeks NIK, kartu keluarga, dan nama, selagi situs melayani.',
    opsi: { lanjut: { arti: 'Pindahkan semua orang ke kunci yang baru; bisa dihentikan dan diulang' } },
    load: () => import('./command-kunci-indeks.ts'),
  },
  {
    nama: 'kunci pulihkan',
    ringkas: 'Kembalikan folder kunci yang hilang dari cadangannya; basis datanya tidak disentuh.',
    argumen: ['KUNCI'],
    opsi: { kunci: { nilai: 'BERKAS', arti: 'Berkas berisi kunci pemulihan; tanpa ini, ditanyakan' } },
    load: () => import('./command-kunci-pulihkan.ts'),
  },
  {
    nama: 'orang hapus',
    ringkas: 'Hapus data seseorang atas permintaannya: kuncinya dihancurkan.',
    argumen: ['NOMOR'],
    opsi: { dasar: { nilai: 'SK', wajib: true, arti: 'Surat yang mendasari penghapusan' } },
    load: () => import('./command-orang-hapus.ts'),
  },
  {
    nama: 'petugas tambah',
    ringkas: 'Catat seorang petugas dengan perannya, atau beri peran lain.',
    argumen: ['NAMA'],
    opsi: {
      peran: { nilai: 'PERAN', wajib: true, arti: 'Peran: operator_desa, verifikator, ...' },
      wilayah: { nilai: 'KODE', wajib: true, arti: 'Kode wilayah tugas, 2 sampai 10 angka; atau: nasional' },
      dasar: { nilai: 'SK', wajib: true, arti: 'Nomor surat keputusan' },
      mulai: { nilai: 'TTTT-BB-HH', arti: 'Hari pertama bertugas; tanpa ini, hari ini' },
      sampai: { nilai: 'TTTT-BB-HH', arti: 'Hari pertama tidak lagi bertugas' },
      program: { nilai: 'KODE', arti: 'Programnya, untuk pemilik_program: PKH, BPNT, ...' },
    },
    load: () => import('./command-petugas-tambah.ts'),
  },
  {
    nama: 'petugas undang',
    ringkas: 'Buat tautan sekali pakai; dengannya petugas memilih cara masuknya sendiri.',
    argumen: ['NAMA'],
    load: () => import('./command-petugas-undang.ts'),
  },
  {
    nama: 'petugas akui',
    ringkas: 'Akui akun kepala dinas, sesudah ia sendiri mengatakan sudah masuk dengannya.',
    argumen: ['NAMA'],
    load: () => import('./command-petugas-akui.ts'),
  },
  {
    nama: 'petugas token',
    ringkas: 'Buat token masuk untuk seorang petugas.',
    argumen: ['NAMA'],
    opsi: {
      hari: { nilai: 'N', fallback: '30', arti: 'Masa berlaku' },
      cabut: { arti: 'Cabut semua token petugas itu' },
    },
    load: () => import('./command-petugas-token.ts'),
  },
  {
    nama: 'batas muat',
    ringkas: 'Muat batas wilayah untuk peta: GeoJSON, TopoJSON, atau shapefile dalam ZIP.',
    argumen: ['BERKAS'],
    opsi: {
      sumber: { nilai: 'NAMA', wajib: true, arti: 'Asal batasnya; tertulis di bawah setiap peta' },
      kolom: { nilai: 'NAMA', arti: 'Kolom yang memuat kode Kemendagri; tanpa ini, dicari sendiri' },
      uji: { arti: 'Periksa saja, jangan simpan' },
    },
    load: () => import('./command-batas-muat.ts'),
  },
  {
    nama: 'lembaga tambah',
    ringkas: 'Catat lembaga terakreditasi yang orangnya mendampingi warga.',
    argumen: ['NAMA'],
    opsi: {
      dasar: { nilai: 'SK', wajib: true, arti: 'Nomor surat keputusan akreditasi' },
      kecamatan: { nilai: 'KODE,KODE', wajib: true, arti: 'Kecamatan wilayahnya, 6 angka, satu kabupaten' },
      mulai: { nilai: 'TTTT-BB-HH', arti: 'Hari pertama; tanpa ini, hari ini' },
      sampai: { nilai: 'TTTT-BB-HH', arti: 'Hari pertama tidak lagi terakreditasi' },
    },
    load: () => import('./command-lembaga-tambah.ts'),
  },
  {
    nama: 'lembaga akhiri',
    ringkas: 'Akhiri akreditasi sebuah lembaga; pendampingnya tidak bisa masuk lagi.',
    argumen: ['NAMA'],
    opsi: {
      dasar: { nilai: 'SK', wajib: true, arti: 'Nomor surat keputusan' },
      sampai: { nilai: 'TTTT-BB-HH', wajib: true, arti: 'Hari pertama tidak lagi terakreditasi' },
    },
    load: () => import('./command-lembaga-akhiri.ts'),
  },
  {
    nama: 'pendamping tambah',
    ringkas: 'Catat seorang pendamping dan beri kode sekali pakai; yang sudah ada mendapat kode baru.',
    argumen: ['NAMA'],
    opsi: {
      lembaga: { nilai: 'NAMA', wajib: true, arti: 'Nama atau nomor lembaganya' },
      petugas: {
        nilai: 'NAMA',
        arti: 'Bila ia juga petugas: namanya. Ia tidak bisa memeriksa usulan dampingannya',
      },
      ganti: { arti: 'Perangkat hilang: cabut kunci sandi yang lama' },
      'kode-etik': { nilai: 'TTTT-BB-HH', wajib: true, arti: 'Hari menandatangani kode etik' },
      mulai: { nilai: 'TTTT-BB-HH', arti: 'Hari pertama; tanpa ini, hari ini' },
      sampai: { nilai: 'TTTT-BB-HH', arti: 'Hari pertama tidak lagi mendampingi' },
    },
    load: () => import('./command-pendamping-tambah.ts'),
  },
  {
    nama: 'pendamping tangguhkan',
    ringkas: 'Tangguhkan seorang pendamping saat itu juga.',
    argumen: ['NAMA'],
    opsi: { kembali: { arti: 'Perbolehkan lagi' } },
    load: () => import('./command-pendamping-tangguhkan.ts'),
  },
  {
    nama: 'daftar',
    ringkas: 'Periksa apakah daftar penerima sudah terbuka atau tertutup; dua petugas yang mengubahnya.',
    opsi: {
      kabkota: { nilai: 'KODE', wajib: true, arti: 'Kode kabupaten atau kota, 4 angka' },
      keadaan: { nilai: 'KEADAAN', wajib: true, arti: 'buka atau tutup' },
      dasar: { nilai: 'DASAR', wajib: true, arti: 'Dasar hukum untuk membuka atau menutupnya' },
    },
    load: () => import('./command-daftar.ts'),
  },
  {
    nama: 'survei hitung',
    ringkas: 'Taksir galat eksklusi dan inklusi, dengan selangnya, dari berkas sampel (CSV).',
    argumen: ['BERKAS'],
    opsi: {
      json: { arti: 'Cetak satu objek JSON, tanpa pembulatan (docs/reference/survey.md)' },
      menurut: { nilai: 'KOLOM', arti: 'Taksir juga untuk tiap nilai kolom ini' },
    },
    load: () => import('./command-survei-hitung.ts'),
  },
  {
    nama: 'program periksa',
    ringkas: 'Periksa berkas aturan sebuah program, dan cetak aturannya sebagai kalimat biasa.',
    argumen: ['BERKAS...'],
    load: () => import('./command-program-periksa.ts'),
  },
  ...DEVELOPER_COMMANDS,
]
