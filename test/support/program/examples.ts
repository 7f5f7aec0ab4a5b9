import type { MadeFamily } from './families.ts'

const WITH_HOME = { tanpa_tempat_tinggal: false }

/** Made-up families, with answers written from the text of the rules, one step either side of each limit. */
// biome-ignore format: one family, one line
export const FAMILIES: readonly MadeFamily[] = [
  { nama: 'ibu hamil dan dua anak SD', desil: 2, anggota: [{ umur: 31, hamil: true }, { umur: 9, sekolah: 'sd' }, { umur: 7, sekolah: 'sd' }], harap: { PKH: 'ya 4800000', BPNT: 'ya 200000', 'PIP/2': 'ya 450000', 'PIP/1': 'tidak umur_di_luar_sasaran' } },
  { nama: 'enam komponen, empat dihitung', desil: 1, anggota: [{ umur: 34, hamil: true }, { umur: 3 }, { umur: 5 }, { umur: 10, sekolah: 'sd' }, { umur: 14, sekolah: 'smp' }, { umur: 74 }], harap: { PKH: 'ya 11400000' } },
  { nama: 'tiga anak kecil, dua dihitung', desil: 3, anggota: [{ umur: 28 }, { umur: 1 }, { umur: 2 }, { umur: 4 }], harap: { PKH: 'ya 6000000' } },
  { nama: 'anak 6 dan 7 tahun, batas usia dini', desil: 3, anggota: [{ umur: 28 }, { umur: 6, pekerjaan: 2 }, { umur: 7, pekerjaan: 2 }], harap: { PKH: 'ya 3000000' } },
  { nama: 'dua lansia, satu disabilitas berat', desil: 2, anggota: [{ umur: 75, disabilitas: 'berat' }, { umur: 72 }], harap: { PKH: 'ya 4800000' } },
  { nama: 'dua disabilitas berat, satu dihitung sebagai lansia', desil: 2, anggota: [{ umur: 75, disabilitas: 'berat' }, { umur: 40, disabilitas: 'berat' }], harap: { PKH: 'ya 4800000' } },
  { nama: 'tanpa desil', desil: null, anggota: [{ umur: 40 }, { umur: 4 }], harap: { PKH: 'belum menunggu_desil', BPNT: 'belum menunggu_desil', 'PBI/1': 'belum menunggu_desil', BLT_DESA: 'belum menunggu_desil' } },
  { nama: 'tanpa desil, tanpa komponen', desil: null, anggota: [{ umur: 40 }], harap: { PKH: 'tidak tanpa_komponen', BPNT: 'belum menunggu_desil' } },
  { nama: 'desil empat, batas', desil: 4, anggota: [{ umur: 50 }, { umur: 3 }], harap: { PKH: 'ya 3000000', BPNT: 'ya 200000' } },
  { nama: 'desil lima', desil: 5, hunian: WITH_HOME, anggota: [{ umur: 50 }, { umur: 3 }], harap: { PKH: 'tidak desil_di_luar_sasaran', BPNT: 'tidak desil_di_luar_sasaran', 'PBI/1': 'ya 42000' } },
  { nama: 'desil enam', desil: 6, hunian: WITH_HOME, anggota: [{ umur: 50 }], harap: { 'PBI/1': 'tidak desil_di_luar_sasaran' } },
  { nama: 'desil enam sampai sepuluh', desil: 6, desil_sampai: 10, hunian: WITH_HOME, anggota: [{ umur: 50 }], harap: { 'PBI/1': 'tidak desil_di_luar_sasaran', BPNT: 'tidak desil_di_luar_sasaran' } },
  { nama: 'desil satu sampai lima, batas di dalamnya', desil: 1, desil_sampai: 5, anggota: [{ umur: 50 }], harap: { 'PBI/1': 'ya 42000', BPNT: 'belum menunggu_desil' } },
  { nama: 'desil delapan, rumah belum dilihat', desil: 8, anggota: [{ umur: 50 }], harap: { 'PBI/1': 'belum menunggu_hunian', BPNT: 'tidak desil_di_luar_sasaran' } },
  { nama: 'desil delapan, rumah sudah dilihat', desil: 8, hunian: { ...WITH_HOME, kepala_tidak_bekerja: false }, anggota: [{ umur: 50 }], harap: { 'PBI/1': 'tidak desil_di_luar_sasaran', BLT_DESA: 'tidak tidak_masuk_kriteria' } },
  { nama: 'tanpa tempat tinggal, tanpa desil, tanpa NIK', desil: null, hunian: { tanpa_tempat_tinggal: true }, anggota: [{ umur: 45, nik: 'tanpa' }], harap: { 'PBI/1': 'ya 42000', BPNT: 'belum menunggu_desil' } },
  { nama: 'tanpa NIK', desil: 1, anggota: [{ umur: 71, nik: 'tanpa' }], harap: { PKH: 'belum menunggu_nik', BPNT: 'belum menunggu_nik', 'DTKS/1': 'ya' } },
  { nama: 'NIK nonaktif, istri punya NIK', desil: 1, anggota: [{ umur: 60, nik: 'nik_nonaktif' }, { umur: 58 }], harap: { BPNT: 'ya 200000' } },
  { nama: 'kehilangan pekerjaan, tanpa desil', desil: null, hunian: { kepala_tidak_bekerja: true }, anggota: [{ umur: 38 }, { umur: 36 }], harap: { BLT_DESA: 'ya 300000' } },
  { nama: 'lansia tunggal di desil tujuh', desil: 7, hunian: { kepala_tidak_bekerja: false }, anggota: [{ umur: 66 }], harap: { BLT_DESA: 'ya 300000', PKH: 'tidak desil_di_luar_sasaran' } },
  { nama: 'sudah menerima PKH', desil: 1, ikut: 'PKH', anggota: [{ umur: 33, hamil: true }], harap: { BLT_DESA: 'tidak sudah_menerima', PKH: 'ya 3000000' } },
  { nama: 'desa lain', desil: 1, desa: '3201011002', anggota: [{ umur: 33 }], harap: { BLT_DESA: 'tidak di_luar_wilayah', BPNT: 'ya 200000' } },
  { nama: 'menolak Sembako', desil: 1, menolak: 'BPNT', anggota: [{ umur: 52 }], harap: { BPNT: 'tidak dikecualikan', 'DTKS/1': 'ya' } },
  { nama: 'bayi di keluarga peserta PBI', desil: 9, ikut: 'PBI', hunian: WITH_HOME, anggota: [{ umur: 27 }, { umur: 0, belumTerdaftar: true, nik: 'tanpa' }], harap: { 'PBI/2': 'ya 42000', 'PBI/1': 'tidak desil_di_luar_sasaran', 'DTKS/2': 'tidak belum_diusulkan' } },
  { nama: 'PNS di keluarga: ditanyakan, tidak dihentikan', desil: 3, anggota: [{ umur: 45, pekerjaan: 5 }, { umur: 5 }], harap: { PKH: 'ya 3000000 ?' } },
  { nama: 'seorang anggota meninggal', desil: 2, anggota: [{ umur: 80, mati: true }, { umur: 45 }], harap: { 'DTKS/1': 'tidak meninggal', 'DTKS/2': 'ya', PKH: 'tidak tanpa_komponen' } },
  { nama: 'satu orang dengan dua catatan', desil: 2, anggota: [{ umur: 5 }, { umur: 5, ganda: true }], harap: { 'DTKS/1': 'ya', PKH: 'ya 3000000' } },
  { nama: 'minta keluar dari daftar', desil: 2, anggota: [{ umur: 30, kasus: 'keluar' }], harap: { 'DTKS/1': 'tidak menolak', BPNT: 'tidak belum_terdaftar' } },
  { nama: 'usulan baru lolos', desil: 2, anggota: [{ umur: 30, belumTerdaftar: true, kasus: 'lolos' }, { umur: 29, belumTerdaftar: true }], harap: { 'DTKS/1': 'ya', 'DTKS/2': 'tidak belum_diusulkan', BPNT: 'ya 200000' } },
  { nama: 'tanggal lahir tidak diketahui', desil: 1, anggota: [{ umur: null }], harap: { PKH: 'belum menunggu_tanggal_lahir', 'PIP/1': 'belum menunggu_tanggal_lahir', BPNT: 'ya 200000' } },
  { nama: 'sekolah tidak diketahui', desil: 1, anggota: [{ umur: 41 }, { umur: 12, pekerjaan: null }], harap: { PKH: 'belum menunggu_sekolah', 'PIP/2': 'belum menunggu_sekolah' } },
  { nama: 'berat atau tidaknya disabilitas belum diketahui', desil: 1, anggota: [{ umur: 41, disabilitas: 'ada' }, { umur: 3 }], harap: { PKH: 'ya 3000000 sampai 5400000' } },
  { nama: 'siswa SMP menurut kartu keluarga', desil: 6, ikut: 'PKH', anggota: [{ umur: 40 }, { umur: 13, pekerjaan: 3, pendidikan: 3 }], harap: { 'PIP/2': 'ya 375000 sampai 750000' } },
  { nama: 'siswa di kelas terakhir SMP', desil: 4, anggota: [{ umur: 40 }, { umur: 15, sekolah: 'smp_akhir' }], harap: { 'PIP/2': 'ya 375000', PKH: 'ya 1500000' } },
  { nama: 'umur 69 dan 70, batas lansia', desil: 4, anggota: [{ umur: 69 }, { umur: 70 }], harap: { PKH: 'ya 2400000' } },
  // born in the year in which somebody turns 70: 69 or 70 on the first of the month
  { nama: 'hanya tahun lahirnya yang diketahui', desil: 4, anggota: [{ umur: 70, tahunnya: true }], harap: { PKH: 'belum menunggu_tanggal_lahir' } },
  { nama: 'hanya tahun lahirnya, tetapi pasti lansia', desil: 4, anggota: [{ umur: 71, tahunnya: true }], harap: { PKH: 'ya 2400000' } },
]
