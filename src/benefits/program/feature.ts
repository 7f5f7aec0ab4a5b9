import { runAct } from '../../platform/audit/act.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { openRancangan } from './rancangan/open-rancangan.ts'
import { publishDaerah, recordAngkaDaerah } from './publish/publish-daerah.ts'
import { chooseKodeProgram, publishProgram } from './publish/publish-program.ts'
import { PROGRAM_PAGE, SUM_READERS } from './look-program.ts'
import { answerRancangan, explainRancangan } from './rancangan/answer-rancangan.ts'
import { chooseRancangan } from './rancangan/look-rancangan.ts'
import { noteFiles } from './rancangan/note-files.ts'
import { reasonWork, replyWork } from './rancangan/rancangan-work.ts'

export const feature: Feature = {
  acts: [publishDaerah, recordAngkaDaerah, openRancangan, publishProgram, answerRancangan, explainRancangan],
  choices: { kode_program: chooseKodeProgram, rancangan_id: chooseRancangan },
  work: [replyWork, reasonWork],
  jobs: (deps, sistem) => ({
    'rancangan.berkas': {
      about: 'Notes changed numbers in the files of programmes that have a public draft.',
      atStart: true,
      run: () => runAct(deps, sistem, (act) => noteFiles(act)),
    },
  }),
  menu: [
    {
      path: PROGRAM_PAGE,
      nama: 'menu.program',
      keterangan: 'menu.program.petunjuk',
      peran: SUM_READERS,
    },
  ],
}
