/**
 * The kinds of danger, the most urgent first. `treatment`: it is due while the health insurance is off. `hunger`: no food or
 * no care. `silence`: somebody else could read or hear an answer.
 */
export const DANGERS = ['medical', 'despair', 'violence', 'treatment', 'hunger', 'silence'] as const
export type Danger = (typeof DANGERS)[number]

/** Those that have a number to call. */
export const HARMS = DANGERS.filter((danger) => danger !== 'silence')

/** Those for which an officer may call even a silenced number. */
export const VITAL: readonly Danger[] = ['medical', 'despair']
