import { givePin } from '../../channels/citizen/paper/give-pin.ts'
import { recordPanggilan } from '../../channels/pendamping/callback-store.ts'
import { revokeConsent } from '../../channels/pendamping/revoke-persetujuan.ts'
import { answerLuar } from '../../channels/office/luar/answer-luar.ts'
import { handKabar } from '../../channels/office/kabar/hand-kabar.ts'
import { handOverImpor } from '../../intake/impor/hand-over-impor.ts'
import { approveImpor } from '../../intake/impor/register/approve-impor.ts'
import { takeBackImpor } from '../../intake/impor/take-back-impor.ts'
import { startUsulan } from '../../intake/usulan/start-usulan.ts'
import { checkBukaan } from '../../channels/office/bukaan/check-bukaan.ts'
import { extendBukaan } from '../../channels/office/bukaan/extend-bukaan.ts'
import { handOverWork } from '../../channels/office/kantor/hand-over.ts'
import { askKuota, askPerpanjangan, refusePermintaan } from '../../channels/office/kantor/permintaan-acts.ts'
import { discardKerja, retryKerja } from '../../channels/office/kantor/kerja-acts.ts'
import { recordKantor, recordKantorDesa } from '../../channels/office/kantor/record-kantor.ts'
import { testSambungan } from '../../channels/office/kantor/sambungan-acts.ts'
import { confirmPetugas } from '../../channels/office/pengakuan/confirm-petugas.ts'
import { invitePenelaah } from '../../channels/office/stuck/invite-penelaah.ts'
import { appointAdmin } from '../../channels/office/petugas/appoint-admin.ts'
import { invitePetugasBulk } from '../../channels/office/petugas/invite-petugas-bulk.ts'
import {
  appointPetugas,
  createToken,
  endPenugasan,
  invitePetugas,
  recoverPetugas,
  renewUndangan,
  revokeToken,
} from '../../channels/office/petugas/petugas-acts.ts'
import { judgePasangan } from '../../records/ganda/judge-pasangan.ts'
import { tellLintas } from '../../records/ganda/lintas-tasks.ts'
import { unmergeIndividu } from '../../records/ganda/merge-individu.ts'
import { assignFamilies } from '../../records/individu/assign-families.ts'
import { joinKeluarga, leaveKeluarga, moveIndividu } from '../../records/individu/change-keluarga.ts'
import { recordMedan } from '../../records/individu/medan.ts'
import { mendIndividu } from '../../records/individu/mend-individu.ts'
import { recordPerceraian, recordPerkawinan, reportKelahiran } from '../../records/individu/family-events.ts'
import {
  recordDisabilitas,
  recordKehamilan,
  recordKepergian,
  recordKepulangan,
  recordSekolah,
} from '../../records/individu/life-events.ts'
import { createSuratTerdaftar } from '../../records/individu/surat-terdaftar.ts'
import { shareHunian } from '../../records/individu/share-hunian.ts'
import { undoPeristiwa } from '../../records/individu/undo-peristiwa.ts'
import { answerPindah, askPindah, sendPindah, withdrawPindah } from '../../records/individu/move-regency.ts'
import { recordPindahKeluar, recordPindahMasuk } from '../../records/individu/record-pindah.ts'
import { correctIndividu } from '../../records/individu/correct-individu.ts'
import { recordKepesertaan } from '../../records/individu/record-kepesertaan.ts'
import { openDarurat } from '../../records/individu/open-darurat.ts'
import { proposePerson } from '../../records/individu/propose-person.ts'
import { sealIndividu, unsealIndividu } from '../../records/individu/seal-individu.ts'
import { tellKematian } from '../../records/padan/settle-kematian.ts'
import { takeDaftarPadan } from '../../records/padan/daftar-padan.ts'
import { recordBerkasPadan } from '../../records/padan/record-berkas-padan.ts'
import { recordBerkasBpjs } from '../../benefits/pbi/record-jawaban.ts'
import { recordPerawatan } from '../../benefits/pbi/record-perawatan.ts'
import { deliverBerkasBpjs } from '../../benefits/pbi/deliver-bpjs.ts'
import { recordDaftarBpjs } from '../../benefits/pbi/record-daftar-bpjs.ts'
import { recordPeserta } from '../../benefits/pbi/record-peserta.ts'
import { decideDaftar } from '../../channels/open/daftar/decide-daftar.ts'
import { extendWindow, recordWindowDecree } from '../../benefits/pengesahan/extend-window.ts'
import { recordMitra, renewKunciMitra, stopMitra } from '../../benefits/mitra/record-mitra.ts'
import { openBenih, promiseBenih } from '../../benefits/penetapan/benih.ts'
import { correctMonth } from '../../benefits/penetapan/correct-month.ts'
import { decideDaerah, recordDaerah } from '../../benefits/penetapan/decide-daerah.ts'
import { previewDaerah, proposeDaerah, repeatDaerah } from '../../benefits/penetapan/propose-daerah.ts'
import { publishDaerah, recordAngkaDaerah } from '../../benefits/program/publish-daerah.ts'
import { determineMonth } from '../../benefits/penetapan/determine-month.ts'
import { previewMonth } from '../../benefits/penetapan/preview-month.ts'
import { refuseUsulOf } from '../../core/perkara/refuse-usul.ts'
import { repeatList } from '../../benefits/penetapan/repeat-list.ts'
import { recordDesil } from '../../benefits/penetapan/record-desil.ts'
import { recordPembayaran } from '../../benefits/pembayaran/record-pembayaran.ts'
import { takePenerima } from '../../benefits/pembayaran/take-penerima.ts'
import { traceDaftar } from '../../benefits/pembayaran/trace-daftar.ts'
import { openRancangan } from '../../benefits/program/open-rancangan.ts'
import { publishProgram } from '../../benefits/program/publish-program.ts'
import { recordKuota, recordKuotaDecree } from '../../benefits/penetapan/record-kuota.ts'
import { checkJawaban, typeJawaban } from '../../benefits/jawaban/check-jawaban.ts'
import { recordJawaban, takeBackJawaban } from '../../benefits/jawaban/record-jawaban.ts'
import { closeTugasJawaban } from '../../benefits/jawaban/tasks.ts'
import { addPeople } from '../../intake/kejadian/add-people.ts'
import { recordKunjungan } from '../../benefits/kelayakan/record-kunjungan.ts'
import {
  createKelompok,
  enterKelompok,
  leaveKelompok,
  listAnggota,
  proposeAnggota,
} from '../../records/kelompok/acts.ts'
import { recordPenduduk } from '../../channels/open/angka/record-penduduk.ts'
import type { AnyAct } from '../../core/perkara/act.ts'
import { dissolveBatch } from '../../benefits/pengesahan/dissolve-batch.ts'
import { freezeBatch } from '../../benefits/pengesahan/freeze-batch.ts'
import { printSurat } from '../../benefits/pengesahan/print-surat.ts'
import { assignPenyerahan } from '../../benefits/penyerahan/assign-penyerahan.ts'
import { preparePenyerahan } from '../../benefits/penyerahan/prepare-penyerahan.ts'
import { recordIzin } from '../../benefits/penyerahan/record-izin.ts'
import { recordPenyerahan } from '../../benefits/penyerahan/record-penyerahan.ts'
import { mapTemplat, uploadTemplat } from '../../benefits/penyerahan/templat.ts'
import { endPenandatangan, recordPenandatangan } from '../../benefits/pengesahan/record-penandatangan.ts'
import { recordPengesahan } from '../../benefits/pengesahan/record-pengesahan.ts'
import { allowMusyawarah, recordIzinMusyawarah } from '../../benefits/verifikasi/allow-musyawarah.ts'
import { recordBeritaAcara } from '../../benefits/verifikasi/record-berita-acara.ts'
import { assignVisits } from '../../benefits/verifikasi/assign-visits.ts'
import { recordMusyawarah } from '../../benefits/verifikasi/record-musyawarah.ts'
import { startPerubahan } from '../../records/perubahan/submit-perubahan.ts'
import { KINDS } from './kinds.ts'

/** Acts on a regency's batch, its letter, and its signatories. */
const PENGESAHAN: readonly AnyAct[] = [
  ...[freezeBatch, dissolveBatch, printSurat, recordPengesahan],
  ...[recordPenandatangan, endPenandatangan],
]

/** What goes by hand to a ministry that is not on the installation. */
const PENYERAHAN: readonly AnyAct[] = [
  recordIzin,
  preparePenyerahan,
  recordPenyerahan,
  assignPenyerahan,
  uploadTemplat,
  mapTemplat,
]

/** Acts on a client's consent to a companion, and on the call-back that checks it. */
const PENDAMPING: readonly AnyAct[] = [revokeConsent, recordPanggilan]

/** Acts at the counter of the village office. */
const COUNTER: readonly AnyAct[] = [
  ...[startUsulan, addPeople, givePin, handKabar, recordKantorDesa],
  ...[approveImpor, takeBackImpor, handOverImpor],
]

/** Acts on officers, and on what they opened. */
const PETUGAS: readonly AnyAct[] = [
  ...[extendBukaan, checkBukaan],
  appointAdmin,
  confirmPetugas,
  invitePenelaah,
  ...[invitePetugas, invitePetugasBulk, renewUndangan, recoverPetugas],
  ...[appointPetugas, endPenugasan, createToken, revokeToken, handOverWork],
]

/** A regency's office: its contact data, and what it asks of the ministry. */
const KANTOR: readonly AnyAct[] = [
  ...[recordKantor, askKuota, askPerpanjangan, refusePermintaan],
  ...[retryKerja, discardKerja, recordPenduduk, testSambungan],
]

/** How a regency decides its own programmes. */
const DAERAH: readonly AnyAct[] = [
  proposeDaerah,
  previewDaerah,
  decideDaerah,
  recordDaerah,
  repeatDaerah,
  publishDaerah,
  recordAngkaDaerah,
]

/** The inputs of a month's decision, the decision itself, and who may read its lists. */
const PENETAPAN: readonly AnyAct[] = [
  recordDesil,
  recordKuota,
  recordKuotaDecree,
  openRancangan,
  publishProgram,
  promiseBenih,
  openBenih,
  previewMonth,
  repeatList,
  determineMonth,
  correctMonth,
  decideDaftar,
]

/** What goes to programmes and comes back from them: lists of recipients, news about payments. */
const PEMBAYARAN: readonly AnyAct[] = [recordPembayaran, takePenerima, traceDaftar]

/** The answer of a ministry that is not on the installation. */
const JAWABAN: readonly AnyAct[] = [
  checkJawaban,
  typeJawaban,
  recordJawaban,
  takeBackJawaban,
  closeTugasJawaban,
]

/** Acts on other systems that may ask the register. */
const MITRA: readonly AnyAct[] = [recordMitra, renewKunciMitra, stopMitra]

/** Acts on people who are in the register already. */
const INDIVIDU: readonly AnyAct[] = [
  ...[proposePerson, startPerubahan, correctIndividu, recordKepesertaan],
  ...[joinKeluarga, leaveKeluarga, moveIndividu, shareHunian],
  mendIndividu,
  ...[reportKelahiran, recordPerkawinan, recordPerceraian],
  ...[recordKepergian, recordKepulangan, recordSekolah, recordKehamilan, recordDisabilitas, undoPeristiwa],
  createSuratTerdaftar,
  ...[sendPindah, askPindah, answerPindah, withdrawPindah],
  recordPindahKeluar,
  recordPindahMasuk,
  ...[assignFamilies, recordKunjungan, recordMedan],
  ...[tellKematian, sealIndividu, unsealIndividu, openDarurat],
]

/** Acts on the people whom the state insures. */
const PESERTA: readonly AnyAct[] = [
  recordPerawatan,
  recordBerkasBpjs,
  deliverBerkasBpjs,
  recordDaftarBpjs,
  recordPeserta,
]

/** Acts on people who live together without a family card. */
const KELOMPOK: readonly AnyAct[] = [
  createKelompok,
  enterKelompok,
  listAnggota,
  proposeAnggota,
  leaveKelompok,
]

/** Acts that are not about a case. */
const ALONE: readonly AnyAct[] = [
  ...INDIVIDU,
  ...KELOMPOK,
  takeDaftarPadan,
  recordBerkasPadan,
  judgePasangan,
  unmergeIndividu,
  tellLintas,
  extendWindow,
  recordWindowDecree,
  recordMusyawarah,
  allowMusyawarah,
  recordIzinMusyawarah,
  assignVisits,
  recordBeritaAcara,
  ...PENGESAHAN,
  ...PENYERAHAN,
  ...PESERTA,
  ...PENDAMPING,
  answerLuar,
  ...COUNTER,
  ...DAERAH,
  ...PENETAPAN,
  ...JAWABAN,
  ...PEMBAYARAN,
  ...PETUGAS,
  ...MITRA,
  ...KANTOR,
]

/** Every act. Pages, API, OpenAPI and documentation are derived from this list. */
export const ACTS: readonly AnyAct[] = [...KINDS.flatMap(({ acts }) => acts), ...ALONE, refuseUsulOf(ALONE)]
