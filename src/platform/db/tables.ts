// Generated from the migrated schema by `npm run setara -- tabel`. Do not edit.
import type { ColumnType, Generated, GeneratedAlways } from 'kysely'

export type JsonValue = string | number | boolean | null | JsonValue[] | { [key: string]: JsonValue }
/** Read as a value, written as its JSON text (pg would write an array as a PostgreSQL array). */
export type Json = ColumnType<JsonValue, string, string>

export interface Alur {
  jenis: string
  jalur: string
  dari: string
  tindakan: string
  ke: string
  peran: string
  kelas: string
  peran_kedua: string
  kelas_kedua: string
  jendela: string
  beralasan: string
  syarat: string
}

export interface Anggaran {
  anggaran_id: string
  program: string
  nama: string
  kode_desa: string | null
  unit: string
  nilai: number
  pagu: string
  mulai: string
  bulan_tahap: number
  jumlah_tahap: number
  mendadak: Generated<boolean>
  barang: string | null
  lewat: Generated<string>
  sumber_dana: Generated<string>
  aturan: string | null
  ditetapkan: Generated<boolean>
  dibuang: Generated<boolean>
  kode_kabkota: string
}

export interface AnggaranKeluar {
  holder_id: string
  nama_id: string
  laporan_id: string | null
  petugas_id: string
  waktu: Generated<Date>
  jumlah: number
  urutan: number
  terpisah: boolean
  program: string
  periode: string
  lewat: string
  kode_kabkota: string
}

export interface AnggaranNama {
  nama_id: string
  anggaran_id: string
  sk_id: string | null
  keluarga_id: string
  individu_id: string
  ganti_id: string | null
  petugas_id: string
  versi: number
  nilai: number | null
  mulai_tahap: number
  sampai_tahap: number
  berjalan: boolean
  rekening_enc: Buffer | null
  kode_desa: string
  kode_kabkota: string
}

export interface AnggaranSk {
  sk_id: string
  anggaran_id: string
  sidik: string
  penyusun_id: string
  usul_id: string | null
  petugas_pertama: string | null
  petugas_id: string | null
  tanda: string | null
  waktu: Generated<Date>
  disahkan: Date | null
  pagu: string
  terikat: string
  tanggal: string | null
  tanggal_musyawarah: string | null
  nilai: number
  urutan: number
  mulai_tahap: number
  batal: Generated<boolean>
  sah: Generated<boolean>
  nomor: string | null
  keperluan: string | null
  kode_kabkota: string
}

export interface AnggaranTahap {
  program: string
  periode: string
  jatuh_tempo: string
  waktu: Generated<Date>
  sk_id: string | null
  sah: Generated<boolean>
  kode_kabkota: string
  tanda: string | null
}

export interface AnggotaKelompok {
  kelompok_id: string
  individu_id: string
  dari: string
  sampai: string | null
  kode_kabkota: string
}

export interface AnggotaKeluarga {
  keluarga_id: string
  individu_id: string
  hubungan_keluarga: number | null
  dari: string
  sampai: string | null
  kode_kabkota: string
  segel: Generated<number>
}

export interface AnggotaPindah {
  individu_id: string
  urutan: number
  asal_id: string
  tujuan_id: string
  pendiri: boolean
  waktu: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
}

export interface Angka {
  periode: string
  hal: string
  kode_wilayah: string
  jumlah: number
  dihitung: Generated<Date>
  kode_kabkota: string
}

export interface AngkaBerjalan {
  periode: string
  isi: Json
  dihitung: Generated<Date>
  kode_kabkota: string
}

export interface AngkaDaerah {
  angka_daerah_id: string
  program: string
  nama: string
  nilai: number
  mulai: string
  dasar: string
  pencatatan_id: string | null
  pihak: Generated<string>
  petugas_kedua_id: string
  peran_kedua: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Anomali {
  anomali_id: string
  perkara_id: string
  kode: string
  kolom: string | null
  keras: boolean
  sumber: string
  status: Generated<string>
  ditutup_oleh: string | null
  ditutup_pada: Date | null
  created_at: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
}

export interface AnomaliIndividu {
  individu_id: string
  kode: string[]
  tenggat: Date | null
  created_at: Generated<Date>
  kode_desa: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface Audit {
  audit_id: string
  n: GeneratedAlways<string>
  jenis: string
  waktu: Generated<Date>
  petugas_id: string | null
  peran: string
  subject_id: string | null
  perkara_id: string | null
  versi: Generated<number>
  komitmen: Buffer
  isi: string | null
  isi_enc: Buffer | null
  periode: string
  kode_kabkota: string
}

export interface BatasWilayah {
  kode: string
  bentuk: Json
  bentuk_kasar: Json
  sumber: string
  buatan: boolean
  waktu: Generated<Date>
}

export interface Benih {
  periode: string
  tujuan: string
  komitmen: Buffer
  dijanjikan_pada: Generated<Date>
  benih: string | null
  dibuka_pada: Date | null
}

export interface Berkas {
  nama: string
  urutan: number
  isi: Buffer
  waktu: Generated<Date>
}

export interface BerkasAturan {
  nama: string
  aturan: string | null
  kunci_id: string | null
  kedaluwarsa: Date | null
  nasib: string | null
}

export interface BerkasDipakai {
  nama: string
  peristiwa_id: string
  aturan: string
  petugas_id: string | null
  kode_kabkota: string
}

export interface BpjsBerkas {
  berkas_id: string
  arah: string
  sidik: string
  jumlah: number
  isi_enc: Buffer
  petugas_id: string | null
  waktu: Generated<Date>
  kode_kabkota: string
  kunci_id: string | null
  dihapus_pada: Date | null
}

export interface BpjsButir {
  berkas_id: string
  perkara_id: string
  urutan: number
  ke: Generated<string>
  kode_kabkota: string
}

export interface Bukaan {
  bukaan_id: string
  petugas_id: string
  peran: string
  pukul: Date
  orang: string[]
  jumlah: number
  izin: Generated<number>
  sebab: string | null
  penuh_pada: Date | null
  kode_kabkota: string
  tampil: Generated<string[]>
}

export interface BukaanDarurat {
  darurat_id: string
  individu_id: string
  petugas_pertama: string
  petugas_id: string
  peran: string
  tugas: string
  sebab: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  segel: Generated<number>
}

export interface BukaanPeriksa {
  bukaan_id: string
  tentang_id: string
  petugas_id: string
  hasil: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Cadangan {
  cadangan_id: string
  jenis: string
  per: Date | null
  ukuran: string | null
  satu_disk: boolean | null
  galat: string | null
  waktu: Generated<Date>
}

export interface Catatan {
  catatan_id: string
  perkara_id: string
  akar_id: string
  jenis: string
  isi_enc: Buffer
  petugas_id: string | null
  peran: string
  waktu: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
}

export interface CatatanBantuan {
  catatan_id: string
  jenis: string
  bundel_id: string
  keluarga_id: string | null
  individu_id: string | null
  versi: number | null
  pencatat_id: string
  peran_pencatat: string
  waktu: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
  tujuan_id: string | null
}

export interface CatatanPutusan {
  catatan_id: string
  diterima: boolean
  putusan_id: string
  jenis: string
  bundel_id: string
  pencatat_id: string
  peran_pencatat: string
  pemutus_id: string
  peran_pemutus: string
  impor_id: string | null
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface CorongBerjalan {
  periode: string
  diusulkan_pada: string
  kode: string
  kode_wilayah: string
  kelompok: string
  bagian: number
  dari: number
  batas: number[]
  kode_kabkota: string
}

export interface Cuti {
  cuti_id: string
  petugas_id: string
  urutan: number
  mulai: string | null
  sampai: string | null
  pengganti_id: string | null
  penugasan_id: string
  peran: string
  kode_wilayah: string
  oleh_petugas_id: string
  waktu: Generated<Date>
}

export interface DaftarDaerah {
  program: string
  periode: string
  penetapan_id: string
  akar: Buffer
  manifes: string
  periode_lalu: string | null
  sampai: string | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface DaftarKebijakan {
  kebijakan_id: string
  urutan: number
  terbuka: boolean
  dasar: string
  penugasan_id: string | null
  petugas_id: string | null
  peran: Generated<string | null>
  tugas: string | null
  penugasan_kedua_id: string | null
  petugas_kedua_id: string | null
  peran_kedua: Generated<string | null>
  tugas_kedua: string | null
  waktu: Generated<Date>
  kode_kabkota: string
  pihak_luar: string | null
}

export interface DampinganPerubahan {
  perkara_id: string
  pendamping_id: string
  kode_desa: string
  kode_kecamatan: GeneratedAlways<string>
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  nomor_hari: number
  kode_kabkota: string
}

export interface DesaLama {
  kode: string
  penerus: string[]
  pasti: boolean
  tenggat: Date
}

export interface Desil {
  keluarga_id: string
  sumber: string
  versi: string
  tanggal: string
  desil: number | null
  kode_kabkota: string
  desil_sampai: number | null
  impor_id: string | null
  segel: Generated<number>
  ubahan_id: string | null
}

export interface Diberitahu {
  perkara_id: string
  urutan: number
  ke: string
  petugas_id: string | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface FaktaButir {
  keluarga_id: string
  individu_id: string
  nomor: number | null
  baru: boolean
  periode: string
  sejak: string
  program: string
  alasan: string
  kelas_posisi: string | null
  kode_desa: string
  kode_kabkota: string
  keraguan: string[] | null
}

export interface FaktaKeluarga {
  keluarga_id: string
  individu_id: string
  jumlah_anggota: number
  terdaftar: boolean
  nik_sah: boolean | null
  desil: number | null
  tanpa_tempat_tinggal: boolean | null
  kepala_tidak_bekerja: boolean | null
  khawatir_makan: boolean | null
  pangan_lebih_separuh: boolean | null
  tanpa_belanja_pakaian: boolean | null
  lantai_tanah: boolean | null
  dinding_bambu: boolean | null
  tanpa_jamban: boolean | null
  listrik_450: boolean | null
  kriteria_262: number | null
  sejak: string
  kode_desa: string
  kode_kabkota: string
  desil_sampai: number | null
  kepemilikan: string | null
  luas_lantai: number | null
  lantai: string | null
  dinding: string | null
  atap: string | null
  air: string | null
  penerangan: string | null
  daya: number | null
  bahan_bakar: string | null
  jamban: string | null
  kloset: string | null
  pembuangan: string | null
  aset: string[] | null
  jumlah_sapi: number | null
  jumlah_kerbau: number | null
  jumlah_kuda: number | null
  jumlah_babi: number | null
  jumlah_kambing: number | null
  keluarga_serumah: number | null
  luas_sawah: number | null
}

export interface FaktaOrang {
  keluarga_id: string
  individu_id: string
  digabung_ke: string | null
  urutan: number
  masuk: boolean
  keluar: string | null
  hilang: string | null
  tolak: string | null
  lebur: boolean
  terdaftar_sejak: string | null
  kepala_keluarga: boolean | null
  umur: number | null
  umur_tertua: number | null
  hamil: boolean
  disabilitas: boolean | null
  disabilitas_berat: boolean | null
  pekerjaan: number | null
  jenjang_sekolah: string | null
  kelas_ujung: boolean | null
  kode_desa: string
  kode_kabkota: string
  sakit_menahun: boolean | null
}

export interface FaktaPecah {
  keluarga_id: string
  asal_id: string
  kode_kabkota: string
}

export interface FaktaProgram {
  program: string
  hal: string
  id: string
  dari: string | null
  pecah: boolean | null
  minta: boolean | null
  menolak: boolean | null
  keluar: boolean | null
  kode_kabkota: string
  asal_id: string | null
  alasan: string | null
  keraguan: string[] | null
}

export interface Foto {
  foto_id: string
  perkara_id: string
  akar_id: string
  urutan: number
  sidik_bi: Buffer
  ukuran: number
  isi_enc: Buffer | null
  kecil_enc: Buffer | null
  dihapus_pada: Date | null
  petugas_id: string | null
  peran: string
  waktu: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
}

export interface FotoHunian {
  foto_id: string
  keluarga_id: string
  individu_id: string
  sidik_bi: Buffer
  ukuran: number
  isi_enc: Buffer | null
  kecil_enc: Buffer | null
  dihapus_pada: Date | null
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Gangguan {
  nama: string
  terlihat: Date
  dikabarkan: Date | null
}

export interface Hak {
  tempat_id: string
  keluarga_id: string
  individu_id: string
  urutan: number
  berjalan: boolean
  program: string
  periode: string
  sebab: string
  nilai_enc: Buffer | null
  kode_desa: string
  kode_kabkota: string
}

export interface HakPindah {
  keluarga_id: string
  program: string
  periode: string
  kode_kabkota: string
}

export interface HariLibur {
  peristiwa_id: string
  tanggal: string
  kode_wilayah: string
  libur: boolean
  nama: string
  dasar: string | null
  petugas_id: string | null
  waktu: Generated<Date>
}

export interface Hunian {
  hunian_id: string
  keluarga_id: string
  versi: number
  sumber: string
  tanggal_sumber: string
  tanpa_tempat_tinggal: boolean | null
  kepala_tidak_bekerja: boolean | null
  khawatir_makan: boolean | null
  pangan_lebih_separuh: boolean | null
  tanpa_belanja_pakaian: boolean | null
  lantai_tanah: boolean | null
  dinding_bambu: boolean | null
  tanpa_jamban: boolean | null
  listrik_450: boolean | null
  kriteria_262: GeneratedAlways<number>
  lantai: number | null
  dinding: number | null
  atap: number | null
  air: number | null
  penerangan: number | null
  daya: number | null
  jamban: number | null
  luas_lantai: number | null
  aset: string[] | null
  created_at: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
  kepemilikan: number | null
  bahan_bakar: number | null
  kloset: number | null
  pembuangan: number | null
  jumlah_sapi: number | null
  jumlah_kerbau: number | null
  jumlah_kuda: number | null
  jumlah_babi: number | null
  jumlah_kambing: number | null
  keluarga_serumah: number | null
  luas_sawah: number | null
}

export interface Impor {
  impor_id: string
  sidik_bi: Buffer
  nama_berkas: string
  tujuan: Generated<string>
  asal: string | null
  terdaftar_sejak: string | null
  kamus: Generated<string>
  tanggal: string
  tahap: Generated<string>
  disetujui_oleh: string | null
  susunan: Json | null
  kursor: Generated<number>
  jumlah: Generated<number>
  jumlah_tersimpan: Generated<number>
  jumlah_diperbarui: Generated<number>
  jumlah_ditolak: Generated<number>
  jumlah_tercatat: Generated<number>
  penolakan: string | null
  penolakan_kolom: string | null
  penolakan_baris: number | null
  mengganti_id: string | null
  mengganti_baris: number | null
  petugas_id: string
  peran: string
  created_at: Generated<Date>
  selesai_at: Date | null
  kode_wilayah: string
  kode_kabkota: string
  rincian_enc: Buffer | null
  penolakan_teks: Json | null
  macet_di: number | null
  sidik_lama: Buffer | null
  berjejak: boolean | null
  anomali_dibuka: boolean | null
  kunci_id: string | null
  dihapus_pada: Date | null
  ringkasan: Json | null
  lewat_halaman: boolean | null
}

export interface ImporBaris {
  impor_id: string
  baris: number
  kode: Generated<string>
  perkara_id: string | null
  kode_kabkota: string
}

export interface ImporBeda {
  impor_id: string
  baris: number
  hal: string
  individu_id: string
  beda_id: string
  isi_enc: Buffer | null
  tenggat: Date | null
  hasil: string | null
  pengganti_id: string | null
  ditarik: Generated<boolean>
  kode_desa: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface ImporBerdua {
  impor_id: string
  pengirim_id: string
  penyetuju_id: string
}

export interface ImporJejak {
  impor_id: string
  hal: string
  individu_id: string
  keluarga_id: string | null
  hubungan_keluarga: number | null
  kode_kabkota: string
}

export interface ImporOrang {
  berkas: string
  individu_id: string
  kode_kabkota: string
}

export interface ImporRalat {
  impor_id: string
  baris: number
  hal: string
  kolom: string
  individu_id: string
  perkara_id: string | null
  kode_kabkota: string
}

export interface ImporSetuju {
  impor_id: string
  petugas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface ImporTarik {
  tarik_id: string
  impor_id: string
  sidik_bi: Buffer
  sebab: string
  menentukan: boolean
  petugas_id: string
  waktu: Generated<Date>
  selesai_at: Date | null
  kode_kabkota: string
}

export interface Indikator {
  periode: string
  kode: string
  kode_wilayah: string
  program: string
  kelompok: string
  bagian: number
  dari: number
  dihitung: Date
  kode_kabkota: string
  definisi: Generated<number>
}

export interface IndikatorBatas {
  periode: string
  kode: string
  kode_wilayah: string
  program: string
  kelompok: string
  bagian_min: number
  bagian_maks: number
  sisa_min: number
  sisa_maks: number
  dari_min: number
  dari_maks: number
  susulan: boolean
  kode_kabkota: string
}

export interface Individu {
  individu_id: string
  kode_desa: string
  nama_lengkap: string | null
  nama_norm: string | null
  kunci_cari: number[] | null
  tanggal_lahir: string | null
  presisi_tanggal: Generated<string>
  jenis_kelamin: string | null
  nomor_sementara: string | null
  nik_bi: Buffer | null
  nama_ibu_kandung_bi: Buffer[] | null
  lahir_nama_bi: Buffer | null
  rentan_enc: Buffer | null
  protection_level: Generated<string>
  versi: Generated<number>
  sumber: string
  tanggal_sumber: string
  fakta_enc: Buffer
  status_padan: Generated<string>
  terdaftar_sejak: string | null
  kematian_id: string | null
  pindah_id: string | null
  dipindah: GeneratedAlways<boolean | null>
  batal_id: string | null
  status_hidup: GeneratedAlways<string>
  penggabungan_id: string | null
  digabung_ke: string | null
  digabung: GeneratedAlways<boolean | null>
  created_at: Generated<Date>
  kode_kabkota: string
  bahasa: string | null
  dihapus_pada: Date | null
}

export interface IndividuVersi {
  individu_id: string
  versi: number
  sumber: string
  tanggal_sumber: string
  fakta_enc: Buffer
  created_at: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
}

export interface Installation {
  single: Generated<boolean>
  jenis: string
  kode_wilayah: string | null
  pengelola: string | null
  kontak: string | null
  wajib_diakui: Generated<boolean>
}

export interface Isian {
  kode_bi: Buffer
  isian_id: string
  jenis: string
  versi: Generated<number>
  isi_enc: Buffer
  tanda_terima_enc: Buffer | null
  dikirim: Date | null
  created_at: Generated<Date>
  disentuh: Generated<Date>
}

export interface IzinPenyerahan {
  izin_id: string
  perkara_id: string
  urutan: number
  setuju: boolean
  tempat_enc: Buffer | null
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  segel: Generated<number>
}

export interface JawabanButir {
  jawaban_id: string
  nomor: number
  efek: string
  baris: number | null
  individu_id: string | null
  keluarga_id: string | null
  unit_id: string | null
  perkara_id: string | null
  semula: string | null
  menjadi: string | null
  kata_enc: Buffer | null
  kode_desa: string | null
  ditutup_oleh: string | null
  ditutup_pada: Date | null
  kode_kabkota: string
}

export interface JawabanKementerian {
  jawaban_id: string
  cakupan: string
  program: string
  kode_wilayah: string
  tanggal: string
  berkas: string | null
  tahap: Generated<string>
  galat: string | null
  ringkasan: Json | null
  jumlah: Generated<number>
  urutan_dilihat: number | null
  urutan: number | null
  versi: string | null
  kursor: Generated<number>
  pencatatan_id: string | null
  pembatal_id: string | null
  dicatat_pada: Date | null
  petugas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
  bacaan: Json | null
}

export interface JawabanLuar {
  jawaban_id: string
  perkara_id: string
  akar_id: string
  subject_id: string
  kata_enc: Buffer
  petugas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface JendelaHari {
  jendela: string
  kode_wilayah: string
  hari: string
  periode: string
  perpanjangan_id: string | null
  dari: string | null
  sampai: string | null
}

export interface JumlahDaftar {
  kode_wilayah: string
  daftar: string
  jumlah: number
  dihitung: Date
  kode_kabkota: string
}

export interface JumlahKeluarga {
  kode_desa: string
  dilindungi: boolean
  keluarga: number
  terdaftar: number
  dihitung: Date
  kode_kabkota: string
}

export interface JumlahPenduduk {
  peristiwa_id: string
  kode_wilayah: string
  tahun: number
  jumlah: number
  sumber: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Kabar {
  kabar_id: string
  individu_id: string
  perkara_id: string | null
  kode: string
  alasan: string | null
  periode: string
  kanal: string
  pembawa: string
  status: Generated<string>
  created_at: Generated<Date>
  sampai_pada: Date | null
  kode_desa: string
  kode_kabkota: string
  cetakan_id: string | null
  dicetak_pada: Date | null
  surat_id: string | null
  diserahkan_id: string | null
  segel: Generated<number>
  cetakan_dinas_id: string | null
  dicetak_dinas: Date | null
}

export interface Kantor {
  kantor_id: string
  kode_desa: string | null
  nama: string
  alamat_kantor: string
  jam_buka: string
  nomor_telepon: string | null
  whatsapp: string | null
  sms: string | null
  logo: Buffer | null
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface KartuAkses {
  perkara_id: string
  keluarga_id: string
  anggota: string[]
  diganti_pada: Date | null
  kode_kabkota: string
  segel: Generated<number>
}

export interface Keberatan {
  perkara_id: string
  akar_id: string
  atas_urutan: number
  atas: string
  program: string | null
  periode: string | null
  isi_enc: Buffer
  berlaku: Generated<boolean>
  kode_kabkota: string
  ulangan: Generated<number>
}

export interface Kebijakan {
  kebijakan_id: string
  nomor: string
  judul: string
  uraian: string
  tenggat: string
  penugasan_id: string
  petugas_id: string
  peran: string
  kode_wilayah: string
  waktu: Generated<Date>
}

export interface Kebutuhan {
  isi: Json | null
  kode_kabkota: string
}

export interface Kejadian {
  perkara_id: string
  nomor_kejadian: string
  jenis_kejadian: string
  nama: string
  dasar: string
  berlaku_sampai: string
  terbuka: Generated<boolean>
  kode_kabkota: string
  pihak_luar: string | null
}

export interface KejadianOrang {
  perkara_id: string
  kejadian_id: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface Kelayakan {
  perkara_id: string
  jenis: Generated<string>
  jalur: string
  individu_id: string | null
  program: string
  komponen_bi: Buffer | null
  sumber_kelayakan: string
  terbuka: Generated<boolean>
  alasan: string | null
  kode_desa: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface KelayakanBatas {
  pengesahan_id: string
  program: string
  kode_wilayah: string
  keluar: number
  penerima: number
  keluar_enam_bulan: number
  keluar_bulan_lalu: number
  disabilitas: number
  lansia: number
  anak: number
  hamil: number
  alasan: string | null
  kode_kabkota: string
}

export interface KelayakanKeluar {
  pengesahan_id: string
  perkara_id: string
  individu_id: string
  program: string
  nomor: number | null
  kematian_id: string | null
  kelayakan_id: GeneratedAlways<string | null>
  keluar: number
  kode_desa: string
  kode_kabkota: string
}

export interface KelayakanPindah {
  individu_id: string
  asal_id: string
  tujuan_id: string
  program: string
  alasan: string
  periode: string
  created_at: Date
  kode_kabkota: string
  segel: Generated<number>
}

export interface KelayakanSetuju {
  perkara_id: string
  urutan: number
  ke: Generated<string>
  jalur: string
  usul_urutan: number | null
  hari_tahu: string | null
  dipastikan_id: string | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface KelayakanUtang {
  individu_id: string
  program: string
  dari: string
  sampai: string | null
  perkara_id: string | null
  urutan: number | null
  ke: Generated<string>
  kematian_id: string | null
  kode_kabkota: string
  disusulkan: boolean | null
}

export interface Kelompok {
  kelompok_id: string
  jenis_kelompok: string
  nama: string
  kontak_enc: Buffer
  kode_desa: string
  created_at: Generated<Date>
  kode_kabkota: string
}

export interface Keluarga {
  keluarga_id: string
  kode_desa: string
  no_kk_bi: Buffer | null
  no_kk_enc: Buffer | null
  serumah_id: string | null
  sumber: string
  created_at: Generated<Date>
  kode_kabkota: string
  segel: Generated<number>
}

export interface Kemajuan {
  isi: Json
  per_desa: Json
  dihitung: Generated<Date>
  kode_kabkota: string
}

export interface Kematian {
  kematian_id: string
  individu_id: string
  urutan: number
  sumber: string
  oleh: string
  urutan_kedua: number
  sumber_kedua: string
  oleh_kedua: string
  arah: Generated<string>
  waktu: Generated<Date>
  kode_kabkota: string
  sebelum_aturan: Generated<boolean>
}

export interface KematianAnggota {
  individu_id: string
  urutan: number
  anggota_id: string
  keluarga_id: string | null
  hubungan_sebelum: number | null
  hubungan_sesudah: number | null
  versi_cerai_mati: number | null
  kode_kabkota: string
}

export interface KematianKeterangan {
  individu_id: string
  urutan: number
  keterangan_id: string
  arah: string
  sumber: string
  tanggal_meninggal: string | null
  bukti_enc: Buffer | null
  petugas_id: string | null
  peran: string
  tugas: string | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  oleh: GeneratedAlways<string>
  kode_desa: string
  kode_kabkota: string
  segel: Generated<number>
  ditahan: Generated<boolean>
}

export interface Kepesertaan {
  kepesertaan_id: string
  program: string
  status: string
  individu_id: string | null
  keluarga_id: string | null
  sumber: string
  tanggal_sumber: string
  petugas_id: string | null
  created_at: Generated<Date>
  kode_kabkota: string
  pencatatan_id: string | null
  segel: Generated<number>
  warisan: Generated<boolean>
  catatan_id: string | null
  pencatat_id: string | null
  pindah_id: string | null
  dasar_id: string | null
  dasar_urutan: number | null
  dasar_ke: string | null
  alih_id: string | null
  pencatatan_asal: string | null
}

export interface Kiriman {
  terima_id: string
  kiriman_id: string
  sidik: string
  kembar: boolean
  ponsel_id: string | null
  nomor: number | null
  petugas_id: string
  pengunggah_id: string
  dari_berkas: boolean
  penelitian: boolean
  tujuan: string | null
  kode_wilayah: string
  tentang: string[]
  mengganti: string | null
  foto: Json
  isi_enc: Buffer | null
  balasan_enc: Buffer | null
  status: Generated<string>
  bagian: Generated<Json>
  tanda: Generated<Json>
  waktu: Generated<Date>
  tenggat: Date | null
  penyelesai_id: string | null
  selesai_pada: Date | null
  kode_kabkota: string
}

export interface KirimanFoto {
  foto_id: string
  terima_id: string
  keterangan: string
  sidik: string
  rusak: boolean
  isi_enc: Buffer | null
  kecil_enc: Buffer | null
  penelitian: boolean
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface KodeMasuk {
  kode_masuk_id: string
  salah: Generated<number>
  individu_id: string | null
  pengirim_bi: Buffer | null
  created_at: Generated<Date>
  kode_kabkota: string
}

export interface Kuasa {
  kuasa_id: string
  individu_id: string
  wakil_id: string | null
  petugas_pertama: string
  petugas_id: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  urutan: number
  versi_wakil: number | null
  cara_terima: string
  peran: string
  tugas: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface KunjunganKeluarga {
  kunjungan_id: string
  pembagian_id: string
  keluarga_id: string
  pengunjung_id: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  hasil: string | null
  dikunjungi_pada: string | null
  dicatat_oleh: string | null
  kode_desa: string
  kode_kabkota: string
  peristiwa_id: string | null
  segel: Generated<number>
}

export interface Kuota {
  kuota_id: string
  program: string
  periode: string
  jumlah: number
  dasar: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  pencatatan_id: string | null
}

export interface Laporan {
  laporan_id: string
  n: GeneratedAlways<string>
  hal: string
  kunci: string
  isi: Json
  per: Date
  dari_berkas: boolean
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Latihan {
  latihan_id: string
  petugas_id: string
  peran: string
  kode: string
  objek: string | null
  apa: string
  ke: string | null
  mulai: Generated<Date>
  kode_kabkota: string
}

export interface Layanan {
  kode_wilayah: string
}

export interface Lembaga {
  lembaga_id: string
  nama: string
  dasar: string
  mulai: string
  sampai: string | null
  kecamatan: string[]
  kode_kabkota: string
  created_at: Generated<Date>
}

export interface LintasKeterangan {
  keterangan_id: string
  pasangan_id: string
  kabar: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface LogBaris {
  baris_id: string
  tabel: string
  sidik: string
  tanda: string | null
  blok: string | null
  kode_kabkota: string
}

export interface LogCheckpoint {
  satu: Generated<boolean>
  vkey: string
  ukuran: string
  catatan: string
}

export interface LogDaftar {
  periode: string
  program: string
  isi: string
  tanda: string
  kode_kabkota: string
}

export interface LogKeadaan {
  satu: Generated<boolean>
  isi: string
  tanda: string
}

export interface LogLeaf {
  sidik: string
  nomor: string
}

export interface LogSelisih {
  selisih_id: string
  hal: string
  kode_wilayah: string
  bagian: string
  keadaan: string
  waktu: Date
  selesai_pada: Date | null
  dasar: string | null
  petugas_id: string | null
  petugas_kedua_id: string | null
  tanda: string | null
}

export interface LogSequencer {
  satu: Generated<boolean>
  origin: string
  kunci: Json
  tempat: string
  kursor: string
  celah: Json
}

export interface LogTile {
  tingkat: number
  nomor: string
  isi: Buffer
}

export interface MedanDesa {
  medan_id: string
  kode_desa: string
  medan: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  sewilayah: Generated<boolean>
  urutan: Generated<number>
}

export interface MenungguDesil {
  keluarga_id: string
  individu_id: string
  tenggat: string
  kode_kabkota: string
}

export interface Migrasi {
  nama: string
  sidik: string
  diterapkan_at: Generated<Date>
}

export interface Mitra {
  mitra_id: string
  kode: string
  created_at: Generated<Date>
  dihentikan: Date | null
  daerah: string | null
  pihak_luar: string | null
}

export interface MitraIzin {
  izin_id: string
  mitra_id: string
  nama: string
  tujuan: string
  dasar: string
  program: string[]
  wilayah: string[]
  kolom: string[]
  batas_semenit: number
  sampai: string
  cara_tanda: string
  kunci_publik: string | null
  alamat_balik: string[]
  penugasan_id: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  penugasan_kedua_id: string
  petugas_kedua_id: string
  peran_kedua: Generated<string>
  tugas_kedua: string
  waktu: Generated<Date>
  daerah: string | null
  pihak_luar: string | null
}

export interface MitraKabar {
  langganan_id: string
  mitra_id: string
  kode_kabkota: string
  periode: string
  waktu: Generated<Date>
}

export interface MitraKunci {
  kunci_hash: Buffer
  mitra_id: string
  penugasan_id: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  penugasan_kedua_id: string
  petugas_kedua_id: string
  peran_kedua: Generated<string>
  tugas_kedua: string
  created_at: Generated<Date>
  kedaluwarsa: Date | null
  daerah: string | null
  pihak_luar: string | null
}

export interface MitraLangganan {
  langganan_id: string
  mitra_id: string
  korelasi_id: string
  peristiwa: string
  sebutan: string
  rekaman: string
  saringan_enc: Buffer
  alamat_balik: string
  sampai: Date | null
  dikabari_sampai: Generated<Date>
  berhenti: Date | null
  waktu: Generated<Date>
}

export interface MitraPesan {
  mitra_id: string
  message_id: string
  korelasi_id: string
  transaction_id: string
  reference_ids: string[]
  action: string
  status: string
  alamat_balik: string | null
  isi_enc: Buffer | null
  waktu: Generated<Date>
}

export interface ModelPemadanan {
  model: string
  nama: string
  sidik_model: Buffer
  sidik_data: Buffer
  ambang: number
  dipakai_sejak: Generated<Date>
}

export interface Musyawarah {
  musyawarah_id: string
  kode_desa: string
  dasar: string
  nomor: string
  tanggal: string
  hadir_perempuan: number
  hadir_laki_laki: number
  kuorum_inklusi: boolean
  beda_pendapat_enc: Buffer | null
  petugas_id: string
  peran: Generated<string>
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface MusyawarahBeda {
  peristiwa_id: string
  perkara_id: string
  musyawarah_id: string
  isi_enc: Buffer
  kode_desa: string
  kode_kabkota: string
}

export interface MusyawarahBerkas {
  musyawarah_id: string
  berkas: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_desa: string
  perekam_id: string
  kode_kabkota: string
}

export interface MusyawarahIzin {
  musyawarah_id: string
  keterangan: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_desa: string
  perekam_id: string
  kode_kabkota: string
  pencatatan_id: string | null
  pihak: Generated<string>
}

export interface MusyawarahKelompok {
  musyawarah_id: string
  kelompok: string
  hadir: boolean
  keterangan: string
  kode_kabkota: string
}

export interface NikIndeks {
  nik_bi: Buffer
  individu_id: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface NilaiSebab {
  keluarga_id: string
  individu_id: string
  program: string
  periode: string
  turun: string | null
  ditahan: string | null
  sejak: string
  tersegel_id: string | null
  kode_kabkota: string
}

export interface NomorPenguji {
  pengirim_bi: Buffer
}

export interface PadanBerkas {
  pencatatan_id: string
  pihak: Generated<string>
  berkas: string
  jawaban: Json
  jumlah: number
  diterapkan: Generated<number>
  kode_kabkota: string
}

export interface PadanDaftar {
  daftar_id: string
  individu_id: string
  versi: number
  petugas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface PadanIndividu {
  individu_id: string
  pemadanan_id: string
  versi: number
  diperiksa_pada: Date
  kedaluwarsa: Date
  kode_kabkota: string
  tanggal_jawaban: string | null
}

export interface PanggilanBalik {
  perkara_id: string
  sebab: string[]
  created_at: Generated<Date>
  cara: string | null
  hasil: string | null
  petugas_id: string | null
  peran: Generated<string>
  tugas: string | null
  waktu: Date | null
  hari: GeneratedAlways<string | null>
  kode_kabkota: string
}

export interface PanggilanJanji {
  hari: string
  komitmen: Buffer
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Paraf {
  perkara_id: string
  akar_id: string
  urutan: number
  tindakan: string
  petugas_id: string
  peran: string
  kelas: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_desa: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface Pasangan {
  pasangan_id: string
  individu_id: string
  individu_id_lain: string
  asal: string
  bobot: number
  model: string
  taraf: Json
  peluang: number | null
  kelompok: number | null
  benih: string | null
  status: Generated<string>
  urutan: number | null
  created_at: Generated<Date>
  kode_kabkota_lain: string | null
  lintas: GeneratedAlways<boolean>
  kode_kabkota: string
}

export interface Pbi {
  perkara_id: string
  perubahan: string
  sumber_pbi: string | null
  pasangan_id: string | null
  keinginan_sendiri: Generated<boolean>
  kode_kabkota: string
  menunggu_daftar: Generated<boolean>
}

export interface PbiJejak {
  jejak_id: string
  perkara_id: string | null
  individu_id: string | null
  dari: string | null
  ke: string | null
  kode_kabkota: string
}

export interface PbiSetuju {
  perkara_id: string
  urutan: number
  ke: Generated<string>
  usul_urutan: Generated<number>
  hari_tahu: string
  keinginan_sendiri: boolean
  dipastikan_id: string | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface PbiTempat {
  tempat_id: string
  kolom: string
  nomor: number | null
  kuota_id: string | null
  program: Generated<string>
  kuota: number | null
  individu_id: string | null
  perkara_id: string | null
  aktif_sejak: string | null
  kode_kabkota: string
}

export interface Pelaku {
  akar_id: string
  petugas_id: string
  kelas: string
  kode_kabkota: string
  kedua: Generated<boolean>
  kelas_awal: string | null
}

export interface Pelayanan {
  perkara_id: string
  individu_id: string | null
  cara_setuju: string
  boleh_dibagi: string[]
  isi_enc: Buffer
  kode_kabkota: string
}

export interface Pemadanan {
  pemadanan_id: string
  individu_id: string
  putaran_id: string | null
  status: string
  kolom_beda: Generated<string[]>
  sumber: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface PemadananPutaran {
  putaran_id: string
  jenis: string
  semua: boolean
  kursor_desa: Generated<string>
  kursor_individu: Generated<string>
  hitungan: Generated<Json>
  ringkasan: Json | null
  mulai_pada: Generated<Date>
  selesai_pada: Date | null
  kode_kabkota: string
}

export interface PembagianKunjungan {
  pembagian_id: string
  pengunjung_id: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_desa: string
  kode_kabkota: string
}

export interface Pembayaran {
  pembayaran_id: string
  program: string
  periode: string
  keadaan: string
  tanggal: string
  jumlah: number | null
  lewat: string | null
  individu_id: string | null
  keluarga_id: string | null
  berkas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
  kata_pengirim: string | null
  jatuh_tempo: string | null
  jumlah_bulan: number | null
  segel: Generated<number>
  putusan_susulan: Generated<string | null>
  kiriman_id: string | null
  mitra_id: string | null
  baris: number | null
  disebut_id: string | null
  ulangan: Generated<number>
  ditandai: string | null
  pengambil_id: string | null
  pengambil_enc: Buffer | null
  meralat: string[] | null
  batal_id: string | null
  berlaku: Generated<boolean>
  diputus_pada: Date | null
  kata_pengirim_enc: Buffer | null
}

export interface PembayaranBatal {
  batal_id: string
  berkas_id: string | null
  pulih_id: string | null
  petugas_pertama: string | null
  petugas_id: string | null
  sidik: string
  waktu: Generated<Date>
  jenis: string
  program: string | null
  keterangan: string | null
  kode_kabkota: string
  keterangan_enc: Buffer | null
}

export interface PembayaranBerkas {
  berkas_id: string
  nama_berkas: string
  jumlah: number
  dicatat: number
  tanpa_orang: number[]
  pengirim_id: string
  peran: string
  waktu: Generated<Date>
  kode_kabkota: string
  program: string[] | null
  rupiah_tanpa_orang: string | null
}

export interface PembayaranKiriman {
  kiriman_id: string
  berkas_id: string
  sidik: string
  jumlah: number
  kode_kabkota: string
}

export interface PembayaranLepas {
  lepas_id: string
  berkas_id: string
  kiriman_id: string | null
  kunci: string | null
  batal_id: string | null
  individu_id: string | null
  waktu: Generated<Date>
  tanggal: string
  baris: number
  jumlah: number
  program: string
  periode: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface PembayaranPutusan {
  putusan_id: string
  temuan_id: string | null
  petugas_pertama: string | null
  petugas_id: string
  sampai: Date
  waktu: Generated<Date>
  jumlah_bulan: number
  program: string
  periode: string
  jenis: string | null
  hasil: string
  keterangan: string | null
  meliputi: string | null
  kode_kabkota: string
  keterangan_enc: Buffer | null
}

export interface Penahanan {
  tempat_id: string
  individu_id: string
  waktu: Generated<Date>
  program: string
  periode: string
  sebab: string
  hasil: string
  kode_kabkota: string
  segel: Generated<number>
}

export interface Penandatangan {
  penandatangan_id: string
  nama: string
  jabatan: string
  dasar: string
  mulai: string
  sampai: string | null
  sertifikat: Buffer | null
  sidik_kunci: string | null
  kode_kabkota: string
}

export interface Penanggung {
  individu_id: string
  petugas_id: string | null
  diwakili_id: string | null
  tenggat: Date | null
  kode_kabkota: string
}

export interface Pencatatan {
  pencatatan_id: string
  pihak: string
  pihak_luar: string | null
  nomor: string
  tanggal: string
  berkas: string | null
  petugas_kedua_id: string
  peran_kedua: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  untuk: Generated<string>
}

export interface PencatatanBatal {
  pencatatan_id: string
  pembatal_id: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Pendamping {
  pendamping_id: string
  lembaga_id: string
  nama: string
  petugas_id: string | null
  tanggal_kode_etik: string
  mulai: string
  sampai: string | null
  ditangguhkan: Date | null
  kode_kabkota: string
  created_at: Generated<Date>
}

export interface PendampingDaftar {
  kode_hash: Buffer
  pendamping_id: string
  kedaluwarsa: Date
}

export interface PendampingHari {
  pendamping_id: string
  hari: string
  kode_kecamatan: string
  kode_kabkota: string
}

export interface PendampingKunci {
  kredensial: Buffer
  pendamping_id: string
  kode_hash: Buffer
  kode_kedaluwarsa: Date
  kunci_publik: Buffer
  penghitung: string
  created_at: Generated<Date>
  dicabut: Date | null
}

export interface PendampingSesi {
  token_hash: Buffer
  pendamping_id: string
  mulai: Generated<Date>
  terakhir: Generated<Date>
  dicabut: Date | null
}

export interface PenelaahLuar {
  petugas_id: string
  perkara_id: string
  urutan: number
  akar_id: string
  individu_id: string | null
  keluarga_id: string | null
  kode_wilayah: string
  sampai: string
  dasar: string
  oleh_penugasan_id: string
  oleh_petugas_id: string
  oleh_peran: string
  oleh_wilayah: string
  waktu: Generated<Date>
}

export interface PenerimaBerkas {
  berkas_id: string
  kode: string
  program: string
  periode: string
  wilayah: string
  isi_daftar: string
  bentuk: string
  pengambil_id: string
  peran: string
  mitra: string | null
  tujuan: string | null
  izin_id: string | null
  jumlah: number | null
  sidik: Buffer | null
  waktu: Generated<Date>
  kode_kabkota: string
  tercatat: Generated<boolean>
  periode_daftar: GeneratedAlways<string | null>
  cermin: Generated<boolean>
  putaran: number[] | null
}

export interface PenerimaUnduhan {
  unduhan_id: string
  berkas_id: string
  tempat: string[]
  pasti: boolean
  waktu: Generated<Date>
  kode_kabkota: string
  dilindungi: string[] | null
  urutan: number | null
}

export interface Penetapan {
  penetapan_id: string
  periode: string
  bulan: GeneratedAlways<string>
  kode_wilayah: Generated<string>
  sebab: string | null
  dasar: string
  benih: string
  tujuan: Generated<string>
  penugasan_id: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  penugasan_kedua_id: string | null
  petugas_kedua_id: string | null
  peran_kedua: Generated<string>
  tugas_kedua: string | null
  waktu: Generated<Date>
}

export interface PenetapanButir {
  keluarga_id: string
  individu_id: string
  nomor: number | null
  baru: boolean
  periode: string
  sejak: string
  program: string
  alasan: string
  kelas_posisi: string | null
  kode_desa: string
  kode_kabkota: string
  keraguan: string[] | null
}

export interface PenetapanDaerah {
  penetapan_id: string
  program: string
  periode: string
  dasar: string
  benih: string
  komitmen: Buffer
  pengusul_id: string
  pencatatan_id: string | null
  pihak: Generated<string>
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface PenetapanDesa {
  periode: string
  kode_desa: string
  jumlah: number
  sidik: Buffer
  kode_kabkota: string
}

export interface PenetapanFakta {
  periode: string
  urutan: number
  isi_enc: Buffer
  kode_kabkota: string
}

export interface PenetapanKabkota {
  periode: string
  kode_wilayah: GeneratedAlways<string>
  penetapan_id: string
  akar: Buffer
  jumlah: number
  periode_lalu: string | null
  penetapan_lalu: string | null
  akar_lalu: Buffer | null
  manifes: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface PenetapanNilai {
  periode: string
  program: string
  keluarga_id: string
  individu_id: string
  nilai_enc: Buffer
  kode_kabkota: string
}

export interface PenetapanProgram {
  periode: string
  program: string
  kuota_id: string | null
  kuota: number
  dipegang: number
  dipulihkan: Generated<number>
  dikeluarkan: Generated<number>
  penerima: number
  periode_lalu: string | null
  penerima_lalu: number | null
  kode_kabkota: string
}

export interface PenetapanSebab {
  periode: string
  program: string
  alasan: string
  jumlah: number
  kode_kabkota: string
}

export interface PenetapanUlang {
  periode: string
  akar: Buffer | null
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Pengaduan {
  perkara_id: string
  akar_id: string
  jenis_pengaduan: string
  isi_enc: Buffer
  kode_kabkota: string
}

export interface Pengakuan {
  pengakuan_id: string
  petugas_id: string
  oleh_penugasan_id: string | null
  oleh_petugas_id: string | null
  oleh_peran: string | null
  oleh_wilayah: string | null
  waktu: Generated<Date>
  hash_diakui: Generated<Buffer[]>
  oleh_pemilik: Generated<boolean>
}

export interface Pengasuhan {
  individu_id: string
  keluarga_id: string
  tenggat: Date
  hasil: string | null
  petugas_id: string | null
  dicatat_pada: Date | null
  kode_kabkota: string
}

export interface Pengesahan {
  pengesahan_id: string
  kegiatan: string
  periode: string
  keputusan: GeneratedAlways<string>
  status: Generated<string>
  jumlah: number
  akar: Buffer
  kode_cek: string
  surat_hash: Buffer | null
  nomor_surat: string | null
  tanggal_surat: string | null
  penandatangan_id: string | null
  tanda_tangan: string | null
  sidik_kunci: string | null
  cap_waktu: Date | null
  berkas: string | null
  dibekukan_oleh: string | null
  disahkan_oleh: string | null
  pembanding_id: string | null
  usul_id: string | null
  created_at: Generated<Date>
  disahkan_at: Date | null
  kode_kabkota: string
  format_lama: Generated<boolean>
  sebab_bubar: string | null
}

export interface PengesahanButir {
  pengesahan_id: string
  perkara_id: string
  individu_id: string
  keputusan: string
  versi: number
  perubahan: string | null
  kelayakan_id: GeneratedAlways<string | null>
  penghapusan_id: GeneratedAlways<string | null>
  keluar_id: GeneratedAlways<string | null>
  daun: Buffer
  kode_kabkota: string
}

export interface PengesahanDilihat {
  pengesahan_id: string
  petugas_id: string
  pukul: Date
  sebelumnya: Date | null
  kode_kabkota: string
}

export interface Penggabungan {
  penggabungan_id: string
  pasangan_id: string
  individu_id: string
  individu_id_tujuan: string
  individu_rendah: GeneratedAlways<string>
  individu_tinggi: GeneratedAlways<string>
  urutan: number
  urutan_lepas: number | null
  berlaku: GeneratedAlways<boolean | null>
  urutan_berlaku: GeneratedAlways<number | null>
  putusan: Generated<string>
  ikut_tersegel: string | null
  versi_tersegel: number | null
  kode_kabkota: string
}

export interface Penilaian {
  penilaian_id: string
  program: string
  individu_id: string | null
  keluarga_id: string | null
  perkara_id: string
  urutan: number
  sampai: boolean
  utuh: boolean | null
  tepat_waktu: boolean | null
  berguna: boolean | null
  kanal: string
  waktu: Generated<Date>
  kode_desa: string
  kode_kabkota: string
}

export interface Penjangkauan {
  penjangkauan_id: string
  kode_desa: string
  tanggal: string
  cara: string
  untuk: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Penugasan {
  penugasan_id: string
  petugas_id: string
  peran: string
  kode_wilayah: string
  mulai: string
  sampai: string | null
  dasar: string
  program: string | null
  oleh_penugasan_id: string | null
  oleh_petugas_id: string | null
  oleh_peran: string | null
  oleh_wilayah: string | null
  saksi_petugas_id: string | null
  pihak_luar: string | null
  mengganti_id: string | null
}

export interface PenugasanHari {
  petugas_id: string
  peran: string
  kode_wilayah: string
  hari: string
  kode_kabkota: string
}

export interface Penyedia {
  penyedia_id: string
  versi: number
  peristiwa_id: string
  jenis_pelayanan: string
  nama_pelayanan: string
  nama_penyedia: string
  syarat_pelayanan: string | null
  kontak_penyedia: string
  aktif: boolean
  petugas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Penyerahan {
  penyerahan_id: string
  kegiatan: string
  petugas_id: string
  waktu: Generated<Date>
  pencatatan_id: string | null
  pihak: Generated<string>
  kode_kabkota: string
}

export interface PenyerahanButir {
  penyerahan_id: string
  perkara_id: string
  akar_id: string
  jenis: string
  jalur: string
  kode_desa: string
  urutan: number
  nomor: number
  nomor_keluarga: number
  pengesahan_id: string | null
  izin_id: string | null
  setuju: Generated<boolean>
  diketik: Generated<boolean>
  kode_kabkota: string
}

export interface PenyerahanMutasi {
  penyerahan_id: string
  individu_id: string
  urutan: number
  status_hidup: string
  program: string[]
  nomor_keluarga: number
  diketik: Generated<boolean>
  kode_kabkota: string
}

export interface PenyerahanPetugas {
  penunjukan_id: string
  urutan: number
  penyerah_id: string | null
  petugas_id: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface PenyerahanTemplat {
  templat_id: string
  kegiatan: string
  urutan: number
  kolom: Json
  dipetakan: boolean
  kode_kabkota: string
}

export interface Perawatan {
  perawatan_id: string
  individu_id: string
  sampai: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  segel: Generated<number>
}

export interface Peristiwa {
  perkara_id: string
  urutan: number
  urutan_sebelum: GeneratedAlways<number | null>
  urutan_kembali: GeneratedAlways<number | null>
  peristiwa_id: string
  akar_id: string
  jenis: string
  jalur: string
  dari: string
  tindakan: string
  ke: string
  peran: string
  kelas: string
  peran_kedua: Generated<string>
  kelas_kedua: Generated<string>
  jendela: Generated<string>
  beralasan: Generated<string>
  syarat: Generated<string>
  petugas_id: string | null
  tugas: string | null
  petugas_kedua_id: string | null
  jendela_wilayah: string | null
  dasar: string | null
  alasan: string | null
  kata_enc: Buffer | null
  acuan: string | null
  periode: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_desa: string
  kode_kabkota: string
  pencatatan_id: string | null
  pihak_luar: string | null
  untuk: Generated<string>
  tenggat_sebelum: Date | null
  mengenali: boolean | null
  urutan_pulih: number | null
  segel: Generated<number>
  penerap_id: string | null
}

export interface PeristiwaPenting {
  peristiwa_penting_id: string
  individu_id: string
  mulai: string
  tinjau_pada: string | null
  isi_enc: Buffer
  membatalkan_id: string | null
  petugas_id: string | null
  peran: string
  tugas: string | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  segel: Generated<number>
}

export interface Perkara {
  perkara_id: string
  akar_id: string
  jenis: string
  jalur: string
  individu_id: string | null
  keluarga_id: string | null
  kode_desa: string
  status: string
  urutan: number
  paraf_urutan: number | null
  periode: string
  kanal: string
  tenggat: Date | null
  created_at: Generated<Date>
  kode_kabkota: string
  kode_provinsi: GeneratedAlways<string>
  layanan: Generated<string | null>
  segel: Generated<number>
}

export interface Perlindungan {
  perlindungan_id: string
  individu_id: string
  arah: string
  diminta_oleh: string
  petugas_pertama: string | null
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  segel: Generated<number>
}

export interface Permintaan {
  permintaan_id: string
  jenis: string
  periode: string
  isi: Json
  sebab: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface PermintaanJawaban {
  permintaan_id: string
  dikabulkan: boolean
  sebab: string
  petugas_id: string
  peran: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Perpanjangan {
  perpanjangan_id: string
  nomor_surat: string
  periode: string
  jendela: string
  dari: string
  sampai: string
  kode_wilayah: string
  penugasan_id: string
  petugas_id: string
  peran: Generated<string>
  wilayah_tugas: string
  waktu: Generated<Date>
  pencatatan_id: string | null
  pihak_luar: Generated<string | null>
}

export interface Persetujuan {
  perkara_id: string
  individu_id: string
  pendamping_id: string
  kode_desa: string
  kode_kecamatan: GeneratedAlways<string>
  keperluan: string[]
  sampai: string
  bahasa: string
  cara: string
  saksi_enc: Buffer | null
  bukti_sidik: Buffer | null
  telepon_bi: Buffer | null
  alamat_bi: Buffer | null
  bukti_bi: Buffer | null
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  nomor_hari: number
  nomor_terbuka: number | null
  dicabut_pada: Date | null
  dicabut_lewat: string | null
  kode_kabkota: string
  segel: Generated<number>
}

export interface Pertolongan {
  pertolongan_id: string
  pengirim_bi: Buffer
  pembaca: string
  kode_wilayah: string
  ditebak: boolean
  mendesak: boolean
  pasti: Generated<boolean>
  isi_enc: Buffer
  tenggat: Date
  dikabarkan: Generated<number>
  created_at: Generated<Date>
  hasil: string | null
  petugas_id: string | null
  selesai: Date | null
}

export interface Perubahan {
  perkara_id: string
  kolom: string
  isi_enc: Buffer
  hasil_enc: Buffer | null
  kode_kabkota: string
  kunjungan_id: string | null
  desil_semula: string | null
  dibaca_kembali: Generated<boolean>
}

export interface PesanDijawab {
  pesan_bi: Buffer
  kedaluwarsa: Date
}

export interface PesanTerkirim {
  pesan_id: string
  waktu: Generated<Date>
}

export interface Petugas {
  petugas_id: string
  nama: string
  surel: string | null
  created_at: Generated<Date>
}

export interface PetugasKunci {
  kunci_id: Buffer
  petugas_id: string
  kode_wilayah: string
  urutan: number
  perangkat: string
  kunci_publik: Buffer | null
  penghitung: string | null
  nama_masuk: string | null
  sandi: string | null
  langkah_kode: string | null
  akun_instansi: Buffer | null
  kode_hash: Buffer
  jenis: string
  kode_kedaluwarsa: Date
  created_at: Generated<Date>
  dicabut: Date | null
}

export interface PetugasPerangkat {
  petugas_id: string
  perangkat_hash: Buffer
  perangkat: string
  created_at: Generated<Date>
  dikenali: Date | null
}

export interface PetugasSesi {
  sesi_hash: Buffer
  petugas_id: string
  token_hash: Buffer | null
  kunci_id: Buffer | null
  peran: string
  perangkat: string
  perangkat_hash: Buffer | null
  created_at: Generated<Date>
  dipakai_pada: Generated<Date>
}

export interface PetugasToken {
  token_hash: Buffer
  petugas_id: string
  nama: string
  peran: string | null
  kode_wilayah: string
  created_at: Generated<Date>
  kedaluwarsa: Date
  dicabut: Date | null
  wajib_diakui: Generated<boolean>
  oleh_petugas_id: Generated<string | null>
}

export interface PetugasUndangan {
  kode_hash: Buffer
  petugas_id: string
  kode_wilayah: string
  jenis: string
  oleh_petugas_id: string | null
  saksi_petugas_id: string | null
  lewat_kunci: Buffer | null
  created_at: Generated<Date>
  kedaluwarsa: Date
  dicabut: Date | null
  penelaah_id: string | null
  wajib_diakui: Generated<boolean>
}

export interface PihakLuar {
  pihak: string
}

export interface Pindah {
  pindah_id: string
  sisi: string
  setuju: boolean
  individu_id: string
  sekeluarga: boolean
  mulai: string
  kode_kabkota_asal: string
  kode_kabkota_tujuan: string
  kode_desa: string | null
  selesai_pada: Date | null
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  petugas_kedua_id: string | null
  peran_kedua: string | null
  pihak_luar: string | null
  lembar_enc: Buffer | null
  segel: Generated<number>
  daerah_enc: Buffer | null
}

export interface PindahProgram {
  individu_id: string
  program: string
  sejak: string
  terakhir: string
  dipakai: string | null
  kode_kabkota: string
  tempat_id: string | null
  keluarga_id: string | null
  nilai_enc: Buffer | null
  pecah: boolean | null
  ditahan: string | null
  ditahan_sejak: string | null
}

export interface Ponsel {
  ponsel_id: string
  petugas_id: string
  penelitian: boolean
  kunci_enc: Buffer
  diunduh_pada: Date | null
  terhubung_pada: Generated<Date>
  belum_terkirim: Generated<number>
  kode_kabkota: string
}

export interface Pratinjau {
  periode: string
  program: string
  perubahan: string
  jumlah: number
  disabilitas: number
  lansia: number
  anak: number
  hamil: number
  waktu: Generated<Date>
  kode_desa: string
  kode_kabkota: string
}

export interface ProgramNilai {
  program_nilai_id: string
  program: string
  nama: string
  nilai: number
  mulai: string
  dasar: string
  penugasan_id: string
  petugas_id: string
  peran: Generated<string>
  tugas: string
  penugasan_kedua_id: string
  petugas_kedua_id: string
  peran_kedua: Generated<string>
  tugas_kedua: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  perbaikan: string | null
  perbaikan_wilayah: Generated<string>
}

export interface Putaran {
  program: string
  urutan: number
  periode: string
  tercatat: boolean
  sidik: string
  tanda: string
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Ramalan {
  keluarga_id: string
  individu_id: string
  program: string
  mulai: string
  periode: string
  sebab: string
  nilai_enc: Buffer
  ditanya: string[]
  tersegel_id: string | null
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Rancangan {
  rancangan_id: string
  program: string
  angka_baru: string
  sebab: string
  dampak: Json
  mulai: string
  sampai: string
  petugas_id: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_wilayah: Generated<string>
  dijaga_sejak: Date | null
}

export interface RancanganCatatan {
  catatan_id: string
  program: string
  urutan: number
  jenis: string
  rancangan_id: string | null
  putusan_id: string | null
  isi: string | null
  versi: Json | null
  kode_wilayah: string
  petugas_id: string | null
  waktu: Generated<Date>
}

export interface RateCount {
  key_hash: Buffer
  total: number
  most: number
  ends: Date
  changed: Date | null
}

export interface Rekonsiliasi {
  program: string
  periode: string
  lengkap: boolean
  tenggat: Date | null
  berlaku_sampai: string | null
  sumber: string | null
  waktu: Date
  isi: Json
  kode_desa: string | null
  kode_kabkota: string
}

export interface Rencana {
  rencana_id: string
  n: GeneratedAlways<string>
  isi: Json
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  versi: Generated<number>
}

export interface Rujukan {
  perkara_id: string
  akar_id: string
  tingkat_bukti: string
  bukti_kode: string[]
  kode_kabkota: string
}

export interface Salinan {
  salinan_id: string
  periode: string
  program: string | null
  kunci_auditor: string
  auditor_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface SalinanIzin {
  salinan_id: string
  auditor_id: string
  usul_id: string
  dasar: string
  petugas_pertama: string
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Sambungan {
  nama: string
  galat: string | null
  istirahat_sampai: Date | null
  waktu: Date
  hari: string | null
  dipakai: Generated<number>
  batas: number | null
  berhasil: Date | null
  gagal: Date | null
  galat_terakhir: string | null
  gagal_sejak: Date | null
}

export interface Sanggahan {
  perkara_id: string
  individu_id: string | null
  alasan_sanggahan: string
  isi_enc: Buffer
  pembuat_bi: Buffer
  periode: string
  nomor: number | null
  induk_id: string | null
  jawab_hari: number | null
  kode_kabkota: string
}

export interface Senyap {
  pengirim_bi: Buffer
  boleh_balas: Generated<boolean>
  created_at: Generated<Date>
  nomor_bi: Buffer | null
  ditinjau: Generated<boolean>
}

export interface SidikTindakan {
  sidik_tindakan_id: string
  sidik_bi: Buffer
  petugas_id: string | null
  kode_kabkota: string
}

export interface SmsDialog {
  pengirim_bi: Buffer
  urutan: number
  wrapped: Buffer
  kek_version: number
  isi_enc: Buffer
  kedaluwarsa: Date
}

export interface SmsKirim {
  kabar_id: string
  acuan: number
  percobaan: number
  diterima: Date | null
  pesan_id: string | null
  waktu: Date
  kode_kabkota: string
  lewat: string | null
  hasil: string | null
}

export interface SmsTujuan {
  individu_id: string
  pengirim_bi: Buffer
  nomor_enc: Buffer
  created_at: Generated<Date>
  berhenti: Date | null
  kode_kabkota: string
  whatsapp_bi: Buffer | null
  segel: Generated<number>
  tanpa_perkara: Generated<string[]>
}

export interface SuratPeriksa {
  surat_id: string
  pukul: Date
  kode_kabkota: string
}

export interface SuratTerdaftar {
  surat_id: string
  individu_id: string
  sampai: string
  perkara_id: string | null
  petugas_id: string | null
  peran: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  segel: Generated<number>
  nama_register: Generated<string>
}

export interface Survei {
  survei_id: string
  kode_wilayah: string
  program: string
  periode: string
  definisi: string
  pelaksana: string
  komitmen: string
  waktu: Generated<Date>
}

export interface SurveiBlok {
  survei_id: string
  blok: number
  strata: string
  psu: string
  kode_desa: string
  peluang: number
  kode_kabkota: string
}

export interface SurveiCacah {
  cacah_id: string
  survei_id: string
  blok: number
  nomor: number
  isi_enc: Buffer
  kode_kabkota: string
}

export interface SurveiJawaban {
  cacah_id: string
  urutan: number
  kiriman_id: string
  survei_id: string
  hasil: string
  miskin: boolean | null
  isi_enc: Buffer | null
  tautan: string[]
  wilayah_lain: string[]
  kode_kabkota: string
  tersembunyi: Generated<boolean>
  ciri_enc: Buffer | null
}

export interface SurveiKerangka {
  survei_id: string
  urutan: number
  kerangka_id: string
  isi: Json
  kode_kabkota: string
}

export interface SurveiTelaah {
  cacah_id: string
  urutan: number
  giliran: number
  survei_id: string
  putusan: string
  individu_id: string | null
  petugas_id: string
  kode_kabkota: string
}

export interface SurveiTerbitan {
  survei_id: string
  kode_wilayah: string
  benih: string
  isi: Json
  waktu: Generated<Date>
}

export interface SurveiUndian {
  survei_id: string
  blok: number
  tercacah: number
  terpilih: number[]
  kode_kabkota: string
}

export interface Susulan {
  susulan_id: string
  tempat_id: string
  keluarga_id: string
  individu_id: string
  dasar_id: string
  tanda: string
  waktu: Generated<Date>
  program: string
  periode: string
  sebab: string
  tambahan: boolean
  nilai_enc: Buffer | null
  kode_desa: string
  kode_kabkota: string
}

export interface SusulanKeluar {
  susulan_id: string
  keluarga_id: string
  individu_id: string
  berkas_id: string | null
  waktu: Date
  lewat: string
  periode: string
  kode_desa: string
  kode_kabkota: string
}

export interface Susunan {
  susunan_id: string
  judul_bi: Buffer
  kamus: string
  isi: Json
  petugas_id: string
  waktu: Generated<Date>
  kode_wilayah: string
  kode_kabkota: string
  pintu: string | null
  nama: string | null
  layout: Json | null
}

export interface TandaKunci {
  tanda_id: string
  peristiwa_id: string
  petugas_id: string
  kunci_id: Buffer
  sidik: Buffer
  acak: Buffer
  tanda: Json
  waktu: Generated<Date>
}

export interface Tanggapan {
  tanggapan_id: string
  rancangan_id: string
  sampai: string
  isi_enc: Buffer
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_wilayah: Generated<string>
}

export interface Tantangan {
  tantangan: string
  untuk: string
  kedaluwarsa: Date
}

export interface Tawaran {
  cacah_id: string
  isi_enc: Buffer
  kode_desa: string
  waktu: Generated<Date>
  hasil: string | null
  kode_kabkota: string
}

export interface Telaah {
  pasangan_id: string
  urutan: number
  urutan_sebelum: GeneratedAlways<number | null>
  telaah_id: string
  lintas: boolean
  putusan: string
  petugas_pertama: string | null
  dikukuhkan: GeneratedAlways<boolean>
  belum_dikukuhkan: GeneratedAlways<boolean | null>
  hasil: GeneratedAlways<string>
  catatan_enc: Buffer | null
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
}

export interface Temuan {
  terima_id: string
  keluarga_id: string | null
  perkara: string[]
  petugas_id: string
  tanggal: string
  bertitik: boolean
  isi_enc: Buffer
  waktu: Generated<Date>
  kode_desa: string
  kode_kabkota: string
}

export interface TemuanBukaan {
  temuan_bukaan_id: string
  tentang_id: string
  petugas_id: string
  temuan: string
  hari: string
  lihat_id: string | null
  pemilik: string
  tenggat: string
  waktu: Generated<Date>
  ditutup_oleh: string | null
  ditutup_pada: Date | null
  hasil: string | null
  dasar: string | null
  kode_kabkota: string
}

export interface Tiket {
  tiket: string
  perkara_id: string
  kiriman_id: string
  sebagai: string
  pengusul: string | null
  pin_bi: Buffer | null
  created_at: Generated<Date>
  kode_kabkota: string
  pin_sendiri: boolean | null
  dibuka: Generated<Date[]>
  asal_id: string | null
  asal_pin_bi: Buffer | null
  lewat: string | null
  kunci: string | null
}

export interface TiketGagal {
  tiket: string
  jumlah: number
  terakhir: Date
}

export interface TindakLanjut {
  tindak_lanjut_id: string
  induk_id: string
  terima_id: string
  jenis: string
  individu_id: string
  keluarga_id: string | null
  petugas_id: string
  isi_enc: Buffer | null
  status: Generated<string>
  kata_enc: Buffer | null
  waktu: Date
  tenggat: Date | null
  penyelesai_id: string | null
  selesai_pada: Date | null
  kode_desa: string
  kode_kabkota: string
}

export interface TugasLintas {
  pasangan_id: string
  individu_id: string
  individu_id_lain: string
  kode_kabkota_lain: string
  asal: string
  kolom_sama: string[]
  batas: string
  status: Generated<string>
  diputuskan: Date | null
  created_at: Generated<Date>
  kode_kabkota: string
}

export interface Ubahan {
  ubahan_id: string
  n: GeneratedAlways<string>
  hal: string
  individu_id: string | null
  keluarga_id: string | null
  tujuan_id: string | null
  tentang_id: GeneratedAlways<string>
  hubungan_keluarga: number | null
  versi: number | null
  sumber_desil: string | null
  impor_id: string | null
  keluarga_berubah: string[] | null
  jumlah: GeneratedAlways<number | null>
  pencatat_id: string
  peran_pencatat: string
  waktu: Generated<Date>
  catatan_id: string | null
  pemutus_id: string | null
  diputus_pada: Date | null
  kode_kabkota: string
  anak: boolean | null
  lepas: Generated<boolean>
  segel: Generated<number>
}

export interface UbahanCatatan {
  catatan_id: string
  isi_enc: Buffer
  kode_kabkota: string
}

export interface UbahanTahan {
  ubahan_id: string
  program: string
  periode: string
  keluarga_id: string
  individu_id: string
  asal_id: string | null
  nilai_enc: Buffer | null
  kode_kabkota: string
}

export interface Unduhan {
  unduhan_id: string
  urutan: number
  pengambil_id: string
  peran: string
  jumlah: number
  terakhir: boolean
  isi_enc: Buffer
  waktu: Generated<Date>
  kode_kabkota: string
}

export interface Unggahan {
  unggahan_id: string
  n: GeneratedAlways<string>
  tindakan: string
  anggaran_id: string | null
  judul: string
  perbedaan: Json | null
  semula: Json
  diulang: string[]
  petugas_id: string
  peran: string
  waktu: Generated<Date>
  pengusul_id: string | null
  penarik_id: string | null
  tetap: string[] | null
  fakta_ditarik: string[] | null
  kode_kabkota: string
}

export interface UsulDaerah {
  usul_daerah_id: string
  program: string
  periode: string
  sebab: string | null
  komitmen: Buffer
  pratinjau: Json | null
  petugas_id: string
  peran: Generated<string>
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  kode_kabkota: string
  calon: string[] | null
}

export interface UsulTindakan {
  usul_id: string
  noun: string
  tindakan: string
  isi: Json
  tentang_id: GeneratedAlways<string | null>
  berkas: GeneratedAlways<string | null>
  petugas_id: string
  peran: string
  tugas: string
  waktu: Generated<Date>
  hari: GeneratedAlways<string>
  diambil_pada: Date | null
  kode_kabkota: string
  sebab_penolakan: string | null
  perkara_id: string | null
  urutan: number | null
  isi_enc: Buffer | null
  untuk: GeneratedAlways<string | null>
  pengusul_id: string | null
  diusulkan_pada: Date | null
  sebab_enc: Buffer | null
  rahasia_enc: Buffer | null
}

export interface Usulan {
  perkara_id: string
  jenis_usulan: string
  sumber_usulan: string
  program: string | null
  impor_id: string | null
  baris: number | null
  pesan_enc: Buffer | null
  kode_kabkota: string
}

export interface Verifikasi {
  verifikasi_id: string
  perkara_id: string
  jenis: string
  petugas_id: string
  hasil: string
  kunjungan: Generated<Json>
  hunian_id: string | null
  jawaban: Json | null
  bukti_enc: Buffer | null
  titik_enc: Buffer | null
  waktu: Generated<Date>
  kode_kabkota: string
  akurasi_m: number | null
}

export interface Wilayah {
  kode: string
  nama: string
  tingkat: number
  kode_induk: string | null
  jenis: string
}

export interface WilayahEdisi {
  satu: Generated<boolean>
  sidik: string
  dimuat_at: Generated<Date>
}

export interface WilayahRiwayat {
  kode: string
  nama: string
  edisi_pertama: number
  edisi_terakhir: number
  kode_pengganti: string | null
  dasar_pengganti: string | null
}

export interface KeysFingerprint {
  name: string
  fingerprint: Buffer
}

export interface KeysSubjectKey {
  subject_id: string
  wrapped: Buffer
  kek_version: number
  kode_kabkota: string
}

export interface DB {
  alur: Alur
  anggaran: Anggaran
  anggaran_keluar: AnggaranKeluar
  anggaran_nama: AnggaranNama
  anggaran_sk: AnggaranSk
  anggaran_tahap: AnggaranTahap
  anggota_kelompok: AnggotaKelompok
  anggota_keluarga: AnggotaKeluarga
  anggota_pindah: AnggotaPindah
  angka: Angka
  angka_berjalan: AngkaBerjalan
  angka_daerah: AngkaDaerah
  anomali: Anomali
  anomali_individu: AnomaliIndividu
  audit: Audit
  batas_wilayah: BatasWilayah
  benih: Benih
  berkas: Berkas
  berkas_aturan: BerkasAturan
  berkas_dipakai: BerkasDipakai
  bpjs_berkas: BpjsBerkas
  bpjs_butir: BpjsButir
  bukaan: Bukaan
  bukaan_darurat: BukaanDarurat
  bukaan_periksa: BukaanPeriksa
  cadangan: Cadangan
  catatan: Catatan
  catatan_bantuan: CatatanBantuan
  catatan_putusan: CatatanPutusan
  corong_berjalan: CorongBerjalan
  cuti: Cuti
  daftar_daerah: DaftarDaerah
  daftar_kebijakan: DaftarKebijakan
  dampingan_perubahan: DampinganPerubahan
  desa_lama: DesaLama
  desil: Desil
  diberitahu: Diberitahu
  fakta_butir: FaktaButir
  fakta_keluarga: FaktaKeluarga
  fakta_orang: FaktaOrang
  fakta_pecah: FaktaPecah
  fakta_program: FaktaProgram
  foto: Foto
  foto_hunian: FotoHunian
  gangguan: Gangguan
  hak: Hak
  hak_pindah: HakPindah
  hari_libur: HariLibur
  hunian: Hunian
  impor: Impor
  impor_baris: ImporBaris
  impor_beda: ImporBeda
  impor_berdua: ImporBerdua
  impor_jejak: ImporJejak
  impor_orang: ImporOrang
  impor_ralat: ImporRalat
  impor_setuju: ImporSetuju
  impor_tarik: ImporTarik
  indikator: Indikator
  indikator_batas: IndikatorBatas
  individu: Individu
  individu_versi: IndividuVersi
  installation: Installation
  isian: Isian
  izin_penyerahan: IzinPenyerahan
  jawaban_butir: JawabanButir
  jawaban_kementerian: JawabanKementerian
  jawaban_luar: JawabanLuar
  jendela_hari: JendelaHari
  jumlah_daftar: JumlahDaftar
  jumlah_keluarga: JumlahKeluarga
  jumlah_penduduk: JumlahPenduduk
  kabar: Kabar
  kantor: Kantor
  kartu_akses: KartuAkses
  keberatan: Keberatan
  kebijakan: Kebijakan
  kebutuhan: Kebutuhan
  kejadian: Kejadian
  kejadian_orang: KejadianOrang
  kelayakan: Kelayakan
  kelayakan_batas: KelayakanBatas
  kelayakan_keluar: KelayakanKeluar
  kelayakan_pindah: KelayakanPindah
  kelayakan_setuju: KelayakanSetuju
  kelayakan_utang: KelayakanUtang
  kelompok: Kelompok
  keluarga: Keluarga
  kemajuan: Kemajuan
  kematian: Kematian
  kematian_anggota: KematianAnggota
  kematian_keterangan: KematianKeterangan
  kepesertaan: Kepesertaan
  kiriman: Kiriman
  kiriman_foto: KirimanFoto
  kode_masuk: KodeMasuk
  kuasa: Kuasa
  kunjungan_keluarga: KunjunganKeluarga
  kuota: Kuota
  laporan: Laporan
  latihan: Latihan
  layanan: Layanan
  lembaga: Lembaga
  lintas_keterangan: LintasKeterangan
  log_baris: LogBaris
  log_checkpoint: LogCheckpoint
  log_daftar: LogDaftar
  log_keadaan: LogKeadaan
  log_leaf: LogLeaf
  log_selisih: LogSelisih
  log_sequencer: LogSequencer
  log_tile: LogTile
  medan_desa: MedanDesa
  menunggu_desil: MenungguDesil
  migrasi: Migrasi
  mitra: Mitra
  mitra_izin: MitraIzin
  mitra_kabar: MitraKabar
  mitra_kunci: MitraKunci
  mitra_langganan: MitraLangganan
  mitra_pesan: MitraPesan
  model_pemadanan: ModelPemadanan
  musyawarah: Musyawarah
  musyawarah_beda: MusyawarahBeda
  musyawarah_berkas: MusyawarahBerkas
  musyawarah_izin: MusyawarahIzin
  musyawarah_kelompok: MusyawarahKelompok
  nik_indeks: NikIndeks
  nilai_sebab: NilaiSebab
  nomor_penguji: NomorPenguji
  padan_berkas: PadanBerkas
  padan_daftar: PadanDaftar
  padan_individu: PadanIndividu
  panggilan_balik: PanggilanBalik
  panggilan_janji: PanggilanJanji
  paraf: Paraf
  pasangan: Pasangan
  pbi: Pbi
  pbi_jejak: PbiJejak
  pbi_setuju: PbiSetuju
  pbi_tempat: PbiTempat
  pelaku: Pelaku
  pelayanan: Pelayanan
  pemadanan: Pemadanan
  pemadanan_putaran: PemadananPutaran
  pembagian_kunjungan: PembagianKunjungan
  pembayaran: Pembayaran
  pembayaran_batal: PembayaranBatal
  pembayaran_berkas: PembayaranBerkas
  pembayaran_kiriman: PembayaranKiriman
  pembayaran_lepas: PembayaranLepas
  pembayaran_putusan: PembayaranPutusan
  penahanan: Penahanan
  penandatangan: Penandatangan
  penanggung: Penanggung
  pencatatan: Pencatatan
  pencatatan_batal: PencatatanBatal
  pendamping: Pendamping
  pendamping_daftar: PendampingDaftar
  pendamping_hari: PendampingHari
  pendamping_kunci: PendampingKunci
  pendamping_sesi: PendampingSesi
  penelaah_luar: PenelaahLuar
  penerima_berkas: PenerimaBerkas
  penerima_unduhan: PenerimaUnduhan
  penetapan: Penetapan
  penetapan_butir: PenetapanButir
  penetapan_daerah: PenetapanDaerah
  penetapan_desa: PenetapanDesa
  penetapan_fakta: PenetapanFakta
  penetapan_kabkota: PenetapanKabkota
  penetapan_nilai: PenetapanNilai
  penetapan_program: PenetapanProgram
  penetapan_sebab: PenetapanSebab
  penetapan_ulang: PenetapanUlang
  pengaduan: Pengaduan
  pengakuan: Pengakuan
  pengasuhan: Pengasuhan
  pengesahan: Pengesahan
  pengesahan_butir: PengesahanButir
  pengesahan_dilihat: PengesahanDilihat
  penggabungan: Penggabungan
  penilaian: Penilaian
  penjangkauan: Penjangkauan
  penugasan: Penugasan
  penugasan_hari: PenugasanHari
  penyedia: Penyedia
  penyerahan: Penyerahan
  penyerahan_butir: PenyerahanButir
  penyerahan_mutasi: PenyerahanMutasi
  penyerahan_petugas: PenyerahanPetugas
  penyerahan_templat: PenyerahanTemplat
  perawatan: Perawatan
  peristiwa: Peristiwa
  peristiwa_penting: PeristiwaPenting
  perkara: Perkara
  perlindungan: Perlindungan
  permintaan: Permintaan
  permintaan_jawaban: PermintaanJawaban
  perpanjangan: Perpanjangan
  persetujuan: Persetujuan
  pertolongan: Pertolongan
  perubahan: Perubahan
  pesan_dijawab: PesanDijawab
  pesan_terkirim: PesanTerkirim
  petugas: Petugas
  petugas_kunci: PetugasKunci
  petugas_perangkat: PetugasPerangkat
  petugas_sesi: PetugasSesi
  petugas_token: PetugasToken
  petugas_undangan: PetugasUndangan
  pihak_luar: PihakLuar
  pindah: Pindah
  pindah_program: PindahProgram
  ponsel: Ponsel
  pratinjau: Pratinjau
  program_nilai: ProgramNilai
  putaran: Putaran
  ramalan: Ramalan
  rancangan: Rancangan
  rancangan_catatan: RancanganCatatan
  rate_count: RateCount
  rekonsiliasi: Rekonsiliasi
  rencana: Rencana
  rujukan: Rujukan
  salinan: Salinan
  salinan_izin: SalinanIzin
  sambungan: Sambungan
  sanggahan: Sanggahan
  senyap: Senyap
  sidik_tindakan: SidikTindakan
  sms_dialog: SmsDialog
  sms_kirim: SmsKirim
  sms_tujuan: SmsTujuan
  surat_periksa: SuratPeriksa
  surat_terdaftar: SuratTerdaftar
  survei: Survei
  survei_blok: SurveiBlok
  survei_cacah: SurveiCacah
  survei_jawaban: SurveiJawaban
  survei_kerangka: SurveiKerangka
  survei_telaah: SurveiTelaah
  survei_terbitan: SurveiTerbitan
  survei_undian: SurveiUndian
  susulan: Susulan
  susulan_keluar: SusulanKeluar
  susunan: Susunan
  tanda_kunci: TandaKunci
  tanggapan: Tanggapan
  tantangan: Tantangan
  tawaran: Tawaran
  telaah: Telaah
  temuan: Temuan
  temuan_bukaan: TemuanBukaan
  tiket: Tiket
  tiket_gagal: TiketGagal
  tindak_lanjut: TindakLanjut
  tugas_lintas: TugasLintas
  ubahan: Ubahan
  ubahan_catatan: UbahanCatatan
  ubahan_tahan: UbahanTahan
  unduhan: Unduhan
  unggahan: Unggahan
  usul_daerah: UsulDaerah
  usul_tindakan: UsulTindakan
  usulan: Usulan
  verifikasi: Verifikasi
  wilayah: Wilayah
  wilayah_edisi: WilayahEdisi
  wilayah_riwayat: WilayahRiwayat
  'keys.fingerprint': KeysFingerprint
  'keys.subject_key': KeysSubjectKey
}
