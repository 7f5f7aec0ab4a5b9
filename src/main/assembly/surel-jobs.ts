import { Value } from 'typebox/value'
import type { ActDeps } from '../../platform/audit/act.ts'
import { callNoted, noteSambungan } from '../../platform/db/installation/sambungan.ts'
import { sendOnce } from '../../platform/db/jobs/send-once.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { openJob, type SealedJob } from '../../platform/keys/sealed-job.ts'
import { say } from '../../platform/lib/language.ts'
import { kindsOf } from '../../core/perkara/office/declared.ts'
import { REMIND_JOB, remindOfficers } from '../../administration/tugas/remind-officers.ts'
import { tellUrgent } from '../../administration/tugas/tell-urgent.ts'
import { TEST_JOB, TestInput } from '../../administration/kantor/sambungan-acts.ts'
import { isSynthetic, type WithPurpose } from '../../core/kabar/testers.ts'
import { URGENT_JOB } from '../../core/perkara/write-steps.ts'
import { Surel, SUREL_JOB } from '../../core/petugas/surel.ts'
import { openConfiguredSurel } from '../settings/surel-sender.ts'
import { ACTS, DECLARED } from './features.ts'
import type { Job } from '../../core/perkara/declare-feature.ts'
import { readOrigin } from '../settings/origin.ts'
import type { Setara } from './setara.ts'
import { trySambungan } from './try-sambungan.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'

type Deps = ActDeps & Pick<Setara, 'config'> & WithPurpose

/** E-mail to officers, and trying the services that this installation calls. */
export function createSurelJobs(setara: Deps, sistem: Actor): Readonly<Record<string, Job>> {
  const { config, db, keystore } = setara
  const link = config.surel === '' ? null : openConfiguredSurel(config)
  const kirim: Job = {
    about: 'Sends one e-mail to an officer.',
    run: async (isi) => {
      if (!link) return
      const job = readSealed(isi)
      const surel = Value.Parse(Surel, openJob(keystore, job))
      if (isSynthetic(setara)) {
        // a reminder about invented people is a false alarm, and its address may be invented too
        if (!surel.isAsked) return
        surel.judul = say('surel.buatan', { judul: surel.judul })
      }
      await sendOnce(db.pools.pekerja, job.id, () =>
        callNoted(db.pools.pekerja, 'surel', () => link.send({ ...surel, id: job.id })),
      )
    },
  }
  const asal = readOrigin(config)
  const acts = kindsOf(ACTS).flatMap((one) => one.acts)
  const ingat: Job = {
    about: 'E-mails officers their work that is due, and supervisors the work that is late.',
    cron: '0 1 * * *',
    run: async () => {
      if (!link) return
      await remindOfficers({ ...setara, ...DECLARED, asal, wilayah: loadWilayah() }, sistem)
    },
  }
  const darurat: Job = {
    about: 'E-mails officers about a case that is due within hours.',
    run: async (isi) => {
      if (link) await tellUrgent({ ...setara, asal }, sistem, acts, String(Object(isi).perkara_id))
    },
  }
  const uji: Job = {
    about: 'Tests the connection to an outside service, at an administrator’s request.',
    run: async (isi) => {
      const job = readSealed(isi)
      const { sambungan, tujuan_uji } = Value.Parse(TestInput, openJob(keystore, job))
      const test = () => trySambungan(config, sambungan, { id: job.id, ke: tujuan_uji })
      // the page shows what went wrong; trying again is for who pressed the button
      const isSetUp = await callNoted(db.pools.pekerja, sambungan, test).catch(() => true)
      if (!isSetUp) await noteSambungan(db.pools.pekerja, sambungan, 'belum_diatur')
    },
  }
  return { [SUREL_JOB]: kirim, [REMIND_JOB]: ingat, [URGENT_JOB]: darurat, [TEST_JOB]: uji }
}

function readSealed(isi: unknown): SealedJob {
  const { id, isi: sealed } = Object(isi)
  return { id: String(id), isi: String(sealed) }
}
