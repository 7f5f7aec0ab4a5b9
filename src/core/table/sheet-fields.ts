import type { SheetCheck, SheetField, SheetRanges, SheetRow } from '../../platform/lib/formats/table/sheet.ts'
import { isOpenQuestion } from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { isNoCard } from './checks/pair-columns.ts'
import { listGifts, listGivenRanges, listStatuses } from './sheet-actions.ts'
import { valueGuesser } from './sheet-guesses.ts'
import { rangeReader, TAKES_PART } from './sheet-ranges.ts'
import { formatValues, leftOutFinder } from './sheet-values.ts'
import { countNotes, noteFinder } from './table-ask-notes.ts'
import { tellColumn } from './table-choose.ts'
import { isAboutAid, isVerdict, listColumns, sayColumn } from './table-columns.ts'
import { findOtherKind, type Reading, tellEffect } from './table-reading.ts'
import { BLANK, READ } from './table-sheets.ts'
import { sectionParameter } from './table-titles.ts'
import { wordParameter } from './table-words.ts'

type Place = Pick<SheetField, 'label' | 'column' | 'word' | 'row'>
type Placed = readonly [parameter: string, Place]

const MOST_QUOTED = 5
const LONGEST_REASON = 60

/** What the sender of an act's table can say, each beside its column, value or row. */
export function listSheetFields(reading: Reading): SheetField[] {
  const places = new Map([
    ...placeWhole(reading),
    ...placeColumns(reading),
    ...placeSections(reading),
    ...placeNotes(reading),
  ])
  return reading.questions.map((question) => ({
    ...withPlainFirst(question, reading),
    ...places.get(question.parameter),
  }))
}

/** Of a door's many statuses, a few are meant nearly always. */
function withPlainFirst(field: SheetField, { wanted }: Reading): SheetField {
  if (!wanted.status || field.parameter.split('.')[1] !== wanted.status.column) return field
  const plain = ['', ...listStatuses(wanted).map(({ nilai }) => nilai)]
  const first = plain.flatMap((one) => field.pilihan.filter(({ nilai }) => nilai === one))
  return { ...field, pilihan: [...new Set([...first, ...field.pilihan])] }
}

export function offerRanges(reading: Reading): SheetRanges {
  return {
    gives: listGifts(reading.wanted),
    given: listGivenRanges(reading).filter((one) => !isOpenQuestion(one)),
  }
}

/** Puts beside each row that is left out the value, range, note or title that did it. */
export function markLeftOut(rows: readonly SheetRow[], reading: Reading): void {
  const { columns, answers, survey } = reading
  const sheet = survey.sheets[rows[0]?.sheet ?? -1]
  if (!sheet) return
  const findValue = leftOutFinder(columns, answers, valueGuesser(reading))
  const readRange = rangeReader(answers)
  const findNotes = noteFinder(sheet, reading)
  for (const row of rows) {
    const byValue = row.fate === 'disaring' && findValue(row)
    if (byValue) row.result = byValue
    if (row.fate !== 'bagian_lain') continue
    const note = findNotes({ baris: row.baris, cells: [...row.cells] }).find(
      ({ parameter }) => (answers[parameter] ?? READ) !== READ,
    )
    const cause = note ?? sheet.sections.findLast(({ baris }) => baris <= row.baris)
    const text = (!readRange(row)?.[TAKES_PART] && cause?.text) || say('tabel.pilihan_anda')
    row.result = { kind: 'keluar', text: text.slice(0, LONGEST_REASON) }
  }
}

function placeWhole({ wanted }: Reading): Placed[] {
  return listColumns(wanted).flatMap((name): Placed[] => {
    const kolom = sayColumn(wanted, name)
    const forAll = { label: say('tabel.label.semua', { kolom }) }
    return [
      [`semua.${name}`, forAll],
      [`kolom.${name}`, { label: say('tabel.label.letak', { kolom }) }],
      ...(name === wanted.status?.column ? [[BLANK, forAll] as const] : []),
    ]
  })
}

function placeColumns({ wanted, columns }: Reading): Placed[] {
  return columns.flatMap(({ place: column, sebagai, words, rows, filled }) => {
    const placed: Placed[] = [[`semua.urutan.${sebagai}`, { column, label: say('tabel.label.urutan') }]]
    if (sebagai === wanted.status?.column)
      placed.push([BLANK, { column, word: { text: '', rows: rows - filled } }])
    for (const word of wanted.words?.[sebagai] ? words : [])
      placed.push([wordParameter(sebagai, word.text), { column, word }])
    return placed
  })
}

function placeSections({ survey }: Reading): Placed[] {
  return survey.sheets.flatMap(({ sections }, sheet) =>
    sections
      .filter(({ baris }) => baris > 0)
      .map(
        ({ baris, rows: jumlah }): Placed => [
          sectionParameter(sheet, baris),
          { row: { sheet, baris }, label: say('tabel.label.bagian', { jumlah }) },
        ],
      ),
  )
}

function placeNotes(reading: Reading): Placed[] {
  return countNotes(reading).flatMap(({ parameter, sheet, baris, jumlah, kind, each = [] }): Placed[] => {
    const label = say('tabel.label.kaki', { jumlah, hal: kind ?? 'kaki' })
    const singles = each.map(
      (one): Placed => [
        `${parameter}.${one.place}`,
        { row: { sheet: Number.parseInt(one.place, 10), baris: one.baris } },
      ],
    )
    return [[parameter, { row: { sheet, baris }, label }], ...singles]
  })
}

/** What the guesses may have missed, and may be off the screen. It holds no row. */
export function listSheetNotes(reading: Reading, fields: readonly SheetField[]): SheetCheck[] {
  const kind = findOtherKind(reading)
  const isAsked = fields.some((one) => one.parameter === 'semua.daftar' && isOpenQuestion(one))
  const notes: SheetCheck[] =
    kind && !isAsked ? [{ state: 'perhatikan', isAbove: true, text: say('tabel.tanya.jenis', { kind }) }] : []
  notes.push(...checkNikColumn(reading, fields), ...noteDoubted(reading))
  if (isAboutAid(reading.wanted)) notes.push(...noteUnheeded(reading, fields))
  return notes
}

/** No column can answer the question about NIKs, so the file must get one. */
function checkNikColumn({ columns }: Reading, fields: readonly SheetField[]): SheetCheck[] {
  const isAsked = fields.some((one) => one.parameter === 'kolom.nik' && isOpenQuestion(one))
  const mayHaveIt = columns.some(
    ({ sebagai, words }) => !sebagai && words.some(({ text }) => /([\d*a-f][ .]?){14}/i.test(text)),
  )
  const cards = columns.find(({ sebagai }) => sebagai === 'no_kk')?.words ?? []
  return isAsked && !mayHaveIt && !cards.some(({ text }) => isNoCard(text))
    ? [{ state: 'gagal', text: say('tabel.tanpa_nik') }]
    : []
}

function noteDoubted(reading: Reading): SheetCheck[] {
  return reading.columns.flatMap((column): SheetCheck | [] => {
    const { place, sebagai, isKnown, isReplacing, doubts } = column
    const [name] = doubts
    if (!name || sebagai !== '' || isKnown || isReplacing || `kolom.${place}` in reading.said) return []
    const akibat = tellEffect(column, name, reading)
    const told = say('tabel.mungkin', { judul: tellColumn(column), kolom: sayColumn(reading.wanted, name) })
    const isAbove = name === reading.wanted.status?.column || isVerdict(reading.wanted, name)
    const values = isAbove && say('tabel.mungkin.isi', { kata: formatValues(column) })
    const text = [told, values, akibat && say('tabel.mungkin.akibat', { akibat })].filter(Boolean).join(' ')
    return { state: 'perhatikan', isAbove, text, column: place }
  })
}

/** The titles and notes whose rows are read like all others. */
function noteUnheeded({ said }: Reading, fields: readonly SheetField[]): SheetCheck[] {
  const unheeded = fields.filter(
    ({ parameter, jawaban, bawaan, contoh }) =>
      /^(bagian|saring\.kaki)/.test(parameter) &&
      contoh &&
      !(parameter in said) &&
      (jawaban ?? bawaan) === READ,
  )
  const [first] = unheeded
  if (!first) return []
  const quoted = unheeded.map(({ contoh = [] }) => `"${contoh[0] ?? ''}"`)
  const items = quoted.slice(MOST_QUOTED).map((text) => ({ text }))
  const list = { label: say('lembaran.isi_lain', { jumlah: items.length }), items }
  const text = say('tabel.catatan_dibaca', { kata: quoted.slice(0, MOST_QUOTED).join(', ') })
  return [
    { state: 'perhatikan', text, ...(first.row && { row: first.row }), ...(items.length > 0 && { list }) },
  ]
}
