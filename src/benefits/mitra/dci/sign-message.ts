import { createHash, createPublicKey, sign, verify } from 'node:crypto'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { signatureKeys } from '../../../platform/keys/signature.ts'
import { canonicalJson, type JsonObject } from '../../../platform/lib/codes/jcs.ts'
import { pythonJson } from './python-json.ts'
import type { CaraTanda, Mitra } from '../mitra.ts'

/** How the register names itself in its messages. */
export const SENDER = 'setara'
const KEY_ID = `${SENDER}|1|ed25519`
const VALID_S = 300
const SKEW_S = 60
/** What is signed of a message. */
const SIGNED = ['header', 'message']

/** The public keys of our signatures (RFC 7517). */
export function jwksOf(keystore: Keystore): object {
  const { open } = signatureKeys(keystore, 'dci')
  return { keys: [{ ...open.export({ format: 'jwk' }), kid: KEY_ID, use: 'sig', alg: 'EdDSA' }] }
}

/** A message with our signature, ready to be sent. A partner who does not sign can still check ours, as OpenSPP does it. */
export function signMessage(
  keystore: Keystore,
  cara: CaraTanda,
  envelope: { header: object; message: object },
  now: Date,
): string {
  const created = Math.floor(now.getTime() / 1000)
  const text = JSON.stringify(envelope)
  const times = { created: String(created), expires: String(created + VALID_S) }
  const signature = sign(null, signedText(cara, text, times), signatureKeys(keystore, 'dci').secret)
  const parameters = {
    ...{ namespace: 'dci', kidId: KEY_ID, algorithm: 'ed25519', ...times },
    ...{ headers: '(created) (expires) digest', signature: signature.toString('base64') },
  }
  const told = Object.entries(parameters).map(([name, value]) => `${name}="${value}"`)
  return JSON.stringify({ signature: told.join(', '), ...envelope })
}

/**
 * What is wrong with the signature of a partner's message (`text`, as it came): nothing, if null. Who has no key here can't sign, so
 * anything that looks like a signature is refused.
 */
export function findSignatureFault(
  { kode, cara_tanda, kunci_publik }: Pick<Mitra, 'kode' | 'cara_tanda' | 'kunci_publik'>,
  { text, signature }: { text: string; signature: string },
  now: Date,
): 'err.signature.missing' | 'err.signature.invalid' | null {
  if (cara_tanda === 'tanpa' || kunci_publik === null)
    return signature === '' || signature.startsWith('unsigned') ? null : 'err.signature.invalid'
  if (signature === '') return 'err.signature.missing'
  const said = new Map(
    [...signature.matchAll(/\b(\w+)="([^"]*)"/g)].map(([, name = '', value = '']) => [name, value]),
  )
  const times = { created: said.get('created') ?? '', expires: said.get('expires') ?? '' }
  const isOwn = said.get('kidId')?.split('|')[0] === kode
  if (!isOwn || !isCurrent(times, now)) return 'err.signature.invalid'
  const key = createPublicKey(kunci_publik)
  const algorithm = key.asymmetricKeyType === 'ed25519' ? null : 'sha256'
  const bytes = Buffer.from(said.get('signature') ?? '', 'base64')
  return verify(algorithm, signedText(cara_tanda, text, times), key, bytes) ? null : 'err.signature.invalid'
}

function isCurrent({ created, expires }: Times, now: Date): boolean {
  const at = now.getTime() / 1000
  const [from, to] = [Number(created), Number(expires)]
  return from <= at + SKEW_S && to >= at - SKEW_S && to - from <= VALID_S + SKEW_S
}

interface Times {
  created: string
  expires: string
}

function signedText(cara: CaraTanda, text: string, { created, expires }: Times): Buffer {
  const digest = createHash('sha256').update(canonicalText(cara, text)).digest('base64')
  return Buffer.from(`(created): ${created}\n(expires): ${expires}\ndigest: ${digest}`)
}

function canonicalText(cara: CaraTanda, text: string): string {
  if (cara !== 'jcs') return pythonJson(text, SIGNED)
  const { header = null, message = null } = JSON.parse(text) as JsonObject
  return canonicalJson({ header, message })
}
