import type { FileRecord, FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { fromIso } from '../../../platform/lib/date.ts'
import { checkLimit } from '../../../platform/lib/limits.ts'
import { desaOfToday, type WilayahList } from '../../../core/wilayah/wilayah.ts'
import { type Account, accountOf, placeRow } from '../account/account.ts'
import { guessSusunan } from '../susunan/guess-susunan.ts'
import { layOut } from '../read/layout/lay-out.ts'
import { MOST_PEOPLE, Tally } from '../read/tally.ts'
import { type Baris, type BarisReader, barisReader } from '../read/row.ts'
import { checkBaris, desaReader } from './check-row.ts'
import { checkFileKeys } from './check-file-keys.ts'
import { DamageWatch } from '../read/damage.ts'
import { countRows, Guard, type Rows } from './guard.ts'
import { type PersonRecord, remarkFate } from '../read/guard-answers.ts'
import { FileKeys } from './file-keys.ts'
import { type Header, readHeader } from '../../../core/table/vocabulary/header.ts'
import type { RelationCodes } from '../../../core/penduduk/cells/code-tables.ts'
import type { CheckCounts, Tujuan } from './check-types.ts'
import {
  BIT,
  heldBitsOf,
  type Kode,
  kodeOf,
  NOT_STORED,
  PERSON_CODES,
  wordBitOf,
} from '../read/values/codes.ts'
import { arrangeRecords, layOutAs, type ReadRecords } from '../read/open-file.ts'
import { type Refusal, refuse, toRefusal } from '../read/refusal.ts'
import { type ExtraColumns, isResident, readExtraColumns } from '../read/layout/extra-columns.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { UnknownWords } from '../read/values/words.ts'
import { NOTHING_STORED, type Stored } from './stored.ts'
import { readPrograms } from '../register/aid.ts'
import { DayOrders } from './day-orders.ts'
import { MOST_WORDS } from '../../../core/table/table-tally.ts'
import { RECEIVED } from '../../../core/table/vocabulary/column-names.ts'

/** The values of these columns raise questions, however far down they stand. */
const ASKED_BY_VALUE = ['', RECEIVED]

export interface CheckInput {
  source: FileSource
  /** The date of the check, 'YYYY-MM-DD'. */
  tanggal: string
  kamus?: RelationCodes
  wilayah: WilayahList
  /** By default proposals. */
  tujuan?: Tujuan
  /** How the file is read; null: plainly. Without it, as it seems to be meant. */
  susunan?: Susunan | null | undefined
  stored?: Stored
  /** Compares the rows with the register, before the rules that need the whole file. */
  compare?: (keys: FileKeys) => Promise<void>
  /** Is this existing village in the officer's region? Rows of other villages are marked LUAR_WILAYAH. */
  isInScope?: (kode_desa: string) => boolean
  /** The officer's region. A village is that of each row, when the file has no such column. */
  kode_wilayah?: string
  /** Told how many records were read so far. */
  onRead?: (count: number) => Promise<void>
  /** Told when later rows show another order of day and month. The file is then checked again in that way. */
  onRevised?: (susunan: Susunan) => Promise<void>
  /** Where to write the result (`baris,kode,temuan`). Nothing is written when the file is refused. */
  hasil?: string
}

export interface CheckSummary extends CheckCounts {
  per_kode: Partial<Record<Kode, number>>
}

/** The result of checking a whole file: a refusal, or the codes of each record and what the second pass needs. */
export type FileCheck =
  { penolakan: Refusal } | { penolakan: null; keys: FileKeys; records: ReadRecords; account: Account }

/**
 * First pass over a file: checks each record alone, then applies the rules that need the whole file and the register.
 */
export async function checkRecords(input: CheckInput): Promise<FileCheck> {
  const check = await readOnce(input)
  // a file of ranks has a row for a family, not its members
  if (check.penolakan || input.tujuan === 'desil') return check
  await input.compare?.(check.keys)
  await checkFileKeys(check.keys, input.stored ?? NOTHING_STORED, fromIso(input.tanggal))
  const outcomes = countOutcomes(check.keys, input.tujuan)
  const { taken } = check.keys
  const held = { ...check.account.held, ...(taken.length > 0 && { nik: countRows(taken) }) }
  return {
    ...check,
    account: { ...check.account, ...outcomes, held, holders: findSecondHolders(check.keys) },
  }
}

async function readOnce(input: CheckInput): Promise<FileCheck> {
  const { kode_wilayah = '', wilayah } = input
  const tally = new Tally()
  try {
    const opened = await openFile(input)
    if ('alasan' in opened) return { penolakan: opened }
    const { layout, susunan } = opened
    tally.mostWords = susunan.kolom.map((one) => (ASKED_BY_VALUE.includes(one) ? MOST_WORDS : 0))
    const pass = new FirstPass(input, susunan.jawaban)
    const records = arrangeRecords(layout, { kode_wilayah, susunan, wilayah, tanggal: input.tanggal })
    const orders = new DayOrders(susunan)
    for await (const batch of records(tally)) {
      for (const { cells } of batch) orders.see(cells)
      if (pass.takeBatch(batch)) break
      await input.onRead?.(pass.count)
    }
    if (orders.revised) {
      const revised = { ...susunan, urutan: orders.revised }
      await input.onRevised?.(revised)
      return await readOnce({ ...input, susunan: revised })
    }
    const { penolakan, keys, words, doubts } = pass.end()
    const account = accountOf(layout, susunan, { tally, words, doubts })
    if (keys.count >= MOST_PEOPLE)
      account.unread = tally
        .listColumns(layout, susunan.kolom)
        .filter((one) => ASKED_BY_VALUE.includes(one.sebagai) && one.filled > 0)
    return penolakan ? { penolakan: onSheet(penolakan, account) } : { penolakan, keys, records, account }
  } catch (error) {
    return { penolakan: toRefusal(error) }
  }
}

async function openFile({
  source,
  susunan,
  kode_wilayah = '',
  tujuan = 'usulan',
  tanggal,
  wilayah,
}: CheckInput) {
  if (susunan !== undefined) return layOutAs(source, { susunan, kode_wilayah })
  const layout = await layOut(source)
  const guess = guessSusunan(layout, { kode_wilayah, tujuan, tanggal, wilayah })
  if (guess) return { layout, susunan: guess.susunan }
  return refuse(layout.sheets.some(({ sample }) => sample.length > 0) ? 'tanpa_judul_kolom' : 'kosong')
}

/** In a file with several lists, a refusal names the sheet and the row's number there. */
function onSheet(penolakan: Refusal, account: Account): Refusal {
  const { lembar, baris } = placeRow(account, penolakan.baris ?? 0)
  return lembar === null
    ? penolakan
    : { ...penolakan, pesan: `Lembar "${lembar}": ${penolakan.pesan}`, baris }
}

/** Counts each person once. A second row about a person proposes nobody, but in a register it may say more. */
function countOutcomes(keys: FileKeys, tujuan: Tujuan = 'usulan'): Pick<Account, 'people' | 'unclear'> {
  const counts = { disimpan: 0, ditolak: 0, luar_wilayah: 0, bukan_penduduk: 0, menunggu: 0, ganda: 0 }
  const [words, remark] = [keys.column('words'), wordBitOf('KABAR_PERGI')]
  let unclear = 0
  for (const [i, bits] of keys.column('mask').entries())
    if (bits & BIT.DITOLAK) counts.ditolak += 1
    else if (bits & BIT.LUAR_WILAYAH) counts.luar_wilayah += 1
    else if ((words[i] ?? 0) & remark) counts.menunggu += 1
    else if (bits & BIT.BUKAN_PENDUDUK) {
      counts.bukan_penduduk += 1
      if ((words[i] ?? 0) & wordBitOf('STATUS_DASAR_TAK_DIKENAL')) unclear += 1
    } else if (bits & BIT.GANDA && tujuan === 'usulan') counts.ganda += 1
    else counts.disimpan += 1
  return { people: counts, unclear }
}

/** The rows to be stored whose NIK somebody else has too, in the file or in the register. */
function findSecondHolders(keys: FileKeys): Rows {
  const mask = keys.column('mask')
  const isSecond = (bits = 0) => (bits & (BIT.A04 | BIT.NIK_DI_TEMPAT_LAIN)) !== 0 && !(bits & NOT_STORED)
  return countRows([...keys.column('baris').filter((_, i) => isSecond(mask[i]))])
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
export class FirstPass {
  readonly #input: Omit<CheckInput, 'source'>
  readonly #at: number
  readonly #keys = new FileKeys()
  readonly #desaOf: ReturnType<typeof desaReader>
  readonly #answers: TableAnswers | undefined
  readonly #regencies = new Map<string, number>()
  #guard: Guard | null = null
  #header: Header | null = null
  #extra: ExtraColumns = new Map()
  #read: BarisReader | null = null
  #damage: DamageWatch | null = null
  #words: UnknownWords | null = null
  #penolakan: Refusal | null = null

  constructor(input: Omit<CheckInput, 'source'>, answers?: TableAnswers) {
    this.#answers = answers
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
      else this.#takeHeader(record)
      if (this.#penolakan) return true
    }
    return false
  }

  end() {
    const penolakan = this.#penolakan ?? (this.#damage ? this.#damage.end() : refuse('tanpa_judul_kolom'))
    const doubts = this.#guard?.end()
    // each becomes a family without a head, and so a task
    const mask = this.#keys.column('mask')
    for (const [i, baris] of this.#guard?.scattered.size ? this.#keys.column('baris').entries() : [])
      if (this.#guard?.scattered.has(baris) && !((mask[i] ?? 0) & NOT_STORED))
        mask[i] = (mask[i] ?? 0) | BIT.A10
    return { penolakan, keys: this.#keys, words: this.#words?.list() ?? [], doubts }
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
    if (this.#input.tujuan !== 'desil') this.#guard = new Guard(record.cells, this.#answers)
    this.#damage = new DamageWatch(this.#header)
    this.#words = new UnknownWords(record.cells, this.#input.kamus ?? 'siak', this.#input.tujuan ?? 'usulan')
  }

  #take(record: PersonRecord, readBaris: BarisReader, damage: DamageWatch): void {
    const { baris, cells, isCut } = record
    const read = readBaris(cells)
    this.#penolakan = damage.see(record, read)
    checkLimit('nameCharacters', read.nama_lengkap.length, { baris })
    // a short list of proposals may be written by hand, without a last line break; an export is not
    if (isCut && (this.#input.tujuan ?? 'usulan') !== 'usulan')
      this.#penolakan = refuse('terpotong', { baris })
    if (this.#input.tujuan === 'desil') {
      // `checkDesil` says the rest, with the register
      this.#words?.see(baris, cells)
      this.#keys.add(baris, read, 0, this.#at)
      return
    }
    const own = checkBaris(read, this.#desaOf(read.kode_desa), this.#at)
    const isHere = isResident(cells, this.#extra)
    const fate = isHere ? (this.#guard?.see(record, read) ?? 'simpan') : record.held ? 'tunggu' : 'pergi'
    if (own & BIT.DITOLAK) return this.#keys.add(baris, read, own, this.#at)
    const mask = fate === 'simpan' ? own : own | BIT.BUKAN_PENDUDUK
    const words =
      (this.#words?.see(baris, cells, own) ?? 0) | (fate === 'tunggu' ? wordBitOf('KABAR_PERGI') : 0)
    // an open remark that somebody is dead or gone is the weightier reason
    const hasRemark =
      record.held &&
      isHere &&
      remarkFate({ ...record, held: undefined, waits: false }, this.#answers) === 'tunggu'
    const told = record.held && !hasRemark ? heldBitsOf(record.held) : words
    this.#keys.add(baris, read, mask | this.#scopeMask(read), this.#at, told, this.#regencyOf(read))
    if (readPrograms(cells, this.#extra).length > 0) this.#keys.noteAid()
  }

  #regencyOf({ kode_desa }: Baris): number {
    const known = this.#regencies.get(kode_desa)
    if (known !== undefined) return known
    const kabkota = Number(desaOfToday(kode_desa, this.#input.wilayah).slice(0, 4))
    this.#regencies.set(kode_desa, kabkota)
    return kabkota
  }

  #scopeMask(read: Baris): number {
    const { isInScope, wilayah } = this.#input
    if (!isInScope) return 0
    return isInScope(desaOfToday(read.kode_desa, wilayah)) ? 0 : BIT.LUAR_WILAYAH
  }
}
