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
import { akses, lookAkses, openAkses } from '../../records/individu/akses.ts'
import { lookKelayakan } from '../../benefits/kelayakan/look-kelayakan.ts'
import { openKelayakan, referKelayakan, requestKelayakan } from '../../benefits/kelayakan/open-kelayakan.ts'
import { endPenghentian, recordPenghentian, undoPenghentian } from '../../benefits/kelayakan/penghentian.ts'
import { kelayakan } from '../../benefits/kelayakan/steps.ts'
import {
  answerKeberatan,
  decideKeberatan,
  forwardKeberatan,
  reviewKeberatan,
  withdrawKeberatan,
} from '../../oversight/keberatan/decide-keberatan.ts'
import { grantKeberatan } from '../../oversight/keberatan/grant-keberatan.ts'
import { keberatan } from '../../oversight/keberatan/steps.ts'
import {
  closeKejadian,
  closePendataan,
  openKejadian,
  reopenPendataan,
  reviewKejadian,
} from '../../intake/kejadian/acts.ts'
import { lookKejadian } from '../../intake/kejadian/look-kejadian.ts'
import { kejadian } from '../../intake/kejadian/steps.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { acceptDifference, acceptMatch } from '../../records/padan/accept-difference.ts'
import { acceptWithoutNik } from '../../records/padan/accept-without-nik.ts'
import { closePerbaikan, openPerbaikan } from '../../records/padan/open-perbaikan.ts'
import { recordPemadanan } from '../../records/padan/record-pemadanan.ts'
import { recordJawabanDukcapil, repairIndividu } from '../../records/padan/repair-individu.ts'
import { finishRujukan, recordNik } from '../../records/padan/record-nik.ts'
import { repairUsulan } from '../../records/padan/repair-usulan.ts'
import { settleKematian } from '../../records/padan/settle-kematian.ts'
import { perbaikan } from '../../records/padan/steps.ts'
import {
  answerPengaduan,
  closePengaduan,
  confirmPengaduan,
  examinePengaduan,
  forwardPengaduan,
  reopenPengaduan,
  withdrawPengaduan,
} from '../../oversight/pengaduan/acts.ts'
import { PBI_BATCH, determinePbi } from '../../benefits/pbi/batch-steps.ts'
import {
  answerPbi,
  confirmPenghapusan,
  proposePenghapusan,
  stopPenghapusan,
} from '../../benefits/pbi/end-pbi.ts'
import {
  confirmPenolakan,
  decideReaktivasi,
  grantPbi,
  verifyPbi,
  withdrawPbi,
} from '../../benefits/pbi/judge-pbi.ts'
import { lookPbi } from '../../benefits/pbi/look-pbi.ts'
import { recordJawabanBpjs } from '../../benefits/pbi/record-jawaban.ts'
import { recordKelahiran, undoKelahiran } from '../../benefits/pbi/record-kelahiran.ts'
import { repairPbi } from '../../benefits/pbi/repair-pbi.ts'
import { deliverBpjs } from '../../benefits/pbi/deliver-bpjs.ts'
import { listBpjs, sendBpjs } from '../../benefits/pbi/send-bpjs.ts'
import { requestReaktivasi } from '../../benefits/pbi/request-reaktivasi.ts'
import { startPbi } from '../../benefits/pbi/start-pbi.ts'
import { startReaktivasi } from '../../benefits/pbi/start-reaktivasi.ts'
import { pbi } from '../../benefits/pbi/steps.ts'
import { pengaduan } from '../../oversight/pengaduan/steps.ts'
import { submitPengaduan } from '../../oversight/pengaduan/submit-pengaduan.ts'
import { answerPerubahan, confirmPerubahan, withdrawPerubahan } from '../../records/perubahan/acts.ts'
import { lookPerubahan } from '../../records/perubahan/look-perubahan.ts'
import { checkPerubahan, grantPerubahan, settlePerubahan } from '../../records/perubahan/settle-perubahan.ts'
import { perubahan } from '../../records/perubahan/steps.ts'
import { submitPerubahan } from '../../records/perubahan/submit-perubahan.ts'
import { reopenKelayakan, reopenPbi, reopenUsulan } from '../../benefits/jawaban/reopen-cases.ts'
import { determineDaerah, endAidDaerah, referDaerah } from '../../benefits/penetapan/determine-daerah.ts'
import { endAid } from '../../benefits/penetapan/determine-kelayakan.ts'
import { determine } from '../../benefits/penetapan/determine-usulan.ts'
import { drawSample, recordQa } from '../../benefits/penetapan/draw-sample.ts'
import { skipPemadanan, skipSample } from '../../benefits/penetapan/skip-checks.ts'
import {
  answerSanggahan,
  askAnswer,
  endAnswerTime,
  recordTold,
} from '../../oversight/sanggahan/answer-sanggahan.ts'
import { followSanggahan } from '../../oversight/sanggahan/follow-sanggahan.ts'
import {
  closeSanggahan,
  divertSanggahan,
  screenSanggahan,
} from '../../oversight/sanggahan/screen-sanggahan.ts'
import { sanggahan } from '../../oversight/sanggahan/steps.ts'
import { submitSanggahan } from '../../oversight/sanggahan/submit-sanggahan.ts'
import {
  concludeSanggahan,
  verifySanggahan,
  withdrawSanggahan,
} from '../../oversight/sanggahan/verify-sanggahan.ts'
import {
  completeUsulan,
  listUsulan,
  mergeUsulan,
  requestCompletion,
  withdrawUsulan,
} from '../../intake/usulan/small-acts.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { submitPendataan } from '../../intake/usulan/submit-pendataan.ts'
import { submitUsulan } from '../../intake/usulan/submit-usulan.ts'
import { decideMusyawarah } from '../../benefits/verifikasi/decide-musyawarah.ts'
import { missVisit } from '../../benefits/verifikasi/miss-visit.ts'
import { recordVerifikasiLapangan } from '../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { confirmTidakLayak, verifyUsulan } from '../../benefits/verifikasi/verify-usulan.ts'
import { KELAYAKAN_BATCH, USULAN_BATCH } from '../../benefits/pengesahan/batch-steps.ts'
import { lookKeberatan } from '../../oversight/keberatan/look-keberatan.ts'
import { lookPerbaikan } from '../../records/padan/look-perbaikan.ts'
import { lookPengaduan } from '../../oversight/pengaduan/look-pengaduan.ts'
import type { ActsOf, CaseAct } from '../../core/perkara/act.ts'
import type { LookCase } from '../../core/perkara/look.ts'
import type { Kind } from '../../core/perkara/steps.ts'
import { closeRujukan, returnRujukan, sendRujukan } from '../../intake/rujukan/acts.ts'
import { lookRujukan } from '../../intake/rujukan/look-rujukan.ts'
import { openRujukan } from '../../intake/rujukan/open-rujukan.ts'
import { rujukan } from '../../intake/rujukan/steps.ts'
import { lookSanggahan } from '../../oversight/sanggahan/look-sanggahan.ts'
import { lookUsulanPage } from './look-usulan-page.ts'

/** The acts on a proposal: one declaration for each act of its step table. */
const USULAN = {
  ...{
    submitUsulan,
    submitPendataan,
    requestCompletion,
    completeUsulan,
    listUsulan,
    withdrawUsulan,
    mergeUsulan,
  },
  ...{ decideMusyawarah, recordVerifikasiLapangan, missVisit, verifyUsulan, confirmTidakLayak },
  takeBackDecision: reopenUsulan,
  ...USULAN_BATCH,
  skipPemadanan,
  skipSample,
  ...{ recordPemadanan, repairUsulan, recordNik, acceptMatch, acceptWithoutNik, grantKeberatan },
  ...{ drawSample, recordQa, determine },
  referDaerah,
  determineDaerah,
}

/** The acts on a difference between the register and the civil registry. */
const PERBAIKAN = {
  ...{
    openPerbaikan,
    repairIndividu,
    recordJawabanDukcapil,
    settleKematian,
    acceptDifference,
    closePerbaikan,
  },
}

/** The acts on a referral of somebody without a NIK. */
const RUJUKAN = { openRujukan, sendRujukan, returnRujukan, finishRujukan, closeRujukan }
/** The acts on the question whether somebody still qualifies. */
const KELAYAKAN = {
  takeBackDecision: reopenKelayakan,
  ...{ openKelayakan, referKelayakan, requestKelayakan, verifyKelayakan, assessKelayakan, answerKelayakan },
  ...{ confirmKelayakan, ...KELAYAKAN_BATCH, determine: endAid, stopKelayakan, restoreKelayakan },
  determineDaerah: endAidDaerah,
  grantKeberatan: grantKelayakan,
  recordPenghentian,
  endPenghentian,
  undoPenghentian,
}

/** The acts on an objection to somebody else's data. */
const SANGGAHAN = {
  ...{ submitSanggahan, screenSanggahan, divertSanggahan, closeSanggahan, askAnswer, recordTold },
  ...{
    answerSanggahan,
    endAnswerTime,
    verifySanggahan,
    concludeSanggahan,
    withdrawSanggahan,
    followSanggahan,
  },
}

/** The acts on an appeal against a decision. */
const KEBERATAN = {
  ...{ submitKeberatan, reviewKeberatan, decideKeberatan, withdrawKeberatan },
  forwardKeberatan,
  answerKeberatan,
}

/** The acts on a complaint. */
const PENGADUAN = {
  ...{ submitPengaduan, examinePengaduan, forwardPengaduan, answerPengaduan, confirmPengaduan },
  ...{ reopenPengaduan, closePengaduan, withdrawPengaduan },
}

/** The acts on an event for which the ministry has people listed. */
const KEJADIAN = { openKejadian, closePendataan, reopenPendataan, reviewKejadian, closeKejadian }

/** The acts on a correction of somebody's data. */
const PERUBAHAN = {
  ...{ submitPerubahan, settlePerubahan, checkPerubahan, answerPerubahan },
  ...{ confirmPerubahan, withdrawPerubahan, grantKeberatan: grantPerubahan },
}

/** The acts on health insurance paid by the state. */
const PBI = {
  takeBackDecision: reopenPbi,
  ...{
    startPbi,
    startReaktivasi,
    requestReaktivasi,
    recordKelahiran,
    undoKelahiran,
    verifyPbi,
    decideReaktivasi,
    confirmPenolakan,
    withdrawPbi,
  },
  ...{ proposePenghapusan, answerPbi, confirmPenghapusan, stopPenghapusan },
  ...PBI_BATCH,
  listBpjs,
  deliverBpjs,
  ...{ grantKeberatan: grantPbi, determine: determinePbi, sendBpjs, recordJawabanBpjs, repairPbi },
}

/** A kind of case: its step table, an act for each of its steps, and the content of its page. */
interface KindWithActs {
  kind: Kind
  acts: readonly CaseAct[]
  look: LookCase
}

function withActs<K extends Kind>(kind: K, acts: ActsOf<K>, look: LookCase): KindWithActs {
  return { kind, acts: Object.values<CaseAct>(acts), look }
}

/** All kinds of case. Database, queues, pages and API are derived from this list. */
export const KINDS: readonly KindWithActs[] = [
  withActs(usulan, USULAN, lookUsulanPage),
  withActs(perbaikan, PERBAIKAN, lookPerbaikan),
  withActs(rujukan, RUJUKAN, lookRujukan),
  withActs(perubahan, PERUBAHAN, lookPerubahan),
  withActs(kelayakan, KELAYAKAN, lookKelayakan),
  withActs(akses, { openAkses }, lookAkses),
  withActs(sanggahan, SANGGAHAN, lookSanggahan),
  withActs(keberatan, KEBERATAN, lookKeberatan),
  withActs(pengaduan, PENGADUAN, lookPengaduan),
  withActs(pbi, PBI, lookPbi),
  withActs(kejadian, KEJADIAN, lookKejadian),
]

/** The step tables of all kinds, for the reference table `alur`. */
export const STEP_TABLES: readonly Kind[] = KINDS.map(({ kind }) => kind)
