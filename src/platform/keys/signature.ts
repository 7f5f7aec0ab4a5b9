import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'
import type { Keystore } from './keys.ts'

/** The head of an Ed25519 key in PKCS #8 (RFC 8410 section 7); the 32 bytes of the key follow. */
const PKCS8 = Buffer.from('302e020100300506032b657004220420', 'hex')

/** A pair of Ed25519 keys. The public one may be published. */
export interface SignatureKeys {
  secret: KeyObject
  open: KeyObject
}

/** The keys that sign for one purpose. They come from the key file, so a restored installation has the same. */
export function signatureKeys(keystore: Keystore, tujuan: string): SignatureKeys {
  const seed = keystore.sharedKey('tanda', tujuan).export()
  const secret = createPrivateKey({ key: Buffer.concat([PKCS8, seed]), format: 'der', type: 'pkcs8' })
  return { secret, open: createPublicKey(secret) }
}
