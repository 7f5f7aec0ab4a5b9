import type { TableAnswers, TableChoice, Question } from '../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn, SeenColumn, Word } from '../../platform/lib/formats/table/table-reading.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { RowFate } from '../../platform/lib/formats/table/table-account.ts'
import { say } from '../../platform/lib/language.ts'
import { findMonth, oncePerCell } from '../../platform/lib/formats/table/cell-values.ts'
import { looseKey, readCell, readOptionalCell } from '../penduduk/cells/cell.ts'
import { tellColumn, noteSample, quoteWords, sumRows } from './table-choose.ts'
import { dropOwner, splitHeading } from './table-relatives.ts'
import { listReplacements } from './table-replace.ts'
import { speaksAgainst } from './table-titles.ts'
import { hashWord } from './table-words.ts'

interface Splitting {
  /** Standing on the list gives somebody something. */
  grants: boolean
  isPage: boolean
  /** The door knows what this column is. It is asked only if it refuses a row. */
  isExplained(place: number): boolean
  /** It may say that somebody gets nothing, in words that the door does not know. A page then asks without a default. */
  isDoubted(column: ChosenColumn): boolean
}

export const ALL_ROWS = 'semua'
/** With this answer each value has a question of its own, `saring.6.<hash>`. */
export const BY_VALUE = 'tiap'
/** In place of a hash: the values that were not counted. */
export const OTHER_VALUES = 'lain'
const MOST_PARTS = 5
const MOST_QUOTED = 30
const LONGEST_REMARK = 200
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
const MARK = /^(ya|tidak|tdk|belum|ok|v|x|✓|√)$/i
const VERDICT = new RegExp(`^(${FIT}|kelayakan|persetujuan|acc)$`)
/** Every list has men and women, from several places. */
export const DESCRIBES =
  /^(nama )?(jk|l p|jenis kelamin|agama|rt|rw|alamat|dusun|desa|kel|kelurahan|kec|kecamatan|bank)\b/i
/** A heading of only such words is about the row's place on the list. With any other it may be about a roof, or a loan. */
const ABOUT_LIST =
  /^(hasil|status|ket|keterangan|catatan|keputusan|kesimpulan|verifikasi|validasi|verval|musdes|muskel|musyawarah|desa|akhir|usulan|syarat|kriteria|apakah|atau|ya?|t|tidak|t?ms|t?l|ditolak)$/
const REMARKS = /^(ket|keterangan|catatan|notes?|remarks?)$/
/** A remark on all rows with only such words names the list, or agrees with it. */
const USUAL = new RegExp(
  `^(${FIT}|syarat|ms|ya|ok|valid|aktif|hidup|miskin|baru|usulan|diterima|penerima|kpm|pkh|bpnt|sembako|blt|dd|desa|bst|pbi|pip|tahap|tahun|bulan|[ivx]*)$`,
)
const WORD = /\p{L}{5}|\p{L} \p{L}/u
const PHRASE = /\p{L} \p{Ll}+,? \p{Ll}/u

/**
 * Asks which rows count, for each unread column that divides the list. All rows are read, but where being on the list
 * `grants` something, not those that the column plainly refuses.
 */
export function askSplits(
  columns: readonly ChosenColumn[],
  door: Splitting,
  answers: TableAnswers = {},
): Question[] {
  const replacing = listReplacements(answers).map(({ name }) => name)
  const all = columns
    .filter(({ sebagai, place }) => sebagai === '' && !replacing.includes(place))
    .map((column) => ({ column, parameter: `saring.${column.place}`, ...findParts(column) }))
  const splitting = all.filter(({ parts }) => parts.length > 0)
  const unknown = splitting.filter(({ column }) => !door.isExplained(column.place) && !describes(column))
  const keepFew = (some: typeof all): typeof all =>
    some.filter(({ column }) => some.length <= MOST_REQUIRED || isAboutList(column))
  const few = keepFew(unknown)
  const doubted = keepFew(all.filter(({ column }) => door.isPage && door.isDoubted(column)))
  return all.flatMap((one): Question[] => {
    const { column, parameter, refused } = one
    const said = answers[parameter]
    // an answer counts also for a column whose values would raise no question
    const parts = one.parts.length > 0 ? one.parts : listNamedValues(column, said)
    const isDoubted = doubted.includes(one)
    const isAnswered = said !== undefined && (parts.length > 0 || needsQuestion(column, said))
    if (!(isDoubted || isAnswered || unknown.includes(one) || refused.length > 0)) return []
    const plain = refused.filter(({ text }) => PLAIN_REFUSAL.test(looseKey(text)))
    const isPlain = door.grants && isPart(plain, column) && isAboutList(column)
    const usual = isPlain ? offerParts(column, 'tanpa', plain).nilai : ALL_ROWS
    const mayHold = refused.length > 0 || few.includes(one)
    const isRequired = isDoubted || (mayHold && door.isPage && door.grants)
    const question: Question = {
      tentang: 'baris',
      parameter,
      teks: say('tabel.tanya.saring', { judul: tellColumn(column) }),
      ...(door.isPage && { contoh: [quoteWords(column.words, MOST_QUOTED)] }),
      pilihan: offerChoices(column, { parts, plain, refused }, door, said),
      // a wrong answer leaves it open: the sender did not mean the default
      bawaan: said || isRequired ? null : usual,
    }
    return said === BY_VALUE ? [question, ...askValues(column)] : [question]
  })
}

/** The values that an answer such as `tanpa.<hash>` names. */
function listNamedValues(column: SeenColumn, said = ''): Word[] {
  const [, ...hashes] = said.split('.')
  return hashes.length === 0 ? [] : listValues(column).filter(({ text }) => hashes.includes(hashWord(text)))
}

/** For an answer that names no counted value. Leaving out a value that the file surely lacks changes nothing. */
function needsQuestion(column: SeenColumn, said: string): boolean {
  return said === BY_VALUE || said.startsWith('hanya.') || (said.startsWith('tanpa.') && hasUncounted(column))
}

function hasUncounted(column: SeenColumn): boolean {
  return column.isSample || sumRows(listValues(column)) < column.rows
}

/** Whether a column only describes people, like "Desa Asal". One with ticks or refusals, like "Desa Menyetujui", may be a verdict. */
export function describes({ judul, words }: SeenColumn): boolean {
  const heading = splitHeading(judul)
  const isVerdict = ({ text }: Word): boolean => MARK.test(text) || speaksAgainst(text)
  return DESCRIBES.test(heading.join(' ')) && (heading.length === 1 || !words.some(isVerdict))
}

function isPart(words: readonly Word[], { rows }: SeenColumn): boolean {
  return words.length > 0 && sumRows(words) < rows
}

/** Of more than two values a page offers no single one: leaving it out would let the others in unseen. */
function offerChoices(
  column: SeenColumn,
  { parts, plain, refused }: Record<'parts' | 'plain' | 'refused', readonly Word[]>,
  { isPage }: Splitting,
  said: string | undefined,
): TableChoice[] {
  const isMany = parts.length !== 2 || listValues(column).length > 2 || column.isSample
  const without = (some: readonly Word[]): TableChoice[] =>
    isPart(some, column) ? [offerParts(column, 'tanpa', some)] : []
  const singles = [
    ...parts.flatMap((part) => without([part])),
    ...(isMany ? parts.map((part) => offerParts(column, 'hanya', [part])) : []),
  ]
  const label = say('tabel.saring.tiap')
  const akibat = say('tabel.saring.tiap_baca')
  const choices = [
    { nilai: ALL_ROWS, label: say('tabel.saring.semua') },
    ...without(plain),
    ...without(refused),
    ...singles.filter(({ nilai }) => !isPage || !isMany || nilai === said),
    ...(isMany || said === BY_VALUE ? [{ nilai: BY_VALUE, label, akibat }] : []),
  ]
  return [...new Map(choices.map((one) => [one.nilai, one])).values()]
}

/** `meanings`: what else a value may say of its rows than whether they are read. */
export function askValues(column: ChosenColumn, meanings: readonly TableChoice[] = []): Question[] {
  const judul = tellColumn(column)
  const ask = (key: string, teks: string): Question => ({
    tentang: 'baris',
    parameter: `saring.${column.place}.${key}`,
    teks,
    pilihan: [
      { nilai: 'ya', label: say('tabel.dibaca') },
      { nilai: 'tidak', label: say('tabel.tidak_dibaca') },
      ...meanings,
    ],
    bawaan: null,
  })
  const values = listValues(column)
  const questions = [...Map.groupBy(values, ({ text }) => hashWord(text))].map(([hash, same]) => {
    const kata = quoteWords(same.slice(0, 1), 1, LONGEST_REMARK)
    return ask(hash, say('tabel.saring.isi', { judul, kata, jumlah: sumRows(same) }))
  })
  return hasUncounted(column)
    ? [...questions, ask(OTHER_VALUES, say('tabel.saring.isi_lain', { judul }))]
    : questions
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
  const parts = listValues(column)
  // a long list may be sorted by its verdict
  const mayDiffer = parts.length > 1 || (isSample && filled > 0 && isAboutList(column))
  const isFew = mayDiffer && parts.length <= MOST_PARTS && (parts.length < rows || isAboutList(column))
  return { parts: isFew && !isFigure(column) ? parts : refused, refused }
}

export function isFigure({ judul, words }: SeenColumn): boolean {
  return (
    (/^(no|nomor|jumlah|jml)\b/i.test(judul) && words.some(({ text }) => /\d/.test(text))) ||
    words.some(({ text }) => /^\W*(rp\W*)?\d\W?\d/i.test(text))
  )
}

/** Whether a cell refuses its row in so many words, under a heading about the list. */
export function refusesPlainly(column: SeenColumn, text: string): boolean {
  if (!PLAIN_REFUSAL.test(looseKey(text)) || !isAboutList(column)) return false
  return findParts({ ...column, words: [{ text, rows: 1 }] }).refused.length > 0
}

export function listValues({ words, rows, filled }: SeenColumn): readonly Word[] {
  return filled < rows ? [...words, { text: '', rows: rows - filled }] : words
}

/**
 * What a column says about its rows. Its heading shows that these are remarks; or, unless the door knows the
 * column, that they are phrases or stand in only some rows.
 */
export function listRemarks(column: SeenColumn, isExplained: boolean): string[] {
  const heading = splitHeading(column.judul)
  const isIdle = listValues(column).length < 2 && column.words.every(isUsual)
  if (isIdle || describes(column)) return []
  const texts = column.words.filter(({ text }) => /\p{L}{2}/u.test(readOptionalCell(text)))
  const least = sumRows(texts) < column.rows ? WORD : PHRASE
  const isFreeText = !heading.includes('nama') && texts.some(({ text }) => least.test(text))
  const isHeaded = REMARKS.test(heading[0] ?? '')
  const isRemark = isExplained
    ? isHeaded && isAboutList({ ...column, judul: dropOwner(column.judul) })
    : isHeaded || isAboutList(column) || isFreeText
  return isRemark ? texts.map(({ text }) => text) : []
}

export function isUsual({ text }: Word): boolean {
  const words = text.toLowerCase().split(/\P{L}+/u)
  return words.every((word) => USUAL.test(word) || findMonth(word) > 0)
}

export function isAboutList({ judul }: SeenColumn): boolean {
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
  const decide = rowDecider(answers, names, places)
  return (record) => {
    if (record.isHidden && !marks.readsHidden) return 'tersembunyi'
    if (marks.isStruck(record) && answers['dicoret'] !== 'ya') return 'dicoret'
    return decide(record.cells) === 'tidak' ? 'disaring' : 'isi'
  }
}

/** Returns a function that gives what the sender has decided about a row's unread cells: `tidak`, one of the door's meanings, or null to read it. */
export function rowDecider(
  answers: TableAnswers,
  names: readonly string[],
  places: readonly number[] = [...names.keys()],
): (cells: readonly string[]) => string | null {
  const find = decidingCellFinder(answers, names, places)
  return (cells) => find(cells)?.said ?? null
}

/** What a page takes a value of an unread column to say until the sender says otherwise: `tidak`, or one of the door's meanings. */
export type ValueGuess = (place: number, text: string) => string | undefined

/** Like `rowDecider`, with the cell that decides. */
export function decidingCellFinder(
  answers: TableAnswers,
  names: readonly string[],
  places: readonly number[],
  guess?: ValueGuess,
): (cells: readonly string[]) => { at: number; said: string } | null {
  const answered = new Set(
    Object.keys(answers).map((one) => answers[one] !== ALL_ROWS && /^saring\.(\d+)/.exec(one)?.[1]),
  )
  const splits = places.flatMap((place, at) => {
    const isAnswered = answered.has(String(place))
    if (names[at] || !(isAnswered || guess) || answers[`saring.${place}`] === ALL_ROWS) return []
    const decide = oncePerCell((cell): string => {
      const text = readCell(cell)
      return (isAnswered && findValueAnswer(answers, place, hashWord(text))) || guess?.(place, text) || 'ya'
    })
    return { at, decide }
  })
  return (cells) => {
    let found: { at: number; said: string } | null = null
    for (const { at, decide } of splits) {
      const said = decide(cells[at])
      if (said === 'tidak') return { at, said }
      if (said !== 'ya') found ??= { at, said }
    }
    return found
  }
}

/** An answer about the whole column stands over those about its values, which may be left from an earlier choice. */
export function findValueAnswer(answers: TableAnswers, place: number, hash: string): string | undefined {
  const parameter = `saring.${place}`
  const [how = BY_VALUE, ...hashes] = answers[parameter]?.split('.') ?? []
  if (how === BY_VALUE)
    return answers[`${parameter}.${hash}`] || answers[`${parameter}.${OTHER_VALUES}`] || undefined
  if (how === '') return undefined
  return hashes.length > 0 && how === (hashes.includes(hash) ? 'tanpa' : 'hanya') ? 'tidak' : 'ya'
}
