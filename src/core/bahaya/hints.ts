import { splitWords } from '../../platform/lib/text/everyday.ts'
import { DISTRESS_WORDS, VIOLENCE_AND_DESPAIR_WORDS } from './hint-words.ts'
import { hintsAtSilence } from './silence-rules.ts'

// A hint raises no alarm. It sends the text to the inbox, and may move it up there.

export function hintsAtViolenceOrDespair(text: string): boolean {
  return hasWord(text, VIOLENCE_AND_DESPAIR_WORDS) || hintsAtSilence(text)
}

export function hintsAtDanger(text: string): boolean {
  return hasWord(text, DISTRESS_WORDS) || hintsAtViolenceOrDespair(text)
}

function hasWord(text: string, known: ReadonlySet<string>): boolean {
  const words = splitWords(text)
  return words.some((word, at) => {
    const stem = word.replace(/(?<=.{4})(?:nya|ku|ne|na|kan|keun|in|i|e)$/, '')
    const root = stem.replace(/^(?:dipun|di|d|nge|nga|meng|me)(?=.{4})/, '')
    return [word, stem, root, `${word}_${words[at + 1]}`].some((one) => known.has(one))
  })
}
