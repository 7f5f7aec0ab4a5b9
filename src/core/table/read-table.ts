import type { FieldFault } from '../../platform/lib/fields/field-fault.ts'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import type { Account } from '../../platform/lib/formats/table/table-account.ts'
import { CsvFault } from '../../platform/lib/formats/csv/csv-splitter.ts'
import { explainFault } from '../../platform/lib/formats/table/table-fault.ts'
import { TableProblem } from '../../platform/lib/formats/table/table-problem.ts'
import { isOpenQuestion, type TableQuestion } from '../../platform/lib/formats/table/table-question.ts'
import { XlsxFault } from '../../platform/lib/formats/spreadsheet/xlsx-fault.ts'
import { say } from '../../platform/lib/language.ts'
import { isMasked } from '../../platform/lib/fields/nik.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { type CellKind, cellReader } from './table-cells.ts'
import type { Columns } from './table-columns.ts'
import { type RowPlace, walkRows, type FoundRow } from './table-gather.ts'
import { chooseReading, type Reading, listLacking } from './table-reading.ts'
import type { Replaced } from './table-replace.ts'
import { surveyTable } from './table-survey.ts'
import { noteRanges } from './table-fates.ts'
import { noteAssumed } from './table-assumed.ts'
import type { Hold } from './checks/row-checks.ts'
import { isSeenOnSheet } from './sheet-answers.ts'

const MOST_FAULTS = 50
/** The answer to the question `keliru`. */
export const SKIP_WRONG = 'lewati'

/** A row's cells, without spaces around them, by the name of their column. */
export type TableRow<C extends string> = Readonly<Record<C, string>>
/** `at`: the row in error messages, `<field>.<row>`; with several sheets `<field>.@<sheet>.<row>`. */
export type ReadRow<C extends string> = TableRow<C> & RowPlace & { at: string; replaced?: Replaced }
/** Says what is wrong with a cell. */
export type Fault<C extends string> = (column: C, galat: FieldFault) => void

/** A kind of table at a field of a form. */
export interface TableKind<C extends string> extends Columns<C> {
  /** The form's field with the table. */
  field: string
  /** The error for a file without the columns: a key of the officers' words. */
  missing: string | ((lacking: readonly NoInfer<C>[]) => string)
  /** Its own error for a file that can't be opened. */
  refuse?(error: unknown): Problem | null
}

/** How the rows are judged. */
export interface RowRules<C extends string> {
  /** These cells come to `check` in one spelling, if they can be read. */
  kinds?: Partial<Record<NoInfer<C>, CellKind>>
  /**
   * A wrong row is named and the others are read: always, or when the sender has answered `keliru=lewati`, as a page does. Without
   * this, it refuses the table. `onSheet`: only for a sender who sees the sheet.
   */
  skips?: 'always' | 'onRequest' | 'onSheet' | undefined
  /** No two rows have the same cell here. Where they differ in more than a name, a skipping reader believes neither. */
  unique?: NoInfer<C>
  /** Changes the cells of a row before they are checked. */
  amend?(cells: Record<C, string>, found: FoundRow<C>): void
  /** `has`: whether the row's sheet has a column, or the sender gave it for all rows. */
  check(row: TableRow<C>, fault: Fault<C>, has: (column: C) => boolean): void
}

/** A row that was left out for its faults. */
export interface WrongRow extends RowPlace {
  at: string
  faults: readonly { column: string; cell: string; galat: FieldFault }[]
}

export interface ReadTable<C extends string> {
  rows: ReadRow<C>[]
  wrong: WrongRow[]
  account: Account
}

/** Reads a table by its headings alone, in any format that `openTableFile` knows. Throws as `readRows`. */
export async function readTable<C extends string>(
  table: string | Buffer,
  wanted: TableKind<C> & RowRules<C>,
): Promise<ReadTable<C>> {
  const bytes = typeof table === 'string' ? Buffer.from(table) : table
  const survey = await surveyTable(bytes, wanted).catch((error: unknown) => refuseFile(wanted, error))
  return readRows(chooseReading(survey, wanted), wanted, wanted)
}

/**
 * The rows of the sheets that are read, and the account of everything else. Problem masukan.tidak_sah while a question is open, and
 * for wrong rows that are not skipped: it names each cell as `<field>.<row>.<column>`; the first row is 0, as in every list.
 */
export async function readRows<C extends string>(
  reading: Reading<C>,
  kind: TableKind<C>,
  rules: RowRules<C>,
): Promise<ReadTable<C>> {
  const rows: ReadRow<C>[] = []
  return { ...(await visitRows(reading, kind, rules, (row) => rows.push(row))), rows }
}

/** Like `readRows` for a long table: without `unique`, `visit` gets each row as it is found, and only what it keeps stays in memory. */
export async function visitRows<C extends string>(
  reading: Reading<C>,
  kind: TableKind<C>,
  rules: RowRules<C>,
  visit: (row: ReadRow<C>, found: FoundRow<C> | null) => void,
): Promise<Omit<ReadTable<C>, 'rows'>> {
  requireAnswered(reading, kind)
  const notes = [...noteAssumed(reading), ...noteRanges(reading)]
  const readCells = cellReader(reading, rules.kinds ?? {}, notes)
  const wrong: WrongRow[] = []
  const take = ({ baris, lembar, cells, faults, hold }: Judged<C>, found: FoundRow<C> | null): void => {
    const at = `${kind.field}${lembar && `.@${lembar.replaceAll('.', ' ')}`}.${baris - 1}`
    if (hold && faults.length === 0) faults.push(faultOfHold(hold, cells))
    if (faults.length > 0) wrong.push({ at, baris, lembar, faults })
    else visit({ ...cells, at, baris, lembar, ...(found?.replaced && { replaced: found.replaced }) }, found)
  }
  const held: Judged<C>[] = []
  const account = await walkRows(reading, notes, (found) => {
    const cells = readCells(found)
    rules.amend?.(cells, found)
    const all = new Map<C, FieldFault>()
    const lacks = (column: C): boolean =>
      rules.kinds?.[column] === 'identity' && cells[column] === '' && /[1-9]/.test(found.cells[column])
    rules.check(
      cells,
      (column, galat) => all.set(column, lacks(column) ? 'galat.nomor_sementara' : galat),
      found.has,
    )
    // the cause says more than the check of its effect
    for (const [column, galat] of found.faults) all.set(column, galat)
    const faults = [...all].map(([column, galat]) => ({ column, cell: found.cells[column], galat }))
    const judged = {
      baris: found.baris,
      lembar: reading.sheets.length > 1 ? found.lembar : '',
      cells,
      faults,
      hold: found.hold,
    }
    if (rules.unique) held.push(judged)
    else take(judged, found)
  }).catch((error: unknown) => refuseFile(kind, error))
  if (rules.unique) faultRepeated(held, rules.unique, isSkipping(reading, rules))
  for (const judged of held) take(judged, null)
  const sound = (account.rows.isi ?? 0) - wrong.length
  refuseRows(reading, { ...rules, field: kind.field }, { sound, wrong })
  return { wrong, account }
}

interface Judged<C extends string> extends RowPlace {
  cells: Record<C, string>
  faults: WrongRow['faults'][number][]
  hold: Hold | undefined
}

const HELD = 'galat.baris_ditahan'

function faultOfHold({ check }: Hold, cells: Readonly<Record<string, string>>): WrongRow['faults'][number] {
  const column = 'nik' in cells ? 'nik' : 'no_kk'
  return { column, cell: cells[column] ?? '', galat: { key: HELD, tertulis: check } }
}

/** The row has no fault of its own: a failed check holds it. */
export function isHold(galat: FieldFault): boolean {
  return typeof galat !== 'string' && galat.key === HELD
}

function faultRepeated<C extends string>(judged: readonly Judged<C>[], unique: C, skips: boolean): void {
  const sound = judged.filter(({ faults }) => faults.every(({ column }) => column !== unique))
  for (const [cell, same] of Map.groupBy(sound, ({ cells }) => cells[unique])) {
    if (same.length === 1 || isMasked(cell)) continue
    const versions = new Set(same.map(({ cells }) => JSON.stringify({ ...cells, nama: '' })))
    const isContrary = skips && versions.size > 1
    const galat = isContrary ? 'galat.dua_kali_lain' : 'galat.dua_kali'
    for (const { faults } of same.slice(isContrary ? 0 : 1)) faults.unshift({ column: unique, cell, galat })
  }
}

type Skipping = Pick<RowRules<string>, 'skips'>

/** Problem masukan.tidak_sah for wrong rows, unless they are to be skipped and others are sound. */
export function refuseRows(
  reading: Pick<Reading, 'answers' | 'questions'>,
  door: Skipping & { field: string },
  { sound, wrong }: { sound: number; wrong: readonly WrongRow[] },
): void {
  if (wrong.length === 0 || (sound > 0 && isSkipping(reading, door))) return
  const faults = listFaults(wrong.slice(0, MOST_FAULTS)).slice(0, MOST_FAULTS)
  const maySkip = door.skips === 'onRequest' && sound > 0 ? [askToSkip(wrong.length)] : []
  throw new TableProblem(wrongTable(door.field, faults).fields, [...reading.questions, ...maySkip])
}

function isSkipping({ answers }: Pick<Reading, 'answers'>, { skips }: Skipping): boolean {
  if (skips === 'onSheet') return isSeenOnSheet(answers)
  return skips === 'always' || (skips === 'onRequest' && answers['keliru'] === SKIP_WRONG)
}

/** Problem masukan.tidak_sah, with the questions, while a column is missing or a question without a default is open. */
export function requireAnswered<C extends string>(reading: Reading<C>, kind: TableKind<C>): void {
  const { questions } = reading
  const lacking = listLacking(reading)
  const { field, missing } = kind
  if (lacking.length === 0 && !questions.some(isOpenQuestion)) return
  const galat = typeof missing === 'string' ? missing : missing(lacking)
  throw new TableProblem({ [field]: lacking.length > 0 ? galat : 'galat.tabel_bertanya' }, questions)
}

/** Each wrong cell by its name in error messages. */
export function listFaults(wrong: readonly WrongRow[]): [string, FieldFault][] {
  return wrong.flatMap(({ at, faults }) =>
    faults.map(({ column, galat }): [string, FieldFault] => [`${at}.${column}`, galat]),
  )
}

function askToSkip(jumlah: number): TableQuestion {
  return {
    tentang: 'baris',
    parameter: 'keliru',
    teks: say('tabel.tanya.keliru', { jumlah }),
    pilihan: [{ nilai: SKIP_WRONG, label: say('tabel.lewati_keliru') }],
    bawaan: null,
    jawaban: null,
  }
}

/** Throws the error of a file that can't be read, as that of its field. */
export function refuseFile(kind: Pick<TableKind<string>, 'field' | 'refuse'>, error: unknown): never {
  const { field } = kind
  const own = kind.refuse?.(error)
  if (own) throw own
  if (error instanceof CsvFault && (error.fault === 'quote_open' || error.fault === 'cut'))
    throw wrongTable(field, [[`${field}.${error.baris - 1}`, 'galat.kutip']])
  const galat = galatOfFile(error)
  throw galat ? wrongField(field, galat) : error
}

export const STORED_NAME = /^[0-9a-f]{64}$/

/** The bytes of a `TableField`. Problem masukan.tidak_sah for the name of a file that was never uploaded. */
export async function openSentTable(act: Act, field: string, sent: string): Promise<Buffer> {
  if (!STORED_NAME.test(sent)) return Buffer.from(sent)
  const bytes = await getFileStore(act).get(sent)
  if (!bytes) throw wrongField(field, 'galat.belum_diunggah')
  return bytes
}

/** Why a file can't be read, as the error of its field; null for an error that is a bug. */
export function galatOfFile(error: unknown): FieldFault | null {
  if (error instanceof XlsxFault) return `galat.xlsx_${error.fault}`
  const refusal = explainFault(error)
  if (!refusal) return null
  const place = error instanceof CsvFault ? `Baris ${error.baris}: ` : ''
  return { key: 'galat.berkas_ditolak', tertulis: `${place}${refusal.pesan} ${refusal.langkah}` }
}

export function wrongField(field: string, galat: FieldFault): Problem {
  return wrongTable(field, [[field, galat]])
}

/** The errors of an uploaded table. Nothing was stored. */
export function wrongTable(field: string, faults: readonly (readonly [string, FieldFault])[]): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, {
    [field]: 'galat.tabel',
    ...Object.fromEntries(faults),
  })
}
