import { Vocabulary, type VocabularyView } from './columns/vocabulary.ts'

/** The numbers of texts in a vocabulary. Unknown texts are left out. */
export function findValues(view: VocabularyView, texts: readonly string[]): ReadonlyMap<string, number> {
  const wanted = new Set(texts)
  const reader = new Vocabulary(view)
  const found = new Map<string, number>()
  for (let id = 1; id < view.size; id += 1) {
    const text = reader.text(id)
    if (wanted.has(text)) found.set(text, id)
  }
  return found
}
