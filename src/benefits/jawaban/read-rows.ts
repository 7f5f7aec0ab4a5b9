import { readCell, readOptionalCell } from '../../core/penduduk/cell.ts'
import { openRecords } from '../../intake/impor/read/open-file.ts'
import { HEAD_WITHIN } from '../../intake/impor/read/susunan.ts'
import type { FileRecord, FileSource } from '../../platform/lib/formats/csv-file.ts'
import { CsvFault } from '../../platform/lib/formats/csv-splitter.ts'
import { isWellFormed, readDigits } from '../../platform/lib/nik.ts'
import { readXlsxSheets } from '../../platform/lib/formats/xlsx.ts'
import { openXlsx } from '../../platform/lib/formats/xlsx-package.ts'
import { XlsxFault } from '../../platform/lib/formats/xlsx-fault.ts'
import { isForFamily, type Jawaban, type Layout } from './jawaban.ts'
import { type Columns, isHead, programOfHeading, readColumns, wrongFile } from './read-columns.ts'
import { hasReason, joinMarks, type Mark, readMark } from './read-mark.ts'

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
}

type Scope = Pick<Jawaban, 'program' | 'cakupan'>

const PIECE_BYTES = 256 * 1024
const LONGEST_WORDS = 1_000
const SCIENTIFIC = /^\d[.,]?\d*E\+?\d+$/i
const TOTAL = /^\s*(jumlah|total)( (total|seluruhnya|penerima))?\s*:?\s*$/i
/** So many digits were meant as a NIK or as the number of a card. */
const LONG_NUMBER = /(\d\D?){6}/

/**
 * The rows of a CSV or .xlsx in batches, without titles, repeated heads, totals and signatures. `layout` is filled in on the
 * way. Problem masukan.tidak_sah.
 */
export async function* readRows(bytes: Buffer, scope: Scope, layout: Layout): AsyncGenerator<Row[]> {
  let readRow: ((record: FileRecord) => Row | null) | undefined
  let titles = 0
  for await (const records of readRecords(bytes, layout)) {
    const rows: Row[] = []
    for (const record of records) {
      if (isBlank(record)) continue
      if (readRow) {
        const row = readRow(record)
        if (row) rows.push(row)
      } else if (isHead(record.cells)) readRow = readerOf(record.cells, scope, layout)
      else if ((titles += 1) > HEAD_WITHIN) throw wrongFile('jawaban_tanpa_judul')
    }
    yield rows
  }
  if (!readRow) throw wrongFile('jawaban_tanpa_judul')
}

async function* readRecords(bytes: Buffer, layout: Layout): AsyncGenerator<FileRecord[]> {
  const source: FileSource = async function* () {
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield bytes.subarray(at, at + PIECE_BYTES)
  }
  try {
    const read = await openRecords(source)
    if (read === 'xls_lama') throw wrongFile('jawaban_xls')
    yield* bytes.subarray(0, 4).toString('latin1') === 'PK\x03\x04' ? readFirstSheet(source, layout) : read()
  } catch (error) {
    if (error instanceof CsvFault) throw wrongFile('jawaban_terpotong', error.baris)
    if (!(error instanceof XlsxFault)) throw error
    throw wrongFile(`xlsx_${error.fault}`)
  }
}

/** The first visible sheet with content. The others that have any are named in `layout`: they may be about something else. */
async function* readFirstSheet(source: FileSource, layout: Layout): AsyncGenerator<FileRecord[]> {
  let isRead = false
  for (const { nama, isHidden, read } of await readXlsxSheets(await openXlsx(source))) {
    const isOurs: boolean = !isRead && !isHidden
    for await (const records of read()) {
      if (records.every(isBlank)) continue
      if (!isOurs) {
        layout.lembar.push(nama)
        break
      }
      isRead = true
      yield records
    }
  }
}

function isBlank({ cells }: FileRecord): boolean {
  return cells.every((cell) => cell.trim() === '')
}

function readerOf(head: readonly string[], scope: Scope, layout: Layout): (record: FileRecord) => Row | null {
  const columns = readColumns(head, scope)
  const used = Object.values(columns).flat()
  // a long number is somebody's, and the layout is stored in clear
  for (const [at, name] of head.map(readCell).entries())
    if (name !== '' && !LONG_NUMBER.test(name))
      (used.includes(at) ? layout.dibaca : layout.tidak_dibaca).push(name.slice(0, 60))
  const markOf = markerOf(columns, scope)
  return ({ baris, cells, isCut }) => {
    const [nik, no_kk] = [readNumber(cells[columns.nik], baris), readNumber(cells[columns.no_kk], baris)]
    const hasNumber = LONG_NUMBER.test(nik) || LONG_NUMBER.test(no_kk)
    const nama_lengkap = readOptionalCell(cells[columns.nama_lengkap])
    const isNumbered = hasNumber || /^\d{3,}$/.test(nik || no_kk)
    if (isCut && (isNumbered || /^\d+$/.test(cells[0] ?? ''))) throw wrongFile('jawaban_terpotong', baris)
    if (!isNumbered && (!/\p{L}/u.test(nama_lengkap) || isHead(cells))) return null
    if (!isWellFormed(nik) && !isWellFormed(no_kk) && cells.some((cell) => TOTAL.test(cell))) return null
    const said = markOf(cells)
    const row = {
      baris,
      nik: isWellFormed(nik) ? nik : '',
      no_kk: isWellFormed(no_kk) ? no_kk : '',
      nama_lengkap,
      tanggal_lahir: readOptionalCell(cells[columns.tanggal_lahir]),
      kode_desa: readDigits(readOptionalCell(cells[columns.kode_desa])),
      desil: readOptionalCell(cells[columns.desil]),
      mark: said.mark,
      kata: said.kata,
    }
    // it is about somebody, and nothing says whom
    if (row.nik === '' && row.no_kk === '' && nama_lengkap === '') row.mark = 'tak_jelas'
    // a signature or a total has no status either
    return hasNumber || !said.lacksStatus ? row : { ...row, mark: 'menunggu' }
  }
}

function readNumber(cell: string | undefined, baris: number): string {
  const text = readOptionalCell(cell)
  if (SCIENTIFIC.test(text)) throw wrongFile('jawaban_ilmiah', baris)
  return readDigits(text.replace(/^="(.*)"$|^(\d{16})[.,]0+$/, '$1$2').replaceAll(',', ''))
}

/** What a row says about the programme, and why. `lacksStatus`: a status was due and is missing. */
function markerOf(columns: Columns, { program, cakupan }: Scope) {
  const { own, status, reason, program_usulan } = columns
  const isFamily = isForFamily(program)
  const textOf = (cells: readonly string[], at: number) => readCell(cells[at] ?? '')
  const markOf = (text: string): Mark => {
    const mark = readMark(text, isFamily)
    // some offices tick a programme with its own name
    return mark === 'tak_jelas' && programOfHeading(text) === program ? 'ikut' : mark
  }
  const marking = own < 0 ? status : [own, ...status]
  return (cells: readonly string[]): { mark: Mark; kata: string; lacksStatus: boolean } => {
    const why = reason.map((at) => textOf(cells, at)).filter((text) => text !== '' && text !== '-')
    // in a plain list, a remark may be the only place that says "ditolak"
    const texts = marking.length > 0 ? marking.map((at) => textOf(cells, at)) : why
    const marks = texts.map(markOf)
    const lacksStatus = own < 0 && status.length > 0 && marks.every((mark) => mark === 'kosong')
    const given = marks.filter((mark, n) => mark !== 'kosong' || (n === 0 && own >= 0))
    if (marking.length === 0 && cakupan !== 'lengkap') given.push('kosong')
    if (lacksStatus) given.push('tak_jelas')
    const named = program_usulan < 0 ? 'ikut' : namesProgram(textOf(cells, program_usulan), program)
    const mark = named === 'ikut' ? joinMarks(given) : named
    if (mark !== 'tidak' && mark !== 'ditolak') return { mark, kata: '', lacksStatus }
    const against = texts.filter((text, n) => marks[n] === mark && hasReason(text))
    return { mark, kata: [...new Set([...against, ...why])].join('; ').slice(0, LONGEST_WORDS), lacksStatus }
  }
}

/** A cell that lists programmes: is this one among them? */
function namesProgram(cell: string, program: string): Mark {
  const whole = programOfHeading(cell)
  const named = whole ? [whole] : cell.split(/\s*(?:[,;/+&]|\bdan\b)\s*/i).map(programOfHeading)
  if (named.includes(program)) return 'ikut'
  return named.includes(null) ? 'tak_jelas' : 'kosong'
}
