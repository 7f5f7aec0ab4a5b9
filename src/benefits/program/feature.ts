import type { Feature } from '../../core/perkara/declare-feature.ts'
import { openRancangan } from './open-rancangan.ts'
import { PROGRAM_SECTIONS } from './program-sections.ts'
import { publishDaerah, recordAngkaDaerah } from './publish-daerah.ts'
import { chooseKodeProgram, publishProgram } from './publish-program.ts'

export const feature: Feature = {
  acts: [publishDaerah, recordAngkaDaerah, openRancangan, publishProgram],
  choices: { kode_program: chooseKodeProgram },
  menu: PROGRAM_SECTIONS,
}
