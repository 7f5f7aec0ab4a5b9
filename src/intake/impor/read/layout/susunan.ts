import { type DateOrder, readDateCell } from '../../../../platform/lib/formats/table/cell-values.ts'
import type { CodeList } from '../../../../platform/lib/formats/table/named-layout.ts'
import type { TableAnswers } from '../../../../platform/lib/formats/table/table-question.ts'
import type { Tujuan } from '../../check/check-types.ts'
import { type Kolom, RECEIVED } from '../../../../core/table/vocabulary/column-names.ts'
import { withoutPlace } from '../values/birth-cell.ts'
import { isAid } from '../../../../core/table/vocabulary/mark-words.ts'
import type { WordMap } from '../values/words.ts'

/** How a file is to be read: what its columns are, and what it writes in its own way. */
export interface Susunan {
  /** The record with the names of the columns, in the first sheet that is read. */
  baris_judul: number
  /** What each column of the file is for us; '' for one that is ignored. Only those of `REPEATABLE` may stand twice. */
  kolom: readonly (Kolom | '')[]
  /** The code lists of its layout, by the number of the column. A list holds while the column is read as `kolom`. */
  kode?: Readonly<Record<number, { kolom: Kolom; daftar: CodeList }>>
  /** Dates are written month first. */
  bulan_dulu: boolean
  /** For each column, the order that its own dates show. */
  urutan?: readonly (DateOrder | 'campur' | null)[]
  /** Dates may have the name of the month. */
  nama_bulan: boolean
  /** The year in which the file came. Without it a date needs separators and a year of four digits. */
  tahun?: number
  /** The village of the rows that name none; else ''. */
  kode_desa: string
  /** The rows that name no village, by the one that the register had for their people. Only a sheet asks for this. */
  desa_tercatat?: Readonly<Record<string, readonly number[]>>
  /** The sheets that are read, counted from 0. Without it the file is read plainly: see `layOutPlainly`. */
  lembar?: readonly number[]
  /** Hidden rows are read too. */
  tersembunyi?: boolean
  /** Struck rows are left out, and remarks hold a row back. A file that was checked without this keeps its rows. */
  dijaga?: boolean
  /** Footnotes are seen, and the answer about a row stands over its status. A file that was checked without this keeps its rows. */
  teliti?: boolean
  /** Unknown labels above a family are passed over, and far notes heeded. A file that was checked without this keeps its rows. */
  berlabel?: boolean
  /** Labels above the first person and datelines are no people. A file that was checked without this keeps its rows. */
  berbingkai?: boolean
  /** The columns of programmes that hold members' numbers. */
  bernomor?: readonly number[]
  /** The column whose names are those of heads of families. */
  kepala?: number
  /** The door that took it. A file that was checked without this has no sections and no strips, and keeps its rows. */
  pintu?: Tujuan
  /** Signs around a NIK or card are dropped. A file that was checked without this keeps its numbers. */
  tanpa_tanda?: boolean
  /** A failed check holds its rows. A file that was checked without this keeps them. */
  menahan?: boolean
  /** The columns of days that no heading names. Read as the day of death, one dates a death but reports none. */
  kolom_hari?: readonly number[]
  /** It lists its people, as only a register of the ministry can. */
  mendaftarkan?: boolean
  /** The kind that its sender has named, if that leaves a question or belongs to another door. */
  jenis?: string
  /** Every list of the file is named as an archive or the like, and the sender has chosen none. */
  hanya_arsip?: boolean
  /** A row without a card number belongs to the card above it, unless it is a head's. */
  kk_turun?: boolean
  /** Each family has its card number and address above its rows. */
  blok?: boolean
  /** What the officer said that unknown words mean. */
  kata?: WordMap
  /** The same for names of villages: their codes, by `placeKey`. */
  desa?: Readonly<Record<string, string>>
  /** What the sender has answered about this file. */
  jawaban?: TableAnswers
  /** The parameters that an officer of the region has answered for an earlier file with this head. */
  dipastikan?: readonly string[]
  /** In what an office remembers: the columns that were only guessed, and are guessed anew for each file. */
  ditebak?: readonly number[]
  /** A program sent it, and nobody has seen its sheet. */
  oleh_program?: boolean
  /** The questions about unread columns that an earlier version passed over for a program. */
  terlewat?: readonly string[]
  /** False: the file waits for its open questions only, and a program need not confirm its columns. */
  ragu?: boolean
  /** The officer has seen only the beginning of a long file, and is asked about what the check finds further down. */
  tanya?: boolean
  /** The questions about who is meant that an earlier version did not ask a program. */
  diandaikan?: readonly string[]
  /** An earlier version read it for a program, and held the proposal of a row whose own words refuse its person. */
  per_baris?: boolean
  /** It is read as its sheet shows it, where such a row waits unstored. A file that was checked without this keeps its rows. */
  ditampilkan?: boolean
  /** The answers that give card numbers, encrypted: see `withCards`. */
  kartu_enc?: string
  /** What the sheet of a waiting file last said, encrypted. Only that page reads it. */
  draf_enc?: string
  /** Its aid waits for those answers; or for good, because another reading has replaced this one. */
  ditahan?: 'tanya' | 'diganti'
  /** Only the proposals of these rows wait for the answers. Without it the whole file does, as 0.11.0 stored it. */
  baris_ditahan?: readonly number[]
  /** The reading that replaced it denies one of its columns, whose facts stay until it is taken back. */
  salah_kolom?: boolean
  /** The reading that replaced it gives other rows, so taking it back is a task. */
  berbeda?: boolean
}

/** A stored file opens the texts that were encrypted with its key. */
export interface Unsealing {
  unseal?: ((text: string) => string) | undefined
}

/** A stored reading with its card numbers back among its answers. */
export function withCards(stored: Susunan, { unseal }: Unsealing): Susunan {
  const { kartu_enc, ...susunan } = stored
  if (!kartu_enc) return stored
  if (!unseal) throw new Error('card numbers need the key of their file')
  const cards: TableAnswers = JSON.parse(unseal(kartu_enc))
  return { ...susunan, jawaban: { ...cards, ...susunan.jawaban } }
}

export const DAY_COLUMNS = ['tanggal_meninggal', 'tanggal_mulai_hamil'] as const

/** A day other than a birth, in the order of its column or else of the file. In a mixed column, one that fits both is not read. */
export function readDay(
  susunan: Susunan | null,
  kolom: (typeof DAY_COLUMNS)[number],
  cell: string,
): string | null {
  const text = susunan?.ditampilkan && kolom === 'tanggal_meninggal' ? withoutPlace(cell) : cell
  const order = susunan?.urutan?.[susunan.kolom.indexOf(kolom)] ?? (susunan?.bulan_dulu ? 'bulan' : 'hari')
  if (order !== 'campur') return readDateCell(text, order)
  const [one, other] = [readDateCell(text, 'hari'), readDateCell(text, 'bulan')]
  return one && other && one !== other ? null : (one ?? other)
}

/** Is the day of death read from one of `kolom_hari`? */
export function isDayOnly({ kolom, kolom_hari = [] }: Susunan): boolean {
  return kolom_hari.includes(kolom.indexOf('tanggal_meninggal'))
}

/** Does standing in it give something, whatever its titles say? */
export function isGranting({ pintu, mendaftarkan = false, kolom }: Susunan): boolean {
  return pintu === 'usulan' || mendaftarkan || kolom.some(isAid) || kolom.includes(RECEIVED)
}

/** Does a column say where each person lives? */
export function hasPlace(kolom: Susunan['kolom']): boolean {
  return kolom.includes('kode_desa') || kolom.includes('nama_desa')
}

/** The region itself if it is a village, else ''. */
export function villageOf(kode_wilayah: string): string {
  return kode_wilayah.length === 10 ? kode_wilayah : ''
}

/** The answer with which the chosen village holds for registered people too. */
export const MOVES = 'periksa.pindah'

/** Has the register given some rows their village? */
export function hasHomes({ desa_tercatat = {} }: Susunan): boolean {
  return Object.keys(desa_tercatat).length > 0
}

/** Those villages, by the number of the row. */
export function mapHomes({ desa_tercatat = {}, kode_desa, jawaban }: Susunan): Map<number, string> {
  const homes = new Map<number, string>()
  if (kode_desa !== '' && jawaban?.[MOVES] === 'ya') return homes
  for (const [kode, rows] of Object.entries(desa_tercatat)) for (const baris of rows) homes.set(baris, kode)
  return homes
}
