/** The default alphabet of SMS (3GPP TS 23.038): characters of one septet, and the few that take two. */
const ONE =
  '@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !"#¤%&\'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà'
const TWO = '^{}\\[~]|€\f'

/** Capacity of one SMS, in septets. */
export const SMS_SEPTETS = 160

/** How many septets a text takes, or null when one of its characters is not in the SMS alphabet. */
export function countSeptets(text: string): number | null {
  let count = 0
  for (const character of text) {
    if (ONE.includes(character)) count += 1
    else if (TWO.includes(character)) count += 2
    else return null
  }
  return count
}

/** As a question mark, one would change what a sentence says. */
const EMOJI = / ?\p{Emoji_Presentation}/gu

const PLAIN: Readonly<Record<string, string>> = {
  '’': "'",
  '‘': "'",
  '“': '"',
  '”': '"',
  '–': '-',
  '—': '-',
  '…': '...',
}

/**
 * Converts a text to the SMS alphabet: typographic quotes and dashes become plain, accents that it does not have are
 * dropped.
 */
export function toGsm7(text: string): string {
  return [...text.replaceAll(EMOJI, '')]
    .map((letter) => (countSeptets(letter) === null ? (PLAIN[letter] ?? withoutAccent(letter)) : letter))
    .join('')
}

function withoutAccent(letter: string): string {
  const plain = letter.normalize('NFKD').replace(/[\u0300-\u036f]/g, '')
  return countSeptets(plain) === null ? '?' : plain
}

/** A part of a longer message gives seven septets to the header that joins it to the others (3GPP TS 23.040). */
const PART_SEPTETS = 153

/** A text in the SMS alphabet, as one message or as the parts of a concatenated one. */
export function splitSms(text: string): string[] {
  const plain = toGsm7(text)
  if ((countSeptets(plain) ?? 0) <= SMS_SEPTETS) return [plain]
  const parts: string[] = []
  let part = ''
  for (const character of plain) {
    if ((countSeptets(part + character) ?? 0) > PART_SEPTETS) {
      parts.push(part)
      part = ''
    }
    part += character
  }
  return [...parts, part]
}
