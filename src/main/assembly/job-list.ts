import type { Actor } from '../../platform/db/transaction.ts'
import { runAct } from '../../platform/audit/act.ts'
import { BUKAAN_JOB, deleteOldHours } from '../../platform/audit/opening-budget.ts'
import { hasRecipient, runCadangan } from '../../platform/cadangan/run-cadangan.ts'
import { isTrialDue, tryCadangan } from '../../platform/cadangan/try-cadangan.ts'
import { IMPOR_JOB, continueImpor } from '../../intake/impor/impor-jobs.ts'
import { runBerkasPadan } from '../../records/padan/apply-berkas-padan.ts'
import { MATCH_JOB, CHECK_JOB, FILE_JOB, PEMADANAN_PUTARAN } from '../../records/padan/enqueue-padan.ts'
import { listRecipients, RECIPIENTS_JOB } from '../../intake/impor/register/list-recipients.ts'
import { runMatch, runCheck, runRounds } from '../../records/padan/pemadanan-jobs.ts'
import { runGanda, GANDA_JOB } from '../../records/ganda/ganda-jobs.ts'
import { cariKlaim, cariLintas, PEMADANAN_LINTAS } from '../../records/ganda/lintas-jobs.ts'
import { DESIL_JOB, runDesil } from '../../records/individu/copy-desil.ts'
import { eraseOldFotoHunian } from '../../records/individu/foto-hunian.ts'
import { PINDAH_JOB } from '../../records/individu/move-regency.ts'
import { JAWABAN_JOB } from '../../benefits/jawaban/jawaban.ts'
import { continueJawaban } from '../../benefits/jawaban/jawaban-jobs.ts'
import { KEJADIAN_JOB } from '../../intake/kejadian/review-jobs.ts'
import { reviewKejadianPeople } from '../../benefits/kelayakan/review-kejadian.ts'
import { closeAnswered, PENGADUAN_JOB } from '../../oversight/pengaduan/close-jobs.ts'
import { SANGGAHAN_JOB } from '../../oversight/sanggahan/open-store.ts'
import { continueSanggahan } from '../../oversight/sanggahan/sanggahan-jobs.ts'
import { followPhone, PHONE_JOB } from '../../core/kabar/follow-phone.ts'
import { OFFER_JOB, takePhone } from '../../core/kabar/offer-phone.ts'
import { LETTER_JOB, sendLetters } from '../../core/kabar/send-letters.ts'
import { ALIVE_JOB } from '../../core/penduduk/record-kematian.ts'
import { KELAHIRAN_JOB } from '../../core/penduduk/tell-kelahiran.ts'
import {
  ANSWER_JOB as MITRA_ANSWER,
  FORGET_JOB,
  forgetMessages,
  NOTIFY_JOB,
  runAnswer,
  runNotify,
} from '../../benefits/mitra/dci/dci-jobs.ts'
import { BPJS_JOB } from '../../benefits/pbi/judge-pbi.ts'
import { runPindah } from '../../benefits/pbi/move-insured.ts'
import { PLACES_JOB, runPlaces } from '../../benefits/pbi/pbi-jobs.ts'
import { ANSWER_JOB, runAnswers } from '../../benefits/pbi/record-jawaban.ts'
import { runKelahiran } from '../../benefits/pbi/record-kelahiran.ts'
import { runBpjs } from '../../benefits/pbi/send-bpjs.ts'
import { CALLBACK_JOB, drawAllCallbacks } from '../../channels/pendamping/pendamping-jobs.ts'
import {
  runFreeze,
  runRollOver,
  runSend,
  FREEZE_JOB,
  ROLL_OVER_JOB,
  SEND_JOB,
} from '../../benefits/pengesahan/pengesahan-jobs.ts'
import { LISTS_JOB, SAMPLE_JOB, runLists, runSamples } from '../../benefits/penetapan/penetapan-jobs.ts'
import { runDaerah } from '../../benefits/penetapan/daerah-jobs.ts'
import { DAERAH_JOB } from '../../benefits/program/daerah.ts'
import { oweAlive } from '../../benefits/penetapan/owe-alive.ts'
import { runUnmatched, UNMATCHED_JOB } from '../../benefits/penetapan/skip-checks.ts'
import { REVIEW_JOB, referReviewed } from '../../benefits/penetapan/refer-reviewed.ts'
import { PREVIEW_JOB, runPreview } from '../../benefits/penetapan/preview-month.ts'
import { REPEAT_JOB, runRepeat } from '../../benefits/penetapan/repeat-list.ts'
import { countProgress, PROGRESS_JOB } from '../../channels/office/progress/count-progress.ts'
import { ANGKA_JOB, runAngka } from '../../channels/open/angka/angka-jobs.ts'
import { BULAN_JOB, countBulan } from '../../channels/open/bulan/count-bulan.ts'
import { deleteDrafts, DRAFTS_DELETE } from '../../channels/citizen/form/draft-jobs.ts'
import { KABAR_SMS, sendKabar } from '../../channels/citizen/sms/send-sms.ts'
import { deleteOldDialogs, SMS_CLEAN } from '../../channels/citizen/sms/sms-store.ts'
import { FOTO_JOB, deleteOldFoto } from '../../intake/usulan/foto-jobs.ts'
import { PEMADANAN_KLAIM } from '../../intake/usulan/record-nik-elsewhere.ts'
import { keyDir, planCadangan } from '../settings/config.ts'
import { createImporDeps } from './impor-deps.ts'
import { openModelIndividu } from './model-individu.ts'
import { createPadanDeps, validityOf } from '../adapters/padan-deps.ts'
import { openServer, type Setara } from './setara.ts'
import { createSendDeps } from './sms.ts'
import { createSurelJobs } from './surel-jobs.ts'

/** One kind of job. Jobs are idempotent: they may be retried at any point, and skip finished work. */
export interface Job {
  /** The schedule: minute, hour, day, month, weekday, in UTC (a day in WIB begins at 17:00). */
  cron?: string
  /** Also run when a worker starts, to continue interrupted work. */
  atStart?: true
  /** `isi` is the payload from the queue; `nomor` is the id of the job, which stays the same for retries. */
  run(isi: unknown, nomor: string): Promise<void>
}

/** The system itself, acting under the decree of this installation. */
export function sistemOf({ dasar }: Pick<Setara['config'], 'dasar'>): Actor {
  return { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar }
}

/** All kinds of job, by their name in the queue. */
export function createJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
): Readonly<Record<string, Job>> {
  const ganda = { ...setara, openModel: openModelIndividu }
  const sistem = sistemOf(setara.config)
  return {
    ...createFileJobs(setara, sistem),
    // two minutes after the start of the day, so that the head of the office finds the list in the morning
    [FREEZE_JOB]: { cron: '2 17 * * *', run: (isi) => runFreeze(setara, sistem, isi) },
    // five minutes after the start of the day: moves cases whose window closed at the end of the day before
    [ROLL_OVER_JOB]: { cron: '5 17 * * *', run: (isi) => runRollOver(setara, sistem, isi) },
    [SEND_JOB]: { cron: '*/10 * * * *', run: (isi) => runSend(setara, sistem, isi) },
    [SAMPLE_JOB]: {
      cron: '*/10 * * * *',
      run: () => runSamples(setara, sistem, setara.config.sampel_per_10000),
    },
    // started by a decision; also every hour, for regencies that got their quota later, and when a worker starts
    [LISTS_JOB]: { cron: '35 * * * *', atStart: true, run: (isi) => runLists(setara, sistem, isi) },
    [DAERAH_JOB]: { cron: '*/10 * * * *', atStart: true, run: (isi) => runDaerah(setara, sistem, isi) },
    // started by each list of a month
    [REVIEW_JOB]: { run: (isi) => referReviewed(setara, sistem, isi) },
    [PHONE_JOB]: { run: (isi) => followPhone(setara, sistem, isi) },
    [OFFER_JOB]: { run: (isi) => takePhone(setara, sistem, isi) },
    [ALIVE_JOB]: { run: (isi) => oweAlive(setara, sistem, isi) },
    [PREVIEW_JOB]: { run: (isi) => runPreview(setara, sistem, isi) },
    [REPEAT_JOB]: { run: (isi) => runRepeat(setara, sistem, isi) },
    [PROGRESS_JOB]: { cron: '*/10 * * * *', atStart: true, run: () => countProgress(setara, sistem) },
    [BULAN_JOB]: { cron: '*/10 * * * *', atStart: true, run: () => runAct(setara, sistem, countBulan) },
    // at 00:20 in Jakarta, and when a worker starts: counts finished months
    [ANGKA_JOB]: { cron: '20 17 * * *', atStart: true, run: () => runAngka(setara, sistem) },
    // eight minutes after the day begins: moves that waited for an open case
    [PINDAH_JOB]: { cron: '8 17 * * *', run: (isi) => runPindah(setara, sistem, isi) },
    // started by each family that came out of another one
    [DESIL_JOB]: { run: (isi) => runDesil(setara, sistem, isi) },
    [FOTO_JOB]: { cron: '40 17 * * *', run: () => deletePhotos(setara, sistem) },
    [BUKAAN_JOB]: { cron: '45 17 * * *', run: () => runAct(setara, sistem, deleteOldHours) },
    [DRAFTS_DELETE]: { cron: '30 17 * * *', run: () => deleteDrafts(setara, sistem) },
    // ten minutes after the start of the day: draws the call-backs for the day before
    [CALLBACK_JOB]: { cron: '10 17 * * *', run: () => drawAllCallbacks(setara, sistem) },
    // three and four minutes after the start of the day: time limits for answers that ended the day before
    [SANGGAHAN_JOB]: { cron: '3 17 * * *', run: () => continueSanggahan(setara, sistem) },
    // six minutes after the start of the day: events that end in sixty days
    [KEJADIAN_JOB]: { cron: '6 17 * * *', run: () => reviewKejadianPeople(setara, sistem) },
    [PENGADUAN_JOB]: { cron: '4 17 * * *', run: () => closeAnswered(setara, sistem) },
    // at 02:00 in Jakarta
    [GANDA_JOB]: { cron: '0 19 * * *', run: (isi) => runGanda(ganda, sistem, isi) },
    // at 03:00 in Jakarta on the second day of a month, after the search inside each regency
    [PEMADANAN_LINTAS]: { cron: '0 20 1 * *', run: (isi) => cariLintas(ganda, sistem, isi) },
    [PEMADANAN_KLAIM]: { run: (isi) => cariKlaim(ganda, sistem, isi) },
    // six minutes after the day begins: a decree that is valid from today
    [PLACES_JOB]: { cron: '6 17 * * *', run: (isi) => runPlaces(setara, sistem, isi) },
    [BPJS_JOB]: { cron: '*/10 * * * *', run: (isi) => runBpjs(setara, sistem, isi) },
    [ANSWER_JOB]: { run: (isi) => runAnswers(setara, sistem, isi) },
    [KELAHIRAN_JOB]: { run: (isi) => runKelahiran(setara, sistem, isi) },
    ...createPadanJobs(setara, sistem),
    ...createSmsJobs(setara, sistem),
    ...createMitraJobs(setara, sistem),
    ...createSurelJobs(setara, sistem),
  }
}

/** Files that officers sent: imports, and the ministry's answers. */
function createFileJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
  sistem: Actor,
): Readonly<Record<string, Job>> {
  const impor = createImporDeps(setara)
  return {
    [JAWABAN_JOB]: {
      cron: '*/10 * * * *',
      atStart: true,
      run: (isi) => continueJawaban(setara, sistem, isi),
    },
    [IMPOR_JOB]: { atStart: true, run: (isi) => continueImpor(impor, sistem, isi) },
    [RECIPIENTS_JOB]: { run: (isi) => listRecipients(setara, sistem, isi) },
  }
}

async function deletePhotos(setara: Parameters<typeof createJobs>[0], sistem: Actor): Promise<void> {
  await deleteOldFoto(setara, sistem)
  await runAct(setara, sistem, eraseOldFotoHunian)
}

/** What other systems asked for, and the events that they want to hear of. */
function createMitraJobs(setara: Parameters<typeof createJobs>[0], sistem: Actor): Record<string, Job> {
  return {
    [MITRA_ANSWER]: { run: (isi) => runAnswer(setara, sistem, isi) },
    [NOTIFY_JOB]: { cron: '*/10 * * * *', run: (isi) => runNotify(setara, sistem, isi) },
    [FORGET_JOB]: { cron: '50 17 * * *', run: () => forgetMessages(setara, sistem) },
  }
}

/**
 * The nightly backup, at 03:30 in Jakarta; once a month it is restored as a trial. It needs the owner's connection,
 * which no other job gets. Without a recovery key there is none, and the administrators' page says so.
 */
export function createBackupJob({ config, urls }: Pick<Setara, 'config' | 'urls'>): Job {
  return {
    cron: '30 20 * * *',
    run: async () => {
      if (!hasRecipient(config.data)) return
      const ownerUrl = urls.setara_migrasi
      const made = await runCadangan(planCadangan(config, ownerUrl))
      if (!(await isTrialDue(ownerUrl))) return
      const server = await openServer(config)
      try {
        await tryCadangan(made, ownerUrl, { ...server, keyDir: keyDir(config) })
      } finally {
        await server.close()
      }
    },
  }
}

/** Without the registry's web service nobody is asked: jobs enqueued by acts do nothing, and cases go on unmatched. */
function createPadanJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
  sistem: Actor,
): Readonly<Record<string, Job>> {
  const { config } = setara
  const deps = createPadanDeps(setara)
  const rest: Job = { run: async () => {} }
  const byFile: Job = { run: (isi) => runBerkasPadan(setara, sistem, isi, validityOf(config)) }
  if (!deps)
    return {
      [FILE_JOB]: byFile,
      [UNMATCHED_JOB]: {
        cron: '*/10 * * * *',
        run: () => runUnmatched(setara, sistem, config.sampel_per_10000),
      },
      [MATCH_JOB]: rest,
      [CHECK_JOB]: rest,
      [PEMADANAN_PUTARAN]: rest,
    }
  return {
    [FILE_JOB]: byFile,
    [UNMATCHED_JOB]: rest,
    [MATCH_JOB]: {
      cron: '10 * * * *',
      run: (isi, nomor) => runMatch(deps, sistem, isi, nomor),
    },
    [CHECK_JOB]: { run: (isi, nomor) => runCheck(deps, sistem, isi, nomor) },
    // at 01:00 in Jakarta
    [PEMADANAN_PUTARAN]: { cron: '0 18 * * *', run: (isi) => runRounds(deps, sistem, isi) },
  }
}

/** Expired conversations are deleted every hour. Notices are sent every minute, by SMS or else as letters. */
function createSmsJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
  sistem: Actor,
): Readonly<Record<string, Job>> {
  const bersih: Job = {
    cron: '20 * * * *',
    run: async () => {
      await runAct(setara, sistem, deleteOldDialogs)
    },
  }
  const deps = createSendDeps(setara)
  const surat: Job = {
    cron: '* * * * *',
    atStart: true,
    run: () => sendLetters(setara, sistem, deps !== null),
  }
  if (!deps) return { [SMS_CLEAN]: bersih, [LETTER_JOB]: surat }
  const kirim: Job = {
    cron: '* * * * *',
    run: async () => {
      await sendKabar(deps, sistem)
    },
  }
  return { [SMS_CLEAN]: bersih, [KABAR_SMS]: kirim, [LETTER_JOB]: surat }
}
