import type { Feature } from '../../core/perkara/declare-feature.ts'
import { checkJawaban, typeJawaban } from './check-jawaban.ts'
import { continueJawaban } from './jawaban-jobs.ts'
import { JAWABAN_JOB } from './jawaban.ts'
import { chooseJawaban, chooseProgramJawaban, JAWABAN_SECTION, lookJawaban } from './look-jawaban.ts'
import { recordJawaban, takeBackJawaban } from './record-jawaban.ts'
import { closeTugasJawaban } from './tasks.ts'
import { ANSWER_WORK } from './answer-work.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [checkJawaban, typeJawaban, recordJawaban, takeBackJawaban, closeTugasJawaban],
  nouns: { jawaban: lookJawaban },
  choices: { jawaban_id: chooseJawaban, program_jawaban: chooseProgramJawaban },
  menu: [JAWABAN_SECTION],
  work: ANSWER_WORK,
  jobs: (deps, sistem) => ({
    [JAWABAN_JOB]: {
      about: 'Applies the ministry’s recorded answers, and compares large answer files.',
      cron: '*/10 * * * *',
      atStart: true,
      run: (isi) => continueJawaban(deps, sistem, isi),
    },
  }),
  officePages: async () => {
    const { addJawabanPage } = await import('./pages/jawaban-routes.tsx')
    return ({ office }) => [office.mount(addJawabanPage)]
  },
}
