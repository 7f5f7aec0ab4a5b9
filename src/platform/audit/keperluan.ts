/**
 * The purpose for which an officer opened a person's data. It is stored in the audit entry of each access (`*.open`,
 * `*.open_foto`, `*.find`). The person reads it in their own language: `kasus.dibuka.sebab.<code>` in src/platform/lib/words.
 * A new code does not compile until it has its words in all four languages.
 */
export type Keperluan =
  // work on one of the person's cases
  | 'usulan'
  | 'foto'
  | 'berkas'
  | 'keluarga'
  | 'daftar_usulan'
  | 'kunjungan'
  | 'musyawarah'
  | 'panggilan'
  | 'surat'
  | 'perbaikan'
  | 'perubahan'
  | 'keberatan'
  | 'pbi'
  | 'pelayanan'
  // a list that the regent signs
  | 'pengesahan'
  // the list of people whose page an officer has just opened
  | 'terakhir'
  // the data protection officer looks up who opened them
  | 'pengawasan'
  // a file of a village's people for another program
  | 'ekspor'
  // a list by name and address as a file, by what the officer took it for
  | 'berkas_musyawarah'
  | 'berkas_kunjungan'
  | 'berkas_bantuan'
  | 'berkas_laporan'
  // somebody else's list was checked: the answer on a page, or as a file
  | 'cocok'
  | 'cocok_berkas'
  // a list for the civil registry office to check
  | 'pemadanan'
  // the files for a ministry that is not on this installation
  | 'penyerahan'
  // a list of recipients for their programme
  | 'penyaluran'
  // the same, in a file that is not for payment
  | 'lihat_daftar'
  // to find out which records are the same person
  | 'formulir'
  | 'ganda'
  | 'lintas'
  | 'survei'
  | 'cari'
  // sealed people, by two officers
  | 'darurat'
  // another system asked, with the ministry's permission (src/benefits/mitra)
  | 'mitra'
  // the person's own page: the officer chooses the purpose
  | KeperluanOrang

/** The purposes that an officer can choose from before a person's page opens. */
export const KEPERLUAN_ORANG = ['dilayani', 'dikunjungi', 'diperiksa', 'diperbaiki'] as const
export type KeperluanOrang = (typeof KEPERLUAN_ORANG)[number]
