import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatPukul } from '../../platform/lib/words/format.ts'

/** The position is the command's exit code and the metric's value. */
export const LEVELS = ['good', 'warn', 'bad'] as const
export type Level = (typeof LEVELS)[number]

/** One line of the installation's status. Its texts hold codes, times and folders: no secret, and nothing about a citizen. */
export interface Check {
  /** The same in every language and version. */
  id: string
  title: string
  level: Level
  sentences: readonly string[]
  /** A service that is not set up. */
  isUnused?: true
}

/** A sentence of a check, and how bad it is. */
export type Finding = readonly [Level, string]

/** A check is as bad as its worst finding. */
export function createCheck(id: string, title: string, findings: readonly Finding[]): Check {
  const level = findWorst(findings.map(([one]) => ({ level: one })))
  return { id, title, level, sentences: findings.map(([, sentence]) => sentence) }
}

export function findWorst(checks: readonly Pick<Check, 'level'>[]): Level {
  return LEVELS.findLast((level) => checks.some((check) => check.level === level)) ?? 'good'
}

export function sortWorstFirst(checks: readonly Check[]): Check[] {
  return checks.toSorted((a, b) => LEVELS.indexOf(b.level) - LEVELS.indexOf(a.level))
}

/** For a terminal or an e-mail. Monitors show only the first line, so it names what is wrong. */
export function formatChecks(checks: readonly Check[]): string {
  const lines = sortWorstFirst(checks).flatMap((check) => [
    `[${formatLevel(check)}] ${check.title}`,
    ...check.sentences.map((sentence) => `    ${sentence}`),
  ])
  return [formatSummary(checks), '', ...lines].join('\n')
}

export function formatSummary(checks: readonly Check[]): string {
  const worst = findWorst(checks)
  const titles = checks.filter(({ level }) => level === worst).map(({ title }) => title)
  return say(`mesin.ringkas.${worst}`, { apa: titles.join(', ') })
}

export function formatLevel({ level, isUnused }: Check): string {
  return say(`mesin.tingkat.${isUnused ? 'unused' : level}`)
}

export function formatTime(time: Date): string {
  return formatPukul(bahasaShown(), time)
}
