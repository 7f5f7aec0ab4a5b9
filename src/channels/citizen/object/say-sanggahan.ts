import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import type { FormWords } from '../form/question-words.ts'

/** The texts of the form. Both questions about the reason take their choices from one list. */
export function saySanggahan(bahasa: Bahasa): FormWords {
  const { sanggah } = wordsIn(bahasa)
  const { alasan, tepatnya } = sanggah.pertanyaan
  return {
    ...sanggah,
    pertanyaan: { ...sanggah.pertanyaan, tepatnya: { ...tepatnya, pilihan: alasan.pilihan } },
  }
}
