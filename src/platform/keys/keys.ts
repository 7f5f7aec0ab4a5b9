import { createHmac, createSecretKey, type KeyObject } from 'node:crypto'
import { crockford } from '../lib/codes/crockford.ts'
import { type BlindField, BlindIndexes, hashValue, type SearchField } from './blind-index.ts'
import { seal, unseal } from './cipher.ts'
import { derive, remember } from './derive.ts'
import { followKeyFiles, hasKeyFiles, type KeyFiles, readKeyFiles } from './key-file.ts'
import { takeRandom } from './random.ts'
import { KEY_BYTES, unwrapKey, WRAPPED_BYTES, wrapKeys } from './wrap.ts'

/**
 * The decrypted key of one subject (an individu or a keluarga). As a KeyObject its bytes can't be logged by accident.
 */
export type SubjectKey = KeyObject

/**
 * The place where a text is stored. The ciphertext is bound to it: copied to another row or column, it can't be
 * decrypted.
 */
export interface Cell {
  table: string
  column: string
  id: string
}

export interface WrappedKey {
  wrapped: Buffer
  kek_version: number
}

/** A newly created key, both decrypted and wrapped. */
export type NewKey = WrappedKey & { key: SubjectKey }

/** The keystore. Nothing that it returns, throws or prints contains unencrypted key material. */
export interface Keystore {
  /** Creates random keys. Many at once cost little more than one. */
  newSubjectKeys(count: number): NewKey[]
  /** Throws when it was wrapped with another KEK, or is damaged. */
  openSubjectKey(wrapped: WrappedKey): SubjectKey
  /** The same keys, wrapped with the newest KEK. */
  rewrap(list: readonly WrappedKey[]): WrappedKey[]
  /** Version byte ‖ iv ‖ ciphertext ‖ tag; AAD = table NUL column NUL row-id NUL key version. */
  encryptField(key: SubjectKey, cell: Cell, text: string | Buffer): Buffer
  decryptField(key: SubjectKey, cell: Cell, sealed: Buffer): string
  decryptBytes(key: SubjectKey, cell: Cell, sealed: Buffer): Buffer
  /**
   * 16 bytes of a keyed hash of `value`. A plain hash of 16 digits could be reversed in minutes by trying all
   * numbers. After their key was replaced, indexes of people and families have the key's version in front.
   */
  blindIndex(field: BlindField, value: string): Buffer
  /** All indexes under which rows may have this value while the key is being replaced, the newest first. */
  blindIndexes(field: SearchField, value: string): Buffer[]
  /** What version 0.1.0 stored of a ticket and its PIN. Null in a register that was not converted from it. */
  formerPinIndex(value: string): Buffer | null
  /** Was this index of a person or family made with a key that was replaced? */
  isOldIndex(index: Buffer): boolean
  /**
   * A key derived from our own key and from a secret that somebody else keeps (a resume code, a PIN): decryption
   * needs both. `tujuan` separates keys for different purposes.
   */
  sharedKey(tujuan: string, secret: string): SubjectKey
  /**
   * 8 Crockford characters. The same officer has the same pseudonym for a year; the next year's can't be linked to
   * it.
   */
  petugasPseudonym(petugas_id: string, year: number): string
  /** 8 bytes per key name. They show whether a database was written with these keys. */
  fingerprints(): ReadonlyMap<string, Buffer>
}

/** Stands in a plain column for an encrypted text. */
export const LOCKED = '[terkunci]'

const KEY_VERSION = 1
const HEAD = Buffer.of(KEY_VERSION)

/**
 * Opens the keystore in `dir`, and creates it on the first start. Errors: see `readKeyFiles`. `installationKey`: see
 * `getInstallationKey`; without it, files, PINs and passwords of an installation can't be opened.
 */
export function openKeystore(dir: string, installationKey?: SubjectKey): Keystore {
  const files = readKeyFiles(dir)
  // a folder that was taken away after the start must not be made anew
  const reread = () => (hasKeyFiles(dir) ? readKeyFiles(dir) : files)
  if (!installationKey) return assembleKeystore(files, reread)
  const indeks = derive(files.indeks, `pemasangan\0${installationKey.export().toString('hex')}`)
  const bind = (one: KeyFiles) => ({ ...one, indeks })
  const keystore = assembleKeystore(bind(files), () => bind(reread()))
  return { ...keystore, fingerprints: () => fingerprintsOf(files) }
}

/** `reread` gives the key files as they are now: keys may have been added since. */
export function assembleKeystore(files: KeyFiles, reread = () => files): Keystore {
  const current = followKeyFiles(files, reread)
  const newest = () => Math.max(...current().kek.keys())
  const kekOf = (version: number): KeyObject => {
    const kek = current().kek.get(version) ?? reread().kek.get(version)
    if (!kek) throw new Error(`KEK versi ${version} tidak ada di folder kunci.`)
    return kek
  }
  const indexes = new BlindIndexes(current)
  const yearKey = remember((year) => derive(files.samaran, `samaran\0${year}`))
  return {
    newSubjectKeys(count) {
      const kek_version = newest()
      const keys = Array.from({ length: count }, () => takeRandom(KEY_BYTES))
      const wrapped = wrapKeys(kekOf(kek_version), keys)
      return keys.map((bytes, n) => ({
        key: createSecretKey(bytes),
        wrapped: wrapped.subarray(n * WRAPPED_BYTES, (n + 1) * WRAPPED_BYTES),
        kek_version,
      }))
    },
    openSubjectKey: ({ wrapped, kek_version: version }) =>
      createSecretKey(unwrapKey(kekOf(version), wrapped)),
    rewrap(list) {
      const kek_version = newest()
      const old = list.filter((one) => one.kek_version < kek_version)
      const keys = old.map((one) => unwrapKey(kekOf(one.kek_version), one.wrapped))
      const wrapped = wrapKeys(kekOf(kek_version), keys)
      const fresh = new Map(
        old.map((one, n) => [one, wrapped.subarray(n * WRAPPED_BYTES, (n + 1) * WRAPPED_BYTES)]),
      )
      return list.map((one) => {
        const again = fresh.get(one)
        return again ? { wrapped: again, kek_version } : one
      })
    },
    encryptField: (key, cell, text) => seal(key, cellAad(cell, KEY_VERSION), text, HEAD),
    decryptField: (key, cell, sealed) => decryptBytes(key, cell, sealed).toString('utf8'),
    decryptBytes,
    blindIndex: (field, value) => indexes.one(field, value),
    blindIndexes: (field, value) => indexes.all(field, value),
    formerPinIndex: (value) => (files.formerPin ? hashValue(files.formerPin, 'pin', value) : null),
    isOldIndex: (index) => indexes.isOld(index),
    sharedKey: (tujuan, secret) => derive(files.indeks, `berdua\0${tujuan}\0${secret}`),
    petugasPseudonym: (petugas_id, year) =>
      crockford(
        createHmac('sha256', yearKey(String(year)))
          .update(petugas_id)
          .digest(),
        40,
      ),
    fingerprints: () => fingerprintsOf(files),
  }
}

function fingerprintsOf({
  kek,
  indeks,
  indeksLater,
  samaran,
  formerPin,
}: KeyFiles): ReadonlyMap<string, Buffer> {
  return new Map(
    [
      ...[...kek].map(([version, key]) => [`kek-${version}`, key] as const),
      ...[...indeksLater].map(([version, key]) => [`indeks-${version}`, key] as const),
      ...[['indeks', indeks] as const, ['samaran', samaran] as const],
      ...(formerPin ? [['pin-lama', formerPin] as const] : []),
    ].map(([name, key]) => [name, fingerprint(key)]),
  )
}

function decryptBytes(key: SubjectKey, cell: Cell, sealed: Buffer): Buffer {
  return unseal(key, cellAad(cell, sealed[0] ?? 0), sealed.subarray(1))
}

function cellAad(cell: Cell, version: number): string {
  return `${cell.table}\0${cell.column}\0${cell.id}\0${version}`
}

function fingerprint(key: KeyObject): Buffer {
  return createHmac('sha256', derive(key, 'sidik')).update('sidik').digest().subarray(0, 8)
}
