import { findDangers } from './find-dangers.ts'

/** Fields of a stored form that hold a name or a place, however they read. */
const NO_STORY = /^(?:nama|alamat|tempat|kode|anggota)/

/**
 * A stored text without what tells of a danger, hunger among them, or of a wish for silence, as if it had not been written. In a stored
 * form (JSON) only such answers are emptied.
 */
export function dropConfidential(text: string): string {
  if (!isForm(text)) return isConfidential(text) ? '' : text
  return JSON.stringify(JSON.parse(text), (name, value: unknown) =>
    typeof value === 'string' && !NO_STORY.test(name) && isConfidential(value) ? '' : value,
  )
}

function isConfidential(text: string): boolean {
  // a code of an option is one word
  if (!/\s/.test(text) && !/^kdrt\W*$/i.test(text)) return false
  return findDangers(text).length > 0
}

function isForm(text: string): boolean {
  try {
    return typeof JSON.parse(text) === 'object'
  } catch {
    return false
  }
}
