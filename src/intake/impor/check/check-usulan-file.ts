import { CsvFault } from '../../../platform/lib/formats/csv-splitter.ts'
import type { FileRecord, FileSource } from '../../../platform/lib/formats/csv-file.ts'
import { fromIso } from '../../../platform/lib/date.ts'
import { XlsxFault } from '../../../platform/lib/formats/xlsx-fault.ts'
import { type Baris, type BarisReader, barisReader, isEmptyRecord } from '../read/row.ts'
import { checkBaris, desaReader, type WilayahLookup } from './check-row.ts'
import { checkFileKeys } from './check-file-keys.ts'
import { DamageWatch } from '../read/damage.ts'
import { desaOfToday } from '../read/facts.ts'
import { FileKeys } from './file-keys.ts'
import { type Header, readHeader } from '../read/header.ts'
import type { RelationCodes } from '../../../core/penduduk/code-tables.ts'
import type { CheckCounts, Tujuan } from './check-types.ts'
import { BIT, type Kode, kodeOf, PERSON_CODES } from '../read/codes.ts'
import { openUsulanFile, type Reading, type ReadRecords } from '../read/open-file.ts'
import { type Refusal, type RefusalReason, refuse } from '../read/refusal.ts'
import { type ExtraColumns, isResident, readExtraColumns } from '../read/extra-columns.ts'
import type { Susunan } from '../read/susunan.ts'
import { type UnknownWord, UnknownWords } from '../read/words.ts'
import { NOTHING_STORED, type Stored } from './stored.ts'

export interface CheckInput {
  source: FileSource
  /** The date of the check, 'YYYY-MM-DD'. */
  tanggal: string
  kamus?: RelationCodes
  wilayah: WilayahLookup & Reading['wilayah']
  /** By default proposals. */
  tujuan?: Tujuan
  /** How the columns are arranged, when the file does not have our own names. */
  susunan?: Susunan | null
  stored?: Stored
  /** Is this existing village in the officer's region? Rows of other villages are marked LUAR_WILAYAH. */
  isInScope?: (kode_desa: string) => boolean
  /** The officer's region. A village is that of each row, when the file has no such column. */
  kode_wilayah?: string
  /** Told how many records were read so far. */
  onRead?: (count: number) => Promise<void>
  /** Where to write the result (`baris,kode,temuan`). Nothing is written when the file is refused. */
  hasil?: string
}

export interface CheckSummary extends CheckCounts {
  per_kode: Partial<Record<Kode, number>>
}

/** The result of checking a whole file: a refusal, or the codes of each record and what the second pass needs. */
export type FileCheck =
  | { penolakan: Refusal }
  | {
      penolakan: null
      keys: FileKeys
      header: Header
      read: BarisReader
      records: ReadRecords
      unknown: UnknownWord[]
    }

/**
 * First pass over a file: checks each record alone, then applies the rules that need the whole file and the register.
 */
export async function checkRecords(input: CheckInput): Promise<FileCheck> {
  const { kode_wilayah = '', susunan = null, wilayah } = input
  const pass = new FirstPass(input)
  let records: ReadRecords | 'xls_lama'
  try {
    records = await openUsulanFile(input.source, { kode_wilayah, susunan, wilayah })
    if (records === 'xls_lama') return { penolakan: refuse('xls_lama') }
    for await (const batch of records()) {
      if (pass.takeBatch(batch)) break
      await input.onRead?.(pass.count)
    }
  } catch (error) {
    const penolakan = refusalOf(error)
    if (!penolakan) throw error
    return { penolakan }
  }
  const done = pass.end()
  if (done.penolakan) return done
  // a file of ranks has a row for a family, not its members
  if (input.tujuan !== 'desil')
    await checkFileKeys(done.keys, input.stored ?? NOTHING_STORED, fromIso(input.tanggal))
  return { ...done, records }
}

/** Number of records per code. `refused`: the codes of records that `ditolak` counts. */
export function summarize(keys: FileKeys, refused: number = BIT.DITOLAK): CheckSummary {
  const mask = keys.column('mask')
  const counts = new Map<number, number>()
  for (let i = 0; i < keys.count; i += 1) {
    const bits = keys.mask(i)
    if (bits !== 0) counts.set(bits, (counts.get(bits) ?? 0) + 1)
  }
  const per_kode: Partial<Record<Kode, number>> = {}
  const found = [...counts].map(([bits, count]) => ({ codes: kodeOf(bits), count }))
  for (const kode of PERSON_CODES) {
    const count = found.reduce((sum, one) => (one.codes.includes(kode) ? sum + one.count : sum), 0)
    if (count > 0) per_kode[kode] = count
  }
  let ditolak = 0
  for (const bits of mask) if (bits & refused) ditolak += 1
  return { jumlah: keys.count, ditolak, tercatat: keys.known, per_kode }
}

/** Reads the header, then collects the codes and keys of each record. */
class FirstPass {
  readonly #input: CheckInput
  readonly #at: number
  readonly #keys = new FileKeys()
  readonly #desaOf: ReturnType<typeof desaReader>
  #header: Header | null = null
  #extra: ExtraColumns = new Map()
  #read: BarisReader | null = null
  #damage: DamageWatch | null = null
  #words: UnknownWords | null = null
  #penolakan: Refusal | null = null

  constructor(input: CheckInput) {
    this.#input = input
    this.#at = fromIso(input.tanggal)
    this.#desaOf = desaReader(input.wilayah)
  }

  get count(): number {
    return this.#keys.count
  }

  /** Returns true when the file is refused, so that reading can stop. */
  takeBatch(batch: readonly FileRecord[]): boolean {
    for (const record of batch) {
      if (this.#read && this.#damage) this.#take(record, this.#read, this.#damage)
      else if (!isEmptyRecord(record.cells)) this.#takeHeader(record)
      if (this.#penolakan) return true
    }
    return false
  }

  end() {
    if (!this.#header && !this.#penolakan) return { penolakan: refuse('kosong') }
    const penolakan = this.#penolakan ?? this.#damage?.end() ?? null
    if (penolakan || !this.#header || !this.#read)
      return { penolakan: penolakan ?? refuse('tanpa_judul_kolom') }
    const unknown = this.#words?.list() ?? []
    return { penolakan: null, keys: this.#keys, header: this.#header, read: this.#read, unknown }
  }

  #takeHeader(record: FileRecord): void {
    this.#header = readHeader(record.cells)
    if (!this.#header) {
      this.#penolakan = refuse('tanpa_judul_kolom')
      return
    }
    this.#extra = readExtraColumns(record.cells)
    if (this.#input.tujuan === 'desil' && !this.#extra.has('desil')) this.#penolakan = refuse('tanpa_desil')
    this.#read = barisReader(this.#header, this.#input.kamus ?? 'siak', Math.floor(this.#at / 10_000))
    this.#damage = new DamageWatch(this.#header)
    this.#words = new UnknownWords(record.cells, this.#input.kamus ?? 'siak', this.#input.tujuan ?? 'usulan')
  }

  #take({ baris, cells, isCut }: FileRecord, readBaris: BarisReader, damage: DamageWatch): void {
    const read = readBaris(cells)
    this.#penolakan = damage.see(cells, read, baris)
    // a short list of proposals may be written by hand, without a last line break; an export is not
    if (isCut && (this.#input.tujuan ?? 'usulan') !== 'usulan')
      this.#penolakan = refuse('terpotong', { baris })
    if (read.nik === '' && read.nama_lengkap === '' && isEmptyRecord(cells)) return
    if (this.#input.tujuan === 'desil') {
      // `checkDesil` says the rest, with the register
      this.#words?.see(baris, cells)
      this.#keys.add(baris, read, 0, this.#at)
      return
    }
    const own = checkBaris(read, this.#desaOf(read.kode_desa), this.#at)
    const mask = own & BIT.DITOLAK || isResident(cells, this.#extra) ? own : own | BIT.BUKAN_PENDUDUK
    const words = own & BIT.DITOLAK ? 0 : this.#words?.see(baris, cells, own)
    this.#keys.add(baris, read, mask | this.#scopeMask(read, mask), this.#at, words)
  }

  #scopeMask(read: Baris, mask: number): number {
    const { isInScope, wilayah } = this.#input
    if (!isInScope || mask & BIT.DITOLAK) return 0
    return isInScope(desaOfToday(read.kode_desa, wilayah)) ? 0 : BIT.LUAR_WILAYAH
  }
}

const FAULTS = {
  ...{ quote_open: 'kutip_tidak_ditutup', record_too_long: 'kutip_tidak_ditutup' },
  ...{ cut: 'terpotong', hole: 'berlubang' },
} as const satisfies Record<CsvFault['fault'], RefusalReason>

function refusalOf(error: unknown): Refusal | null {
  if (error instanceof CsvFault) return refuse(FAULTS[error.fault], { baris: error.baris })
  if (error instanceof XlsxFault) return refuse('xlsx_tidak_aman')
  return null
}
