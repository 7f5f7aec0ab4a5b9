import { sql } from 'kysely'
import type { Declarations } from './declare.ts'

/** Officers' reasons for what they did with a month or a list. */
const REASONS: Declarations = {
  permintaan: { mentions: { column: 'sebab', id: 'permintaan_id' }, nobody: 'isi' },
  permintaan_jawaban: { mentions: { column: 'sebab', id: 'permintaan_id' } },
  usul_daerah: { mentions: { column: 'sebab', id: 'usul_daerah_id' }, nobody: 'komitmen pratinjau' },
  kelayakan_batas: { mentions: { column: 'alasan', id: 'pengesahan_id program kode_wilayah' } },
  penetapan: {
    mentions: {
      column: 'sebab',
      id: 'penetapan_id',
      rows: ({ regencies }) => sql`kode_wilayah = any (${regencies}::text[])`,
    },
    nobody: 'dasar',
  },
}

/** Tables that hold nothing about a person of the register. */
const NOBODY: Readonly<Record<string, string>> = {
  // the installation
  migrasi: 'nama sidik',
  installation: 'pengelola kontak',
  cadangan: 'galat',
  sambungan: 'galat',
  'keys.subject_key': 'wrapped',
  'keys.fingerprint': 'name fingerprint',
  tantangan: 'tantangan untuk',
  rate_count: 'key_hash',
  pesan_dijawab: 'pesan_bi',
  alur: 'jenis jalur dari tindakan ke kelas peran_kedua kelas_kedua jendela syarat',
  latihan: 'kode apa ke',
  // regions and the calendar
  wilayah: 'nama kode_induk',
  wilayah_riwayat: 'nama kode_pengganti dasar_pengganti',
  wilayah_edisi: 'sidik',
  batas_wilayah: 'bentuk bentuk_kasar sumber',
  perpanjangan: 'jendela nomor_surat',
  hari_libur: 'nama dasar',
  kejadian: 'nomor_kejadian nama dasar',
  // officers, companions, partners and their offices
  petugas: 'nama surel',
  penugasan: 'dasar',
  petugas_token: 'token_hash nama',
  petugas_undangan: 'kode_hash',
  pengakuan: 'hash_diakui',
  petugas_kunci: 'kunci_id perangkat kunci_publik sandi akun_instansi',
  petugas_sesi: 'sesi_hash perangkat perangkat_hash',
  petugas_perangkat: 'perangkat_hash perangkat',
  tanda_kunci: 'sidik acak tanda',
  temuan_bukaan: 'dasar',
  penelaah_luar: 'dasar',
  ponsel: 'kunci_enc',
  kantor: 'nama alamat_kantor jam_buka logo',
  penandatangan: 'nama dasar sertifikat',
  lembaga: 'nama dasar kecamatan',
  pendamping: 'nama',
  pendamping_daftar: 'kode_hash',
  pendamping_kunci: 'kredensial kunci_publik',
  pendamping_sesi: 'token_hash',
  panggilan_janji: 'komitmen',
  mitra_izin: 'nama tujuan dasar wilayah kolom kunci_publik alamat_balik',
  mitra_kunci: 'kunci_hash',
  penyedia: 'nama_pelayanan nama_penyedia syarat_pelayanan kontak_penyedia',
  // programmes, letters and lists
  program_nilai: 'dasar',
  angka_daerah: 'dasar',
  rancangan: 'angka_baru sebab dampak',
  kuota: 'dasar',
  benih: 'komitmen benih',
  pengesahan: 'akar kode_cek surat_hash nomor_surat sebab_bubar',
  penyerahan_templat: 'kegiatan kolom',
  penetapan_kabkota: 'akar manifes',
  penetapan_ulang: 'akar',
  penetapan_desa: 'sidik',
  penetapan_sebab: 'alasan',
  penetapan_daerah: 'dasar benih',
  daftar_daerah: 'akar manifes periode_lalu sampai',
  daftar_kebijakan: 'dasar',
  penerima_berkas: 'wilayah sidik',
  salinan_izin: 'dasar',
  pemadanan_putaran: 'kursor_desa hitungan ringkasan',
  model_pemadanan: 'model nama sidik_model sidik_data',
  // counts and reports
  kemajuan: 'isi per_desa',
  angka: 'hal',
  angka_berjalan: 'isi',
  jumlah_penduduk: 'sumber',
  indikator: 'kode kelompok',
  rencana: 'isi',
  laporan: 'kunci isi',
  kebijakan: 'nomor judul uraian',
  survei: 'definisi pelaksana',
  survei_terbitan: 'benih isi',
  survei_kerangka: 'isi',
  survei_blok: 'strata psu',
  // the public log: commitments only
  log_checkpoint: 'vkey catatan',
  log_tile: 'isi',
  log_sequencer: 'origin kunci tempat celah',
}

export const OFFICE: Declarations = {
  ...REASONS,
  ...Object.fromEntries(Object.entries(NOBODY).map(([table, nobody]) => [table, { nobody }])),
}
