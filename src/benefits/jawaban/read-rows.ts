import type { FieldFault } from '../../platform/lib/fields/field-fault.ts'
import { hasLostDigits, readIdentityCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { tellAccount } from '../../platform/lib/formats/table/table-account.ts'
import { type Head, HEAD_WITHIN, placesOf } from '../../platform/lib/formats/table/table-head.ts'
import { say } from '../../platform/lib/language.ts'
import { isWellFormed, readDigits } from '../../platform/lib/fields/nik.ts'
import { readCell, readOptionalCell } from '../../core/penduduk/cells/cell.ts'
import { refuseFile, requireAnswered } from '../../core/table/read-table.ts'
import { sayColumn, UNREAD } from '../../core/table/table-columns.ts'
import { type OpenedSheet, openSheet, type RowPlace } from '../../core/table/table-gather.ts'
import { type NotedRecord, noteRanges } from '../../core/table/table-fates.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import type { Replaced } from '../../core/table/table-replace.ts'
import { BLANK } from '../../core/table/table-sheets.ts'
import { wordParameter, wordReader } from '../../core/table/table-words.ts'
import { findOrder } from '../../core/table/table-cells.ts'
import { SET_ASIDE, type SheetWalk, UNREAD_SHEET, walkTable } from '../../core/table/table-walk.ts'
import { RowTally } from '../../core/table/table-tally.ts'
import type { LaidSheet } from '../../core/table/table-layout.ts'
import { findKolom } from '../../core/table/vocabulary/column-names.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { answerTable, type Column, wrongFile, findProgram } from './answer-table.ts'
import type { Jawaban, Layout } from './jawaban.ts'
import type { Mark } from './read-mark.ts'
import { saidReader } from './read-said.ts'
import { noteAssumed } from '../../core/table/table-assumed.ts'

/** A row of an answer. What it lacks is ''. */
export interface Row {
  baris: number | null
  nik: string
  no_kk: string
  nama_lengkap: string
  tanggal_lahir: string
  kode_desa: string
  desil: string
  mark: Mark
  /** The ministry's reason, as it stands there. */
  kata: string
  replaced?: Replaced | undefined
}

export type FileRow = Row & RowPlace

interface Pass {
  reading: Reading<Column>
  scope: Pick<Jawaban, 'program' | 'cakupan' | 'tanggal'>
  layout: Layout
  /** The rows whose NIK or card number a spreadsheet has damaged, and what is wrong with the first. */
  damaged: { rows: number; galat?: FieldFault }
}

const TOTAL = /^\s*(jumlah|total)( (total|seluruhnya|penerima))?\s*(?::\s*)?$/i
/** So many digits were meant as a NIK or as the number of a card. */
const LONG_NUMBER = /(\d\D?){6}/

/**
 * The rows of the sheets that are read, in batches, without titles, repeated heads, totals and signatures. Other sheets may be about
 * something else, so they are only named. `layout` is filled in on the way. Problem masukan.tidak_sah.
 */
export async function* readRows(
  reading: Reading<Column>,
  scope: Pass['scope'],
  layout: Layout,
): AsyncGenerator<FileRow[]> {
  const kind = answerTable(scope)
  requireAnswered(reading, kind)
  const tally = new RowTally()
  const notes = [...noteAssumed(reading), ...noteRanges(reading)]
  const damaged: Pass['damaged'] = { rows: 0 }
  try {
    yield* walkTable(reading.survey.sheets, tally, (one): SheetWalk<FileRow> => {
      const opened = openSheet(one, reading, notes)
      return opened
        ? readSheet(opened, one.sheet.nama, { reading, scope, layout, damaged })
        : passSheet(one, layout)
    })
  } catch (error) {
    refuseFile(kind, error)
  }
  // a few are rows that are not understood; so many show that the file was saved again
  if (damaged.galat && damaged.rows * 2 >= (tally.rows.isi ?? 0)) throw wrongFile(damaged.galat)
  layout.rincian = [...tellAccount(tally.toAccount(reading.survey, [], notes)), ...tellAnswered(reading)]
}

function readSheet(
  { head, forAll, fateOf, replaced, holds }: OpenedSheet<Column>,
  lembar: string,
  pass: Pass,
): SheetWalk<FileRow> {
  const unsaid = pass.reading.answers[BLANK]
  const status = forAll.status ?? (unsaid === UNREAD ? undefined : unsaid)
  const readRow = readerOf(checkHead(head, pass.scope.program), status, pass)
  let row: Row | null = null
  return {
    isRead: true,
    fateOf(record) {
      const fate = fateOf(record)
      const isData = fate === 'isi' || SET_ASIDE.includes(fate)
      // the end of a cut file can look like anything
      row = isData || record.isCut ? readRow(record) : null
      if (row) row.replaced = replaced.get(record)
      // it may be about somebody else, whom a complete list must not stop as absent
      if (row && holds.has(record)) row = { ...row, mark: 'tak_jelas', desil: '' }
      if (isData) return row ? fate : 'catatan'
      return row ? 'isi' : fate
    },
    take({ cells, baris }, fate) {
      if (!row) return null
      for (const [n, cell] of cells.entries())
        if (!head.headings[n] && !head.names[n] && cell.trim() !== '')
          addOnce(pass.layout.tidak_dibaca, `kolom ke-${n + 1} (tanpa judul)`)
      const placed = Object.assign(row, { baris, lembar })
      // its people are named, so a complete list does not stop them as absent
      return fate === 'isi' ? placed : { ...placed, mark: 'menunggu', kata: '', desil: '' }
    },
  }
}

/** What the sender said beyond the columns, for the second officer. It is stored in clear, so without the words, which may name somebody. */
function tellAnswered({ wanted, columns, answers }: Reading<Column>): string[] {
  const labelOf = (column: Column, value: string) =>
    wanted.words?.[column]?.choices.find(({ nilai }) => nilai === value)?.label ?? value
  const words = columns.flatMap(({ sebagai, words: seen }) =>
    seen.flatMap(({ text, rows: jumlah }) => {
      const meant = answers[wordParameter(sebagai, text)] ?? UNREAD
      if (sebagai === '' || meant === UNREAD) return []
      return say('tabel.jawaban.diartikan', { jumlah, arti: labelOf(sebagai, meant) })
    }),
  )
  const forAll = answers['semua.status'] ?? answers[BLANK] ?? UNREAD
  return forAll !== UNREAD
    ? [say('tabel.jawaban.semua', { arti: labelOf('status', forAll) }), ...words]
    : words
}

/** Names a sheet that is not read. A short cover without numbers is not about people. */
function passSheet({ sheet, head, sample }: LaidSheet, layout: Layout): SheetWalk<never> {
  const hasNumber = sample.some(({ cells }) => cells.some((cell) => /(\d[ .]?){11}|\dE\+?\d/i.test(cell)))
  if (hasNumber || sample.length > HEAD_WITHIN || head?.names.some(Boolean)) layout.lembar.push(sheet.nama)
  return UNREAD_SHEET
}

/** The head without the columns that only repeat a meaning. Problem masukan.tidak_sah. */
function checkHead(head: Head<Column>, program: string): Head<Column> {
  const { headings, names } = head
  for (const column of ['nik', 'no_kk', 'desil', 'tanda_program'] as const) {
    const [, second] = placesOf(head, column)
    if (second) throw wrongFile({ key: 'galat.jawaban_kolom_ganda', tertulis: headings[second] ?? '' })
  }
  const about = headings.map(findProgram)
  const other = about.find((one, at) => one !== '' && one !== DTKS && one !== program && names[at] === '')
  const isNamed = names.some(
    (name, at) =>
      name === 'tanda_program' || name === 'program_usulan' || (name === 'status' && about[at] === program),
  )
  if (other && program !== DTKS && !isNamed)
    throw wrongFile({ key: 'galat.jawaban_program_lain', tertulis: other })
  // the head's name may stand beside the member's, and a guess would doubt every row
  const isSpare = (name: Column | '', at: number): boolean =>
    name === 'nama_lengkap'
      ? placesOf(head, name).length > 1
      : ['tanggal_lahir', 'kode_desa', 'program_usulan'].includes(name) && names.indexOf(name) < at
  return { ...head, names: names.map((name, at) => (isSpare(name, at) ? '' : name)) }
}

function readerOf(
  head: Head<Column>,
  forAll: string | undefined,
  { reading, scope, layout, damaged }: Pass,
): (record: NotedRecord) => Row | null {
  const [nikAt, cardAt] = [head.names.indexOf('nik'), head.names.indexOf('no_kk')]
  for (const [at, name] of head.names.entries()) {
    const judul = readCell(head.headings[at] ?? '').slice(0, 60)
    // a long number is somebody's, and the layout is stored in clear
    const told = judul === '' || LONG_NUMBER.test(judul) ? '' : judul
    const as = `${told || `kolom ke-${at + 1}`} (${sayColumn(reading.wanted, name)})`
    if (name !== '') addOnce(layout.dibaca, as)
    else addOnce(layout.tidak_dibaca, told)
  }
  const order = findOrder(reading, 'tanggal_nonaktif')
  const markOf = saidReader(head, { ...scope, forAll, order, readWord: wordReader(reading.answers) })
  return (record) => {
    const { baris, cells, isCut } = record
    const textOf = (column: Column): string => readOptionalCell(cells[head.names.indexOf(column)])
    const lost = [nikAt, cardAt].filter((at) => hasLostDigits(record, at))
    const numberAt = (at: number) => (lost.includes(at) ? '' : readIdentityCell(readOptionalCell(cells[at])))
    const [nik, no_kk] = [numberAt(nikAt), numberAt(cardAt)]
    const hasNumber = lost.length > 0 || LONG_NUMBER.test(nik) || LONG_NUMBER.test(no_kk)
    const nama_lengkap = textOf('nama_lengkap')
    const isNumbered = hasNumber || /^\d{3,}$/.test(nik || no_kk)
    if (isCut && (isNumbered || /^\d+$/.test(cells[0] ?? '')))
      throw wrongFile({ key: 'galat.jawaban_terpotong', tertulis: baris })
    if (!isNumbered && (!/\p{L}/u.test(nama_lengkap) || isHead(cells))) return null
    if (!isWellFormed(nik) && !isWellFormed(no_kk) && cells.some((cell) => TOTAL.test(cell))) return null
    if (lost.length > 0) noteDamage(damaged, record, lost)
    const said = markOf(cells, record.status, record.given?.['status'] !== undefined)
    const row = {
      baris,
      nik: isWellFormed(nik) ? nik : '',
      no_kk: isWellFormed(no_kk) ? no_kk : '',
      nama_lengkap,
      tanggal_lahir: textOf('tanggal_lahir'),
      kode_desa: readDigits(textOf('kode_desa')),
      desil: textOf('desil'),
      mark: said.mark,
      kata: said.kata,
    }
    // it is about somebody, and nothing says whom
    if (lost.length > 0 || (row.nik === '' && row.no_kk === '' && nama_lengkap === '')) row.mark = 'tak_jelas'
    // a signature or a total has no status either
    return hasNumber || !said.lacksStatus ? row : { ...row, mark: 'menunggu' }
  }
}

function addOnce(list: string[], text: string): void {
  if (text !== '' && !list.includes(text)) list.push(text)
}

/** Is this row the names of the columns? */
function isHead(cells: readonly string[]): boolean {
  return cells.some((cell) => ['nik', 'no_kk'].includes(findKolom(cell)))
}

function noteDamage(damaged: Pass['damaged'], { baris, cells }: FileRecord, lost: readonly number[]): void {
  const isScientific = lost.some((at) => /E/i.test(cells[at] ?? ''))
  damaged.rows += 1
  damaged.galat ??= isScientific
    ? { key: 'galat.jawaban_ilmiah', tertulis: baris }
    : 'galat.jawaban_dibulatkan'
}
