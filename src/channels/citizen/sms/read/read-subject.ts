import { findReport, type Intent, listSuggested, matchIntent } from './intent-rules.ts'
import { respell } from './intent-spellings.ts'
import { dropCourtesies, matchSubject, namesAid } from './match-subject.ts'
import { isLong } from './read-intent.ts'
import { listStems, loadWeights, SCORED, type Scored, scoreAnswer } from './score-subjects.ts'

/** The least chance of fitting at which an answer is sent, chosen by cross-validation (data/README.md). */
const LEAST = { matched: 0.5, applying: 0.8, unmatched: 0.9 }

/** What a first message is surely about. Null where the sender had better choose from the menu. */
export function readSubject(text: string): Intent | null {
  const matched = matchSubject(text)
  // a phrase covers a short text, but a story has phrases of several subjects
  const isSure = matched !== null && !(isLong(text) && SCORED.some((one) => one === matched))
  if (isSure || !namesAid(text)) return matched
  const scored = chooseByScore(listCues(text, matched), matched)
  // the menu hides the number of a sender who may be reporting on others
  return scored === matched || !findReport(text) ? scored : null
}

/** What is weighed: a text's stems, and what the phrases find in it. */
export function listCues(whole: string, matched: Intent | null): string[] {
  const text = dropCourtesies(whole)
  const hints = [matchIntent(text), ...listSuggested(text)].map((one) => `?${one}`)
  return [...new Set([`!${matched}`, ...hints, ...listStems(respell(text))])]
}

function chooseByScore(cues: readonly string[], matched: Intent | null): Scored | null {
  const score = (answer: Scored): number => scoreAnswer(answer, cues, loadWeights())
  // people tell of their poverty whatever they ask for, so the phrases of applying prove least
  const ofMatched = matched === 'usul' ? LEAST.applying : LEAST.matched
  const ranked = SCORED.toSorted((a, b) => score(b) - score(a))
  return ranked.find((one) => score(one) >= (one === matched ? ofMatched : LEAST.unmatched)) ?? null
}
