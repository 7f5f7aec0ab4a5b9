import type { FieldControl } from '../../../core/form/journey.ts'
import type { QuestionWords } from './question-words.ts'

/** What a voice reads of a question, in the order of the page: its title, and each field with its answers. */
export function readOut(
  { judul, petunjuk, isian, pilihan }: QuestionWords,
  kendali: readonly FieldControl[],
): string[] {
  const fields = kendali.flatMap((one) => {
    const { label, petunjuk: hint } = isian?.[one.isian] ?? {}
    const options = 'pilihan' in one ? one.pilihan.flatMap((value) => optionOf(pilihan?.[value])) : []
    return [kendali.length > 1 ? label : undefined, hint, ...options]
  })
  return [judul, petunjuk, ...fields].filter((text) => text !== undefined)
}

function optionOf(option: { teks: string; petunjuk?: string } | undefined): (string | undefined)[] {
  return [option?.teks, option?.petunjuk]
}
