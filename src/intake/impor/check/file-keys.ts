import { numberAt } from '../../../platform/lib/fields/nik.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { type Baris, isNameless } from '../read/row.ts'
import { isGoodTanggal } from './check-row.ts'
import { CHILD, KEPALA_KELUARGA } from '../../../core/penduduk/cells/code-tables.ts'
import { BIT, joinMask } from '../read/values/codes.ts'
import type { StoredIndividu } from './stored.ts'

/** nik is well formed (not A01). */
export const HAS_NIK = 1
/** The name is neither empty nor A13. */
export const HAS_NAMA = 2
/** no_kk is well formed, so the row belongs to a family. */
export const HAS_KK = 4
export const IS_HEAD = 8
export const IS_CHILD = 16
export const IS_NAMELESS = 32
/** The comparison with the register has dealt with its NIK. */
export const IS_SETTLED = 64
/** The register has this person as the head on this card. */
export const IS_STORED_HEAD = 128
/** Its NIK is that of its own person. */
export const IS_KNOWN = 256
/** The row says that its person receives aid. */
export const HAS_AID = 512

const COLUMNS = [
  'baris',
  'mask',
  'words',
  'flags',
  'nik_hi',
  'nik_lo',
  'nama_a',
  'nama_b',
  'kk_hi',
  'kk_lo',
  'tanggal',
  'kabkota',
] as const
type Column = (typeof COLUMNS)[number]

const NO_KK_EMPTY = -1
const NAMA_SEED_A = 0x811c9dc5
const NAMA_SEED_B = 0x9e3779b9
const FIRST_CAPACITY = 4_096

/**
 * The data that the file-wide rules need, 48 bytes per record in integers, so that the rows themselves need not be
 * kept. NIK and no_kk are exact (8 + 8 digits); a name is a 64-bit hash of its strict form.
 */
export class FileKeys {
  count = 0
  /** People of the file who are in the register already, by NIK and name. */
  known = 0
  /** The rows that wait because the register has their NIK under another name. */
  readonly taken: number[] = []
  /** Heads in the register whom the file has on another card, in another relation, or as gone. */
  readonly formerHeads = new Set<string>()
  /** The records of known people whom the file makes the head of a card. */
  readonly nextHeads = new Set<number>()
  #columns: Record<Column, Int32Array> = freshColumns(FIRST_CAPACITY)

  /** Adds a record with its own codes. One that is not stored is ignored by all rules and only appears in the result. */
  add(baris: number, read: Baris, mask: number, at: number, words = 0, kabkota = 0): void {
    const i = this.count
    if (i === this.#columns.baris.length) this.#grow()
    this.count += 1
    const to = this.#columns
    to.baris[i] = baris
    to.mask[i] = mask
    to.words[i] = words
    to.kabkota[i] = kabkota
    if (mask & (BIT.DITOLAK | BIT.BUKAN_PENDUDUK)) return
    to.flags[i] = flagsOf(read, mask)
    if (read.nik_well_formed) {
      to.nik_hi[i] = numberAt(read.nik, 0, 8)
      to.nik_lo[i] = numberAt(read.nik, 8, 16)
    }
    const nama = mask & BIT.A13 ? `\0${read.nama_lengkap}` : strictNama(read.nama_lengkap)
    to.nama_a[i] = hashText(nama, NAMA_SEED_A)
    to.nama_b[i] = hashText(nama, NAMA_SEED_B)
    this.#setNoKk(i, read)
    to.tanggal[i] = isGoodTanggal(read.tanggal_lahir, at) ? read.tanggal_lahir : 0
  }

  /** About the record that was added last. */
  noteAid(): void {
    const { flags } = this.#columns
    flags[this.count - 1] = (flags[this.count - 1] ?? 0) | HAS_AID
  }

  /** The place of the record with this row number. */
  indexOf(baris: number): number {
    let [low, high] = [0, this.count - 1]
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((this.#columns.baris[middle] ?? 0) < baris) low = middle + 1
      else high = middle
    }
    return low
  }

  settle(i: number, { isKnown, isHead }: { isKnown: boolean; isHead: boolean }): void {
    const { flags } = this.#columns
    flags[i] = (flags[i] ?? 0) | IS_SETTLED | (isKnown ? IS_KNOWN : 0) | (isHead ? IS_STORED_HEAD : 0)
  }

  /** One column, cut to the number of records. */
  column(name: Column): Int32Array {
    return this.#columns[name].subarray(0, this.count)
  }

  /** The whole mask of record `i`, with its word codes. */
  mask(i: number): number {
    return joinMask(this.#columns.mask[i] ?? 0, this.#columns.words[i] ?? 0)
  }

  nik(i: number): string {
    return sixteen(this.#columns.nik_hi[i], this.#columns.nik_lo[i])
  }

  no_kk(i: number): string {
    return sixteen(this.#columns.kk_hi[i], this.#columns.kk_lo[i])
  }

  /** Is this the name of record `i`, in strict form? */
  hasNama(i: number, nama_lengkap: string): boolean {
    const nama = strictNama(nama_lengkap)
    const { nama_a, nama_b } = this.#columns
    return nama_a[i] === hashText(nama, NAMA_SEED_A) && nama_b[i] === hashText(nama, NAMA_SEED_B)
  }

  /** The same for a name that is A13, which is compared as it is written. */
  hasFaultyNama(i: number, nama_lengkap: string): boolean {
    return this.#columns.nama_a[i] === hashText(`\0${nama_lengkap}`, NAMA_SEED_A)
  }

  /** A row means a NIK's holder only within the holder's regency. */
  isInRegency(i: number, { kode_kabkota }: StoredIndividu): boolean {
    return kode_kabkota === undefined || Number(kode_kabkota) === this.#columns.kabkota[i]
  }

  #setNoKk(i: number, read: Baris): void {
    const { kk_hi, kk_lo } = this.#columns
    if (read.no_kk_well_formed) {
      kk_hi[i] = numberAt(read.no_kk, 0, 8)
      kk_lo[i] = numberAt(read.no_kk, 8, 16)
    } else {
      // a malformed number is compared only with equal ones (GANDA), so a hash is enough; it is negative and even to
      // differ from real numbers
      kk_hi[i] = read.no_kk === '' ? NO_KK_EMPTY : (hashText(read.no_kk, 1) | (1 << 31)) & ~1
      kk_lo[i] = hashText(read.no_kk, 2)
    }
  }

  #grow(): void {
    const wider = freshColumns(this.#columns.baris.length * 2)
    for (const name of COLUMNS) wider[name].set(this.#columns[name])
    this.#columns = wider
  }
}

/** A 32-bit hash of a text (FNV-1a with a final mix); two seeds give 64 bits. */
export function hashText(text: string, seed: number): number {
  let hash = seed
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d)
  return hash ^ (hash >>> 13)
}

function flagsOf(read: Baris, mask: number): number {
  return (
    (read.nik_well_formed ? HAS_NIK : 0) |
    (isNameless(read.nama_lengkap) ? IS_NAMELESS : mask & BIT.A13 ? 0 : HAS_NAMA) |
    (read.no_kk_well_formed ? HAS_KK : 0) |
    (read.hubungan_keluarga === KEPALA_KELUARGA ? IS_HEAD : 0) |
    (read.hubungan_keluarga === CHILD ? IS_CHILD : 0)
  )
}

function freshColumns(length: number): Record<Column, Int32Array> {
  const make = () => new Int32Array(length)
  return {
    baris: make(),
    mask: make(),
    words: make(),
    flags: make(),
    nik_hi: make(),
    nik_lo: make(),
    nama_a: make(),
    nama_b: make(),
    kk_hi: make(),
    kk_lo: make(),
    tanggal: make(),
    kabkota: make(),
  }
}

function sixteen(hi = 0, lo = 0): string {
  return String(hi).padStart(8, '0') + String(lo).padStart(8, '0')
}
