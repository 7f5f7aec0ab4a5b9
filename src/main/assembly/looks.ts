import { lookKantor, lookPermintaan } from '../../channels/office/kantor/look-kantor.ts'
import { chooseKerja, lookKerja } from '../../channels/office/kantor/look-kerja.ts'
import { chooseAdmin, lookAdmin } from '../../channels/office/petugas/appoint-admin.ts'
import { lookSambungan } from '../../channels/office/kantor/sambungan-acts.ts'
import {
  choosePenugasan,
  choosePeran,
  choosePetugas,
  chooseProgramDipegang,
  lookPetugas,
} from '../../channels/office/petugas/look-petugas.ts'
import { chooseKodeProgram } from '../../benefits/program/publish-program.ts'
import { chooseCode, chooseHubungan } from '../../records/individu/choose-codes.ts'
import { chooseVisit } from '../../records/individu/look-due.ts'
import { choosePeristiwa } from '../../records/individu/look-peristiwa.ts'
import { chooseProgram } from '../../records/individu/look-kepesertaan.ts'
import { chooseFamily } from '../../records/individu/split-keluarga.ts'
import { lookIndividu } from '../../records/individu/look-pindah.ts'
import {
  chooseKolomMitra,
  chooseMitra,
  chooseProgramMitra,
  lookMitra,
} from '../../benefits/mitra/look-mitra.ts'
import { lookPenduduk } from '../../channels/open/angka/record-penduduk.ts'
import { lookBerkasPadan } from '../../records/padan/look-berkas-padan.ts'
import { lookDaftar } from '../../channels/open/daftar/look-daftar.ts'
import { chooseList } from '../../benefits/penetapan/correct-month.ts'
import { chooseDaerah, lookDaerah } from '../../benefits/penetapan/look-daerah.ts'
import { lookBenih, lookKuota, lookPenetapan } from '../../benefits/penetapan/look-penetapan.ts'
import {
  choosePenandatangan,
  choosePengesahan,
  lookPenandatangan,
  lookPengesahan,
} from '../../benefits/pengesahan/look-pengesahan.ts'
import { lookPembayaran } from '../../benefits/pembayaran/look-pembayaran.ts'
import { lookPenerima } from '../../benefits/pembayaran/look-penerima.ts'
import { choosePengganti, lookPeserta } from '../../benefits/pbi/look-peserta.ts'
import { lookPerpanjangan } from '../../benefits/pengesahan/look-perpanjangan.ts'
import { chooseBerkasBpjs } from '../../benefits/pbi/deliver-bpjs.ts'
import { choosePenyerah } from '../../benefits/penyerahan/assign-penyerahan.ts'
import { lookIzin } from '../../benefits/penyerahan/look-izin.ts'
import { choosePenyerahan, lookPenyerahan } from '../../benefits/penyerahan/look-penyerahan.ts'
import { chooseJawaban, chooseProgramJawaban, lookJawaban } from '../../benefits/jawaban/look-jawaban.ts'
import { chooseKejadian, lookPendataan } from '../../intake/kejadian/look-kejadian.ts'
import { chooseKelompok, lookKelompok } from '../../records/kelompok/look-kelompok.ts'
import { chooseImpor } from '../../intake/impor/choose-impor.ts'
import { chooseBukaan, lookBukaan } from '../../channels/office/bukaan/look-bukaan.ts'
import { chooseUnconfirmed, lookPengakuan } from '../../channels/office/pengakuan/look-pengakuan.ts'
import { chooseKabar, lookKabar } from '../../channels/office/kabar/look-kabar.ts'
import { chooseLuar, lookLuar } from '../../channels/office/luar/look-luar.ts'
import type { FindChoices, LookNoun } from '../../core/perkara/look.ts'
import {
  choosePengunjung,
  chooseVisitVillages,
  lookKunjungan,
} from '../../benefits/verifikasi/look-kunjungan.ts'
import { chooseMusyawarah, lookMusyawarah } from '../../benefits/verifikasi/look-musyawarah.ts'

/** The content of the page for each noun that is not a case. */
export const NOUN_LOOKS: Readonly<Record<string, LookNoun>> = {
  individu: lookIndividu,
  pendataan: lookPendataan,
  pemadanan: lookBerkasPadan,
  kelompok: lookKelompok,
  admin: lookAdmin,
  petugas: lookPetugas,
  pengakuan: lookPengakuan,
  musyawarah: lookMusyawarah,
  kabar: lookKabar,
  luar: lookLuar,
  kunjungan: lookKunjungan,
  pengesahan: lookPengesahan,
  penyerahan: lookPenyerahan,
  izin: lookIzin,
  penandatangan: lookPenandatangan,
  perpanjangan: lookPerpanjangan,
  peserta: lookPeserta,
  bukaan: lookBukaan,
  kuota: lookKuota,
  benih: lookBenih,
  daerah: lookDaerah,
  penetapan: lookPenetapan,
  jawaban: lookJawaban,
  pembayaran: lookPembayaran,
  penerima: lookPenerima,
  mitra: lookMitra,
  daftar: lookDaftar,
  kantor: lookKantor,
  permintaan: lookPermintaan,
  kerja: lookKerja,
  jumlah_penduduk: lookPenduduk,
  sambungan: lookSambungan,
}

/** The options of a field, by its name. A field without options here or in the case is typed. */
export const CHOICES: Readonly<Record<string, FindChoices>> = {
  impor_id: chooseImpor,
  kerja_id: chooseKerja,
  kejadian_id: chooseKejadian,
  kelompok_id: chooseKelompok,
  kunjungan_id: chooseVisit,
  peristiwa_penting_id: choosePeristiwa,
  musyawarah_id: chooseMusyawarah,
  kabar_id: chooseKabar,
  kasus_luar_id: chooseLuar,
  pengunjung_id: choosePengunjung,
  desa_kunjungan: chooseVisitVillages,
  pengesahan_id: choosePengesahan,
  penyerahan_id: choosePenyerahan,
  penyerah_id: choosePenyerah,
  berkas_bpjs_id: chooseBerkasBpjs,
  penandatangan_id: choosePenandatangan,
  pengganti_id: choosePengganti,
  petugas_id: choosePetugas,
  admin_id: chooseAdmin,
  penerus_id: choosePetugas,
  akun_diakui: chooseUnconfirmed,
  peran: choosePeran,
  hubungan_keluarga: chooseHubungan,
  anggota_ikut: chooseFamily,
  status_kawin: chooseCode('status_kawin'),
  pendidikan: chooseCode('pendidikan'),
  pekerjaan: chooseCode('pekerjaan'),
  kode_program: chooseKodeProgram,
  usul_daerah_id: chooseDaerah,
  program_dipegang: chooseProgramDipegang,
  jawaban_id: chooseJawaban,
  program_jawaban: chooseProgramJawaban,
  program_bantuan: chooseProgram,
  mitra_id: chooseMitra,
  program_mitra: chooseProgramMitra,
  kolom_mitra: chooseKolomMitra,
  penugasan_id: choosePenugasan,
  bukaan_id: chooseBukaan,
  kabkota_daftar: chooseList,
}
