import type { Feature } from '../../core/perkara/declare-feature.ts'
import { openRancangan } from './open-rancangan.ts'
import { PROGRAM_SECTIONS } from './program-sections.ts'
import { publishDaerah, recordAngkaDaerah } from './publish-daerah.ts'
import { chooseKodeProgram, publishProgram } from './publish-program.ts'

export const feature: Feature = {
  acts: [
    { rank: 240, list: [publishDaerah, recordAngkaDaerah] },
    { rank: 260, list: [openRancangan, publishProgram] },
  ],
  choices: { kode_program: chooseKodeProgram },
  menu: [...PROGRAM_SECTIONS.map((section) => ({ ...section, rank: 340 }))],
}
