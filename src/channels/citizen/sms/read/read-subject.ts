import { findReport, type Intent, matchIntent, matchNarrowIntent } from './intent-rules.ts'
import { readCues } from './read-cues.ts'
import { matchSubject, SENTENCE_WORDS, wishesToApply } from './match-subject.ts'
import { type Chances, loadWeights, type Scored, SCORED, scoreSubjects } from './score-subjects.ts'
import { countWords, isLong } from './read-intent.ts'
import { sumBy } from '../../../../platform/lib/sum.ts'

/** The least chance that an answer fits (data/README.md). */
const LEAST = 0.89
/** Even a loose phrase is all that so few words say. */
const FEW_WORDS = 6

/** "I get nothing" seldom says whether she once did, or has applied. These answers give the next step for both. */
const PAIRS = new Map<Intent, readonly Scored[]>([
  ['keCairAtauUsul', ['keTerhenti', 'usul']],
  ['keStatusAtauUsul', ['statusCara', 'usul']],
])
const ANSWERS = [...PAIRS, ...SCORED.map((one) => [one, [one]] as const)]
/** These say what she wants now, whatever decile or shop she names beside it. */
const BEFORE_NARROW = new Set<Intent | null>(['petugas', 'keTipu', 'keSurat', 'keSanggah', 'keJaminan'])

/** What a first message is surely about. Null where the sender had better choose from the menu. */
export function readSubject(text: string): Intent | null {
  const matched = matchSubject(text)
  const narrow = matchNarrowIntent(text)
  if (narrow && !BEFORE_NARROW.has(matched)) return narrow
  if (matched === null || !isRequest(matched, text))
    return chooseAnswer(scoreSubjects(readCues(text, matched), loadWeights()), matched, text)
  return matched === 'usul' && !wishesToApply(text) ? 'keCairAtauUsul' : matched
}

/** Does the answer begin a proposal, or say how to? Never for a report, which would hide her number. */
export function isOfferedUsul(text: string): boolean {
  const answer = readSubject(text)
  return answer === 'usul' || (answer !== null && PAIRS.has(topicOf(answer, text)))
}

/** What the inbox files an answered text under. A report on others stays one, which hides its sender's number. */
export function topicOf(answer: Intent, text: string): Intent {
  return answer === matchIntent(text) ? answer : (findReport(text) ?? answer)
}

/** Is the phrase the whole message, or a request that has no score, such as that for a person? */
function isRequest(matched: Intent, text: string): boolean {
  // the PIN of a longer story is often a bank card's
  if (matched === 'lupa') return countWords(text) <= SENTENCE_WORDS
  if (!SCORED.some((one) => one === matched)) return true
  return matched === matchIntent(text) ? !isLong(text) : countWords(text) <= FEW_WORDS
}

function chooseAnswer(chanceOf: Chances, matched: Intent | null, text: string): Intent | null {
  const ranked = ANSWERS.map(([answer, subjects]) => ({ answer, chance: sumBy(subjects, chanceOf) }))
  const [best] = ranked.toSorted((a, b) => b.chance - a.chance)
  if (!best || best.chance < LEAST) return null
  const opensForm =
    matched === 'usul' && chanceOf('usul') >= LEAST && wishesToApply(text) && !findReport(text)
  return opensForm ? 'usul' : best.answer
}
