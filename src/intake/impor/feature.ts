import type { Feature } from '../../core/perkara/declare-feature.ts'
import { chooseImpor } from './choose-impor.ts'
import { handOverImpor } from './hand-over-impor.ts'
import { continueImpor, IMPOR_JOB } from './impor-jobs.ts'
import { chooseSusunan, forgetSusunan, nameSusunan, takeSusunan } from './kept/layout-acts.ts'
import { approveImpor } from './register/approve-impor.ts'
import { listRecipients, RECIPIENTS_JOB } from './register/list-recipients.ts'
import { ANOMALI_JOB, runRegisterAnomali } from './register/register-anomali.ts'
import { REGISTER_ROLES } from './run-impor.ts'
import type { ImporDeps } from './store/impor-run.ts'
import { runTakeBack, TAKE_BACK_JOB } from './take-back/run-take-back.ts'
import { takeBackRegister } from './take-back/take-back-register.ts'
import { takeBackImpor } from './take-back-impor.ts'
import { doubtsWork, heldImporWork, leftImporWork, readImporWork } from './work.ts'
import { exportRegister } from './register/export-register.ts'
import { answerImpor, chooseAsked } from './compare/answer-impor.ts'
import { ANSWERS_JOB, followAnswers } from './compare/follow-answers.ts'
import { closeAllAgreed } from './compare/close-agreed.ts'
import { sortStored } from './compare/sort-stored.ts'
import { confirmImpor } from './compare/confirm-impor.ts'

export const feature: Feature<{ impor: ImporDeps }, { impor: ImporDeps }> = {
  exports: [exportRegister],
  acts: [
    approveImpor,
    answerImpor,
    confirmImpor,
    takeBackImpor,
    takeBackRegister,
    handOverImpor,
    takeSusunan,
    nameSusunan,
    forgetSusunan,
  ],
  choices: { baris_ragu: chooseAsked, impor_id: chooseImpor, susunan_id: chooseSusunan },
  work: [leftImporWork, readImporWork, doubtsWork, heldImporWork],
  menu: [
    {
      path: '/petugas/impor',
      nama: 'menu.impor',
      keterangan: 'menu.impor.petunjuk',
      peran: ['operator_desa', 'verifikator', 'pusdatin', 'admin_kabkota'],
    },
    {
      path: '/petugas/impor/register',
      nama: 'menu.register',
      keterangan: 'menu.register.petunjuk',
      peran: REGISTER_ROLES,
    },
  ],
  jobs: (deps, sistem) => ({
    [IMPOR_JOB]: {
      about: 'Runs an import, or resumes interrupted ones.',
      atStart: true,
      run: (isi) => continueImpor(deps.impor, sistem, isi),
    },
    [ANSWERS_JOB]: {
      about: 'Compares or stores the rows of an import whose person an officer has confirmed.',
      run: (isi) => followAnswers(deps.impor, isi),
    },
    [RECIPIENTS_JOB]: {
      about: 'Puts the recipients of an imported register on the ministry’s list.',
      run: (isi) => listRecipients(deps, sistem, isi),
    },
    [TAKE_BACK_JOB]: {
      about: 'Takes an imported register back.',
      atStart: true,
      run: (isi) => runTakeBack(deps, sistem, isi),
    },
    'impor.beda': {
      about:
        'Closes the differences of files that the register no longer has, and groups those of an earlier version.',
      atStart: true,
      cron: '39 18 * * *',
      async run() {
        await sortStored(deps, sistem)
        await closeAllAgreed(deps, sistem)
      },
    },
    [ANOMALI_JOB]: {
      about: 'Opens and closes the anomalies of imported registers.',
      atStart: true,
      cron: '37 18 * * *',
      run: () => runRegisterAnomali(deps, sistem),
    },
  }),
  officePages: async () => {
    const { imporRoutes } = await import('./pages/impor-routes.tsx')
    const { layoutRoutes } = await import('./kept/layout-routes.tsx')
    return ({ impor, db, keystore }) => [imporRoutes(impor), layoutRoutes({ db, keystore })]
  },
}
