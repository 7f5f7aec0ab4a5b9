const MOST = 10_000

/** Reads the page number of a list from the address: from 1 to `most`; 1 when it is missing or not a number. */
export function readPage(typed: string | undefined, most = MOST): number {
  return Math.max(1, Math.min(most, Math.trunc(Number(typed)) || 1))
}
