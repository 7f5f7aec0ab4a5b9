import {
  type Cover,
  isSecret,
  type ProtectionWish,
  readProtection,
} from '../../../../core/form/protection-question.ts'
import { fromIso, isYearAlone } from '../../../../platform/lib/date.ts'
import { looseKey, readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { ageOf } from '../../check/check-row.ts'
import { type ExtraColumns, readExtraColumns } from '../layout/extra-columns.ts'
import type { RowToStore } from '../facts.ts'
import { readAidMark } from '../../../../core/table/vocabulary/mark-words.ts'
import type { ReadRecords } from '../open-file.ts'
import { readHeader } from '../../../../core/table/vocabulary/header.ts'
import { isWellFormed, readDigits } from '../../../../platform/lib/fields/nik.ts'
import type { Baris } from '../row.ts'

const ADULT_YEARS = 18

/** What a row says to the question about secrecy and a chosen name. */
export function readWish(cells: readonly string[], extra: ExtraColumns): ProtectionWish {
  const cell = (kolom: keyof ProtectionWish) => readOptionalCell(cells[extra.get(kolom) ?? -1])
  if (!extra.has('tersegel') && !extra.has('nama_pilihan')) return {}
  return readProtection({ tersegel: readCover(cell('tersegel')), nama_pilihan: cell('nama_pilihan') })
}

/** A word that is not understood counts as yes: sealing can be ended, and what the village has read can't be taken back. */
function readCover(cell: string): Cover {
  const key = looseKey(cell)
  if (/sendiri|saja/.test(key)) return 'sendiri'
  const isNo =
    /^(tidak|tdk|bukan)(perlu|(di)?rahasia(kan)?)$|^biasa$/.test(key) || readAidMark('pkh', cell) === false
  return isNo ? 'tidak' : 'ya'
}

/** Gives each row its wish. */
export function withWishes(rows: RowToStore[], extra: ExtraColumns, tanggal: string): RowToStore[] {
  if (!extra.has('tersegel') && !extra.has('nama_pilihan')) return rows
  const wished = rows.map((row) => ({ ...row, wish: readWish(row.cells, extra) }))
  const familiesOf = ({ read, numbered }: RowToStore) =>
    [read.no_kk_well_formed && read.no_kk, numbered].filter(Boolean)
  const covering = new Set(wished.filter(({ wish }) => wish.tersegel === 'ya').flatMap(familiesOf))
  return wished.map((row) => {
    const isCovered = familiesOf(row).some((one) => covering.has(one))
    return { ...row, wish: coverChild(row, isCovered, tanggal) }
  })
}

/** A `ya` also covers the minors of the same family. `isCovered`: the family has such a row. */
export function coverChild(
  { read, wish }: { read: Baris; wish: ProtectionWish },
  isCovered: boolean,
  tanggal: string,
): ProtectionWish {
  if (isSecret(wish) || !isCovered) return wish
  const born = isYearAlone(read.tanggal_lahir) ? read.tanggal_lahir * 10_000 + 1231 : read.tanggal_lahir
  const isChild = (ageOf(born, fromIso(tanggal)) ?? ADULT_YEARS) < ADULT_YEARS
  return isChild ? { ...wish, tersegel: 'sendiri' } : wish
}

export function isSecretRow({ wish }: Pick<RowToStore, 'wish'>): boolean {
  return wish !== undefined && isSecret(wish)
}

/** The file for an outside role that did not send it: without the secret rows, and the rows on a card with a `ya`. */
export function withoutSecret(records: ReadRecords): ReadRecords {
  return async function* (tally) {
    const cards = await findCovering(records)
    let read: AskReader | null = null
    for await (const batch of records(tally))
      yield batch.filter(({ cells }) => {
        const asked = read?.(cells)
        read ??= askReader(cells)
        return !asked || !(isSecret(asked.wish) || cards.has(asked.family))
      })
  }
}

/** The families of a file that have a row with `ya`, by `familyKey`. `isAny`: or any other secret row. */
export async function findCovering(records: ReadRecords, isAny = false): Promise<ReadonlySet<string>> {
  const cards = new Set<string>()
  let read: AskReader | null = null
  for await (const batch of records())
    for (const { cells } of batch) {
      if (!read && !readExtraColumns(cells).has('tersegel')) return cards
      const asked = read?.(cells)
      read ??= askReader(cells)
      if (asked?.family && (isAny ? isSecret(asked.wish) : asked.wish.tersegel === 'ya'))
        cards.add(asked.family)
    }
  return cards
}

type AskReader = (cells: readonly string[]) => { family: string; wish: ProtectionWish }

function askReader(head: readonly string[]): AskReader {
  const extra = readExtraColumns(head)
  const card = readHeader(head)?.no_kk ?? -1
  return (cells) => ({
    family: familyKey(readDigits(readOptionalCell(cells[card])), cells, extra),
    wish: readWish(cells, extra),
  })
}

/** The card, or else the file's own number. Where numbers restart it covers other families too, which hides more and never less. */
export function familyKey(no_kk: string, cells: readonly string[], extra: ExtraColumns): string {
  if (isWellFormed(no_kk)) return no_kk
  return readOptionalCell(cells[extra.get('id_keluarga') ?? -1]) || (/[1-9]/.test(no_kk) ? no_kk : '')
}
