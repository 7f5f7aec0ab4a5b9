export const MINUTE_MS = 60_000
export const HOUR_MS = 3_600_000
export const DAY_MS = 86_400_000
/** WIB is UTC+7 all year. */
export const WIB_MS = 7 * HOUR_MS

/** In seconds, as HTTP headers count. */
export const DAY_S = 86_400
export const YEAR_S = 365 * DAY_S
