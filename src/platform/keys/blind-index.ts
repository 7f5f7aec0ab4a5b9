import { createHmac, type KeyObject } from 'node:crypto'
import { derive, remember } from './derive.ts'
import type { KeyFiles } from './key-file.ts'

/** Fields that can be searched without being decrypted. Each has its own key, so that two columns can't be joined. */
export type BlindField =
  | SearchField
  | 'telepon'
  | 'pin'
  | 'isian'
  | 'alamat'
  | 'klien'
  | 'berkas'
  | 'undian'
  | 'foto'
  | 'tindakan'
  | 'komponen'
  | 'kerja'
  | 'limit'

const SEARCHED = ['nik', 'no_kk', 'ibu', 'lahir_nama'] as const
/** What people and families are found by. It can be read again, so the key of these indexes can be replaced. */
export type SearchField = (typeof SEARCHED)[number]

export function isSearched(field: BlindField): field is SearchField {
  return SEARCHED.some((name) => name === field)
}

const BLIND_BYTES = 16

/**
 * Keyed hashes. An index of people and families has the version of its key in front, from the second version on: so the
 * old ones can be told from the new ones while they are replaced.
 */
export class BlindIndexes {
  readonly #files: () => KeyFiles
  readonly #keysOf: (version: string) => (field: string) => KeyObject
  /** The versions of their key, the newest first, in the key files that were read last. */
  #known: { files: KeyFiles; newest: number; versions: readonly number[] } | undefined

  constructor(files: () => KeyFiles) {
    this.#files = files
    this.#keysOf = remember((version) =>
      remember((field) => {
        const { indeks, indeksLater } = files()
        return derive(indeksLater.get(Number(version)) ?? indeks, `indeks\0${field}`)
      }),
    )
  }

  /** The index under which a value is stored now. */
  one(field: BlindField, value: string): Buffer {
    return this.#hash(field, value, isSearched(field) ? this.#read().newest : 1)
  }

  /** All indexes under which it may be stored, the newest first. */
  all(field: SearchField, value: string): Buffer[] {
    return this.#read().versions.map((version) => this.#hash(field, value, version))
  }

  isOld(index: Buffer): boolean {
    return versionOf(index) < this.#read().newest
  }

  #read(): { newest: number; versions: readonly number[] } {
    const files = this.#files()
    if (this.#known?.files !== files) {
      const versions = [...files.indeksLater.keys(), 1].toSorted((a, b) => b - a)
      this.#known = { files, newest: versions[0] ?? 1, versions }
    }
    return this.#known
  }

  #hash(field: BlindField, value: string, version: number): Buffer {
    const key = this.#keysOf(String(version))(field)
    const hash = hashValue(key, field, value)
    return version === 1 ? hash : Buffer.concat([Buffer.of(version), hash])
  }
}

export function hashValue(key: KeyObject, field: BlindField, value: string): Buffer {
  return createHmac('sha256', key).update(`${field}\0${value}`).digest().subarray(0, BLIND_BYTES)
}

function versionOf(index: Buffer): number {
  return index.length === BLIND_BYTES ? 1 : (index[0] ?? 0)
}
