import { runAct } from '../../platform/audit/act.ts'
import { finishStop, STOP_JOB } from '../../core/kabar/sms-target.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { LETTER_JOB, sendLetters } from '../../core/kabar/send-letters.ts'
import type { WithPurpose } from '../../core/kabar/testers.ts'
import type { Job } from '../../core/perkara/declare-feature.ts'
import { runUnmatched, UNMATCHED_JOB } from '../../benefits/penetapan/public.ts'
import { readWitnesses } from '../../benefits/log/witness/ask-witnesses.ts'
import { deleteOldAnswered } from '../../channels/citizen/sms/whatsapp/answer-whatsapp.ts'
import { GROWTH_STEP } from '../../benefits/log/sequence.ts'
import { KABAR_SMS, sendKabar } from '../../channels/citizen/sms/gateway/send-sms.ts'
import { deleteOldDialogs, SMS_CLEAN } from '../../channels/citizen/sms/sms-store.ts'
import { createPadanDeps, createRegistryJobs } from '../../records/padan/public.ts'
import { CODE_CLEAN_JOB, CODE_JOB } from '../../administration/akses/code/code.ts'
import { sendCode } from '../../channels/citizen/way-in/send-code.ts'
import { hasSms, whatsappOf } from '../settings/carriers.ts'
import { CASE_ACTS, FEATURES } from './features.ts'
import { createImporDeps } from './impor-deps.ts'
import { joinJobs } from './join-features.ts'
import { openModelIndividu } from '../../records/linkage/model-individu.ts'
import type { Setara } from './setara.ts'
import { createSendDeps } from './send-deps.ts'
import { createSurelJobs } from './surel-jobs.ts'
import { lawAt } from '../../core/periode/law.ts'
import { deleteOldReports } from '../../channels/citizen/inbox/take-report.ts'
import { sendReply } from '../../channels/citizen/inbox/send-reply.ts'
import { fetchNote } from '../../channels/citizen/inbox/fetch-note.ts'
import { REKAMAN_JOB } from '../../intake/pertolongan/rekaman/rekaman.ts'
import { REPLY_JOB } from '../../intake/pertolongan/pertolongan.ts'
import { deleteOldCodes } from '../../administration/akses/code/ask-code.ts'

/** The system itself, acting under the decree of this installation, or else the rule in force at each act. */
export function sistemOf({ dasar }: Pick<Setara['config'], 'dasar'>): Actor {
  return {
    petugas_id: null,
    peran: 'sistem',
    tugas: [],
    kabkota: '*',
    desa: '',
    dasar: dasar || ((now) => lawAt(now).dasar),
  }
}

/** All kinds of job, by their name in the queue: those of the features, and those that depend on a configured service. */
export function createJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'> & WithPurpose,
  sistem: Actor = sistemOf(setara.config),
): Readonly<Record<string, Job>> {
  const deps = {
    ...setara,
    impor: createImporDeps(setara),
    caseActs: CASE_ACTS,
    openModel: openModelIndividu,
    logSettings: {
      alamat: setara.config.alamat,
      witnesses: readWitnesses(setara.config.saksi),
      step: GROWTH_STEP,
    },
    sampel_per_10000: setara.config.sampel_per_10000,
  }
  return joinJobs([
    createPadanJobs(setara, sistem),
    createSmsJobs(setara, sistem),
    ...FEATURES.map((feature) => feature.jobs?.(deps, sistem) ?? {}),
    createSurelJobs(setara, sistem),
    createCodeJobs(setara, sistem),
    {
      'sisa.hapus': {
        about:
          'Deletes companions’ ended sessions, old counts of wrong PINs, old ids of sent messages, and scheduled runs that a later one replaced.',
        cron: '47 17 * * *',
        run: async () => void (await setara.db.pools.pekerja.query('select hapus_sisa()')),
      },
    },
  ])
}

/** Without the registry's web service nobody is asked: jobs enqueued by acts do nothing, and cases go on unmatched. */
function createPadanJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
  sistem: Actor,
): Readonly<Record<string, Job>> {
  const { config } = setara
  const deps = createPadanDeps(setara)
  const lastRuns = new Map<string, Date>()
  const rest = { run: async () => {} }
  return {
    ...createRegistryJobs(setara, sistem),
    [UNMATCHED_JOB]: {
      about: 'Without the civil registry’s web service: advances sent proposals unmatched.',
      ...(deps
        ? rest
        : {
            cron: '*/10 * * * *',
            run: () => runUnmatched(setara, sistem, config.sampel_per_10000, lastRuns),
          }),
    },
  }
}

function createCodeJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'> & WithPurpose,
  sistem: Actor,
): Readonly<Record<string, Job>> {
  const open = createSendDeps(setara)?.open.sms
  return {
    [CODE_JOB]: {
      about: 'With an SMS carrier: sends a code for Bantuan saya to the telephone on record.',
      run: async (isi) => open && sendCode(setara, open, isi),
    },
    [CODE_CLEAN_JOB]: {
      about: 'Deletes old requests for such a code.',
      cron: '35 17 * * *',
      run: () => runAct(setara, sistem, deleteOldCodes),
    },
  }
}

function createSmsJobs(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'> & WithPurpose,
  sistem: Actor,
): Readonly<Record<string, Job>> {
  const bersih: Job = {
    about: 'Deletes expired SMS and WhatsApp conversations.',
    cron: '20 * * * *',
    run: async () => {
      for (const deleteOld of [deleteOldDialogs, deleteOldAnswered, deleteOldReports])
        await runAct<unknown>(setara, sistem, deleteOld)
    },
  }
  const deps = createSendDeps(setara)
  const memory = { retiredOn: '' }
  const surat: Job = {
    about: 'Turns notices that can’t go by SMS into letters.',
    cron: '* * * * *',
    atStart: true,
    run: () =>
      sendLetters(
        setara,
        sistem,
        {
          hasSms: hasSms(setara.config),
          hasWhatsapp: setara.config.whatsapp !== '',
        },
        memory,
      ),
  }
  const berhenti: Job = {
    about:
      'On a cluster: stores a STOP that came while a worker was down. Until then the number gets nothing.',
    run: (isi) => runAct(setara, sistem, (act) => finishStop(act, isi)),
  }
  const balas: Job = {
    about: 'Sends an officer’s written answer, after filing the case that they made of the message.',
    run: (isi) => sendReply(deps ?? { ...setara, open: {} }, isi),
  }
  const rekaman: Job = {
    about:
      'Fetches a voice or video note from WhatsApp into the inbox. It stops at a permanent refusal, and else tries for three days. The sender hears of a failure within the hour.',
    run: (isi, nomor) => fetchNote(deps ?? { ...setara, open: {} }, whatsappOf(setara.config), isi, nomor),
  }
  const always = {
    [REPLY_JOB]: balas,
    [REKAMAN_JOB]: rekaman,
    [SMS_CLEAN]: bersih,
    [LETTER_JOB]: surat,
    [STOP_JOB]: berhenti,
  }
  if (!deps) return always
  const kirim: Job = {
    about: 'With an SMS or WhatsApp carrier: sends waiting notices.',
    cron: '* * * * *',
    run: async () => {
      await sendKabar(deps, sistem)
    },
  }
  return { [KABAR_SMS]: kirim, ...always }
}
