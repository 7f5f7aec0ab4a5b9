import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import { cancelRujukan, closeRujukan, returnRujukan, sendRujukan } from '../../intake/rujukan/acts.ts'
import { lookRujukan } from '../../intake/rujukan/look-rujukan.ts'
import { openRujukan } from '../../intake/rujukan/open-rujukan.ts'
import { rujukan } from '../../intake/rujukan/steps.ts'
import {
  completeUsulan,
  listUsulan,
  mergeUsulan,
  requestCompletion,
  withdrawUsulan,
} from '../../intake/usulan/small-acts.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { submitLapangan } from '../../intake/usulan/submit-lapangan.ts'
import { submitPendataan } from '../../intake/usulan/submit-pendataan.ts'
import { submitUsulan } from '../../intake/usulan/submit-usulan.ts'
import { acceptMatch } from '../../records/padan/perbaikan/accept-difference.ts'
import { acceptWithoutNik } from '../../records/padan/without-nik/accept-without-nik.ts'
import { finishRujukan, recordNik } from '../../records/padan/without-nik/record-nik.ts'
import { recordPemadanan } from '../../records/padan/record-pemadanan.ts'
import { repairUsulan } from '../../records/padan/perbaikan/repair-usulan.ts'
import { PERUBAHAN } from '../../records/perubahan/feature.ts'
import { perubahan } from '../../records/perubahan/steps.ts'
import { decideMusyawarah } from '../../benefits/verifikasi/musyawarah/decide-musyawarah.ts'
import { holdUsulan, releaseUsulan } from '../../benefits/verifikasi/hold-usulan.ts'
import { arrangeVisit } from '../../benefits/verifikasi/pertemuan/arrange-visit.ts'
import { missVisit } from '../../benefits/verifikasi/kunjungan/miss-visit.ts'
import { recordVerifikasiLapangan } from '../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { confirmTidakLayak, verifyUsulan } from '../../benefits/verifikasi/verify-usulan.ts'
import {
  answerKelayakan,
  assessKelayakan,
  verifyKelayakan,
} from '../../benefits/kelayakan/assess-kelayakan.ts'
import {
  confirmKelayakan,
  grantKelayakan,
  restoreKelayakan,
  stopKelayakan,
} from '../../benefits/kelayakan/end-kelayakan.ts'
import { lookKelayakan } from '../../benefits/kelayakan/look-kelayakan.ts'
import { openKelayakan, referKelayakan, requestKelayakan } from '../../benefits/kelayakan/open-kelayakan.ts'
import { endPenghentian, recordPenghentian, undoPenghentian } from '../../benefits/kelayakan/penghentian.ts'
import { kelayakan } from '../../benefits/kelayakan/steps.ts'
import { determinePbi, PBI_BATCH } from '../../benefits/pbi/batch-steps.ts'
import { deliverBpjs } from '../../benefits/pbi/bpjs/deliver-bpjs.ts'
import {
  answerPbi,
  confirmPenghapusan,
  proposePenghapusan,
  stopPenghapusan,
} from '../../benefits/pbi/removal/end-pbi.ts'
import { closeUnlisted } from '../../benefits/pbi/await-list.ts'
import {
  confirmPenolakan,
  decideReaktivasi,
  grantPbi,
  verifyPbi,
  withdrawPbi,
} from '../../benefits/pbi/judge-pbi.ts'
import { lookPbi } from '../../benefits/pbi/look-pbi.ts'
import { recordJawabanBpjs } from '../../benefits/pbi/bpjs/record-jawaban.ts'
import { recordKelahiran, undoKelahiran } from '../../benefits/pbi/record-kelahiran.ts'
import { repairPbi } from '../../benefits/pbi/repair-pbi.ts'
import { requestReaktivasi } from '../../benefits/pbi/reaktivasi/request-reaktivasi.ts'
import { listBpjs, sendBpjs } from '../../benefits/pbi/bpjs/send-bpjs.ts'
import { startPbi } from '../../benefits/pbi/start-pbi.ts'
import { startReaktivasi } from '../../benefits/pbi/reaktivasi/start-reaktivasi.ts'
import { pbi } from '../../benefits/pbi/steps.ts'
import { KELAYAKAN_BATCH, USULAN_BATCH } from '../../benefits/pengesahan/batch/batch-steps.ts'
import {
  closeAlive,
  closeDeceasedPbi,
  closeDeceasedUsulan,
  reopenDeceasedPbi,
  reopenDeceasedUsulan,
} from '../../benefits/penyerahan/deceased-acts.ts'
import {
  determineDaerah,
  endAidDaerah,
  referDaerah,
} from '../../benefits/penetapan/daerah/determine-daerah.ts'
import { endAid } from '../../benefits/penetapan/month/determine-kelayakan.ts'
import { determine } from '../../benefits/penetapan/month/determine-usulan.ts'
import { drawSample, recordQa } from '../../benefits/penetapan/sample/draw-sample.ts'
import { skipPemadanan, skipSample } from '../../benefits/penetapan/sample/skip-checks.ts'
import { reopenKelayakan, reopenPbi, reopenUsulan } from '../../benefits/jawaban/reopen-cases.ts'
import { grantKeberatan } from '../../oversight/keberatan/grant-keberatan.ts'
import { lookPerubahanPage } from './look-perubahan-page.ts'
import { lookUsulanPage } from './look-usulan-page.ts'
import { passOnUsulan } from '../../records/perubahan/pass-on.ts'
import { endStop, recordStop } from '../../benefits/kelayakan/catatan-berhenti.ts'
import { takeBackAnswer } from '../../benefits/pbi/bpjs/take-back-bpjs.ts'
import { reportDeceased, reportMoved, restoreAlive } from '../../benefits/pbi/mutasi/mutasi-steps.ts'

/** The acts on a proposal: one declaration for each act of its step table. */
const USULAN = {
  submitUsulan,
  submitLapangan,
  submitPendataan,
  requestCompletion,
  completeUsulan,
  listUsulan,
  withdrawUsulan,
  mergeUsulan,
  closeDeceased: closeDeceasedUsulan,
  reopenDeceased: reopenDeceasedUsulan,
  decideMusyawarah,
  recordVerifikasiLapangan,
  missVisit,
  arrangeVisit,
  verifyUsulan,
  confirmTidakLayak,
  holdUsulan,
  releaseUsulan,
  takeBackDecision: reopenUsulan,
  ...USULAN_BATCH,
  skipPemadanan,
  skipSample,
  passOn: passOnUsulan,
  recordPemadanan,
  repairUsulan,
  recordNik,
  acceptMatch,
  acceptWithoutNik,
  grantKeberatan,
  drawSample,
  recordQa,
  determine,
  referDaerah,
  determineDaerah,
}

/** The acts on a referral of somebody without a NIK. */
const RUJUKAN = { openRujukan, sendRujukan, returnRujukan, finishRujukan, closeRujukan, cancelRujukan }

/** The acts on the question whether somebody still qualifies. */
const KELAYAKAN = {
  takeBackDecision: reopenKelayakan,
  openKelayakan,
  referKelayakan,
  requestKelayakan,
  verifyKelayakan,
  assessKelayakan,
  answerKelayakan,
  confirmKelayakan,
  ...KELAYAKAN_BATCH,
  determine: endAid,
  stopKelayakan,
  restoreKelayakan,
  determineDaerah: endAidDaerah,
  grantKeberatan: grantKelayakan,
  recordPenghentian,
  endPenghentian,
  undoPenghentian,
  recordStop,
  endStop,
}

/** The acts on health insurance paid by the state. */
const PBI = {
  takeBackDecision: reopenPbi,
  startPbi,
  startReaktivasi,
  requestReaktivasi,
  recordKelahiran,
  undoKelahiran,
  verifyPbi,
  decideReaktivasi,
  confirmPenolakan,
  withdrawPbi,
  proposePenghapusan,
  answerPbi,
  confirmPenghapusan,
  stopPenghapusan,
  closeUnlisted,
  ...PBI_BATCH,
  listBpjs,
  deliverBpjs,
  grantKeberatan: grantPbi,
  determine: determinePbi,
  sendBpjs,
  recordJawabanBpjs,
  takeBackAnswer,
  repairPbi,
  closeDeceased: closeDeceasedPbi,
  reopenDeceased: reopenDeceasedPbi,
  closeAlive,
  reportDeceased,
  reportMoved,
  restoreAlive,
}

/** The kinds of case that take acts from folders after their own. */
export const feature: Feature = {
  kinds: [
    withActs(usulan, USULAN, lookUsulanPage),
    withActs(rujukan, RUJUKAN, lookRujukan),
    withActs(perubahan, PERUBAHAN, lookPerubahanPage),
    withActs(kelayakan, KELAYAKAN, lookKelayakan),
    withActs(pbi, PBI, lookPbi),
  ],
}
