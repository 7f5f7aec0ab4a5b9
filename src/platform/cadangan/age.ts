import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hkdfSync,
  type KeyObject,
  randomBytes,
  timingSafeEqual,
} from 'node:crypto'
import { cutChunks } from './cut-chunks.ts'

/**
 * Files encrypted to a public key, in the format of age (age-encryption.org/v1, X25519). The program `age` opens them
 * too, so a backup can be read without Setara.
 */
export const AGE_VERSION = 'age-encryption.org/v1'
const FILE_KEY = 16
const NONCE = 16
const TAG = 16
const CHUNK = 64 * 1024
const HEADER =
  /^(age-encryption\.org\/v1\n-> X25519 ([A-Za-z0-9+/]{43})\n([A-Za-z0-9+/]{43})\n---) ([A-Za-z0-9+/]{43})\n/
/** Longer than any header that `HEADER` accepts, with the nonce behind it. */
export const HEAD_BYTES = 512

// DER in front of the 32 bytes of an X25519 key (RFC 8410).
const PUBLIC = Buffer.from('302a300506032b656e032100', 'hex')
const PRIVATE = Buffer.from('302e020100300506032b656e04220420', 'hex')

export function publicKeyOf(bytes: Uint8Array): KeyObject {
  return createPublicKey({ key: Buffer.concat([PUBLIC, bytes]), format: 'der', type: 'spki' })
}

export function privateKeyOf(bytes: Uint8Array): KeyObject {
  return createPrivateKey({ key: Buffer.concat([PRIVATE, bytes]), format: 'der', type: 'pkcs8' })
}

/** The 32 bytes of a public key, or of the public half of a private one. */
export function publicBytes(key: KeyObject): Buffer {
  const half = key.type === 'private' ? createPublicKey(key) : key
  return half.export({ format: 'der', type: 'spki' }).subarray(PUBLIC.length)
}

/** Opens the payload of one file. */
export interface FileKey {
  key: Buffer
  /** Where the encrypted chunks begin. */
  start: number
}

/** A new file for the owner of `recipient`: its first bytes, and the key with which to encrypt and check the rest. */
export function createHeader(recipient: KeyObject): { head: Buffer; fileKey: FileKey } {
  const secret = randomBytes(FILE_KEY)
  const { privateKey } = generateKeyPairSync('x25519')
  const share = publicBytes(privateKey)
  const wrapped = crypt(wrapKey(privateKey, recipient, share, recipient), Buffer.alloc(12), secret)
  const text = `${AGE_VERSION}\n-> X25519 ${base64(share)}\n${base64(wrapped)}\n---`
  const nonce = randomBytes(NONCE)
  const head = Buffer.concat([Buffer.from(`${text} ${base64(macOf(secret, text))}\n`), nonce])
  return { head, fileKey: { key: derive(secret, nonce, 'payload'), start: head.length } }
}

/** Reads the first bytes of a file. Null when it is no such file, was damaged, or is for another key. */
export function openHeader(head: Buffer, identity: KeyObject): FileKey | null {
  const [all, text = '', share = '', wrapped = '', mac = ''] = HEADER.exec(head.toString('latin1')) ?? []
  if (all === undefined) return null
  try {
    const from = Buffer.from(share, 'base64')
    const key = wrapKey(identity, publicKeyOf(from), from, identity)
    const secret = uncrypt(key, Buffer.alloc(12), Buffer.from(wrapped, 'base64'))
    if (!timingSafeEqual(macOf(secret, text), Buffer.from(mac, 'base64'))) return null
    const nonce = head.subarray(all.length, all.length + NONCE)
    return { key: derive(secret, nonce, 'payload'), start: all.length + NONCE }
  } catch {
    return null // the tag does not fit: made for another key
  }
}

/** Encrypts what follows the header. */
export async function* encryptChunks(
  { key }: FileKey,
  source: AsyncIterable<Uint8Array>,
): AsyncGenerator<Buffer> {
  let waiting: Buffer | null = null
  let n = 0
  for await (const chunk of cutChunks(source, CHUNK)) {
    if (waiting) yield crypt(key, nonceOf(n++, false), waiting)
    waiting = chunk
  }
  yield crypt(key, nonceOf(n, true), waiting ?? Buffer.alloc(0))
}

/** Decrypts what follows the header. Throws when a byte was changed or the end is missing. */
export async function* decryptChunks(
  { key }: FileKey,
  source: AsyncIterable<Uint8Array>,
): AsyncGenerator<Buffer> {
  let waiting: Buffer | null = null
  let n = 0
  for await (const chunk of cutChunks(source, CHUNK + TAG)) {
    if (waiting) yield uncrypt(key, nonceOf(n++, false), waiting)
    waiting = chunk
  }
  yield uncrypt(key, nonceOf(n, true), waiting ?? Buffer.alloc(0))
}

/** The key that only the owner of the recipient's private key and the maker of `share` can compute. */
function wrapKey(own: KeyObject, other: KeyObject, share: Buffer, recipient: KeyObject): Buffer {
  const shared = diffieHellman({ privateKey: own, publicKey: other })
  return derive(shared, Buffer.concat([share, publicBytes(recipient)]), `${AGE_VERSION}/X25519`)
}

function derive(secret: Buffer, salt: Buffer, info: string): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, salt, info, 32))
}

function macOf(secret: Buffer, text: string): Buffer {
  return createHmac('sha256', derive(secret, Buffer.alloc(0), 'header'))
    .update(text)
    .digest()
}

/** The number of the chunk, and whether it is the last one. */
function nonceOf(n: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12)
  nonce.writeUIntBE(n, 5, 6)
  nonce[11] = isLast ? 1 : 0
  return nonce
}

function crypt(key: Buffer, nonce: Buffer, text: Buffer): Buffer {
  const cipher = createCipheriv('chacha20-poly1305', key, nonce, { authTagLength: TAG })
  return Buffer.concat([cipher.update(text), cipher.final(), cipher.getAuthTag()])
}

function uncrypt(key: Buffer, nonce: Buffer, sealed: Buffer): Buffer {
  if (sealed.length < TAG) throw new Error('the end of the file is missing')
  const decipher = createDecipheriv('chacha20-poly1305', key, nonce, { authTagLength: TAG })
  decipher.setAuthTag(sealed.subarray(-TAG))
  return Buffer.concat([decipher.update(sealed.subarray(0, -TAG)), decipher.final()])
}

function base64(bytes: Buffer): string {
  return bytes.toString('base64').replace(/=+$/, '')
}
