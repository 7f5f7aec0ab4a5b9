/** Roles whose decisions reach furthest. Their sessions end earlier. */
const APPROVERS: readonly string[] = ['kepala_opd', 'admin_kabkota', 'dukcapil', 'pusdatin', 'menteri']
const MINUTE_MS = 60_000

/** How long a session may be unused, and how long it may last, in minutes. */
export function limitsOf(peran: string): { idle: number; longest: number } {
  return APPROVERS.includes(peran) ? { idle: 15, longest: 8 * 60 } : { idle: 30, longest: 12 * 60 }
}

export interface SessionTimes {
  peran: string
  created_at: Date
  dipakai_pada: Date
}

/** Is the session still valid? */
export function isAlive({ peran, created_at, dipakai_pada }: SessionTimes, now: Date): boolean {
  const { idle, longest } = limitsOf(peran)
  const minutesSince = (then: Date) => (now.getTime() - then.getTime()) / MINUTE_MS
  return minutesSince(dipakai_pada) < idle && minutesSince(created_at) < longest
}

/** How long after signing in an officer may change how they sign in. */
const FRESH_MINUTES = 10

/** Did the officer sign in just now? An open browser alone is not enough to get into an account for good. */
export function isFresh({ created_at }: Pick<SessionTimes, 'created_at'>, now: Date): boolean {
  return now.getTime() - created_at.getTime() < FRESH_MINUTES * MINUTE_MS
}

/** In how many browsers an officer can be signed in. */
export const MOST_SESSIONS = 5

const BROWSERS = [
  ['Edg', 'Edge'],
  ['SamsungBrowser', 'Samsung Internet'],
  ['UCBrowser', 'UC Browser'],
  ['OPR', 'Opera'],
  ['Firefox', 'Firefox'],
  ['Chrome', 'Chrome'],
  ['Safari', 'Safari'],
] as const
const SYSTEMS = [
  ['Android', 'Android'],
  ['iPhone', 'iPhone'],
  ['iPad', 'iPad'],
  ['Windows', 'Windows'],
  ['Mac OS', 'Mac'],
  ['Linux', 'Linux'],
] as const

/** "Chrome, Android": enough for officers to recognise their own browser in a list. */
export function nameBrowser(userAgent: string): string {
  const find = (list: readonly (readonly [string, string])[]) =>
    list.find(([mark]) => userAgent.includes(mark))?.[1]
  return [find(BROWSERS), find(SYSTEMS)].filter(Boolean).join(', ') || 'Peramban lain'
}
