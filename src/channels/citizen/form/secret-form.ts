import type { Answers } from '../../../core/form/journey.ts'
import { isSecret } from '../../../core/form/protection-question.ts'
import { isHiding, readWays } from '../propose/meeting-ways.ts'

/** A browser keeps a secret form for so long after its last answer. The resume code still opens it afterwards. */
export const SECRET_MINUTES = 30

/** Does this form ask for secrecy, or take the special path? Then it must leave nothing in the browser. */
export function isSecretForm(answers: Answers): boolean {
  const { cara = {} } = answers
  return Object.values(answers).some(isSecret) || isHiding(readWays(cara), cara)
}
