import { createSecretKey, randomBytes } from 'node:crypto'
import { assembleKeystore, type Keystore } from '../../src/platform/keys/keys.ts'

/** A keystore with random keys that are never stored. */
export function createKeystoreForTest(): Keystore {
  const random = () => createSecretKey(randomBytes(32))
  return assembleKeystore({
    kek: new Map([[1, random()]]),
    indeks: random(),
    indeksLater: new Map(),
    samaran: random(),
  })
}
