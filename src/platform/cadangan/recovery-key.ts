import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { privateKeyOf, publicBytes, publicKeyOf } from './age.ts'
import { fromBech32, toBech32 } from './bech32.ts'

/**
 * The key that opens backups. The private half is a line of text for paper: whoever keeps it needs no program for it.
 * The machine knows only the public half, so nobody who breaks in can read a backup.
 */
export interface RecoveryKey {
  rahasia: string
  publik: string
}

const PRIVATE = 'age-secret-key-'
const PUBLIC = 'age'

export function createRecoveryKey(): RecoveryKey {
  const { privateKey } = generateKeyPairSync('x25519')
  const secret = privateKey.export({ format: 'der', type: 'pkcs8' }).subarray(-32)
  return { rahasia: toBech32(PRIVATE, secret).toUpperCase(), publik: publicHalf(privateKey) }
}

/** The private half as it is written on paper: its name, then groups of six letters. */
export function groupRecoveryKey({ rahasia }: RecoveryKey): string[] {
  const [, name = '', letters = ''] = /^(.*-1)(.*)$/.exec(rahasia) ?? []
  return [name, ...(letters.match(/.{1,6}/g) ?? [])]
}

/** The public half, as text. */
export function publicHalf(identity: KeyObject): string {
  return toBech32(PUBLIC, publicBytes(identity))
}

/** As people type it: in any case, with spaces and line breaks. Null when a letter is wrong or missing. */
export function readRecoveryKey(text: string): KeyObject | null {
  const typed = text.replace(/\s/g, '')
  const start = PRIVATE.length + 1
  const bytes = fromBech32(PRIVATE, typed.slice(0, start) + mendLookAlikes(typed.slice(start)))
  return bytes?.length === 32 ? privateKeyOf(bytes) : null
}

/** A key has no O, B, I or 1, but in handwriting its 0, 8 and L look like them. */
export function mendLookAlikes(letters: string): string {
  return letters.toUpperCase().replaceAll('O', '0').replaceAll('B', '8').replace(/[I1]/g, 'L')
}

export function readRecipient(text: string): KeyObject | null {
  const bytes = fromBech32(PUBLIC, text.trim())
  return bytes?.length === 32 ? publicKeyOf(bytes) : null
}
