import pg from 'pg'
import { isDiskFull } from '../lib/describe-error.ts'
import { Problem, type ProblemCode } from '../lib/problem.ts'

/** What to tell a person when a named database constraint is violated. A test checks each name against the schema. */
export const CONSTRAINTS: Readonly<Record<string, ProblemCode>> = {
  batas_desa: 'kelayakan.perlu_penjelasan',
  batas_kabkota: 'kelayakan.terlalu_banyak',
  keberatan_satu: 'keberatan.sudah_ada',
  kelayakan_satu: 'kelayakan.sudah_ada',
  kematian_bukti: 'kematian.bukti_kosong',
  kematian_diakui: 'petugas.belum_diakui',
  kematian_sekali: 'masukan.tidak_sah', // the id already belongs to another statement about a death
  kunci_berkode: 'pendamping.kode_salah',
  kunci_satu: 'pendamping.kode_salah', // a code can register only one passkey
  lembaga_check: 'masa.terbalik',
  mitra_kode: 'mitra.kode_dipakai',
  musyawarah_izin_diakui: 'petugas.belum_diakui',
  musyawarah_nomor: 'masukan.tidak_sah', // the number already belongs to another meeting
  panggilan_hasil: 'masukan.tidak_sah',
  paraf_diakui: 'petugas.belum_diakui',
  paraf_pelaku: 'perkara.orang_sama',
  paraf_wilayah: 'perkara.wilayah_lain',
  pbi_pasangan_satu: 'pbi.sudah_berpasangan',
  pbi_reaktivasi_terbuka: 'pbi.sudah_ada',
  pbi_setuju_diberitahu: 'kabar.sudah_dipakai',
  setuju_diberitahu: 'kabar.sudah_dipakai',
  pbi_terbuka: 'pbi.sudah_ada',
  pencatatan_untuk: 'perkara.usul_ditolak',
  pencatatan_diakui: 'petugas.belum_diakui',
  pendamping_check: 'masa.terbalik',
  penetapan_daerah_satu: 'penetapan.sudah_ada',
  penetapan_satu: 'penetapan.sudah_ada',
  pengesahan_berkas: 'pengesahan.nomor_dipakai',
  pengesahan_dibandingkan: 'pengesahan.belum_dibandingkan',
  pengesahan_dua_orang: 'perkara.orang_sama',
  pengesahan_nomor: 'pengesahan.nomor_dipakai',
  pengesahan_pkey: 'masukan.tidak_sah', // the id already belongs to another batch
  pengesahan_satu: 'pengesahan.sudah_ada',
  penggabungan_satu: 'penggabungan.lain_dulu',
  penugasan_check: 'masa.terbalik',
  usul_daerah_satu: 'daerah.sudah_diusulkan',
  peristiwa_alur: 'perkara.langkah_salah',
  peristiwa_beralasan: 'perkara.alasan_kosong',
  peristiwa_disiapkan: 'perkara.catatan_usang',
  peristiwa_diakui: 'petugas.belum_diakui',
  peristiwa_dua_orang: 'perkara.tanpa_paraf',
  peristiwa_jendela: 'perkara.jendela_tutup',
  peristiwa_paraf: 'perkara.tanpa_paraf',
  peristiwa_pelaku: 'perkara.orang_sama',
  peristiwa_pkey: 'perkara.berubah', // somebody else changed the case first
  peristiwa_rantai: 'perkara.berubah',
  peristiwa_sekali: 'perkara.orang_sama',
  peristiwa_sekali_kirim: 'masukan.tidak_sah', // the id already belongs to another act
  peristiwa_wilayah: 'perkara.wilayah_lain',
  perkara_layanan: 'wilayah.tidak_dilayani',
  perkara_pkey: 'perkara.tidak_ada', // the id belongs to a case that this session can't see
  perpanjangan_satu: 'masukan.tidak_sah', // this letter has already extended this window
  petugas_kunci_akun: 'petugas.akun_dipakai',
  petugas_kunci_nama: 'petugas.nama_dipakai',
  petugas_kunci_pertama: 'petugas.sudah_berkunci',
  petugas_kunci_satu: 'petugas.undangan_salah', // an invitation works once
  persetujuan_bukti: 'persetujuan.bukti_kosong',
  impor_setuju_diakui: 'petugas.belum_diakui',
  impor_sekali: 'petugas.pengganti_salah',
  persetujuan_sehari: 'pendamping.sehari',
  dampingan_perubahan_sehari: 'pendamping.sehari',
  persetujuan_terbuka: 'pendamping.penuh',
  sanggahan_nomor: 'sanggahan.terlalu_banyak',
  setuju_waktu: 'kelayakan.belum_waktunya',
  telaah_diakui: 'petugas.belum_diakui',
  usul_diakui: 'petugas.belum_diakui',
  telaah_dua_orang: 'telaah.orang_sama',
}

/** SQLSTATEs, or their first two characters, that mean the same for every statement. */
const STATES: Readonly<Record<string, ProblemCode>> = {
  '42501': 'sesi.di_luar_wilayah', // rejected by a grant or a policy
  '08': 'gangguan', // connection error
  '40': 'gangguan', // deadlock or serialisation failure: a retry may succeed
  '53': 'gangguan', // out of connections or memory
  '55P03': 'gangguan', // lock timeout
  '57': 'gangguan', // cancelled or shut down
}

/**
 * Maps a database error or a full disk to a Problem, or to null when it is a bug in the program. It never passes the
 * message on, because that quotes what people typed.
 */
export function problemOfDatabase(error: unknown): Problem | null {
  if (isDiskFull(error)) return new Problem('disk_penuh', {}, error)
  if (!(error instanceof pg.DatabaseError)) return null
  const state = error.code ?? ''
  const code = CONSTRAINTS[error.constraint ?? ''] ?? STATES[state] ?? STATES[state.slice(0, 2)]
  return code === undefined ? null : new Problem(code, {}, error)
}

/**
 * Adds the name of the violated constraint to an error. Citus gives the name only in the message, followed by a shard
 * number. For a table on the coordinator the field is set, with that number too.
 */
export function nameConstraint(error: unknown): unknown {
  if (!(error instanceof pg.DatabaseError && error.code?.startsWith('23'))) return error
  const name = error.constraint ?? /constraint "(\w+)"/.exec(error.message)?.[1]
  error.constraint = name?.replace(/_\d{6,}$/, '')
  return error
}
