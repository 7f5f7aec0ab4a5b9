import type { Feature } from '../../core/perkara/declare-feature.ts'
import { chooseImpor } from './choose-impor.ts'
import { handOverImpor } from './hand-over-impor.ts'
import { continueImpor, IMPOR_JOB } from './impor-jobs.ts'
import { approveImpor } from './register/approve-impor.ts'
import { listRecipients, RECIPIENTS_JOB } from './register/list-recipients.ts'
import { REGISTER_ROLES } from './run-impor.ts'
import type { ImporDeps } from './store/impor-run.ts'
import { countReadImpor, findLeftImpor } from './store/impor-store.ts'
import { takeBackImpor } from './take-back-impor.ts'

export const feature: Feature<{ impor: ImporDeps }, { impor: ImporDeps }> = {
  acts: [{ rank: 220, list: [approveImpor, takeBackImpor, handOverImpor] }],
  choices: { impor_id: chooseImpor },
  menu: [
    {
      rank: 300,
      path: '/petugas/impor',
      nama: 'Impor usulan',
      keterangan: 'Daftar usulan dari berkas .xlsx atau CSV, dan hasilnya per baris.',
      peran: ['operator_desa', 'verifikator', 'pusdatin', 'admin_kabkota'],
      count: async (act) =>
        (await findLeftImpor(act)).length +
        (REGISTER_ROLES.includes(act.actor.peran) ? await countReadImpor(act) : 0),
    },
    {
      rank: 310,
      path: '/petugas/impor/register',
      nama: 'Register yang sudah ada',
      keterangan: 'Masukkan penduduk dari SIKS-NG, OpenSID, atau daftar DTKS lama, dan desil keluarga.',
      peran: REGISTER_ROLES,
      count: null,
    },
  ],
  jobs: (deps, sistem) => ({
    [IMPOR_JOB]: { atStart: true, run: (isi) => continueImpor(deps.impor, sistem, isi) },
    [RECIPIENTS_JOB]: { run: (isi) => listRecipients(deps, sistem, isi) },
  }),
  officePages: async () => {
    const { imporRoutes } = await import('./pages/impor-routes.tsx')
    return ({ impor }) => [imporRoutes(impor)]
  },
}
