/** Printed in place of a character that no font has. */
const MISSING = '\ufffd'

/** Word stores its bullets as private characters of the fonts Symbol and Wingdings. */
const WORD_BULLETS = /[\uf06c\uf06e\uf076\uf0a7\uf0a8\uf0b7\uf0d8\uf0fc]/g
/** Line feeds stay, and so do the two joiners, which shape Arabic letters and emoji. */
const INVISIBLE = /(?!\n|\u200c|\u200d)[\p{Cc}\p{Cf}]/gu
const MEANINGLESS = /[\p{Co}\p{Cn}\p{Cs}]/gu
const RTL_LETTER = String.raw`[\p{scx=Arabic}\p{sc=Hebrew}](?<!\p{M})`
const RTL_RUN = new RegExp(String.raw`${RTL_LETTER}(?:[\p{M} \u200c\u200d]*${RTL_LETTER})*\p{M}*`, 'gu')
const LEFT_TO_RIGHT = '\u200e'

/** Text as a PDF for screen readers may hold it. `undrawable`: what the fonts were found to lack. */
export function printable(text: string, undrawable: readonly (string | RegExp)[]): string {
  if (/^[ -~]*$/.test(text)) return text
  let shown = text
    .replaceAll(/\r\n?|[\v\f\u0085\u2028\u2029]/g, '\n')
    .replaceAll('\t', ' ')
    .replaceAll(INVISIBLE, '')
    .normalize('NFC')
    .replaceAll(WORD_BULLETS, '•')
    .replaceAll(MEANINGLESS, MISSING)
    // without the mark, a ticket or an amount after an Arabic name is printed from right to left
    .replaceAll(RTL_RUN, `$&${LEFT_TO_RIGHT}`)
  for (const one of undrawable) shown = shown.replaceAll(one, MISSING)
  // a heading must not be empty
  return shown || MISSING
}
