import { createHash } from 'node:crypto'
import { sumBy } from '../../platform/lib/sum.ts'
import { probability, scoreOf } from './training/threshold.ts'
import { type Frequencies, readWords, readFacets } from './columns/frequency.ts'
import { FACETS } from './columns/field-kinds.ts'
import { kelompokOf } from './columns/encode.ts'
import { ValueDictionary } from './columns/value-dictionary.ts'
import type { ColumnView } from './columns/column-view.ts'
import { grow } from './columns/vocabulary.ts'
import { bobotOf, type ModelPadan, readModel, writeModel } from './model.ts'
import type { WeightTable } from './training/em.ts'
import { Comparator } from './compare/comparators.ts'
import { Sebutan } from './compare/nicknames.ts'
import { levelOf, tarafName } from './compare/levels.ts'

/** A record prepared for comparison. It can be used only with the model that created it. */
export interface LinkRecord {
  /** The original texts. */
  cells: readonly string[]
  /** Its value numbers, valid for this `cohort` of the model's memory. */
  ids: Int32Array
  cohort: number
}

/** The evidence of one column for a pair. */
export interface FieldWeight {
  kolom: string
  /** Name of the level (levels.ts); `kosong` when one of the records has no value. */
  taraf: string
  /** Evidence in bits for one person against strangers. Negative values are evidence against one person. */
  bits: number
  /** Evidence in bits for two people of one household against strangers. */
  bits_serumah: number
  /** Evidence in bits for two strangers of one region against strangers from anywhere. */
  bits_sedaerah: number
}

export interface PairWeight {
  /** log2 of the odds that both records are one person. */
  bits: number
  /** The same as a probability. */
  posterior: number
  /** True at or above the model's threshold. */
  padan: boolean
  fields: FieldWeight[]
}

const SIDIK_DIGITS = 12
/** The dictionary is emptied when it has more values than this. */
const MAX_VALUES = 200_000

/**
 * A loaded model for records that come one by one: on the review page, or to compare a new person with candidates.
 */
export class OpenModel {
  readonly model: ModelPadan
  /** SHA-256 of the model's file, in hexadecimal. */
  readonly sidik: string
  /** The name stored with pairs: the model's name and the beginning of `sidik`. */
  readonly nama: string
  readonly #bobot: readonly WeightTable[]
  #angkatan = 0
  #kamus = new Map<string, ValueDictionary>()
  #kolom: GrowingColumn[] = []
  #pembanding: Comparator

  constructor(model: ModelPadan) {
    this.model = model
    this.sidik = createHash('sha256').update(writeModel(model)).digest('hex')
    this.nama = `${model.nama}/${this.sidik.slice(0, SIDIK_DIGITS)}`
    this.#bobot = bobotOf(model)
    this.#pembanding = this.#begin()
  }

  /** `record`: cells by column name. A column that is absent counts as missing; other keys are ignored. */
  encode(record: Readonly<Record<string, string | null | undefined>>): LinkRecord {
    return this.#encodeCells(this.model.bidang.map(({ kolom }) => record[kolom] ?? ''))
  }

  score(a: LinkRecord, b: LinkRecord): PairWeight {
    const [x, y] = [this.#renew(a), this.#renew(b)]
    const codes = new Uint16Array(this.model.bidang.length)
    this.#pembanding.compare(x, 0, y, 0, codes, 0)
    const fields = this.model.bidang.map(({ kolom, jenis }, at): FieldWeight => {
      const code = codes[at] ?? 0
      const bobot = this.#bobot[at]
      return {
        kolom,
        taraf: tarafName(jenis, levelOf(code)),
        bits: bobot?.m[code] ?? 0,
        bits_serumah: bobot?.h[code] ?? 0,
        bits_sedaerah: bobot?.d[code] ?? 0,
      }
    })
    const sum = (key: 'bits' | 'bits_serumah' | 'bits_sedaerah') =>
      Math.fround(sumBy(fields, (field) => field[key]))
    const bukti = { m: sum('bits'), h: sum('bits_serumah'), d: sum('bits_sedaerah') }
    const bits = Math.fround(scoreOf(bukti, this.model.prior))
    return { bits, posterior: probability(bits), padan: bits >= this.model.ambang, fields }
  }

  #begin(): Comparator {
    this.#kamus = new Map()
    this.#kolom = this.model.bidang.map(({ kolom, jenis, frekuensi, sebutan }, at) => {
      const kelompok = kelompokOf(jenis, at)
      const kamus = this.#kamus.get(kelompok) ?? new ValueDictionary(jenis)
      this.#kamus.set(kelompok, kamus)
      return new GrowingColumn(kolom, kamus, jenis, frekuensi, sebutan)
    })
    return new Comparator(
      this.#kolom,
      this.model.pasangan,
      this.#kolom.map(({ sebutan }) => sebutan),
    )
  }

  #encodeCells(cells: readonly string[]): LinkRecord {
    const ids = Int32Array.from(this.#kolom, (kolom, at) => kolom.kamus.add(cells[at] ?? '', kolom.jenis))
    for (const kolom of this.#kolom) kolom.weigh()
    return { cells, ids, cohort: this.#angkatan }
  }

  /** Returns the value numbers, and calculates them again if the dictionary was emptied since. */
  #renew(record: LinkRecord): Int32Array {
    for (const kamus of this.#kamus.values()) {
      if (kamus.nilai.size <= MAX_VALUES) continue
      this.#angkatan += 1
      this.#pembanding = this.#begin()
      break
    }
    return record.cohort === this.#angkatan ? record.ids : this.#encodeCells(record.cells).ids
  }
}

/** A column whose dictionary grows with each record. */
class GrowingColumn implements ColumnView {
  readonly kolom: string
  readonly kamus: ValueDictionary
  readonly jenis: ColumnView['jenis']
  readonly sebutan = new Sebutan()
  q_segi = new Uint8Array(1 << 10)
  q_kata = new Uint8Array(1 << 10)
  readonly #frekuensi: Frequencies
  #nilai = 1
  #kata = 1

  constructor(
    kolom: string,
    kamus: ValueDictionary,
    jenis: ColumnView['jenis'],
    frekuensi: Frequencies,
    sebutan: ModelPadan['bidang'][number]['sebutan'],
  ) {
    this.kolom = kolom
    this.kamus = kamus
    this.jenis = jenis
    this.#frekuensi = frekuensi
    for (const [a, b] of sebutan) {
      if (jenis === 'nama') this.sebutan.addWords(kamus.addWords(a), kamus.addWords(b))
      else this.sebutan.addValues(kamus.addValues(a), kamus.addValues(b))
    }
  }

  /** Calculates how common new values of the dictionary are in this column. Another column may have added them. */
  weigh(): void {
    const { nilai, kata } = this.kamus
    if (nilai.size * FACETS > this.q_segi.length) this.q_segi = grow(this.q_segi, nilai.size * FACETS)
    if (kata.size > this.q_kata.length) this.q_kata = grow(this.q_kata, kata.size)
    readFacets(this.jenis, this.#frekuensi, this.kamus, this.q_segi, this.#nilai)
    readWords(this.#frekuensi, this.kamus, this.q_kata, this.#kata)
    this.#nilai = nilai.size
    this.#kata = kata.size
  }
}

/** Loads a model from the text of its file. Throws ModelFault. */
export function openModel(text: string): OpenModel {
  return new OpenModel(readModel(text))
}
