import { answerKelayakan, assessKelayakan, verifyKelayakan } from '../kelayakan/assess-kelayakan.ts'
import {
  confirmKelayakan,
  grantKelayakan,
  restoreKelayakan,
  stopKelayakan,
} from '../kelayakan/end-kelayakan.ts'
import { akses, lookAkses, openAkses } from '../individu/akses.ts'
import { lookKelayakan } from '../kelayakan/look-kelayakan.ts'
import { openKelayakan, referKelayakan, requestKelayakan } from '../kelayakan/open-kelayakan.ts'
import { endPenghentian, recordPenghentian, undoPenghentian } from '../kelayakan/penghentian.ts'
import { kelayakan } from '../kelayakan/steps.ts'
import {
  answerKeberatan,
  decideKeberatan,
  forwardKeberatan,
  reviewKeberatan,
  withdrawKeberatan,
} from '../keberatan/decide-keberatan.ts'
import { grantKeberatan } from '../keberatan/grant-keberatan.ts'
import { keberatan } from '../keberatan/steps.ts'
import {
  closeKejadian,
  closePendataan,
  openKejadian,
  reopenPendataan,
  reviewKejadian,
} from '../kejadian/acts.ts'
import { lookKejadian } from '../kejadian/look-kejadian.ts'
import { kejadian } from '../kejadian/steps.ts'
import { submitKeberatan } from '../keberatan/submit-keberatan.ts'
import { acceptDifference, acceptMatch } from '../padan/accept-difference.ts'
import { acceptWithoutNik } from '../padan/accept-without-nik.ts'
import { closePerbaikan, openPerbaikan } from '../padan/open-perbaikan.ts'
import { recordPemadanan } from '../padan/record-pemadanan.ts'
import { recordJawabanDukcapil, repairIndividu } from '../padan/repair-individu.ts'
import { finishRujukan, recordNik } from '../padan/record-nik.ts'
import { repairUsulan } from '../padan/repair-usulan.ts'
import { settleKematian } from '../padan/settle-kematian.ts'
import { perbaikan } from '../padan/steps.ts'
import {
  answerPengaduan,
  closePengaduan,
  confirmPengaduan,
  examinePengaduan,
  forwardPengaduan,
  reopenPengaduan,
  withdrawPengaduan,
} from '../pengaduan/acts.ts'
import { PBI_BATCH, determinePbi } from '../pbi/batch-steps.ts'
import { answerPbi, confirmPenghapusan, proposePenghapusan, stopPenghapusan } from '../pbi/end-pbi.ts'
import { confirmPenolakan, decideReaktivasi, grantPbi, verifyPbi, withdrawPbi } from '../pbi/judge-pbi.ts'
import { lookPbi } from '../pbi/look-pbi.ts'
import { recordJawabanBpjs } from '../pbi/record-jawaban.ts'
import { recordKelahiran, undoKelahiran } from '../pbi/record-kelahiran.ts'
import { repairPbi } from '../pbi/repair-pbi.ts'
import { deliverBpjs } from '../pbi/deliver-bpjs.ts'
import { listBpjs, sendBpjs } from '../pbi/send-bpjs.ts'
import { requestReaktivasi } from '../pbi/request-reaktivasi.ts'
import { startPbi } from '../pbi/start-pbi.ts'
import { startReaktivasi } from '../pbi/start-reaktivasi.ts'
import { pbi } from '../pbi/steps.ts'
import { pengaduan } from '../pengaduan/steps.ts'
import { submitPengaduan } from '../pengaduan/submit-pengaduan.ts'
import { answerPerubahan, confirmPerubahan, withdrawPerubahan } from '../perubahan/acts.ts'
import { lookPerubahan } from '../perubahan/look-perubahan.ts'
import { checkPerubahan, grantPerubahan, settlePerubahan } from '../perubahan/settle-perubahan.ts'
import { perubahan } from '../perubahan/steps.ts'
import { submitPerubahan } from '../perubahan/submit-perubahan.ts'
import { reopenKelayakan, reopenPbi, reopenUsulan } from '../jawaban/reopen-cases.ts'
import { determineDaerah, endAidDaerah, referDaerah } from '../penetapan/determine-daerah.ts'
import { endAid } from '../penetapan/determine-kelayakan.ts'
import { determine } from '../penetapan/determine-usulan.ts'
import { drawSample, recordQa } from '../penetapan/draw-sample.ts'
import { skipPemadanan, skipSample } from '../penetapan/skip-checks.ts'
import { answerSanggahan, askAnswer, endAnswerTime, recordTold } from '../sanggahan/answer-sanggahan.ts'
import { followSanggahan } from '../sanggahan/follow-sanggahan.ts'
import { closeSanggahan, divertSanggahan, screenSanggahan } from '../sanggahan/screen-sanggahan.ts'
import { sanggahan } from '../sanggahan/steps.ts'
import { submitSanggahan } from '../sanggahan/submit-sanggahan.ts'
import { concludeSanggahan, verifySanggahan, withdrawSanggahan } from '../sanggahan/verify-sanggahan.ts'
import {
  completeUsulan,
  listUsulan,
  mergeUsulan,
  requestCompletion,
  withdrawUsulan,
} from '../usulan/small-acts.ts'
import { usulan } from '../usulan/steps.ts'
import { submitPendataan } from '../usulan/submit-pendataan.ts'
import { submitUsulan } from '../usulan/submit-usulan.ts'
import { decideMusyawarah } from '../verifikasi/decide-musyawarah.ts'
import { missVisit } from '../verifikasi/miss-visit.ts'
import { recordVerifikasiLapangan } from '../verifikasi/record-verifikasi-lapangan.ts'
import { confirmTidakLayak, verifyUsulan } from '../verifikasi/verify-usulan.ts'
import { KELAYAKAN_BATCH, USULAN_BATCH } from '../pengesahan/batch-steps.ts'
import { lookKeberatan } from '../keberatan/look-keberatan.ts'
import { lookPerbaikan } from '../padan/look-perbaikan.ts'
import { lookPengaduan } from '../pengaduan/look-pengaduan.ts'
import type { ActsOf, CaseAct } from '../perkara/act.ts'
import type { LookCase } from '../perkara/look.ts'
import type { Kind } from '../perkara/steps.ts'
import { closeRujukan, returnRujukan, sendRujukan } from '../rujukan/acts.ts'
import { lookRujukan } from '../rujukan/look-rujukan.ts'
import { openRujukan } from '../rujukan/open-rujukan.ts'
import { rujukan } from '../rujukan/steps.ts'
import { lookSanggahan } from '../sanggahan/look-sanggahan.ts'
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
