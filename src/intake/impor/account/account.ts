import type { Account as TableAccount, RowFate } from '../../../platform/lib/formats/table/table-account.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { RowAt } from '../../../platform/lib/formats/table/sheet.ts'
import { readDigits } from '../../../platform/lib/fields/nik.ts'
import type { ChosenColumn, LeftOut } from '../../../platform/lib/formats/table/table-reading.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { findReplaced } from '../../../core/table/table-replace.ts'
import type { CountedSheet } from '../../../core/table/table-tally.ts'
import { countRows, type Doubts, type Rows } from '../check/guard.ts'
import { columnWords, findKolom, type Kolom, PLACES } from '../../../core/table/vocabulary/column-names.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import type { Refusals } from '../read/doubt-rows.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { MOST_PEOPLE, type Tally } from '../read/tally.ts'
import type { UnknownWord } from '../read/values/words.ts'
import type { Checked, Hold } from '../../../core/table/checks/row-checks.ts'

/** What a file has, and what became of it. Every sheet, filled column, row and word is read or is named here. */
export interface Account extends Pick<TableAccount, 'format' | 'rows' | 'hidden'> {
  /** False: only the beginning of a long file was read. */
  isWhole: boolean
  /** The first rows of each kind. */
  examples: Partial<Record<RowFate, readonly number[]>>
  /** `childless`: the rows of a parent sheet that have no members. */
  sheets: (CountedSheet & { childless?: Rows })[]
  /** The columns in which somebody has something. `kolom` is '' for one that is not read. */
  columns: readonly { place?: number; judul: string; kolom: Kolom | ''; filled: number; isHidden: boolean }[]
  words: readonly UnknownWord[]
  /** Names of villages that were not found. */
  places: readonly { kata: string; jumlah: number }[]
  villages: readonly { kode_desa: string; jumlah: number }[]
  /** People who got their card number from a row above. */
  carried: number
  /** Struck rows that were read like the others. */
  struck?: number
  /** Its rows quote the file, so they are kept only while it waits for its sender. */
  leftOut?: LeftOut | undefined
  doubts?: Doubts | undefined
  refusals?: Refusals | undefined
  /** What the sheet's checks have found, and the rows that each holds. */
  checked?: Checked | undefined
  held?: Partial<Record<Hold['check'], Rows>> | undefined
  deaths?: Tally['deaths'] | undefined
  granted?: Tally['granted']
  unaided?: Tally['unaided']
  staying?: Tally['staying']
  reporting?: readonly number[]
  /** What the check found in a long file's unread columns. It quotes the file, so it is kept only for one that waits. */
  unread?: readonly ChosenColumn<Kolom>[] | undefined
  /** Rows whose NIK somebody else has too. Only the check knows. */
  holders?: Rows
  /** Those of `people.bukan_penduduk` whose status is a word that is not understood. */
  unclear?: number
  /** What the check says about the people; together they are `rows.isi`. */
  people?: Readonly<Partial<Record<Outcome | 'ragu', number>>>
}

/** A person's row is stored, or there is one reason why not. */
export type Outcome = 'disimpan' | 'ditolak' | 'luar_wilayah' | 'bukan_penduduk' | 'menunggu' | 'ganda'

const MOST_SECTIONS = 100
const LONGEST_HEADING = 60

export function accountOf(
  layout: Layout,
  { kolom, lembar = [0], jawaban }: Susunan,
  { tally, words, doubts }: { tally: Tally } & Pick<Account, 'words' | 'doubts'>,
): Account {
  const sheets = layout.sheets.map(({ sheet: { nama, isHidden }, head, sample }, n) => {
    const { rows = sample.length, after = Number.MAX_SAFE_INTEGER } = tally.sheets[n] ?? {}
    const childless = tally.childless.get(n)
    return {
      nama,
      rows,
      after,
      isHidden,
      isRead: head !== null && lembar.includes(n),
      ...(childless && { isJoined: true, childless: countRows(childless) }),
    }
  })
  // a row far down may be wider than the head
  const headings = Array.from(tally.columns, (_, n) => layout.headings[n] ?? '')
  const columns = tally
    .listColumns({ ...layout, headings }, kolom)
    .map(({ place, judul, sebagai, filled, isHidden }, _, all) => {
      const read = sebagai || (findReplaced(place, all, jawaban)?.sebagai ?? '')
      const short = judul.replace(/\s+/g, ' ').trim().slice(0, LONGEST_HEADING)
      return { place, judul: short || `ke-${place + 1}, tanpa nama`, kolom: read, filled, isHidden }
    })
  const villages = [...tally.villages].map(([text, jumlah]) => ({
    kode_desa: readDigits(readOptionalCell(text)),
    jumlah,
  }))
  return {
    format: layout.format,
    isWhole: !tally.isSample,
    rows: tally.rows,
    examples: tally.examples,
    sheets,
    columns: columns.filter(({ filled }) => filled > 0),
    words,
    places: [...tally.places].map(([kata, jumlah]) => ({ kata, jumlah })),
    villages: villages.filter(({ kode_desa }) => /^\d{10}$/.test(kode_desa)),
    hidden: tally.hidden,
    struck: tally.struck,
    carried: tally.carried,
    leftOut: tally.leftOut,
    refusals: tally.refusals,
    checked: tally.checks?.toChecked(),
    held: tally.held,
    deaths: tally.deaths,
    granted: tally.granted,
    unaided: tally.unaided,
    staying: tally.staying,
    reporting: [...tally.reporting],
    doubts: doubts && {
      ...doubts,
      footnotes: tally.footnotes,
      sections: tally.sections.filter((one, n) => n < MOST_SECTIONS || one.subject),
    },
  }
}

/** Are there rows or words that the sender may have meant otherwise? Titles are, below what the preview has read. */
export function hasOpenRows({ rows, sheets, words, places, doubts, leftOut, held = {} }: Account): boolean {
  if (Object.keys(held).length > 0) return true
  if (leftOut?.rows.some(({ fate, baris }) => fate === 'judul' && baris > MOST_PEOPLE)) return true
  if (doubts && doubts.remarks.length + doubts.alone.jumlah + doubts.husbands.jumlah > 0) return true
  if (doubts?.footnotes?.length) return true
  if (doubts?.shared?.length || doubts?.fillers?.jumlah || doubts?.sections?.some(({ baris }) => baris > 0))
    return true
  const isLeftOut = Object.keys(rows).some((fate) => !['isi', 'judul', 'nomor'].includes(fate))
  return isLeftOut || sheets.filter((one) => one.rows > 0).length > 1 || words.length + places.length > 0
}

/** Running numbers say nothing, nor do names of places beside their code. */
export function hasUnreadColumns({ columns }: Account): boolean {
  const isIdle = (judul: string) =>
    /^(no|nomor)(urut)?$/.test(headingKey(judul)) || PLACES.includes(findKolom(judul))
  return columns.some(({ judul, kolom }) => kolom === '' && !isIdle(judul))
}

/** The sheet of a row, when several are read, and its number there. */
export function placeRow(
  account: Pick<Account, 'sheets'> | null,
  baris: number,
): { lembar: string | null; baris: number } {
  const read = account?.sheets.filter(({ isRead }) => isRead) ?? []
  const sheet = read.length > 1 ? read.findLast(({ after }) => after < baris) : undefined
  return { lembar: sheet?.nama ?? null, baris: baris - (sheet?.after ?? 0) }
}

/** An import counts its rows on through its sheets. */
export function findRow(number: number, { account: { sheets } }: { account: Account }): RowAt {
  const sheet = sheets.findLastIndex(({ isRead, after }) => isRead && after < number)
  return { sheet, baris: number - (sheets[sheet]?.after ?? 0) }
}

/** "5", or "5 di lembar Dusun 2". */
export function tellRow(account: Pick<Account, 'sheets'> | null, row: number): string {
  const { lembar, baris } = placeRow(account, row)
  return lembar === null ? String(baris) : `${baris} di lembar ${lembar}`
}

/** The part that every door's account has. */
export function toTableAccount({ format, rows, hidden, sheets, columns }: Account): TableAccount {
  const nameOf = (kolom: string, judul: string): string => (kolom === judul ? kolom : columnWords(kolom))
  const named = columns.map((one) => ({ ...one, sebagai: nameOf(one.kolom, one.judul) }))
  return { format, rows, hidden, sheets, columns: named, words: [], notes: [] }
}
