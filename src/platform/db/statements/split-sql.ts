/** Matches comments, quoted text, function bodies, and the end of a statement. */
const PARTS = /--[^\n]*|'(?:[^']|'')*'|"[^"]*"|\$(\w*)\$[\s\S]*?\$\1\$|\bbegin atomic\b[\s\S]*?;\s*end\b|;/g

/**
 * Splits a script into statements and drops those that are only a comment. Needed because Citus passes DDL on to its
 * machines only when each statement is sent alone.
 */
export function splitSql(script: string): string[] {
  const ends = [...script.matchAll(PARTS)].filter(([part]) => part === ';').map(({ index }) => index)
  const starts = [0, ...ends.map((end) => end + 1)]
  return starts
    .map((start, at) => script.slice(start, ends[at]).trim())
    .filter((statement) => statement.replace(PARTS, '').trim() !== '')
}
