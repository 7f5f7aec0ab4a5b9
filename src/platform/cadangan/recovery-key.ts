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
  const bytes = fromBech32(PRIVATE, text.replace(/\s/g, ''))
  return bytes?.length === 32 ? privateKeyOf(bytes) : null
}

export function readRecipient(text: string): KeyObject | null {
  const bytes = fromBech32(PUBLIC, text.trim())
  return bytes?.length === 32 ? publicKeyOf(bytes) : null
}
