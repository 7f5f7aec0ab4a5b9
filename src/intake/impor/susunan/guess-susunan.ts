import { judgeDateOrder, readMonthFirst } from '../../../platform/lib/formats/table/cell-values.ts'
import type { FoundLayout, NamedLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import { isFullTanggal, readTanggal } from '../../../platform/lib/date.ts'
import {
  hubunganReader,
  jenisKelaminReader,
  KEPALA_KELUARGA,
  type RelationCodes,
} from '../../../core/penduduk/cells/code-tables.ts'
import { desaOfToday, type WilayahList } from '../../../core/wilayah/wilayah.ts'
import { OFFICE_LAYOUT } from '../../../core/table/draft-layout.ts'
import { findRelatives, isAddress, isPrivate, isStranger } from '../../../core/table/table-relatives.ts'
import { isSetAside } from '../../../core/table/table-titles.ts'
import type { Tujuan } from '../check/check-types.ts'
import { spellOutBirth, splitBirth } from '../read/values/birth-cell.ts'
import { isReadable, type Kolom, kolomOf } from '../../../core/table/vocabulary/column-names.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { SheetRows, titleOf } from '../read/layout/sheet-rows.ts'
import { hasPlace, type Susunan, villageOf } from '../read/layout/susunan.ts'
import { birthIn, Column, LEAST_CELLS, MOST_OF } from './column.ts'
import { type Clue, guessColumns, type GuessContext } from './guess-columns.ts'
import { withFamilyNumber } from './guess-family-number.ts'
import { decodeCells, guessLayout, listCodes } from './guess-layout.ts'
import { guessRelatives } from './guess-relatives.ts'
import { placeKinds } from './guess-unnamed.ts'
import { findHeads, findNumbered } from './guess-list.ts'

/** How a file seems to be meant, from its first people. */
export interface Guess {
  susunan: Susunan
  kamus: RelationCodes
  /** For each column of the file. */
  columns: readonly Column[]
  clues: readonly Clue[]
  /** It is, or may be, about somebody else than the row's person. */
  isOthers: readonly boolean[]
  /** The named layout that the file has. The columns that it gave have the clue `layout`. */
  named: FoundLayout | null
  /** Its columns must be confirmed before anything is stored. */
  isUnsure: boolean
  /** Some dates can be read in both orders, and nothing in the file says which is meant. */
  isOrderOpen: boolean
  /** People without a card number follow one who has it. */
  hasCardGaps: boolean
}

/** The file and who sends it. */
export interface Sender {
  kode_wilayah: string
  tanggal: string
  tujuan: Tujuan
  terdaftar_sejak?: string | null
  wilayah: WilayahList
  /** The layouts of the sender's office. */
  layouts?: readonly NamedLayout[]
}

/** Null when no sheet has a head. `confirmed`: what the columns are, when an officer has said so before. */
export function guessSusunan(layout: Layout, sent: Sender, confirmed?: Susunan['kolom']): Guess | null {
  const { read, present } = chooseSheets(layout)
  if (!read[0]?.head) return null
  const { rows, blok } = samplePeople(read, layout.headings.length)
  const columns = layout.headings.map((judul, n) => new Column(judul, rows, n))
  const thisYear = Number(sent.tanggal.slice(0, 4))
  const isDesa = (kode: string) => sent.wilayah.isDesa(desaOfToday(kode, sent.wilayah))
  const isOwnDesa = (kode: string) =>
    isDesa(kode) && desaOfToday(kode, sent.wilayah).startsWith(sent.kode_wilayah)
  const named = guessLayout(columns, sent.tujuan, sent.layouts)
  const { guessed, isOthers } = guessOwnColumns(layout, columns, {
    named,
    choices: kolomOf(sent.tujuan),
    isDesa,
    isOwnDesa,
    placeKind: placeKinds(sent.wilayah, sent.kode_wilayah),
    thisYear,
  })
  const kolom =
    confirmed ?? (sent.tujuan === 'desil' ? guessed.kolom : withFamilyNumber(guessed.kolom, columns))
  const kode = listCodes(named, kolom, columns)
  const cellsOf = (one: Kolom) => decodeCells({ kolom, kode }, one, columns)
  const order = judgeOrder(listBirths(kolom, cellsOf), cellsOf('nik'), thisYear)
  const cards = judgeCards(cellsOf('no_kk'), cellsOf('hubungan_keluarga'))
  const susunan: Susunan = {
    baris_judul: read[0].head.baris,
    kolom,
    kode,
    bulan_dulu: order === 'bulan',
    urutan: columns.map(({ distinct }) => judgeDateOrder(distinct)),
    nama_bulan: true,
    tahun: thisYear,
    kode_desa: hasPlace(kolom) ? '' : villageOf(sent.kode_wilayah),
    lembar: read.map((one) => layout.sheets.indexOf(one)),
    kk_turun: cards === 'kepala',
    blok,
    dijaga: true,
    teliti: true,
    tanpa_tanda: true,
    berlabel: true,
    berbingkai: true,
    bernomor: findNumbered(kolom, columns),
    kepala: blok ? -1 : findHeads(kolom, columns, titleOf(read[0])),
    pintu: sent.tujuan,
    ...(sent.terdaftar_sejak && { mendaftarkan: true }),
    ...(present.length === 0 && { hanya_arsip: true }),
  }
  return {
    susunan,
    kamus: judgeRelationCodes(cellsOf('hubungan_keluarga'), cellsOf('jenis_kelamin')),
    columns,
    clues: guessed.clues,
    isOthers,
    named,
    isUnsure: !isReadable(kolom) || (!confirmed && guessed.isUnsure),
    isOrderOpen: order === 'terbuka',
    hasCardGaps: cards !== 'lengkap',
  }
}

function chooseSheets({ sheets }: Layout): Record<'read' | 'present', Layout['sheets']> {
  const lists = sheets.filter(({ head }) => head !== null)
  const visible = lists.filter(({ sheet }) => !sheet.isHidden)
  const present = visible.filter(({ sheet }) => !isSetAside(sheet.nama))
  return { read: [present, visible].find((some) => some.length > 0) ?? lists, present }
}

/** The first people of these lists, in the columns of the file. `blok`: a card number stands above them. */
export function samplePeople(lists: Layout['sheets'], width: number): { rows: string[][]; blok: boolean } {
  const rows: string[][] = []
  let blok = false
  for (const one of lists) {
    const sheet = new SheetRows(one)
    const fateOf = sheet.follow(width)
    for (const record of one.sample.map((own) => ({ ...own }))) {
      if (fateOf(record) !== 'isi') continue
      rows.push(record.cells)
      blok ||= Boolean(sheet.labels.no_kk)
    }
  }
  return { rows, blok }
}

/** The first guess finds the person, and the second leaves out the columns of whoever stands beside them. */
function guessOwnColumns(
  layout: Layout,
  columns: readonly Column[],
  context: Omit<GuessContext, 'isOthers' | 'isStrangers'>,
): { guessed: ReturnType<typeof guessColumns>; isOthers: boolean[] } {
  // in a list of families the head is the person
  const hasMembers = layout.names.includes('hubungan_keluarga')
  const owners = findRelatives(layout.headings)
  const headed = owners.map((who) => who !== '' && (hasMembers || who !== 'kepala'))
  const first = guessColumns(layout, columns, {
    ...context,
    isOthers: headed,
    isStrangers: owners.map(isStranger),
  })
  const whose = guessRelatives(layout, columns, first.kolom, context)
  const isOthers = headed.map((is, n) => is || whose[n] === 'other')
  const isStrangers = owners.map((who, n) => (who === '' ? whose[n] === 'other' : isStranger(who)))
  // an office's layout goes by headings, and two people have the same
  const shared = layout.names.filter((one, n) => whose[n] === 'other' && isPrivate(one))
  let { named = null } = context
  if (named?.layout.id === OFFICE_LAYOUT)
    named = {
      ...named,
      columns: named.columns.map((one, n) => (shared.includes(layout.names[n] ?? '') ? null : one)),
    }
  // a village is somebody else's only with their address
  const hasOtherHome = first.kolom.some((one, n) => isAddress(one) && (headed[n] || whose[n] !== 'own'))
  const mayBeOthers = first.kolom.map(
    (one) => isPrivate(one) || isAddress(one) || (hasOtherHome && hasPlace([one])),
  )
  return {
    guessed: whose.includes('other')
      ? guessColumns(layout, columns, { ...context, named, isOthers, isStrangers })
      : first,
    isOthers: headed.map((is, n) => is || (whose[n] !== 'own' && mayBeOthers[n] === true)),
  }
}

function listBirths(kolom: Susunan['kolom'], cellsOf: (one: Kolom) => readonly string[]): readonly string[] {
  return kolom.includes('tanggal_lahir')
    ? cellsOf('tanggal_lahir')
    : cellsOf('tempat_tanggal_lahir').map((cell) => splitBirth(cell).tanggal)
}

/** Days above 12 show the order, and the dates in the NIKs: 07/01/1973 beside ..010773.... */
function judgeOrder(births: readonly string[], nikList: readonly string[], thisYear: number) {
  let [monthFirst, dayFirst, both] = [0, 0, 0]
  for (const [n, written] of births.entries()) {
    const cell = spellOutBirth(written, { thisYear, nik: nikList[n] })
    const turned = readMonthFirst(cell)
    if (turned === cell) continue
    const birth = birthIn(nikList[n])
    const [asRead, asTurned] = [readTanggal(cell, thisYear), readTanggal(turned, thisYear)]
    if (!isFullTanggal(asRead) || asTurned % 10_000 === birth) monthFirst += Number(isFullTanggal(asTurned))
    if (!isFullTanggal(asTurned) || asRead % 10_000 === birth) dayFirst += Number(isFullTanggal(asRead))
    both += Number(isFullTanggal(asRead) && isFullTanggal(asTurned))
  }
  if (monthFirst === dayFirst) return both > 0 ? 'terbuka' : 'hari'
  return monthFirst > dayFirst ? 'bulan' : 'hari'
}

/**
 * `kepala`: the card number stands on the head's row only. `celah`: some rows lack it; those may be people without a
 * card, and only the officer knows.
 */
function judgeCards(cards: readonly string[], relations: readonly string[]): 'lengkap' | 'celah' | 'kepala' {
  const readHubungan = hubunganReader('siak')
  let [gaps, members, withCard] = [0, 0, 0]
  let hasCard = false
  for (const [n, card] of cards.entries()) {
    const hubungan = readHubungan(relations[n] ?? '')
    if (card !== '' || hubungan === KEPALA_KELUARGA) {
      withCard += Number(card !== '' && card === cards[n - 1])
      hasCard = card !== ''
    } else if (hasCard) {
      gaps += 1
      members += Number(hubungan !== 0)
    }
  }
  if (gaps === 0) return 'lengkap'
  return members >= MOST_OF * (gaps + withCard) ? 'kepala' : 'celah'
}

/** Code 3 is the wife on a family card and a child in the DTKS list: men with code 3 decide. */
function judgeRelationCodes(relations: readonly string[], sexes: readonly string[]): RelationCodes {
  const read = jenisKelaminReader()
  const third = relations.flatMap((cell, n) => (/^0*3$/.test(cell) ? [read(sexes[n] ?? '')] : []))
  const men = third.filter((sex) => sex === 1).length
  return men >= LEAST_CELLS && men > third.length / 5 ? 'dtks' : 'siak'
}
