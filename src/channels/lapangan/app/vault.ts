export type Bytes = Uint8Array<ArrayBuffer>
export type Key = Awaited<ReturnType<typeof crypto.subtle.importKey>>

/** The officer's key, wrapped by their PIN. */
export interface Wrapped {
  salt: string
  sealed: string
}

const NONCE_BYTES = 12
const SALT_BYTES = 16
/** No number of rounds protects six digits from somebody who copies the storage; this one keeps a cheap phone usable. */
const PIN_ROUNDS = 150_000

export function importKey(raw: Bytes): Promise<Key> {
  return crypto.subtle.importKey('raw', raw, 'AES-GCM', false, ['encrypt', 'decrypt'])
}

/** AES-GCM: nonce, ciphertext, tag. */
export async function seal(key: Key, plain: Bytes): Promise<Bytes> {
  const iv = crypto.getRandomValues(new Uint8Array(NONCE_BYTES))
  const sealed = new Uint8Array(await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, key, plain))
  const whole = new Uint8Array(iv.length + sealed.length)
  whole.set(iv)
  whole.set(sealed, iv.length)
  return whole
}

/** Null when the key is another one, or the bytes are damaged. */
export async function unseal(key: Key, whole: Bytes): Promise<Bytes | null> {
  const iv = whole.subarray(0, NONCE_BYTES)
  return crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, whole.subarray(NONCE_BYTES)).then(
    (plain) => new Uint8Array(plain),
    () => null,
  )
}

export async function wrapKey(raw: Bytes, pin: string): Promise<Wrapped> {
  const salt = crypto.getRandomValues(new Uint8Array(SALT_BYTES))
  return { salt: toBase64(salt), sealed: toBase64(await seal(await deriveKey(pin, salt), raw)) }
}

/** Null for a wrong PIN. */
export async function unwrapKey({ salt, sealed }: Wrapped, pin: string): Promise<Key | null> {
  const raw = await unseal(await deriveKey(pin, fromBase64(salt)), fromBase64(sealed))
  return raw && importKey(raw)
}

async function deriveKey(pin: string, salt: Bytes): Promise<Key> {
  const base = await crypto.subtle.importKey('raw', encode(pin), 'PBKDF2', false, ['deriveBits'])
  const how = { name: 'PBKDF2', hash: 'SHA-256', salt, iterations: PIN_ROUNDS }
  return importKey(new Uint8Array(await crypto.subtle.deriveBits(how, base, 256)))
}

/** SHA-256 in hex. */
export async function hashOf(bytes: Bytes): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

export function encode(text: string): Bytes {
  return new TextEncoder().encode(text)
}

export function decode(bytes: Bytes): string {
  return new TextDecoder().decode(bytes)
}

export function toBase64(bytes: Bytes): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return btoa(text)
}

export function fromBase64(text: string): Bytes {
  return Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0))
}
