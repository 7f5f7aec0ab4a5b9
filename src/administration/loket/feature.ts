import type { Feature } from '../../core/perkara/declare-feature.ts'
import { chooseFamilyPrograms } from './family-programs.ts'
import { FILING_ACTS } from './file-case.ts'
import { givePin } from './give-pin.ts'
import { chooseProposable, proposeKeluarga } from './propose-keluarga.ts'
import { startKeluarga } from './start-keluarga.ts'
import { requestBpjs, requestDesil, chooseAnyMember } from './village-requests.ts'

export const feature: Feature = {
  acts: [startKeluarga, proposeKeluarga, requestDesil, requestBpjs, givePin, ...FILING_ACTS],
  choices: {
    anggota_usul: chooseProposable,
    program_keluarga: chooseFamilyPrograms,
    anggota_bpjs: chooseAnyMember,
  },
}
