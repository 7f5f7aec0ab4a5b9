import type { Feature } from '../../core/perkara/declare-feature.ts'
import { chooseFamilyPrograms } from './family-programs.ts'
import { chooseProposable, proposeKeluarga } from './propose-keluarga.ts'
import { startKeluarga } from './start-keluarga.ts'

export const feature: Feature = {
  acts: [startKeluarga, proposeKeluarga],
  choices: { anggota_usul: chooseProposable, program_keluarga: chooseFamilyPrograms },
}
