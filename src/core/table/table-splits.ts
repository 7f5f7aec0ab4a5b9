import type { TableAnswers, TableChoice, Question } from '../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn, SeenColumn, Word } from '../../platform/lib/formats/table/table-reading.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { RowFate } from '../../platform/lib/formats/table/table-account.ts'
import { say } from '../../platform/lib/language.ts'
import { oncePerCell } from '../../platform/lib/formats/table/cell-values.ts'
import { looseKey, readCell } from '../penduduk/cells/cell.ts'
import { tellColumn, noteSample, quoteWords, sumRows } from './table-choose.ts'
import { splitHeading } from './table-relatives.ts'
import { hashWord } from './table-words.ts'

interface Splitting {
  /** Standing on the list gives somebody something. */
  grants: boolean
  /** The door knows what this column is. It is asked only if it refuses a row. */
  isExplained(place: number): boolean
  mustAnswer(place: number, refuses: boolean): boolean
}

export const ALL_ROWS = 'semua'
const MOST_PARTS = 5
/** A file with more such columns is a questionnaire: their questions then have a default. */
const MOST_REQUIRED = 4
const FIT = 'layak|lolos|memenuhi|eligible|berhak|(di)?(setujui?|usulkan|rekomendasi(kan)?)'
const REFUSAL = new RegExp(
  `^(tms$|(tidak|tdk|tak|non)(${FIT})(?!huni|pakai|minum)|(di)?(tolak|coret|batal|hapus)|gugur)`,
)
const NO = /^(tidak|tdk|t|tl|n|no|false)$/
/** As a whole cell. "Ditolak PKH tahun lalu" may be the very reason for a proposal. */
const PLAIN_REFUSAL = new RegExp(
  `^(tms|(tidak|tdk)(${FIT})(syarat|kriteria)?|(di)?tolak|gugur)$|${NO.source}`,
)
const VERDICT = new RegExp(`^(${FIT}|kelayakan|persetujuan|acc)$`)
/** Every list has men and women, from several places. */
export const DESCRIBES =
  /^(nama )?(jk|l p|jenis kelamin|agama|rt|rw|alamat|dusun|desa|kel|kelurahan|kec|kecamatan|bank)\b/i
/** A heading of only such words is about the row's place on the list. With any other it may be about a roof, or a loan. */
const ABOUT_LIST =
  /^(hasil|status|ket|keterangan|catatan|keputusan|kesimpulan|verifikasi|validasi|verval|musdes|muskel|musyawarah|desa|akhir|usulan|syarat|kriteria|apakah|atau|ya?|t|tidak|t?ms|t?l|ditolak)$/

/**
 * Asks which rows count, for each unread column that divides the list. With `mustAnswer` there is no default. Otherwise all rows are
 * read, but where being on the list `grants` something, not those that the column plainly refuses.
 */
export function askSplits(
  columns: readonly ChosenColumn[],
  door: Splitting,
  answers: TableAnswers = {},
): Question[] {
  const all = columns.map((column) => ({ column, parameter: `saring.${column.place}`, ...findParts(column) }))
  const splitting = all.filter(({ column, parts }) => column.sebagai === '' && parts.length > 0)
  const unknown = splitting.filter(
    ({ column }) => !door.isExplained(column.place) && !DESCRIBES.test(splitHeading(column.judul).join(' ')),
  )
  const few = unknown.filter(({ column }) => unknown.length <= MOST_REQUIRED || isAboutList(column))
  const asked = splitting.filter(
    (one) => unknown.includes(one) || one.refused.length > 0 || one.parameter in answers,
  )
  return asked.map(({ column, parameter, parts, refused }) => {
    const plain = refused.filter(({ text }) => PLAIN_REFUSAL.test(looseKey(text)))
    const without = [plain, refused, ...parts.map((part) => [part])].filter(
      (some) => some.length > 0 && sumRows(some) < column.rows,
    )
    const choices = [
      ...without.map((some) => offerParts(column, 'tanpa', some)),
      ...(parts.length > 2 || column.isSample
        ? parts.map((part) => offerParts(column, 'hanya', [part]))
        : []),
    ]
    const isPlain = door.grants && without.includes(plain) && isAboutList(column)
    const usual = (isPlain && choices[0]?.nilai) || ALL_ROWS
    const mayHold = refused.length > 0 || few.some((one) => one.column === column)
    return {
      tentang: 'baris',
      parameter,
      teks: say('tabel.tanya.saring', { judul: tellColumn(column) }),
      pilihan: [
        { nilai: ALL_ROWS, label: say('tabel.saring.semua') },
        ...new Map(choices.map((one) => [one.nilai, one])).values(),
      ],
      // a wrong answer leaves it open: the sender did not mean the default
      bawaan:
        answers[parameter] || (mayHold && door.mustAnswer(column.place, refused.length > 0)) ? null : usual,
    }
  })
}

function offerParts(column: SeenColumn, how: 'tanpa' | 'hanya', parts: readonly Word[]): TableChoice {
  const jumlah = how === 'tanpa' ? sumRows(parts) : column.rows - sumRows(parts)
  return {
    nilai: [how, ...parts.map(({ text }) => hashWord(text))].join('.'),
    label: say(`tabel.saring.${how}`, { kata: quoteWords(parts, MOST_PARTS) }),
    akibat: noteSample(say('tabel.saring.akibat', { jumlah }), column),
  }
}

/** The few values into which a column divides the rows, and those of them that refuse a row. Amounts, dates and names divide nothing. */
function findParts(column: SeenColumn): Record<'parts' | 'refused', readonly Word[]> {
  const { judul, words, rows, filled, isSample } = column
  const isVerdict = splitHeading(judul).some((word) => VERDICT.test(word))
  const refuses = (key: string): boolean => REFUSAL.test(key) || (isVerdict && NO.test(key))
  const refused = words.filter(({ text }) => refuses(looseKey(text))).slice(0, MOST_PARTS)
  const parts = filled < rows ? [...words, { text: '', rows: rows - filled }] : words
  // a long list may be sorted by its verdict
  const mayDiffer = parts.length > 1 || (isSample && filled > 0 && isAboutList(column))
  const isFew = mayDiffer && parts.length <= MOST_PARTS && (parts.length < rows || isAboutList(column))
  const isFigure =
    /^(no|nomor|jumlah|jml)\b/i.test(judul) || words.some(({ text }) => /^\W*(rp\W*)?\d\W?\d/i.test(text))
  return { parts: isFew && !isFigure ? parts : refused, refused }
}

function isAboutList({ judul }: SeenColumn): boolean {
  const words = splitHeading(judul)
  return words.length > 0 && words.every((word) => VERDICT.test(word) || ABOUT_LIST.test(word))
}

/** Returns a function that says whether a row of data is read, or why not. `places`: the file's column of each cell. */
export function rowSifter(
  answers: TableAnswers,
  marks: { readsHidden: boolean; isStruck(record: FileRecord): boolean },
  names: readonly string[],
  places: readonly number[] = [...names.keys()],
): (record: FileRecord) => RowFate {
  const splits = places.flatMap((place, at) => {
    const [how, ...hashes] = answers[`saring.${place}`]?.split('.') ?? []
    const isOff = oncePerCell(
      (cell) => how === (hashes.includes(hashWord(readCell(cell))) ? 'tanpa' : 'hanya'),
    )
    return hashes.length > 0 && !names[at] ? [{ at, isOff }] : []
  })
  return (record) => {
    if (record.isHidden && !marks.readsHidden) return 'tersembunyi'
    if (marks.isStruck(record) && answers['dicoret'] !== 'ya') return 'dicoret'
    return splits.some(({ at, isOff }) => isOff(record.cells[at])) ? 'disaring' : 'isi'
  }
}
