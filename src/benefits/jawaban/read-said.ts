import { readDateCell, readMonthCell, type DateOrder } from '../../platform/lib/formats/table/cell-values.ts'
import { type Head, placesOf } from '../../platform/lib/formats/table/table-head.ts'
import { readCell, readOptionalCell, saysNone } from '../../core/penduduk/cells/cell.ts'
import { markOf, namesProgram, AGAINST, type Column } from './answer-table.ts'
import { isForFamily, type Jawaban } from './jawaban.ts'
import { hasReason, isAgainst, joinMarks, type Mark, readRemark } from './read-mark.ts'

/** What a row says about the programme, and why. `lacksStatus`: a status was due and is missing. */
interface RowSays {
  mark: Mark
  kata: string
  lacksStatus: boolean
}

interface Saying extends Pick<Jawaban, 'program' | 'cakupan' | 'tanggal'> {
  /** The status that the sender gave for all rows. */
  forAll: string | undefined
  /** Null: not known, so a day has come only if it has in both orders. */
  order: DateOrder | null
  /** A word of a column as the sender mapped it. */
  readWord(column: string, word: string): string
}

const LONGEST_WORDS = 1_000
/** In a column of reasons for leaving, these may say that there is none. */
const NOT_YET = /^(aktif|masih|ya$|(belum|tidak|tdk) (graduasi|non.?aktif|berhenti|exclude))/i
/** What programs write where there is no date. */
const NO_DATE = /^(0000|1900|1970|9999)-|[-/.](0000|1900|1970|9999)\b/

/** Returns a function that reads what the cells of a row say beside the status that its sender has `answered`. */
export function saidReader(
  head: Head<Column>,
  saying: Saying,
): (cells: readonly string[], answered?: string, isFinal?: boolean) => RowSays {
  const own = head.names.indexOf('tanda_program')
  const program_usulan = head.names.indexOf('program_usulan')
  const status = placesOf(head, 'status')
  const [endDates, endReasons] = [placesOf(head, 'tanggal_nonaktif'), placesOf(head, 'alasan_nonaktif')]
  const [reason, words] = [placesOf(head, 'alasan'), placesOf(head, 'kata')]
  // under a heading such as "Alasan Ditolak"
  const wordsAgainst = words.filter((at) => AGAINST.test(head.headings[at] ?? ''))
  const { program, cakupan, forAll, readWord } = saying
  const isFamily = isForFamily(program)
  const hasEnds = endDates.length + endReasons.length > 0
  const isPlain = own < 0 && status.length === 0 && forAll === undefined
  return (cells, answered, isFinal) => {
    const textOf = (at: number) => readCell(cells[at] ?? '')
    const filled = (places: readonly number[]) =>
      places.map(textOf).filter((text) => text !== '' && text !== '-')
    const read = (column: string) => (text: string) => ({
      text,
      mark: markOf(readWord(column, text), program),
    })
    const ticked = own < 0 ? [] : [textOf(own)].map(read('tanda_program'))
    const said = status.map(textOf).map(read('status'))
    const given = [...ticked, ...said.filter(({ mark }) => mark !== 'kosong')].map(({ mark }) => mark)
    if (forAll !== undefined) given.push(markOf(forAll, program))
    const endWords = filled(endReasons).filter((text) => !saysNone(text))
    const ends = [
      ...endDates.map((at) => readEnd(cells[at], saying)),
      ...endWords.map((text): Mark => (NOT_YET.test(text) ? 'tak_jelas' : 'tidak')),
    ].filter((mark) => mark !== 'kosong')
    // who has a day of leaving and is called active may have come back
    if (ends.length > 0) given.push(given.includes('ikut') ? 'tak_jelas' : joinMarks(ends))
    else if (isPlain) {
      // in a plain list, a remark may be the only place that says "ditolak"
      if (!hasEnds)
        given.push(...filled(reason).map((text) => readRemark(readWord('alasan', text), isFamily)))
      const beside = filled(hasEnds ? [...reason, ...words] : words)
      if (filled(wordsAgainst).length > 0 || beside.some((text) => isAgainst(readRemark(text, isFamily))))
        given.push('tak_jelas')
      if (cakupan !== 'lengkap' && !answered) given.push('kosong')
    }
    // what the sender gives a range or a value stands over the row's own cells
    if (isFinal) given.length = 0
    if (answered) given.push(markOf(answered, program))
    const lacksStatus = !isPlain && given.length === 0
    if (lacksStatus) given.push('tak_jelas')
    const named =
      program_usulan < 0 ? 'ikut' : namesProgram(readWord('program_usulan', textOf(program_usulan)), program)
    const mark = named === 'ikut' ? joinMarks(given) : named
    if (!isAgainst(mark)) return { mark, kata: '', lacksStatus }
    const against = [...ticked, ...said].filter((one) => one.mark === mark && hasReason(one.text))
    const why = [...against.map(({ text }) => text), ...endWords, ...filled([...reason, ...words])]
    return { mark, kata: [...new Set(why)].join('; ').slice(0, LONGEST_WORDS), lacksStatus }
  }
}

/** A day of leaving stops its row once it has come. Anything else in that column is not understood. */
function readEnd(cell: string | undefined, { tanggal, order }: Saying): Mark {
  const text = readOptionalCell(cell)
  if (text === '' || saysNone(text) || NO_DATE.test(text)) return 'kosong'
  const day = readDateCell(text, order ?? 'hari') ?? readDateCell(text, 'bulan') ?? readMonthCell(text)
  const turned = order ? null : readDateCell(text, 'bulan')
  return day !== null && day <= tanggal && (turned ?? day) <= tanggal ? 'tidak' : 'tak_jelas'
}
