import { sumBy } from '../../../platform/lib/sum.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { osaDistance } from '../../../platform/lib/text/similar-text.ts'
import type { FoundTask } from '../../../core/petugas/home.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { FILLERS, GENERAL, SAME, WORDS_OF_TASK } from './everyday-words.ts'
import { listTasks, type Task } from './list-tasks.ts'

const MOST_FOUND = 6
/** Where a typed word stands counts this much. */
const WEIGHT = { everyday: 4, title: 3, about: 1 }
/** A word that was begun, mistyped, or only has the same root counts less than the word itself. */
const LIKENESS = { same: 1, related: 0.8, near: 0.5 }
const GENERAL_WEIGHT = 0.3
const SHORTEST_BEGUN = 4
const SHORTEST_MISTYPED = 6

/** The tasks of this officer's role that typed words can mean, the likeliest first. */
export function findTasks(act: Act, deps: OfficeDeps, typed: string): FoundTask[] {
  const words = [...new Set(splitWords(typed))].filter((word) => !FILLERS.has(word))
  const telling = words.filter((word) => !isGeneral(word))
  const needed = telling.length > 0 ? telling : words
  if (needed.length === 0) return []
  const scored = listTasks(act, deps).map((task) => {
    const scores = new Map(words.map((word) => [word, scoreWord(word, task)]))
    const met = needed.filter((word) => scores.get(word)).length
    const sum = sumBy(scores, ([word, one]) => one * (isGeneral(word) ? GENERAL_WEIGHT : 1))
    // of two titles with the same words, the shorter is meant
    return { task, met, score: sum - splitWords(task.text).length / 100 }
  })
  const most = Math.max(0, ...scored.map(({ met }) => met))
  if (most < needed.length / 2) return []
  return scored
    .filter(({ met }) => met === most)
    .toSorted((a, b) => b.score - a.score)
    .map(({ task: { href, text, hint } }) => ({ href, text, hint }))
    .filter((one, n, all) => all.findIndex(({ href, text }) => href === one.href && text === one.text) === n)
    .slice(0, MOST_FOUND)
}

function isGeneral(word: string): boolean {
  return rootsOf(word).some((root) => GENERAL.has(root))
}

function scoreWord(word: string, { key, text, about }: Task): number {
  const meant = new Set(rootsOf(word).flatMap((root) => SAME.get(root) ?? [root]))
  const best = (written: string) =>
    Math.max(0, ...splitWords(written).map((one) => likeness(word, meant, one)))
  const named = best(WORDS_OF_TASK[key] ?? '') * WEIGHT.everyday + best(text) * WEIGHT.title
  return named > 0 ? named : best(about) * WEIGHT.about
}

function likeness(typed: string, meant: ReadonlySet<string>, written: string): number {
  if (typed === written) return LIKENESS.same
  if (rootsOf(written).some((root) => meant.has(root))) return LIKENESS.related
  if (typed.length >= SHORTEST_BEGUN && written.startsWith(typed)) return LIKENESS.near
  return typed.length >= SHORTEST_MISTYPED && isOneSlip(typed, written) ? LIKENESS.near : 0
}

function isOneSlip(a: string, b: string): boolean {
  const [one, other] = [Buffer.from(a), Buffer.from(b)]
  return osaDistance(one, 0, one.length, other, 0, other.length, 1) <= 1
}

/** Indonesian prefixes, each with the first letter of the root that it swallows: me-nolak is tolak. */
const PREFIXES: readonly (readonly [RegExp, string])[] = [
  [/^(di|ter|ber|per|ke|se|me|pe)/, ''],
  [/^[mp]e(ng|n|m)/, ''],
  [/^(memper|diper)/, ''],
  [/^[mp]eny/, 's'],
  [/^[mp]eng/, 'k'],
  [/^[mp]en/, 't'],
  [/^[mp]em/, 'p'],
]
const SUFFIXES = [/kan$/, /an$/, /i$/]
const SHORTEST_ROOT = 4

/** A word, and all that may be its root. Without a dictionary some are no words, and those match nothing. */
function rootsOf(word: string): string[] {
  const bare = word.replace(/(?<=...)nya$/, '')
  const ends = [bare, ...SUFFIXES.map((suffix) => bare.replace(suffix, ''))]
  const roots = ends.flatMap((one) => [one, ...PREFIXES.map(([prefix, first]) => one.replace(prefix, first))])
  return [...new Set([word, bare, ...roots.filter((root) => root.length >= SHORTEST_ROOT)])]
}
