import type { Keystore } from '../../../platform/keys/keys.ts'
import type { Draft } from './draft-store.ts'

/** The region that was chosen, the one in which it was chosen, or the wish to begin again. */
export interface PlaceQuery {
  wilayah?: string
  di?: string
  ganti?: string
}

const CELL = { table: 'isian', column: 'wilayah', id: '' }

/** A choice for an address, encrypted with the form's key: without the form it says nothing. */
export function sealChoice(keystore: Keystore, { key }: Draft, choice: PlaceQuery): string {
  return keystore.encryptField(key, CELL, JSON.stringify(choice)).toString('base64url')
}

export function openChoice(keystore: Keystore, { key }: Draft, sealed: string): PlaceQuery {
  try {
    return JSON.parse(keystore.decryptField(key, CELL, Buffer.from(sealed, 'base64url')))
  } catch {
    // an address of another form, from the history: the choice begins again
    return { ganti: 'ya' }
  }
}
