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
export function rootsOf(word: string): string[] {
  const bare = word.replace(/(?<=...)nya$/, '')
  const ends = [bare, ...SUFFIXES.map((suffix) => bare.replace(suffix, ''))]
  const roots = ends.flatMap((one) => [one, ...PREFIXES.map(([prefix, first]) => one.replace(prefix, first))])
  return [...new Set([word, bare, ...roots.filter((root) => root.length >= SHORTEST_ROOT)])]
}
