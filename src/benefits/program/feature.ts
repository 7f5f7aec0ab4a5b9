import type { Feature } from '../../core/perkara/declare-feature.ts'
import { openRancangan } from './open-rancangan.ts'
import { publishDaerah, recordAngkaDaerah } from './publish-daerah.ts'
import { chooseKodeProgram, publishProgram } from './publish-program.ts'
import { PROGRAM_PAGE, SUM_READERS } from './look-program.ts'

export const feature: Feature = {
  acts: [publishDaerah, recordAngkaDaerah, openRancangan, publishProgram],
  choices: { kode_program: chooseKodeProgram },
  menu: [
    {
      path: PROGRAM_PAGE,
      nama: 'menu.program',
      keterangan: 'menu.program.petunjuk',
      peran: SUM_READERS,
    },
  ],
}
