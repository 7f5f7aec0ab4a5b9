import { givePin } from '../citizen/paper/give-pin.ts'
import { recordPanggilan } from '../pendamping/callback-store.ts'
import { revokeConsent } from '../pendamping/revoke-persetujuan.ts'
import { answerLuar } from '../office/luar/answer-luar.ts'
import { handKabar } from '../office/kabar/hand-kabar.ts'
import { handOverImpor } from '../impor/hand-over-impor.ts'
import { approveImpor } from '../impor/register/approve-impor.ts'
import { takeBackImpor } from '../impor/take-back-impor.ts'
import { startUsulan } from '../usulan/start-usulan.ts'
import { checkBukaan } from '../office/bukaan/check-bukaan.ts'
import { extendBukaan } from '../office/bukaan/extend-bukaan.ts'
import { handOverWork } from '../office/kantor/hand-over.ts'
import { askKuota, askPerpanjangan, refusePermintaan } from '../office/kantor/permintaan-acts.ts'
import { discardKerja, retryKerja } from '../office/kantor/kerja-acts.ts'
import { recordKantor, recordKantorDesa } from '../office/kantor/record-kantor.ts'
import { testSambungan } from '../office/kantor/sambungan-acts.ts'
import { confirmPetugas } from '../office/pengakuan/confirm-petugas.ts'
import { invitePenelaah } from '../office/stuck/invite-penelaah.ts'
import { appointAdmin } from '../office/appoint-admin.ts'
import { invitePetugasBulk } from '../office/invite-petugas-bulk.ts'
import {
  appointPetugas,
  createToken,
  endPenugasan,
  invitePetugas,
  recoverPetugas,
  renewUndangan,
  revokeToken,
} from '../office/petugas-acts.ts'
import { judgePasangan } from '../ganda/judge-pasangan.ts'
import { tellLintas } from '../ganda/lintas-tasks.ts'
import { unmergeIndividu } from '../ganda/merge-individu.ts'
import { assignFamilies } from '../individu/assign-families.ts'
import { joinKeluarga, leaveKeluarga, moveIndividu } from '../individu/change-keluarga.ts'
import { recordMedan } from '../individu/medan.ts'
import { mendIndividu } from '../individu/mend-individu.ts'
import { recordPerceraian, recordPerkawinan, reportKelahiran } from '../individu/family-events.ts'
import {
  recordDisabilitas,
  recordKehamilan,
  recordKepergian,
  recordKepulangan,
  recordSekolah,
} from '../individu/life-events.ts'
import { createSuratTerdaftar } from '../individu/surat-terdaftar.ts'
import { shareHunian } from '../individu/share-hunian.ts'
import { undoPeristiwa } from '../individu/undo-peristiwa.ts'
import { answerPindah, askPindah, sendPindah, withdrawPindah } from '../individu/move-regency.ts'
import { recordPindahKeluar, recordPindahMasuk } from '../individu/record-pindah.ts'
import { correctIndividu } from '../individu/correct-individu.ts'
import { recordKepesertaan } from '../individu/record-kepesertaan.ts'
import { openDarurat } from '../individu/open-darurat.ts'
import { proposePerson } from '../individu/propose-person.ts'
import { sealIndividu, unsealIndividu } from '../individu/seal-individu.ts'
import { tellKematian } from '../padan/settle-kematian.ts'
import { takeDaftarPadan } from '../padan/daftar-padan.ts'
import { recordBerkasPadan } from '../padan/record-berkas-padan.ts'
import { recordBerkasBpjs } from '../pbi/record-jawaban.ts'
import { recordPerawatan } from '../pbi/record-perawatan.ts'
import { deliverBerkasBpjs } from '../pbi/deliver-bpjs.ts'
import { recordDaftarBpjs } from '../pbi/record-daftar-bpjs.ts'
import { recordPeserta } from '../pbi/record-peserta.ts'
import { decideDaftar } from '../open/daftar/decide-daftar.ts'
import { extendWindow, recordWindowDecree } from '../pengesahan/extend-window.ts'
import { recordMitra, renewKunciMitra, stopMitra } from '../mitra/record-mitra.ts'
import { openBenih, promiseBenih } from '../penetapan/benih.ts'
import { correctMonth } from '../penetapan/correct-month.ts'
import { decideDaerah, recordDaerah } from '../penetapan/decide-daerah.ts'
import { previewDaerah, proposeDaerah, repeatDaerah } from '../penetapan/propose-daerah.ts'
import { publishDaerah, recordAngkaDaerah } from '../program/publish-daerah.ts'
import { determineMonth } from '../penetapan/determine-month.ts'
import { previewMonth } from '../penetapan/preview-month.ts'
import { refuseUsulOf } from '../perkara/refuse-usul.ts'
import { repeatList } from '../penetapan/repeat-list.ts'
import { recordDesil } from '../penetapan/record-desil.ts'
import { recordPembayaran } from '../pembayaran/record-pembayaran.ts'
import { takePenerima } from '../pembayaran/take-penerima.ts'
import { traceDaftar } from '../pembayaran/trace-daftar.ts'
import { openRancangan } from '../program/open-rancangan.ts'
import { publishProgram } from '../program/publish-program.ts'
import { recordKuota, recordKuotaDecree } from '../penetapan/record-kuota.ts'
import { checkJawaban, typeJawaban } from '../jawaban/check-jawaban.ts'
import { recordJawaban, takeBackJawaban } from '../jawaban/record-jawaban.ts'
import { closeTugasJawaban } from '../jawaban/tasks.ts'
import { addPeople } from '../kejadian/add-people.ts'
import { recordKunjungan } from '../kelayakan/record-kunjungan.ts'
import {
  createKelompok,
  enterKelompok,
  leaveKelompok,
  listAnggota,
  proposeAnggota,
} from '../kelompok/acts.ts'
import { recordPenduduk } from '../open/angka/record-penduduk.ts'
import type { AnyAct } from '../perkara/act.ts'
import { dissolveBatch } from '../pengesahan/dissolve-batch.ts'
import { freezeBatch } from '../pengesahan/freeze-batch.ts'
import { printSurat } from '../pengesahan/print-surat.ts'
import { assignPenyerahan } from '../penyerahan/assign-penyerahan.ts'
import { preparePenyerahan } from '../penyerahan/prepare-penyerahan.ts'
import { recordIzin } from '../penyerahan/record-izin.ts'
import { recordPenyerahan } from '../penyerahan/record-penyerahan.ts'
import { mapTemplat, uploadTemplat } from '../penyerahan/templat.ts'
import { endPenandatangan, recordPenandatangan } from '../pengesahan/record-penandatangan.ts'
import { recordPengesahan } from '../pengesahan/record-pengesahan.ts'
import { allowMusyawarah, recordIzinMusyawarah } from '../verifikasi/allow-musyawarah.ts'
import { recordBeritaAcara } from '../verifikasi/record-berita-acara.ts'
import { assignVisits } from '../verifikasi/assign-visits.ts'
import { recordMusyawarah } from '../verifikasi/record-musyawarah.ts'
import { startPerubahan } from '../perubahan/submit-perubahan.ts'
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
