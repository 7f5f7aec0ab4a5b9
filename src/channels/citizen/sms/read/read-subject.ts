import { findReport, type Intent, listSuggested, matchIntent } from './intent-rules.ts'
import { respell } from './intent-spellings.ts'
import {
  dropCourtesies,
  isOutright,
  matchSubject,
  namesAid,
  namesBenefit,
  namesOtherMatter,
  tellsOfSelf,
} from './match-subject.ts'
import { isLong } from './read-intent.ts'
import { listStems, loadWeights, type Scored, scoreAnswer } from './score-subjects.ts'

/** The least chances of fitting, chosen by cross-validation (data/README.md). */
const LEAST = { single: 0.95, matched: 0.85, unmatched: 0.93, rival: 0.6 }

/** "I get nothing" seldom says whether she once did, or has applied. These answers give the next step for both. */
const PAIRS: Partial<Record<Intent, readonly Intent[]>> = {
  keCairAtauUsul: ['keTerhenti', 'usul'],
  keStatusAtauUsul: ['statusCara', 'usul'],
}
const COMMON = ['keCairAtauUsul', 'keStatusAtauUsul', 'keJaminan'] as const
/** The answers that need no phrase. */
const BY_SCORE = [...COMMON, 'keSekolah', 'keSanggah'] as const

type Score = (answer: Scored) => number

/** What a first message is surely about. Null where the sender had better choose from the menu. */
export function readSubject(text: string): Intent | null {
  const matched = matchSubject(text)
  // a phrase covers a short text, but a story has phrases of several subjects
  if (matched === null ? !namesAid(text) : !isLong(text)) return matched
  const cues = listCues(text, matched)
  const score: Score = (answer) => scoreAnswer(answer, cues, loadWeights())
  if (matched !== null && isBorneOut(matched, text, score)) return matched
  const ranked = BY_SCORE.toSorted((a, b) => score(b) - score(a))
  return ranked.find((one) => score(one) >= leastFor(one, matched, text)) ?? null
}

/** Does the answer begin a proposal, or say how to? Never for a report, which would hide her number. */
export function isOfferedUsul(text: string): boolean {
  const answer = readSubject(text)
  return answer === 'usul' || (answer !== null && topicOf(answer, text) in PAIRS)
}

/** What the inbox files an answered text under. A report on others stays one, which hides its sender's number. */
export function topicOf(answer: Intent, text: string): Intent {
  return (PAIRS[answer] && findReport(text)) ?? answer
}

/** What is weighed: a text's stems, and what the phrases find in it. */
export function listCues(whole: string, matched: Intent | null): string[] {
  const text = dropCourtesies(whole)
  const hints = [matchIntent(text), ...listSuggested(text)].map((one) => `?${one}`)
  return [...new Set([`!${matched}`, ...hints, ...listStems(respell(text))])]
}

/** Does the rest of a story agree with its phrase? */
function isBorneOut(matched: Intent, text: string, score: Score): boolean {
  if (isOutright(matched, text)) return true
  if (matched === 'usul' || matched === 'keTerhenti' || matched === 'statusCara')
    return score(matched) >= LEAST.single && !namesOtherMatter(text) && !findReport(text)
  // who has lost her own aid points to richer neighbours too
  if (matched === 'keSanggah') return !tellsOfSelf(text) || score(matched) >= LEAST.matched
  if (matched === 'petugas' || matched === 'keTipu' || matched === matchIntent(text)) return true
  return COMMON.every((one) => one === matched || score(one) < LEAST.rival)
}

function leastFor(answer: Scored, matched: Intent | null, text: string): number {
  if (PAIRS[answer] && !namesBenefit(text)) return Infinity
  if (answer !== 'keSekolah' && namesOtherMatter(text)) return Infinity
  if (matched !== null && PAIRS[answer]?.includes(matched)) return LEAST.matched
  // unlike the menu, these two would show a reporter's number
  const isExposing = (answer === 'keSekolah' || answer === 'keJaminan') && findReport(text) !== undefined
  return isExposing || !namesAid(text) ? Infinity : LEAST.unmatched
}
