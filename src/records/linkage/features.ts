import { type DataPadan, dictionaryOf } from './columns/records.ts'
import type { Jenis } from './columns/field-kinds.ts'
import type { DictionaryView } from './columns/value-dictionary.ts'
import { hashBytes, mixKeys } from './columns/vocabulary.ts'
import type { Pasangan } from './compare/comparators.ts'

/**
 * A feature (ciri) that two records of one person probably share: a whole value or a part of it. Records are compared
 * when they share one feature, or a combination of two or three. Each record has `slot` keys for a feature; 0 means
 * none.
 */
export interface Ciri {
  nama: string
  /** Indexes of the columns that the feature uses. */
  kolom: readonly number[]
  slot: number
  read: ReadKey
}

type ReadKey = (kamus: DictionaryView, value: number, slot: number) => number

interface Recipe {
  nama: string
  slot: number
  read: ReadKey
}

const denseKey: ReadKey = ({ dense }, value) => dense[value] ?? 0

const slice =
  (from: number, to: number): ReadKey =>
  ({ nilai: { bytes, start } }, value) => {
    const [first, last] = [start[value] ?? 0, start[value + 1] ?? 0]
    const begin = from < 0 ? last + from : first + from
    const end = to === 0 ? last : Math.min(last, begin + to)
    return begin < first || end <= begin || (to > 0 && end - begin < to) ? 0 : hashBytes(bytes, begin, end)
  }

const startOf: (length: number) => ReadKey =
  (length) =>
  ({ nilai: { bytes, start } }, value) => {
    const first = start[value] ?? 0
    const last = start[value + 1] ?? 0
    return last > first ? hashBytes(bytes, first, Math.min(last, first + length)) : 0
  }

/** The phonetic key of the word at `place`; -1 is the last word. */
const soundAt =
  (place: number): ReadKey =>
  ({ awal: begin, isi, bunyi }, value) => {
    const [first, last] = [begin[value] ?? 0, begin[value + 1] ?? 0]
    const at = place < 0 ? last - 1 : first + place
    return at < first || at >= last ? 0 : (bunyi[isi[at] ?? 0] ?? 0)
  }

const anyWord: ReadKey = (kamus, value, slot) => soundAt(slot)(kamus, value, 0)

/** One key for the phonetic keys of all words, in any order. */
const allWords: ReadKey = ({ awal: begin, isi, bunyi }, value) => {
  let sum = 0
  for (let at = begin[value] ?? 0; at < (begin[value + 1] ?? 0); at += 1)
    sum = (sum + (bunyi[isi[at] ?? 0] ?? 0)) | 0
  return sum
}

const WHOLE: Recipe = { nama: 'utuh', slot: 1, read: denseKey }

function recipesOf(jenis: Jenis): Recipe[] {
  switch (jenis) {
    case 'nama':
      return [
        WHOLE,
        { nama: 'bunyi semua', slot: 1, read: allWords },
        { nama: 'bunyi pertama', slot: 1, read: soundAt(0) },
        { nama: 'bunyi akhir', slot: 1, read: soundAt(-1) },
        { nama: 'kata', slot: 3, read: anyWord },
        { nama: '4 huruf', slot: 1, read: startOf(4) },
        { nama: '2 huruf', slot: 1, read: startOf(2) },
      ]
    case 'tanggal':
      return [
        WHOLE,
        { nama: 'tahun', slot: 1, read: slice(0, 4) },
        { nama: 'tahun-bulan', slot: 1, read: slice(0, 6) },
        { nama: 'bulan-hari', slot: 1, read: slice(4, 4) },
      ]
    case 'nomor':
    case 'kode':
      return [
        WHOLE,
        { nama: '3 awal', slot: 1, read: slice(0, 3) },
        { nama: '3 akhir', slot: 1, read: slice(-3, 3) },
      ]
    case 'nik':
    case 'no_kk':
      return [
        WHOLE,
        { nama: '8 awal', slot: 1, read: slice(0, 8) },
        { nama: '8 akhir', slot: 1, read: slice(-8, 8) },
      ]
    case 'kode_desa':
      return [
        WHOLE,
        { nama: 'kecamatan', slot: 1, read: slice(0, 6) },
        { nama: 'kabkota', slot: 1, read: slice(0, 4) },
      ]
    case 'alamat':
    case 'tempat':
    case 'teks':
      return [
        WHOLE,
        { nama: 'kata', slot: 3, read: anyWord },
        { nama: '4 huruf', slot: 1, read: startOf(4) },
        { nama: 'kata akhir', slot: 1, read: soundAt(-1) },
      ]
    case 'kategori':
      return [WHOLE, { nama: 'kata', slot: 2, read: anyWord }]
  }
}

/** Every feature of the columns, and of pairs of columns that are parts of one thing. */
export function createCiriList(data: DataPadan, pasangan: readonly Pasangan[]): Ciri[] {
  const single = data.kolom.flatMap(({ jenis, kolom }, at) =>
    recipesOf(jenis).map((resep) => createCiri([at], `${kolom} ${resep.nama}`, resep)),
  )
  const both = pasangan.flatMap((pair) => {
    const nama = pair.map((at) => data.kolom[at]?.kolom).join('+')
    return [
      createCiri(pair, `${nama} kata`, { nama: 'kata', slot: 2, read: anyWord }),
      createCiri(pair, `${nama} awal`, { nama: 'awal', slot: 1, read: startOf(4) }),
    ]
  })
  return [...single, ...both]
}

function createCiri(kolom: readonly number[], nama: string, { slot, read }: Recipe): Ciri {
  return { nama, kolom, slot: slot * kolom.length, read }
}

/** The key of a record in one slot of a feature; 0 means none. */
export function keyOf(ciri: Ciri, data: DataPadan, record: number, slot: number): number {
  const each = ciri.slot / ciri.kolom.length
  const part = slot < each ? 0 : 1
  const at = ciri.kolom[part] ?? 0
  const value = data.rows[record * data.kolom.length + at] ?? 0
  return value === 0 ? 0 : ciri.read(dictionaryOf(data, at), value, slot - part * each)
}

/** True when two records share a key of this feature. */
export function isShared(ciri: Ciri, data: DataPadan, a: number, b: number): boolean {
  for (let i = 0; i < ciri.slot; i += 1) {
    const key = keyOf(ciri, data, a, i)
    if (key === 0) continue
    for (let j = 0; j < ciri.slot; j += 1) if (keyOf(ciri, data, b, j) === key) return true
  }
  return false
}

/** A blocking rule: features that must all be shared. */
export type Aturan = readonly Ciri[]

export function slotsOf(aturan: Aturan): number {
  return aturan.reduce((product, { slot }) => product * slot, 1)
}

/** The key of a record in one slot of a rule; 0 means none. */
export function aturanKey(aturan: Aturan, data: DataPadan, record: number, slot: number): number {
  let key = 0
  let rest = slot
  for (const ciri of aturan) {
    const part = keyOf(ciri, data, record, rest % ciri.slot)
    if (part === 0) return 0
    rest = Math.floor(rest / ciri.slot)
    key = key === 0 ? part : mixKeys(key, part)
  }
  return key
}

export function aturanName(aturan: Aturan): string {
  return aturan.map(({ nama }) => nama).join(' & ')
}
