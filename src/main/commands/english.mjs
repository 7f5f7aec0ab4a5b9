// Commands in English (english.json). The help of bin/ needs it before anything is installed, so it is plain JavaScript
// for Node 18.
import { readFileSync } from 'node:fs'

/**
 * `values`: the words in capitals that stand for a value. `commands`: by name, the summary and the meaning of each option.
 * @type {{ values: Record<string, string>, commands: Record<string, { ringkas: string, opsi?: Record<string, string> }> }}
 */
export const ENGLISH = JSON.parse(readFileSync(new URL('english.json', import.meta.url), 'utf8'))

/**
 * `BERKAS --periode TTTT-BB` as `FILE --periode YYYY-MM`. What has to be typed as it stands is in small letters.
 * @param {string} usage
 * @returns {string}
 */
export function translateValues(usage) {
  return usage.replace(/[A-Z]+/g, (word) => ENGLISH.values[word] ?? word)
}
