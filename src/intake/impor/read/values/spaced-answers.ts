/** No answer of ours has more words, and no question more answers. */
const LONGEST_ANSWER = 4
const MOST_WORDS = 24

/** Several answers with only spaces between them, as Kobo and ODK write them. Null unless every word belongs to one. */
export function readSpaced<T>(text: string, read: (answer: string) => readonly T[] | null): T[] | null {
  const words = text.trim().split(/\s+/, MOST_WORDS + 1)
  if (words.length < 2 || words.length > MOST_WORDS) return null
  const answers: T[] = []
  while (words.length > 0) {
    const runs = words.slice(0, LONGEST_ANSWER).map((_, n) => read(words.slice(0, n + 1).join(' ')))
    const last = runs.findLastIndex((run) => run !== null)
    if (last < 0) return null
    answers.push(...(runs[last] ?? []))
    words.splice(0, last + 1)
  }
  return answers
}
