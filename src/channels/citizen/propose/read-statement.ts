import type { Answers } from '../../../core/form/journey.ts'
import type { TypedSheet } from '../paper/entry.ts'

/** A form as it was sent: the questions of the site, or the sheet of paper. */
type Statement = { usul: Answers } | { kertas: Partial<TypedSheet> }

/** The form in the text of a catatan; null for free text, and for a form of an unknown kind or version. */
export function readStatement(isi: string): Statement | null {
  const read: unknown = readJson(isi)
  if (!isForm(read) || read.versi !== 1) return null
  if (read.formulir === 'usul') return { usul: read.jawaban as Answers }
  return read.formulir === 'kertas' ? { kertas: read.jawaban } : null
}

function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    // free text and not a form
    return null
  }
}

function isForm(read: unknown): read is { formulir: string; versi: number; jawaban: object } {
  return (
    typeof read === 'object' && read !== null && 'formulir' in read && 'jawaban' in read && 'versi' in read
  )
}
