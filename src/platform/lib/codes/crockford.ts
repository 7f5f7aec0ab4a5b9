import { randomInt } from 'node:crypto'

const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const CHECK = `${DIGITS}*~$=U`

/** The first `bits` bits (a multiple of 5) of `bytes` in Crockford base 32. */
export function crockford(bytes: Buffer, bits: number): string {
  let text = ''
  for (let at = 0; at < bits; at += 5) {
    const pair = ((bytes[at >> 3] ?? 0) << 8) | (bytes[(at >> 3) + 1] ?? 0)
    text += DIGITS[(pair >> (11 - (at & 7))) & 31] ?? ''
  }
  return text
}

/**
 * Crockford's check character: the value modulo 37. It detects every single wrong character and every swap of two
 * neighbours.
 */
export function checkCharacter(text: string): string {
  let value = 0
  for (const character of text) value = (value * 32 + DIGITS.indexOf(character)) % 37
  return CHECK[value] ?? ''
}

export function withCheck(text: string): string {
  return text + checkCharacter(text)
}

/**
 * Reads a code as a person typed it: any case, spaces and hyphens ignored, O read as 0, I and L as 1.
 * Returns null unless it has `length` characters and a correct check character.
 */
export function readChecked(typed: string, length: number): string | null {
  const text = typed.toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1')
  const body = text.slice(0, length)
  if (text.length !== length + 1) return null
  if (![...body].every((character) => DIGITS.includes(character))) return null
  return checkCharacter(body) === text.slice(length) ? text : null
}

/** Draws random characters after `head` until the check character is a letter or digit (easy to type on a phone). */
function drawChecked(head: string, length: number): string {
  for (;;) {
    const random = Array.from({ length: length - head.length }, () => DIGITS[randomInt(32)] ?? '').join('')
    if (DIGITS.includes(checkCharacter(head + random))) return withCheck(head + random)
  }
}

const TICKET_CHARACTERS = 11
const FORMER_CHARACTERS = 10

/**
 * A case's ticket: the four digits of its regency, 7 random Crockford characters (35 bits) and a check character that
 * is a letter or digit. The ticket alone does not open a case: that also needs the PIN.
 */
export function createTiket(kode_kabkota: string): string {
  return drawChecked(kode_kabkota, TICKET_CHARACTERS)
}

/** Reads a ticket as a person typed it; null when it can't be a ticket. */
export function readTiket(typed: string): string | null {
  return readChecked(typed, TICKET_CHARACTERS) ?? readChecked(typed, FORMER_CHARACTERS)
}

/** Is this a ticket of version 0.1.0? It is one character shorter, and does not name its regency. */
export function isFormerTiket(tiket: string): boolean {
  return tiket.length === FORMER_CHARACTERS + 1
}

const CODE_CHARACTERS = 10

/** A code of 50 random bits and a check character. It opens an unfinished form, or identifies a paper form. */
export function createCode(): string {
  return drawChecked('', CODE_CHARACTERS)
}

/** Reads a `createCode` code as a person typed it; null when it can't be one. */
export function readCode(typed: string): string | null {
  return readChecked(typed, CODE_CHARACTERS)
}
