import type { FileRecord, FileSource } from '../../../../platform/lib/formats/csv/csv-file.ts'
import { openTableFile, type TableFile } from '../../../../platform/lib/formats/table/table-file.ts'
import type { TableSheet } from '../../../../platform/lib/formats/table/table-sheet.ts'
import {
  findHead,
  type Head,
  HEAD_WITHIN,
  headingKey,
  type NameOf,
  readFirstRecords,
} from '../../../../platform/lib/formats/table/table-head.ts'
import { namedCounter } from '../../../../platform/lib/formats/table/table-walk.ts'
import {
  type FileColumn,
  guessHead,
  headAt,
  isNumber,
  type LaidSheet,
  LEAST_WIDTH,
  placeColumns,
  SAMPLE,
} from '../../../../core/table/table-layout.ts'
import { findLoneText, withoutCounter } from '../../../../core/table/table-titles.ts'
import { findKolom, isReadable, type Kolom } from './column-names.ts'
import { nameColumns } from './header.ts'
import { findJoin, type Join, joinParent, type Sampled } from '../join-parents.ts'
import { readLabels } from './labels.ts'
import { isEmptyRecord } from '../row.ts'
import { splitCells, splitStrips } from './split-sheet.ts'
import { findStackedLabels, unstackLabels } from './stacked-labels.ts'
import type { Susunan } from './susunan.ts'
import { isAid } from '../values/mark-words.ts'
import { readTitle } from './titles.ts'

/** Where things stand in a file. Its columns are those of all its lists together. */
export interface Layout {
  format: TableFile['format']
  sheets: readonly SheetLayout[]
  headings: readonly string[]
  /** What each heading names; two may name the same. */
  names: readonly (Kolom | '')[]
}

export interface SheetLayout extends LaidSheet<Kolom> {
  /** Its rows have the cells of their rows on another sheet behind their own. */
  join?: Join
  /** Its rows are judged as before lists had sections. */
  isUnsplit?: boolean
}

/**
 * Finds the lists of people in a file, and their columns. Throws what `explainFault` explains. `nameOf` reads a heading.
 * `stored`: how an import was arranged. Its head stays one, and what an earlier version did not join or split stays so.
 */
export async function layOut(
  source: FileSource,
  nameOf: NameOf<Kolom> = findKolom,
  stored: Susunan | null = null,
): Promise<Layout> {
  const isUnsplit = stored?.lembar !== undefined && stored.pintu === undefined
  const { format, sheets } = await openTableFile(source, namedCounter(nameOf), isUnsplit)
  const mayJoin = !stored?.lembar || stored.dijaga === true
  const opened: Sampled[] = []
  for (const sheet of sheets) {
    const plain = await withSample(sheet)
    const labels = findStackedLabels(plain.sample.slice(0, HEAD_WITHIN), isUnsplit)
    const isStacked = labels && labels.baris !== stored?.baris_judul
    const one = isStacked ? await withSample(unstackLabels(sheet)) : plain
    opened.push(...(isUnsplit ? [one] : await splitSheet(one, nameOf)))
  }
  const sampled: Omit<SheetLayout, 'places'>[] = []
  for (const one of opened) {
    const join = mayJoin ? findJoin(one, opened) : null
    const { sheet, sample } = join ? await withSample(joinParent(one, join, nameOf)) : one
    const head = findHead(listHeadRows(sample, isUnsplit), nameOf)
    sampled.push({ sheet, sample, head: head && isReadable(head.names) ? head : null, ...(join && { join }) })
  }
  for (const one of sampled) one.head = headOfParent(one, sampled)
  const visible = sampled.filter(({ sheet }) => !sheet.isHidden)
  const first = visible.find(({ head }) => head !== null)?.head
  if (first) for (const one of sampled) one.head ??= continueHead(first, one.sample)
  else takeLikelyHeads(visible.length > 0 ? visible : sampled, nameOf, isUnsplit)
  // an earlier version may have guessed another row, and its rows got codes and tickets
  const read = stored?.lembar?.flatMap((n) => sampled[n] ?? []) ?? []
  if (stored && !first && sampled.every(({ head }) => head?.baris !== stored.baris_judul))
    for (const one of read) one.head = headAt(one.sample, stored.baris_judul, nameOf)
  const columns: FileColumn<Kolom>[] = []
  const placed = sampled.map((one) => ({
    ...one,
    isUnsplit,
    places: one.head ? placeColumns(listSheetColumns(one.head, one.sample), columns) : [],
  }))
  return {
    format,
    sheets: placed,
    headings: columns.map(({ heading }) => heading),
    names: columns.map(({ name }) => name),
  }
}

/** The layout under which an import was arranged. */
export async function layOutStored(source: FileSource, susunan: Susunan | null): Promise<Layout> {
  return layOut(source, findKolom, susunan)
}

/**
 * The parent of a list of members is a list too only if it has people of its own, as when a form asks for the head first and
 * for the others in its repeat group.
 */
function headOfParent(
  { sheet, head, sample }: Omit<SheetLayout, 'places'>,
  sheets: readonly Omit<SheetLayout, 'places'>[],
): Head<Kolom> | null {
  const members = sheets.find((one) => one.head && one.join?.parent.sheet === sheet)
  if (!head || !members?.join) return head
  const listed = new Set(
    members.sample.flatMap(({ cells }) => cells[members.head?.names.indexOf('nik') ?? -1] ?? []),
  )
  const own = sample.map(({ cells }) => cells[head.names.indexOf('nik')]).filter(isNumber)
  if (own.length === 0 || own.some((nik) => listed.has(nik ?? ''))) return null
  const { from, to } = members.join
  const link = members.head?.headings[from] ?? ''
  return { ...head, headings: head.headings.with(to, link), names: head.names.with(to, 'id_keluarga') }
}

/**
 * The first visible sheet under a head of one row. A corrected row is read so, and a file that was checked before
 * Setara knew other layouts: its rows must stay those that got codes and tickets.
 */
export async function layOutPlainly(source: FileSource, baris_judul?: number): Promise<Layout> {
  const { format, sheets } = await openTableFile(source, namedCounter(findKolom), true)
  const sheet = sheets.find(({ isHidden }) => !isHidden) ?? sheets[0]
  const sample = sheet ? (await withSample(sheet)).sample : []
  const isHead = ({ baris, cells }: FileRecord, n: number) =>
    baris_judul === undefined
      ? nameColumns(cells).filter((kolom) => kolom !== '').length > Math.min(n, 1)
      : baris === baris_judul
  const record = sample.slice(0, HEAD_WITHIN).find(isHead)
  if (!sheet || !record) return { format, sheets: [], headings: [], names: [] }
  const { baris, cells: headings } = record
  const names = nameColumns(headings)
  const head = { baris, last: baris, headings, names }
  return { format, sheets: [{ sheet, sample, head, places: headings.map((_, n) => n) }], headings, names }
}

/** One person in a row, and one fact in a cell. */
async function splitSheet(one: Sampled, nameOf: NameOf<Kolom>): Promise<Sampled[]> {
  const head = findLikelyHead(
    listHeadRows(one.sample),
    (heading) => nameOf(heading) || nameOf(heading.split('/')[0] ?? ''),
  )
  const strips = head && splitStrips(one, head)
  const parted = head && !strips && splitCells(one, head, nameOf)
  if (parted) return [await withSample(parted)]
  const all: Sampled[] = []
  for (const sheet of strips ?? []) all.push(...(await splitSheet(await withSample(sheet), nameOf)))
  return strips ? all : [one]
}

async function withSample(sheet: TableSheet): Promise<Sampled> {
  return { sheet, sample: await readFirstRecords(sheet, SAMPLE, ({ cells }) => isEmptyRecord(cells)) }
}

/** The records among which a head is looked for. "No. KK : 32..." above a family has names of columns too, and so has "A. PKH". */
function listHeadRows(sample: readonly FileRecord[], isUnsplit = false): FileRecord[] {
  const isTitle = (record: FileRecord): boolean => {
    const lone = !isUnsplit && !record.merged && findLoneText(record, [])
    if (!lone) return false
    const isMarked = lone.at === 0 || lone.counter !== '' || withoutCounter(lone.text) !== lone.text
    return isMarked && isAid(readTitle(lone.text))
  }
  return sample.slice(0, 2 * HEAD_WITHIN).filter((one) => !readLabels(one.cells) && !isTitle(one))
}

/** A sheet without a head goes on with the list of another, if its first row has a NIK in the same column. */
function continueHead(head: Head<Kolom>, [first]: readonly FileRecord[]): Head<Kolom> | null {
  return isNumber(first?.cells[head.names.indexOf('nik')]) ? { ...head, baris: 0, last: 0 } : null
}

/** No sheet names its people in words that we know: the longest that looks like a table is taken, with its likes. */
function takeLikelyHeads(
  sheets: readonly Pick<SheetLayout, 'sample' | 'head'>[],
  nameOf: NameOf<Kolom>,
  isUnsplit: boolean,
): void {
  const found = sheets
    .map((one) => ({ one, head: findLikelyHead(listHeadRows(one.sample, isUnsplit), nameOf) }))
    .filter(({ head }) => head !== null)
    .toSorted((a, b) => b.one.sample.length - a.one.sample.length)
  const keyOf = (head?: Head<Kolom> | null) => head?.headings.map(headingKey).join()
  for (const { one, head } of found) if (keyOf(head) === keyOf(found[0]?.head)) one.head = head
}

/** Plain text is no table: it has neither three columns, nor a known heading, nor a number. */
function findLikelyHead(records: readonly FileRecord[], nameOf: NameOf<Kolom>): Head<Kolom> | null {
  const isOfTable = ({ cells }: FileRecord) =>
    cells.filter((cell) => cell.trim() !== '').length >= LEAST_WIDTH ||
    cells.some((cell) => nameOf(cell) || isNumber(cell))
  return (
    findHead(records, nameOf) ??
    (records.slice(0, HEAD_WITHIN).some(isOfTable) ? guessHead(records, nameOf) : null)
  )
}

/** The columns under a head, and those beyond it that the sample fills. */
function listSheetColumns(
  { headings, names }: Head<Kolom>,
  sample: readonly FileRecord[],
): FileColumn<Kolom>[] {
  const widths = sample.map(({ cells }) => cells.findLastIndex((cell) => cell.trim() !== '') + 1)
  return Array.from({ length: Math.max(headings.length, ...widths) }, (_, n) => {
    const heading = headings[n] ?? ''
    return { heading, key: headingKey(heading), name: names[n] ?? '' }
  })
}
