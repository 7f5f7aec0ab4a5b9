import { join } from 'node:path'
import type { BackupPlan } from '../../platform/cadangan/run-cadangan.ts'
import { dataFolder } from '../../platform/lib/installation/data-folder.ts'
import { SAMPLE_PER_10_000 } from '../../core/perkara/sampel.ts'
import { ownPrograms } from '../../core/aturan/file/own-programs.ts'
import { readSettings, settingsIn } from './settings-file.ts'
import {
  addressSetting,
  choiceSetting,
  numberSetting,
  type Setting,
  textSetting,
  tileSetting,
} from './setting.ts'
import { chooseBahasa } from './terminal-language.mjs'

export const NO_SENDER = 'Setara <setara@localhost>'

/** All settings. docs/operasi/konfigurasi.md is generated from this list. */
const SETTINGS = {
  data: textSetting(
    'SETARA_DATA',
    '.setara',
    'Folder semua yang disimpan program: `pg/`, `kunci/`, `cetak/`; dan `program/`, tempat program buatan Anda sendiri. Bila tidak diisi dan di sini tidak ada register, dipakai [yang diingat](pasang.md#register-yang-mana).',
  ),
  database_url: addressSetting(
    'DATABASE_URL',
    'Server PostgreSQL 15 sampai 18 sebagai pengganti basis data bawaan, misalnya `postgres://nama:sandi@host/setara`. Penggunanya boleh membuat peran, atau perannya sudah dibuatkan.',
    ['postgres:', 'postgresql:'],
  ),
  cadangan: textSetting(
    'SETARA_CADANGAN',
    '',
    'Folder cadangan data, sebaiknya di disk atau mesin lain. Kosong: `SETARA_DATA/cadangan`.',
  ),
  cadangan_kunci: textSetting(
    'SETARA_CADANGAN_KUNCI',
    '',
    'Folder cadangan kunci, di tempat lain lagi. Kosong: `SETARA_DATA/cadangan-kunci`.',
  ),
  cadangan_jauh: textSetting(
    'SETARA_CADANGAN_JAUH',
    '',
    'Tujuan di luar mesin untuk salinan cadangan data: sebuah remote rclone seperti `drive:setara`, atau folder di diska lepas. Kosong: tidak disalin.',
  ),
  cadangan_kunci_jauh: textSetting(
    'SETARA_CADANGAN_KUNCI_JAUH',
    '',
    'Tujuan yang lain lagi, untuk salinan cadangan kunci.',
  ),
  pg_port: numberSetting('SETARA_PG_PORT', 0, 'Porta basis data bawaan; 0: sembarang yang kosong', 0, 65535),
  host: textSetting('SETARA_HOST', '127.0.0.1', 'Alamat tempat server web mendengar.'),
  port: numberSetting('SETARA_PORT', 8080, 'Porta server web; 0: sembarang yang kosong', 0, 65535),
  alamat: textSetting(
    'SETARA_ALAMAT',
    'http://127.0.0.1:8080',
    'Alamat situs yang dilihat warga; dicetak pada surat, kode QR, dan pemberitahuan. Kunci sandi pendamping berlaku untuk nama host ini saja; 127.0.0.1 dibaca localhost.',
  ),
  latihan: textSetting(
    'SETARA_LATIHAN',
    '',
    'Alamat register latihan (`npm run setara -- latihan`) yang ditawarkan di beranda petugas. Kosong: tidak ditawarkan.',
  ),
  log: choiceSetting(
    'SETARA_LOG',
    'info',
    'Seberapa banyak yang dicatat; di terminal ke `SETARA_DATA/program.log`, selain itu ke keluaran. Bila tidak diisi, `npm start` hanya menulis mulai dan berhentinya server, peringatan, dan galat ke keluaran',
    ['debug', 'info', 'warn', 'error', 'silent'],
  ),
  bahasa: choiceSetting(
    'SETARA_BAHASA',
    'lokal',
    'Bahasa `--help` dan pesan saat mulai; lokal: Inggris bila `LC_ALL`, `LC_MESSAGES`, atau `LANG` berbahasa Inggris, selain itu Indonesia. Yang dibaca skrip tidak berubah',
    ['lokal', 'id', 'en'],
  ),
  dasar: textSetting(
    'SETARA_DASAR',
    '',
    'Nomor keputusan yang menjadi dasar tindakan mesin (pekerjaan latar); tertulis pada tiap tindakannya. Kosong: aturan yang berlaku pada bulan tindakan itu.',
  ),
  akar_psre: textSetting(
    'SETARA_AKAR_PSRE',
    '',
    'Berkas PEM berisi sertifikat akar penyelenggara sertifikasi elektronik (PSrE) yang diakui, misalnya BSrE. Ambil langsung dari penyelenggaranya, jangan dari surat yang ditandatangani. Kosong: surat pengesahan hanya diterima dengan tanda tangan basah.',
  ),
  saksi: textSetting(
    'SETARA_SAKSI',
    '',
    'Saksi yang ikut menandatangani log publik: baris `KUNCI@ALAMAT` dari `setara saksi`, beberapa dipisah spasi. Kosong: log tetap terbit, tanpa tanda tangan saksi.',
  ),
  clamd: textSetting(
    'SETARA_CLAMD',
    '',
    'Alamat ClamAV (`clamd`), soket seperti `/run/clamav/clamd.ctl` atau `127.0.0.1:3310`. Pindaian dan surat yang diunggah petugas lalu diperiksa dari virus; selama ClamAV diam, berkas belum diterima. Kosong: tidak diperiksa.',
  ),
  ubin: tileSetting(
    'SETARA_UBIN',
    'Alamat gambar latar peta petugas, misalnya `https://peta.example.go.id/{z}/{x}/{y}.png`. Server itu bisa tahu daerah mana yang sedang dilihat petugas. Kosong: tanpa latar, dan peramban tidak menghubungi siapa pun.',
  ),
  ubin_sumber: textSetting('SETARA_UBIN_SUMBER', '', 'Nama pemilik gambar latar itu, untuk sudut peta.'),
  oidc_penerbit: textSetting(
    'SETARA_OIDC_PENERBIT',
    '',
    'Layanan masuk (OpenID Connect) instansi petugas, misalnya `https://akun.kemensos.go.id/realms/pegawai`. Kosong: petugas masuk dengan kunci sandi atau sandi saja. Daftarkan di sana alamat kembali `SETARA_ALAMAT/petugas/masuk/instansi/kembali`.',
  ),
  oidc_nama: textSetting(
    'SETARA_OIDC_NAMA',
    'instansi',
    'Nama akun itu di tombolnya: "Masuk dengan akun ..."',
  ),
  oidc_klien: textSetting('SETARA_OIDC_KLIEN', 'setara', 'Nama program ini (client_id) pada layanan itu.'),
  oidc_rahasia: textSetting('SETARA_OIDC_RAHASIA', '', 'Rahasianya (client_secret) pada layanan itu.'),
  oidc_acr: textSetting(
    'SETARA_OIDC_ACR',
    '',
    'Nilai `acr` yang berarti dua faktor pada layanan itu, dipisah spasi; diminta dan harus dijawab. Kosong: `amr` harus memuat `mfa`, atau dua jenis faktor seperti `pwd` dan `otp`. Tanpa faktor kedua tidak ada yang masuk.',
  ),
  dukcapil_url: addressSetting(
    'SETARA_DUKCAPIL_URL',
    'Alamat layanan Dukcapil, dengan nama pengguna dan sandinya bila ada: `http://nama:sandi@host/dukcapil/get_json/INSTANSI/METODE`, utuh seperti dalam perjanjian. Kosong: tanpa Dukcapil; `mulai` dan `bulan` menjalankan tiruannya sendiri.',
    ['http:', 'https:'],
  ),
  dukcapil_sertifikat: textSetting(
    'SETARA_DUKCAPIL_SERTIFIKAT',
    '',
    'Berkas PEM berisi sertifikat yang diberikan Dukcapil kepada kantor ini dan kuncinya (mutual TLS). Bila sertifikat layanannya dari penerbit yang tidak dikenal peramban, tambahkan sertifikat penerbit itu ke berkas yang sama. Kosong: tanpa sertifikat.',
  ),
  dukcapil_ms: numberSetting(
    'SETARA_DUKCAPIL_MS',
    5_000,
    'Batas tunggu satu panggilan Dukcapil, milidetik',
    100,
    60_000,
  ),
  dukcapil_kontrak: choiceSetting(
    'SETARA_DUKCAPIL_KONTRAK',
    'alamat',
    'Cara bertanya kepada Dukcapil. `call_nik`: satu NIK dikirim, data orangnya dijawab. `verify`: data kita dikirim, hanya sesuai atau tidak yang dijawab; pakai ini bila tersedia. `data` dan `cocok`: hal yang sama untuk banyak orang sekaligus, di `/biodata` dan `/cocok`. `alamat`: menurut metode di ujung alamatnya; tanpa itu `data`',
    ['alamat', 'call_nik', 'verify', 'data', 'cocok'],
  ),
  dukcapil_ip: textSetting(
    'SETARA_DUKCAPIL_IP',
    '',
    'Alamat IP yang didaftarkan kepada Dukcapil, dikirim sebagai `IP_USER`.',
  ),
  dukcapil_kuota: numberSetting(
    'SETARA_DUKCAPIL_KUOTA',
    0,
    'Panggilan `call_nik` atau `verify` sehari menurut perjanjian; 0 bila hanya layanannya yang tahu',
    0,
    100_000_000,
  ),
  dukcapil_sekaligus: numberSetting(
    'SETARA_DUKCAPIL_SEKALIGUS',
    100,
    'Orang dalam satu panggilan Dukcapil menurut perjanjian; 1 bila layanannya tidak mengenal kumpulan',
    1,
    1_000,
  ),
  dukcapil_serentak: numberSetting(
    'SETARA_DUKCAPIL_SERENTAK',
    4,
    'Panggilan Dukcapil yang boleh berjalan bersamaan menurut perjanjian',
    1,
    64,
  ),
  dukcapil_per_detik: numberSetting(
    'SETARA_DUKCAPIL_PER_DETIK',
    20,
    'Panggilan Dukcapil per detik menurut perjanjian',
    1,
    1_000,
  ),
  dukcapil_coba: numberSetting(
    'SETARA_DUKCAPIL_COBA',
    4,
    'Berapa kali satu panggilan Dukcapil dicoba, dengan jeda acak yang makin panjang',
    1,
    10,
  ),
  sampel_per_10000: numberSetting(
    'SETARA_SAMPEL_PER_10000',
    SAMPLE_PER_10_000,
    'Dari 10.000 usulan yang cocok dengan catatan sipil, berapa yang diwawancara ulang perguruan tinggi',
    1,
    10_000,
  ),
  dukcapil_padan_hari: numberSetting(
    'SETARA_DUKCAPIL_PADAN_HARI',
    30,
    'Berapa hari jawaban padan berlaku sebelum ditanyakan lagi',
    1,
    366,
  ),
  dukcapil_selisih_hari: numberSetting(
    'SETARA_DUKCAPIL_SELISIH_HARI',
    3,
    'Berapa hari sampai orang yang datanya berselisih ditanyakan lagi',
    1,
    90,
  ),
  smpp_alamat: addressSetting(
    'SETARA_SMPP_ALAMAT',
    'Alamat SMPP operator seluler, `smpp://host:porta` atau `ssmpp://host:porta` (TLS). Kosong: lewat gerbang, atau tanpa SMS.',
    ['smpp:', 'ssmpp:'],
  ),
  smpp_pengguna: textSetting('SETARA_SMPP_PENGGUNA', 'setara', 'Nama pengguna (system_id) pada operator.'),
  smpp_sandi: textSetting('SETARA_SMPP_SANDI', '', 'Sandi pada operator.'),
  smpp_nomor: textSetting('SETARA_SMPP_NOMOR', '', 'Nomor yang dikirimi SMS oleh warga, juga lewat gerbang.'),
  smpp_per_detik: numberSetting(
    'SETARA_SMPP_PER_DETIK',
    10,
    'SMS keluar per detik menurut perjanjian, untuk tiap sambungan',
    1,
    1_000,
  ),
  smpp_ms: numberSetting(
    'SETARA_SMPP_MS',
    10_000,
    'Batas tunggu satu jawaban operator, gerbang, atau WhatsApp, milidetik',
    100,
    60_000,
  ),
  smpp_system_type: textSetting('SETARA_SMPP_SYSTEM_TYPE', '', '`system_type`, bila operator memintanya.'),
  smpp_pengirim: textSetting(
    'SETARA_SMPP_PENGIRIM',
    '',
    'Pengirim yang tertulis pada SMS kabar, juga lewat gerbang: nomor, atau nama sampai 11 huruf. Kosong: `SETARA_SMPP_NOMOR`.',
  ),
  smpp_tujuan: choiceSetting('SETARA_SMPP_TUJUAN', '628', 'Awal nomor tujuan yang diminta operator', [
    '628',
    '08',
    '8',
  ]),
  gerbang: addressSetting(
    'SETARA_GERBANG',
    '[Gerbang SMS](pesan.md) sebagai pengganti SMPP, misalnya `http://nama:sandi@127.0.0.1:13013/cgi-bin/sendsms`.',
    ['http:', 'https:'],
  ),
  gerbang_kunci: textSetting(
    'SETARA_GERBANG_KUNCI',
    '',
    'Sandi gerbang itu ketika memanggil Setara: paling sedikit 20 huruf dan angka acak.',
  ),
  whatsapp: addressSetting(
    'SETARA_WHATSAPP',
    '[WhatsApp Cloud API](pesan.md): alamat dari penyedia, atau `https://graph.facebook.com/v23.0/` diikuti Phone number ID. Kosong: tanpa WhatsApp.',
    ['https:', 'http:'],
  ),
  whatsapp_token: textSetting(
    'SETARA_WHATSAPP_TOKEN',
    '',
    'Token akses tetap dari Meta, atau kunci API dari penyedia.',
  ),
  whatsapp_header: textSetting(
    'SETARA_WHATSAPP_HEADER',
    '',
    'Nama header untuk token itu, bila penyedia memintanya. Kosong: `Authorization: Bearer`.',
  ),
  whatsapp_rahasia: textSetting(
    'SETARA_WHATSAPP_RAHASIA',
    '',
    'Untuk memeriksa kiriman webhook: App secret dari Meta, atau rahasia webhook pada penyedia.',
  ),
  whatsapp_kunci: textSetting(
    'SETARA_WHATSAPP_KUNCI',
    '',
    'Verify token webhook, bila diminta: kata acak pilihan Anda.',
  ),
  whatsapp_nomor: textSetting(
    'SETARA_WHATSAPP_NOMOR',
    '',
    'Nomor WhatsApp itu, untuk halaman warga, misalnya `081100001500`.',
  ),
  surel: addressSetting(
    'SETARA_SUREL',
    'Server surel untuk undangan dan pengingat bagi petugas, misalnya `smtps://nama:sandi@surel.bogorkab.go.id` atau `smtp://nama:sandi@host:587` (STARTTLS). Kosong: tanpa surel.',
    ['smtp:', 'smtps:'],
  ),
  surel_dari: textSetting(
    'SETARA_SUREL_DARI',
    NO_SENDER,
    'Pengirim surel itu. Selama masih bawaan: nama pengguna di `SETARA_SUREL` bila berupa alamat surel, atau `setara@` dengan nama host `SETARA_ALAMAT`.',
  ),
  pool_petugas: numberSetting('SETARA_POOL_PETUGAS', 10, 'Sambungan basis data untuk petugas', 1, 90),
  pool_pekerja: numberSetting('SETARA_POOL_PEKERJA', 8, 'Sambungan basis data untuk pekerjaan latar', 1, 90),
  pool_publik: numberSetting('SETARA_POOL_PUBLIK', 8, 'Sambungan basis data untuk halaman publik', 1, 90),
  proxy: choiceSetting(
    'SETARA_PROXY',
    'tidak',
    'Apakah di depan server web ada proxy yang dipercaya; `dua` bila di depan proxy itu ada satu lagi, misalnya milik pusat data',
    ['tidak', 'ya', 'dua'],
  ),
  otlp: addressSetting(
    'SETARA_OTLP',
    'Penerima OpenTelemetry (OTLP lewat HTTP), misalnya `http://127.0.0.1:4318`: ke sana dikirim berapa lama tiap permintaan, tindakan, pekerjaan latar, dan transaksi, tanpa data orang. Kosong: tidak dikirim.',
    ['http:', 'https:'],
  ),
} as const

/** `bahasa` is what the setting and the locale come to. */
export type Config = {
  readonly [K in keyof typeof SETTINGS]: Exclude<ReturnType<(typeof SETTINGS)[K]['read']>, 'lokal'>
}

/** Reads the environment once. Throws LaunchProblem for an invalid value. */
export function readConfig(env: Readonly<Record<string, string | undefined>>): Config {
  const values = Object.entries<Setting<unknown>>(SETTINGS).map(([name, setting]) => [
    name,
    setting.read(env[setting.nama]?.trim() || setting.fallback),
  ])
  return { ...Object.fromEntries(values), data: dataFolder(env), bahasa: chooseBahasa(env) }
}

/** Folder of the encryption keys. Never put it in a backup together with the data. */
export function keyDir(config: Config): string {
  return join(config.data, 'kunci')
}

/** What a backup contains, and where it goes. */
export function planCadangan(config: Config, ownerUrl: string): BackupPlan {
  const folders = {
    data: config.cadangan || join(config.data, 'cadangan'),
    kunci: config.cadangan_kunci || join(config.data, 'cadangan-kunci'),
  }
  const home = config.data
  const [settings, program] = [settingsIn(home), ownPrograms(home)]
  return { home, ownerUrl, adminUrl: config.database_url, keyDir: keyDir(config), settings, program, folders }
}

/** Where backups are copied to; null when neither is named. Read anew, since `cadangkan` names them while the site runs. */
export function findCopyDestinations(config: Config): BackupPlan['folders'] | null {
  const now = readSettings({ ...process.env, SETARA_DATA: config.data })
  const data = now['SETARA_CADANGAN_JAUH'] ?? config.cadangan_jauh
  const kunci = now['SETARA_CADANGAN_KUNCI_JAUH'] ?? config.cadangan_kunci_jauh
  return data === '' && kunci === '' ? null : { data, kunci }
}

/** The settings as a Markdown document. */
export function printConfig(): string {
  const rows = Object.values(SETTINGS).map(
    ({ nama, fallback, arti }) =>
      `| \`${nama}\` | ${fallback === '' ? '(kosong)' : `\`${fallback}\``} | ${arti} |`,
  )
  return [
    '# Konfigurasi',
    '',
    'Dicetak oleh `npm run setara -- konfigurasi --tulis`. Semua pengaturan dibaca sekali dari lingkungan saat program mulai.',
    '',
    '| nama | bawaan | arti |',
    '|---|---|---|',
    ...rows,
    '',
    'Basis data bawaan berjalan sebagai pengguna biasa. Bila program dijalankan oleh root dan folder `SETARA_DATA` tidak bisa dimasuki pengguna itu (misalnya di bawah `/root`), data PostgreSQL disimpan di `/var/lib/setara/`, dalam folder bernama sidik jalur `SETARA_DATA`.',
    '',
    'Bila memakai `DATABASE_URL`, atur servernya supaya catatannya tidak memuat data orang: `log_min_messages = log`, `log_min_error_statement = panic`, `log_error_verbosity = terse`, `log_parameter_max_length = 0`, `log_parameter_max_length_on_error = 0`, `log_statement = none`. Yang belum diatur disebut saat mulai (`basis_data.catatan_terbuka`).',
    '',
  ].join('\n')
}
