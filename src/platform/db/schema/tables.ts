// Generated from the migrated schema by `npm run setara -- tabel`. Do not edit.
import type { ColumnType, Generated, GeneratedAlways } from 'kysely'

export type JsonValue = string | number | boolean | null | JsonValue[] | { [key: string]: JsonValue }
/** Read as a value, written as its JSON text (pg would write an array as a PostgreSQL array). */
export type Json = ColumnType<JsonValue, string, string>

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

export interface JendelaHari {
  jendela: string
  kode_wilayah: string
  hari: string
  periode: string
  perpanjangan_id: string | null
  dari: string | null
  sampai: string | null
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
  guna: Generated<string>
  diperintahkan: Generated<boolean>
  putusan_id: string | null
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
  boleh_dialihkan: Generated<boolean>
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
  tak_rahasia: Generated<boolean>
}

export interface SmsDialog {
  pengirim_bi: Buffer
  urutan: number
  wrapped: Buffer
  kek_version: number
  isi_enc: Buffer
  kedaluwarsa: Date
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

export interface DB {
  anomali: Anomali
  fakta_orang: FaktaOrang
  individu: Individu
  jendela_hari: JendelaHari
  penerima_berkas: PenerimaBerkas
  penetapan_program: PenetapanProgram
  penilaian: Penilaian
  perkara: Perkara
  sms_dialog: SmsDialog
  sms_tujuan: SmsTujuan
  unduhan: Unduhan
  usul_tindakan: UsulTindakan
}
