import type { Feature } from '../../core/perkara/declare-feature.ts'
import { chooseFamilyPrograms } from './family-programs.ts'
import { FILING_ACTS } from './file-case.ts'
import { givePin } from './give-pin.ts'
import { chooseProposable, proposeKeluarga } from './propose-keluarga.ts'
import { startKeluarga } from './start-keluarga.ts'

export const feature: Feature = {
  acts: [startKeluarga, proposeKeluarga, givePin, ...FILING_ACTS],
  choices: { anggota_usul: chooseProposable, program_keluarga: chooseFamilyPrograms },
}
