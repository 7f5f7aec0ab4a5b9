import { readCell, readOptionalCell } from '../../core/penduduk/cell.ts'
import { galatOfFile } from '../../core/perkara/read-table.ts'
import { hasLostDigits, readCodeCell } from '../../platform/lib/formats/cell-values.ts'
import type { FileRecord } from '../../platform/lib/formats/csv-file.ts'
import { CsvFault } from '../../platform/lib/formats/csv-splitter.ts'
import {
  type Account,
  countRow,
  createAccount,
  tellAccount,
} from '../../platform/lib/formats/table-account.ts'
import { type Head, HEAD_WITHIN } from '../../platform/lib/formats/table-head.ts'
import { rowJudge } from '../../platform/lib/formats/table-rows.ts'
import { openTable, walkSheets } from '../../platform/lib/formats/table-walk.ts'
import { isWellFormed, readDigits } from '../../platform/lib/nik.ts'
import { isForFamily, type Jawaban, type Layout } from './jawaban.ts'
import {
  type Columns,
  isHead,
  nameOfHeading,
  programOfHeading,
  readColumns,
  wrongFile,
} from './read-columns.ts'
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

const LONGEST_WORDS = 1_000
const SCIENTIFIC = /^\d[.,]?\d*E\+?\d+$/i
const TOTAL = /^\s*(jumlah|total)( (total|seluruhnya|penerima))?\s*:?\s*$/i
/** So many digits were meant as a NIK or as the number of a card. */
const LONG_NUMBER = /(\d\D?){6}/

/**
 * The rows of the first visible sheet with a head, in batches, without titles, repeated heads, totals and signatures. Other sheets may be
 * about something else, so they are only named. `layout` is filled in on the way. Problem masukan.tidak_sah.
 */
export async function* readRows(bytes: Buffer, scope: Scope, layout: Layout): AsyncGenerator<Row[]> {
  try {
    const file = await openTable(bytes, nameOfHeading)
    const account = createAccount(file.format)
    const isWanted = ({ names }: Head) =>
      (names.includes('nik') || names.includes('no_kk')) && account.sheets.every(({ isRead }) => !isRead)
    for await (const one of walkSheets(file, account, { nameOf: nameOfHeading, least: 1, isWanted }))
      if (one.isRead) yield* readSheet(one.batches, one.head, { scope, layout, account })
      else if ((await mayListPeople(one.batches)) || one.head !== null) layout.lembar.push(one.sheet.nama)
    if (account.sheets.every(({ isRead }) => !isRead)) throw wrongFile('galat.jawaban_tanpa_judul')
    layout.rincian = tellAccount(account)
  } catch (error) {
    if (error instanceof CsvFault) throw wrongFile({ key: 'galat.jawaban_terpotong', tertulis: error.baris })
    const galat = galatOfFile(error)
    throw galat ? wrongFile(galat) : error
  }
}

async function* readSheet(
  batches: AsyncIterable<FileRecord[]>,
  head: Head,
  { scope, layout, account }: { scope: Scope; layout: Layout; account: Account },
): AsyncGenerator<Row[]> {
  const judge = rowJudge(head)
  // a heading of two rows may be known by one of them only
  const headings = head.headings.map((text, n) => (nameOfHeading(text) === '' && head.names[n]) || text)
  const readRow = readerOf(headings, scope, layout)
  const unheaded = new Set<number>()
  for await (const records of batches)
    yield records.flatMap((record) => {
      const kind = judge(record)
      if (kind === 'kosong') return []
      // the end of a cut file can look like anything
      const row = kind === 'isi' || record.isCut ? readRow(record) : null
      countRow(account, row ? 'isi' : kind === 'isi' ? 'catatan' : kind, record)
      if (row)
        for (const [n, cell] of record.cells.entries())
          if (!headings[n] && cell.trim() !== '') unheaded.add(n)
      return row ?? []
    })
  layout.tidak_dibaca.push(...[...unheaded].map((n) => `kolom ke-${n + 1} (tanpa judul)`))
}

/** A short cover without numbers is not about people. */
async function mayListPeople(batches: AsyncIterable<FileRecord[]>): Promise<boolean> {
  let rows = 0
  let hasNumber = false
  for await (const records of batches) {
    rows += records.length
    hasNumber ||= records.some(({ cells }) => cells.some((cell) => /(\d[ .]?){11}|\dE\+?\d/i.test(cell)))
  }
  return hasNumber || rows > HEAD_WITHIN
}

function readerOf(head: readonly string[], scope: Scope, layout: Layout): (record: FileRecord) => Row | null {
  const columns = readColumns(head, scope)
  const used = Object.values(columns).flat()
  // a long number is somebody's, and the layout is stored in clear
  for (const [at, name] of head.map(readCell).entries())
    if (name !== '' && !LONG_NUMBER.test(name))
      (used.includes(at) ? layout.dibaca : layout.tidak_dibaca).push(name.slice(0, 60))
  const markOf = markerOf(columns, scope)
  return (record) => {
    const { baris, cells, isCut } = record
    const [nik, no_kk] = [readNumber(cells[columns.nik], baris), readNumber(cells[columns.no_kk], baris)]
    if (record.numbers && (hasLostDigits(record, columns.nik) || hasLostDigits(record, columns.no_kk)))
      throw wrongFile('galat.jawaban_dibulatkan')
    const hasNumber = LONG_NUMBER.test(nik) || LONG_NUMBER.test(no_kk)
    const nama_lengkap = readOptionalCell(cells[columns.nama_lengkap])
    const isNumbered = hasNumber || /^\d{3,}$/.test(nik || no_kk)
    if (isCut && (isNumbered || /^\d+$/.test(cells[0] ?? '')))
      throw wrongFile({ key: 'galat.jawaban_terpotong', tertulis: baris })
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
  if (SCIENTIFIC.test(text)) throw wrongFile({ key: 'galat.jawaban_ilmiah', tertulis: baris })
  return readCodeCell(text)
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
