import type { FileRecord, FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { openRowsFile } from '../../../platform/lib/formats/table/rows-file.ts'
import { readDigits } from '../../../platform/lib/fields/nik.ts'
import type { RowFate } from '../../../platform/lib/formats/table/table-account.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { type NamedPlace, villageFinder } from '../../../core/wilayah/village-by-name.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { rowReplacer } from '../../../core/table/table-replace.ts'
import { sectionParameter } from '../../../core/table/table-titles.ts'
import { rowDecider, rowSifter } from '../../../core/table/table-splits.ts'
import {
  type FateOf,
  SET_ASIDE,
  type SheetWalk,
  UNREAD_SHEET,
  walkTable,
} from '../../../core/table/table-walk.ts'
import { arrangeColumns, arrangeHead, cellsArranger } from './layout/arrange-cells.ts'
import { type Layout, layOutPlainly, layOut, type SheetLayout } from './layout/lay-out.ts'
import {
  applyMeaning,
  dropDeniedStatus,
  familyStep,
  findSaid,
  followsHead,
  GUARD,
  type PersonRecord,
} from './guard-answers.ts'
import {
  holdUndecided,
  isOwnerOpen,
  openRemarkFinder,
  refusalFinder,
  voidsEvent,
  wouldGrant,
} from './doubt-rows.ts'
import { walkChecker } from './check-rows.ts'
import { replacedReader } from './replaced-person.ts'
import { isMostlyStruck, findJoinedRows } from './join-parents.ts'
import { isRecap } from './layout/frame-rows.ts'
import { readLabels } from './layout/labels.ts'
import { isFillerCard, readGoneMark } from '../../../core/table/vocabulary/mark-words.ts'
import { listAnsweredColumns, type Section, Sections } from './layout/sections.ts'
import { SheetRows, titleOf } from './layout/sheet-rows.ts'
import { hasPlace, mapHomes, type Susunan, villageOf, withCards } from './layout/susunan.ts'
import { isGone } from './layout/titles.ts'
import { listReadSheets, twinRestorer, withTwinsMoved } from './layout/twin-columns.ts'
import { moveDayStep, sharedDayStep } from './shared-day.ts'
import { openNotes } from './sift-notes.ts'
import { stayingStep } from './staying-rows.ts'
import type { Tally } from './tally.ts'
import { wholeNumberStep } from './layout/layout-cells.ts'
import { areHeadsOn, leftOutWordFinder, numberedStep } from './list-steps.ts'
import { giftFinder, giveRange, listRangeColumns, meaningOfRange, withoutPrograms } from './give-ranges.ts'
import { TAKES_PART } from '../../../core/table/sheet-ranges.ts'
import { HELD_CODE } from './values/codes.ts'

/**
 * A head with our names, then the rows of people, in batches; it can be read several times. The rows of a later sheet
 * are numbered on from those before it.
 */
export type ReadRecords = (tally?: Tally) => AsyncGenerator<PersonRecord[]>

/** How the records of a file are arranged. */
export interface Reading {
  /** The region of the officer who sent the file. */
  kode_wilayah: string
  /** Null: the file has our own names of columns, and is read plainly. */
  susunan: Susunan | null
  wilayah: Pick<WilayahList, 'values' | 'nama'>
  /** Somebody else's list: its titles place nobody, and each row comes with its cells as they are `written`. */
  isForeign?: boolean
  /** The day that the file speaks of. */
  tanggal?: string
  /** Its first rows are only shown, so the file is not searched to its end for notes about them. */
  isGlance?: boolean
}

/** `dihapus_pada`: an erasure has replaced the file by its records. */
type StoredReading = Reading & { dihapus_pada?: Date | null }

/** The file of an import, as its check has read it, without the people who were erased since. Throws what `explainFault` explains. */
export async function openUsulanFile(source: FileSource, reading: StoredReading): Promise<ReadRecords> {
  const records = await openAllRecords(source, reading)
  return reading.dihapus_pada ? withoutErased(records) : records
}

export function withoutErased(records: ReadRecords): ReadRecords {
  return async function* () {
    for await (const batch of records()) yield batch.filter(({ cells }) => cells.length > 0)
  }
}

/** The same with a record for each erased person, which has no cells. */
export async function openAllRecords(source: FileSource, reading: StoredReading): Promise<ReadRecords> {
  const [rows] = reading.dihapus_pada ? (await openRowsFile(source)).sheets : []
  if (rows) return rows.read
  const { layout, susunan } = await layOutAs(source, reading)
  return arrangeRecords(layout, { ...reading, susunan })
}

/** The layout to which an arrangement belongs. */
export async function layOutAs(
  source: FileSource,
  { susunan, kode_wilayah }: Omit<Reading, 'wilayah'>,
): Promise<{ layout: Layout; susunan: Susunan }> {
  if (susunan?.lembar) return { layout: await layOut(source, susunan), susunan }
  const layout = await layOutPlainly(source, susunan?.baris_judul)
  const kolom = layout.names
  const kode_desa = kolom.includes('kode_desa') ? '' : villageOf(kode_wilayah)
  const baris_judul = layout.sheets[0]?.head?.baris ?? 0
  return {
    layout,
    susunan: susunan ?? { baris_judul, kolom, bulan_dulu: false, nama_bulan: false, kode_desa },
  }
}

/** A place as the account names it. */
function placeKey({ desa, kecamatan }: NamedPlace): string {
  return kecamatan === '' ? desa : `${desa}, ${kecamatan}`
}

/** Reads the file as `susunan` says. Check, storing, result and preview all read it through this. */
export function arrangeRecords(layout: Layout, reading: Reading & { susunan: Susunan }): ReadRecords {
  const { wilayah, kode_wilayah } = reading
  const susunan = withCards(reading.susunan, layout)
  const lists = listReadSheets(layout, susunan)
  const kolom = arrangeColumns(susunan, {
    hasNamedPlace: susunan.lembar !== undefined && (hasSections(susunan) || lists.some(namesPlace)),
    hasGoneMark: susunan.lembar !== undefined && lists.some((one) => marksGone(one, susunan)),
  })
  const isJoined =
    followsHead(susunan) || (hasSections(susunan) && lists.some((one) => hasFiller(one, susunan)))
  for (const one of [
    ...(isJoined ? ['id_keluarga' as const] : []),
    ...listAnsweredColumns(susunan),
    ...listRangeColumns(susunan),
  ])
    if (!kolom.includes(one)) kolom.push(one)
  const hasHeads = lists.some((one) => areHeadsOn(one, layout.sheets.indexOf(one), susunan))
  if (hasHeads && !reading.isForeign && !kolom.includes('hubungan_keluarga')) kolom.push('hubungan_keluarga')
  const head = arrangeHead(layout.headings, kolom, susunan.lembar === undefined)
  const findByName = villageFinder(wilayah, kode_wilayah)
  const chosen = new Map(Object.entries(susunan.desa ?? {}))
  const overruled = findOverruled(lists, susunan)
  const homes = mapHomes(susunan)
  return async function* (tally) {
    const findDesa = (place: NamedPlace) =>
      place.desa === overruled ? susunan.kode_desa : (chosen.get(placeKey(place)) ?? findByName(place))
    const hasSheets = lists.length > 1
    if (lists.length > 0) yield [{ baris: 0, cells: hasSheets ? [...head, 'lembar'] : head }]
    const pass = { ...reading, susunan, layout, kolom, findDesa, homes, tally, hasSheets }
    const withChecks = walkChecker(pass)
    yield* walkTable<SheetLayout, PersonRecord>(tally ? layout.sheets : lists, tally, async (one) => {
      const walk = lists.includes(one) ? await openList(one, pass) : await openUnread(one, lists, pass)
      return withChecks(walk, layout.sheets.indexOf(one))
    })
  }
}

/** Does a title or the sheet's own name say which village it is about? */
function namesPlace(one: SheetLayout): boolean {
  const isNamed = ({ cells }: FileRecord) => Boolean(readLabels(cells)?.nama_desa)
  return new SheetRows(one).labels.nama_desa !== undefined || one.sample.some(isNamed)
}

/** The one village that labels give the whole list, when its sender has chosen the list's village on the sheet. */
function findOverruled(
  lists: readonly SheetLayout[],
  { ditampilkan, oleh_program, jawaban, kolom }: Susunan,
): string | null {
  if (!ditampilkan || oleh_program || !jawaban?.['kode_desa'] || hasPlace(kolom)) return null
  const named = lists.flatMap(({ sample, head }) => {
    const labels = sample.flatMap(({ cells, baris }) => {
      const nama = readLabels(cells)?.nama_desa
      return nama ? { nama, baris } : []
    })
    return (labels[0]?.baris ?? Infinity) < (head?.baris ?? 0) ? labels.map(({ nama }) => nama) : [null]
  })
  return new Set(named).size === 1 ? (named[0] ?? null) : null
}

/** Is one of the first people named as dead or gone? */
function marksGone({ sample, places }: SheetLayout, { kolom }: Susunan): boolean {
  const at = places.findIndex((place) => kolom[place] === 'nama_lengkap')
  return sample.some(({ cells }) => readGoneMark(readOptionalCell(cells[at])) !== '')
}

function hasFiller({ sample, places }: SheetLayout, { kolom, jawaban = {} }: Susunan): boolean {
  const at = places.findIndex((place) => kolom[place] === 'no_kk')
  const isSaid = Object.keys(jawaban).some((one) => one.startsWith('pengisi.'))
  return isSaid || sample.some(({ cells }) => isFillerCard(readDigits(readOptionalCell(cells[at]))))
}

function hasSections({ pintu }: Susunan): boolean {
  return pintu === 'usulan' || pintu === 'register'
}

interface Pass extends Reading {
  layout: Layout
  susunan: Susunan
  kolom: Susunan['kolom']
  findDesa: (place: NamedPlace) => string
  homes: ReadonlyMap<number, string>
  tally: Tally | undefined
  /** Several sheets are read: each row says where it stands. */
  hasSheets: boolean
}

async function openList(one: SheetLayout, pass: Pass): Promise<SheetWalk<PersonRecord>> {
  const { layout, susunan, tally } = pass
  const n = layout.sheets.indexOf(one)
  // a file that was stored without a sheet keeps its sections, and so does one with an answer about this line
  const maySumUp = ({ baris }: { baris: number }): boolean =>
    susunan.ditampilkan === true && !susunan.jawaban?.[sectionParameter(n, baris)]
  const rows = new SheetRows(withTwinsMoved(one, susunan.kolom), susunan.lembar === undefined, maySumUp)
  const sections = new Sections({ ...pass, n, nama: one.sheet.nama }, titleOf(one))
  const marks = marksOf(susunan)
  const sift = rowSifter(susunan.jawaban ?? {}, marks, susunan.kolom)
  const decide = rowDecider(withoutPrograms(susunan.jawaban), susunan.kolom)
  const notes = await openNotes(one, sections.current, pass)
  const findRefusal = refusalFinder(susunan, layout.headings)
  const findGiven = giftFinder(susunan, n)
  const findLeftOut = leftOutWordFinder(susunan)
  const entered = new Set<Section>()
  const nameAt = susunan.kolom.indexOf('nama_lengkap')
  const follow = rows.follow(susunan.kolom.length, (record: PersonRecord) => {
    if (susunan.ditampilkan && isRecap(record, nameAt)) return 'jumlah'
    const titles = rows.outline.enter()
    if (titles && hasSections(susunan)) sections.enter(titles, rows.outline.heading)
    const section = sections.current
    if (!entered.has(section) && hasSections(susunan)) tally?.sections.push(section)
    entered.add(section)
    const sifted = section.meaning === 'lewati' ? 'bagian_lain' : sift(record)
    const given = findGiven(record, section.meaning)
    if (given) record.given = given
    if (sifted === 'isi' && (given?.[TAKES_PART] || findLeftOut(record.cells) !== undefined))
      return 'disaring'
    const fate = sifted === 'isi' && notes ? notes.sift(record) : sifted
    if (fate === 'isi' && findRefusal) record.refusal = findRefusal(record, section)
    // no row of deciles can wait
    if (record.refusal && susunan.pintu === 'desil') return 'disaring'
    const isOfSection = meaningOfRange(record, section.meaning) === section.meaning
    if (fate === 'bagian_lain' || (fate === 'isi' && isOfSection && !decide(record.cells)))
      section.jumlah += 1
    if (tally && fate === 'isi' && marks.isStruck(record)) tally.struck += 1
    return fate
  })
  const fateOf: FateOf = (record) => {
    const fate = follow(record)
    notes?.see(record, fate)
    return fate
  }
  // a card that is not read is no NIK that was missed
  const names = susunan.kolom.map((name, at) => name || (layout.names[at] === 'no_kk' ? 'no_kk' : ''))
  return {
    isRead: true,
    fateOf,
    names,
    take: personTaker(one, rows, sections, pass),
    end: () => notes?.end(),
  }
}

function personTaker(one: SheetLayout, rows: SheetRows, sections: Sections, pass: Pass) {
  const { layout, susunan, kolom, tally } = pass
  const findRemark = openRemarkFinder(susunan, layout.headings, kolom)
  const decide = rowDecider(withoutPrograms(susunan.jawaban), susunan.kolom)
  const settle = meaningStep(pass)
  const readWritten = writtenStep(pass)
  const arrangeFamily = familyStep(kolom, susunan)
  let needsPlace = true
  const arrange = sheetArranger(one, pass, () => needsPlace)
  const restore = twinRestorer(one, susunan.kolom)
  const replace = rowReplacer(susunan.jawaban ?? {}, susunan.kolom)
  const readReplaced = replace && hasSections(susunan) && replacedReader(kolom, susunan, layout.headings)
  const card = susunan.kk_turun ? kolom.indexOf('no_kk') : -1
  const [desa, dayAt] = [kolom.indexOf('kode_desa'), kolom.indexOf('tanggal_meninggal')]
  const dateMove = moveDayStep(susunan, kolom, layout)
  return (person: PersonRecord, fate: RowFate, baris: number): PersonRecord | null => {
    const isCounted = fate === 'isi'
    const home = pass.homes.get(baris)
    if (home) person.given = { kode_desa: home, ...person.given }
    needsPlace = isCounted && !person.given?.['kode_desa']
    if (!isCounted && !SET_ASIDE.includes(fate)) return null
    const { current: section, place } = sections
    const first = person.cells
    if (pass.isForeign) person.written = { ...person, cells: [...first] }
    const isOther = replace?.(person)
    const isOpen = isOther && isOwnerOpen(first, susunan)
    if (readReplaced && !isOpen) person.replaced = readReplaced(first, person, baris)
    const { cells, mark, replaced } = person
    const byValue = decide(cells) ?? ''
    const decided = byValue && susunan.jawaban?.[GUARD.row(baris)] === 'simpan' ? '' : byValue
    const remarkAt = isGone(decided) ? -1 : findRemark(cells)
    if (remarkAt >= 0) person.remarkAt = remarkAt
    else if (mark && !isGone(decided) && cells[mark.at] === first[mark.at])
      Object.assign(person, { remarkAt: mark.at, footnote: mark.text })
    const day = cells[dayAt] ?? ''
    readWritten(person, meaningOfRange(person, decided || section.meaning))
    if (isCounted || fate === 'disaring') tally?.seeCells(restore(first), tally.mostWords)
    const hadNoCard = card >= 0 && readOptionalCell(cells[card]) === ''
    // a hidden row too: it may have the card number of the rows below
    arrange(isOther ? first : cells, pass.isForeign ? {} : place ? { ...rows.labels, ...place } : rows.labels)
    arrangeFamily(isOther ? { baris, cells: first } : person, baris)
    if (isOther) arrangeOther(person, first[desa] ?? '', pass)
    if (person.given) giveRange(person, kolom, susunan)
    const kode_desa = person.given?.['kode_desa'] ?? (isOther ? first : cells)[desa] ?? ''
    if (replaced) arrangeOther({ baris, cells: replaced.cells }, kode_desa, pass)
    if (!isCounted && person.refusal) tally?.seeRefusal(baris, person.refusal)
    if (!isCounted) return null
    if (tally && hadNoCard && !person.given?.['no_kk'] && readOptionalCell(cells[card]) !== '')
      tally.carried += 1
    tally?.seePlace('villages', cells[desa] ?? '')
    if (pass.hasSheets) addOrigin(cells, kolom.length, `${section.lembar}, baris ${person.baris}`)
    person.baris = baris
    if (isOpen) holdUndecided(person, kolom)
    else settle(person, section, byValue, decided)
    dateMove?.(person.cells, day)
    if (person.remarkAt !== undefined) tally?.reporting.add(person.remarkAt)
    holdRefused(person, pass)
    return person
  }
}

/** `needsPlace`: the row that is being arranged counts among those whose village is not found. */
function sheetArranger(
  one: SheetLayout,
  pass: Pass,
  needsPlace: () => boolean,
): ReturnType<typeof cellsArranger> {
  const { layout, susunan, kolom, tally } = pass
  const findDesa = (place: NamedPlace, otherwise: string): string => {
    const kode_desa = pass.findDesa(place) || otherwise
    if (kode_desa === '' && needsPlace()) tally?.seePlace('places', placeKey(place))
    return kode_desa
  }
  const areHeads = areHeadsOn(one, layout.sheets.indexOf(one), susunan)
  const isOneEach = listReadSheets(layout, susunan).every(
    ({ places }) => places.filter((at) => kolom[at] === 'id_keluarga').length < 2,
  )
  return cellsArranger(kolom, susunan, { headings: layout.headings, findDesa, areHeads, isOneEach })
}

/** Says what a row's person is: by its range, by the answer about the row, by one of its values, or by its section. */
function meaningStep(
  pass: Pass,
): (person: PersonRecord, section: Section, byValue: string, decided: string) => void {
  const { susunan } = pass
  const hasRowAnswers = Object.keys(susunan.jawaban ?? {}).some((one) => one.startsWith('baris.'))
  const release = stayingStep(pass)
  return (person, section, byValue, decided) => {
    const said = (hasRowAnswers || person.remarkAt !== undefined) && findSaid(person, susunan)
    if ((said || decided) && !person.given?.['status'])
      dropDeniedStatus(person, said === 'pergi' || isGone(decided), pass)
    if (!byValue && said === (isGone(section.meaning) ? 'simpan' : 'pergi')) section.jumlah -= 1
    const meaning = meaningOfRange(person, isGone(decided) ? decided : section.meaning)
    applyMeaning(person, meaning, pass)
    if (isGone(meaning) && release(person) && !byValue) section.jumlah -= 1
  }
}

/** Reads numbers and days in the file's own columns. `meaning`: what is answered about the row. */
function writtenStep({
  kolom,
  susunan,
  layout,
  isForeign,
}: Pass): (person: PersonRecord, meaning: string) => void {
  const codes = (['nik', 'no_kk', 'kode_desa'] as const)
    .map((one) => kolom.indexOf(one))
    .filter((at) => at >= 0)
  const readWhole = wholeNumberStep(susunan)
  const readDay = sharedDayStep(susunan, layout)
  const readNumbered = numberedStep(susunan)
  return (person, meaning) => {
    if (susunan.lembar && !isForeign) readFormatted(person, codes)
    readWhole?.(person.cells)
    readDay?.(person.cells, meaning)
    readNumbered?.(person.cells, meaning)
  }
}

/** Such a row waits. An earlier version stored a program's proposal, and kept it from the lists. */
function holdRefused(person: PersonRecord, { kolom, susunan, tally }: Pass): void {
  if (!person.refusal) return
  // the refusal is then why it waits, and not the remark that reports it gone
  if (voidsEvent(person, kolom, susunan)) delete person.remarkAt
  else if (!wouldGrant(person, kolom, susunan)) return
  tally?.seeRefusal(person.baris, person.refusal)
  if (susunan.pintu === 'register' || susunan.ditampilkan) person.waits = true
  if (susunan.ditampilkan && person.remarkAt === undefined) person.held = HELD_CODE.keterangan
}

/** A replacement lives in the row's village, but is not of the family that stands around the row. */
function arrangeOther(person: PersonRecord, kode_desa: string, { kolom, susunan, layout }: Pass): void {
  const alone = { ...susunan, kode_desa }
  cellsArranger(kolom, alone, { headings: layout.headings, findDesa: () => kode_desa })(person.cells, {})
  familyStep(kolom, alone)(person, person.baris)
}

/** A struck address is a correction; a struck name or NIK takes the person out. */
function marksOf({ kolom, tersembunyi, lembar, dijaga }: Susunan): Parameters<typeof rowSifter>[1] {
  const isOwn = (at: number) => kolom[at] === 'nama_lengkap' || kolom[at] === 'nik'
  return {
    readsHidden: tersembunyi ?? lembar === undefined,
    isStruck: (row) => Boolean(dijaga && row.struck && (row.struck.some(isOwn) || isMostlyStruck(row))),
  }
}

const FORMATTED = /^\s*(\d{10}|\d{16}|\d(?:,\d{3}){3}|\d(?:,\d{3}){5})(?:[.,]0{1,2})?\s*$/

/** 3204052001.0 and 3,204,052,001 were number cells before they became text, so their last digit may be lost too. */
function readFormatted(person: FileRecord, places: readonly number[]): void {
  for (const at of places) {
    const text = person.cells[at] ?? ''
    const digits =
      text.length === 16 || text.length <= 10 ? undefined : FORMATTED.exec(text)?.[1]?.replaceAll(',', '')
    if (digits === undefined || digits === text.trim()) continue
    person.cells[at] = digits
    person.numbers = [...(person.numbers ?? []), at]
  }
}

function addOrigin(cells: string[], at: number, origin: string): void {
  while (cells.length < at) cells.push('')
  cells.splice(at, 0, origin)
}

/** The rows of a parent sheet are read with their members. */
async function openUnread(
  one: SheetLayout,
  lists: readonly SheetLayout[],
  { layout, tally }: Pass,
): Promise<SheetWalk<never>> {
  const members = lists.map(({ sheet }) => sheet).filter(({ join }) => join?.parent.sheet === one.sheet)
  if (members.length === 0) return { ...UNREAD_SHEET, names: [] }
  const joined = await findJoinedRows(members)
  const childless: number[] = []
  tally?.childless.set(layout.sheets.indexOf(one), childless)
  const fateOf: FateOf = (record) => {
    if (record.baris === one.sample[0]?.baris) return 'judul'
    const fate = joined.has(record.baris) ? 'induk' : UNREAD_SHEET.fateOf(record)
    if (fate === 'lembar_lain') childless.push(record.baris)
    return fate
  }
  return { isRead: false, fateOf, names: [] }
}
