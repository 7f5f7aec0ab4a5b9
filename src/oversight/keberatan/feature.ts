import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import {
  answerKeberatan,
  decideKeberatan,
  forwardKeberatan,
  reviewKeberatan,
  withdrawKeberatan,
} from './decide-keberatan.ts'
import { lookKeberatan } from './look-keberatan.ts'
import { keberatan } from './steps.ts'
import { submitKeberatan } from './submit-keberatan.ts'

/** The acts on an appeal against a decision. */
const KEBERATAN = {
  submitKeberatan,
  reviewKeberatan,
  decideKeberatan,
  withdrawKeberatan,
  forwardKeberatan,
  answerKeberatan,
}

export const feature: Feature = {
  kinds: [withActs(keberatan, KEBERATAN, lookKeberatan)],
}
