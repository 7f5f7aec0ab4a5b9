import type { GivenAnswer } from '../../../core/form/journey.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { isSecret, type TypedProtection } from '../../../core/form/protection-question.ts'

/** Asked beside secrecy: the officer meets her somewhere else than at home. */
export const ELSEWHERE = 'tempat_lain'

/** The boxes of sheets and forms up to 0.11.0, which promised secrecy with each of them. */
export const FORMER_WAYS = ['kunjungan', 'isyarat', 'lembaga', 'tulisan'] as const

const NEED_OF: Readonly<Record<string, Need>> = {
  isyarat: 'isyarat',
  lembaga: 'pendamping',
  tulisan: 'tulisan',
}

/** The boxes that were ticked on the site's page about secrecy. */
export function readWays({ cara = '' }: GivenAnswer = {}): string[] {
  return [ELSEWHERE, ...FORMER_WAYS].filter((way) => cara.split(',').includes(way))
}

/** The needs that such boxes mean. A visit "at home or elsewhere" may mean several things, so it stays in the statement. */
export function needsOfWays(ways: readonly string[]): Need[] {
  return ways.flatMap((way) => NEED_OF[way] ?? [])
}

/** Secrecy seals. So does one of these boxes while secrecy is unanswered, because she may have ticked it in order to hide. */
export function isHiding(ways: readonly string[], typed: TypedProtection): boolean {
  return isSecret(typed) || (ways.length > 0 && typed.tersegel !== 'tidak')
}
