import { createCipheriv, createDecipheriv } from 'node:crypto'
import type { Keystore } from '../../platform/keys/keys.ts'
import type { Mitra } from './mitra.ts'

/** Whose id it is. A person alone has another one as a family. A subscription's says nothing about whom it names. */
type Whose = 'individu' | 'keluarga' | 'langganan'
type Own = Pick<Mitra, 'mitra_id'>

/**
 * The id under which a partner knows a person or family. Each partner gets other ids, so that two can't join their lists; only we
 * can turn one back. An id is one block, so encrypting it reveals nothing but that two are the same.
 */
export function toPseudonym(keystore: Keystore, mitra: Own, whose: Whose, id: string): string {
  const cipher = createCipheriv('aes-256-ecb', keyOf(keystore, mitra, whose), null).setAutoPadding(false)
  return shape(Buffer.concat([cipher.update(bytesOf(id)), cipher.final()]))
}

/** The id behind a pseudonym. One that we never gave leads to an id that nobody has. */
export function fromPseudonym(keystore: Keystore, mitra: Own, whose: Whose, pseudonym: string): string {
  const decipher = createDecipheriv('aes-256-ecb', keyOf(keystore, mitra, whose), null).setAutoPadding(false)
  return shape(Buffer.concat([decipher.update(bytesOf(pseudonym)), decipher.final()]))
}

function keyOf(keystore: Keystore, { mitra_id }: Own, whose: Whose) {
  return keystore.sharedKey('mitra', `${mitra_id} ${whose}`)
}

function bytesOf(id: string): Buffer {
  return Buffer.from(id.replaceAll('-', ''), 'hex')
}

function shape(bytes: Buffer): string {
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}
