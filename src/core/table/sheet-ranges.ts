import type { RowAt, SheetCheck, SheetField, SheetRanges } from '../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { UNREAD } from './table-columns.ts'
import { SKIP } from './table-sheets.ts'

/** The answer `rentang.<sheet>.<from>.<to>.<name>`. Sheets count from 0, and rows as a spreadsheet shows them. */
interface Range {
  sheet: number
  from: number
  to: number
  name: string
  value: string
}

/** `isValid`: for what is typed. */
export type RangeGift = SheetRanges['gives'][number] & { isValid?: (value: string) => boolean }

/** The sheets of the file. `last`: its last row, where that is known. */
type RangedSheets = readonly { nama: string; isRead: boolean; last?: number | undefined }[]

/** The name under which a range is left out, with the value `tidak`. */
export const TAKES_PART = 'ikut'
const RANGE = /^rentang\.(\d{1,4})\.(\d{1,9})\.(\d{1,9})\.([a-z_]+)$/
const ROW = /^[1-9]\d{0,8}$/
const LONGEST_VALUE = 100

export function offerLeavingOut(): RangeGift {
  const pilihan = [{ nilai: SKIP, label: say('tabel.nilai.ikut', { nilai: SKIP }) }]
  return { name: TAKES_PART, label: say('tabel.rentang.ikut'), pilihan }
}

/** One of the fields that `takeRange` reads. They are no answers themselves. */
export function isRangeField(name: string): boolean {
  return /^rentang\.[a-z_]+$/.test(name)
}

/**
 * The answers with the range that a form has filled in; without a last row it is one row. Earlier ranges give way to it, and those
 * that are gone stay as ''. `faults`: why it was not taken.
 */
export function takeRange(
  form: Readonly<Record<string, unknown>>,
  earlier: TableAnswers,
): { answers: TableAnswers; faults: SheetCheck[] } {
  const filled = Object.entries(form).flatMap(([name, value]) =>
    isRangeField(name) && typeof value === 'string' && value.trim()
      ? [[name.replace('rentang.', ''), value.trim()] as const]
      : [],
  )
  const { lembar = '0', dari = '', sampai = dari, ...given } = Object.fromEntries(filled)
  const answers = Object.fromEntries(Object.entries(earlier).filter(([name]) => !isRangeField(name)))
  const values = Object.values(given)
  if (sampai === '' && values.length === 0) return { answers, faults: [] }
  const sebab = findFormFault(lembar, dari, sampai, values)
  if (sebab) return { answers, faults: [{ state: 'gagal', text: say('tabel.rentang.keliru', { sebab }) }] }
  for (const [name, value] of Object.entries(given))
    addRange(answers, { sheet: Number(lembar), from: Number(dari), to: Number(sampai), name, value })
  return { answers, faults: [] }
}

function findFormFault(sheet: string, from: string, to: string, values: readonly string[]): string | null {
  if (!/^\d{1,4}$/.test(sheet) || !ROW.test(from) || !ROW.test(to)) return 'nomor'
  if (Number(from) > Number(to)) return 'urutan'
  if (values.length === 0) return 'kosong'
  return values.some((value) => value.length > LONGEST_VALUE || value.includes('\0')) ? 'isi' : null
}

function addRange(answers: Record<string, string>, range: Range): void {
  const { sheet, from, to, name, value } = range
  for (const old of listRanges(answers)) {
    if (old.sheet !== sheet || old.name !== name || old.to < from || old.from > to) continue
    answers[rangeParameter(old)] = ''
    if (old.from < from) answers[rangeParameter({ ...old, to: from - 1 })] = old.value
    if (old.to > to) answers[rangeParameter({ ...old, from: to + 1 })] = old.value
  }
  answers[rangeParameter(range)] = value
}

function rangeParameter({ sheet, from, to, name }: Range): string {
  return `rentang.${sheet}.${from}.${to}.${name}`
}

/** In the order of the file. Of two that begin together, the wider comes first. */
export function listRanges(answers: TableAnswers = {}): Range[] {
  const ranges = Object.entries(answers).flatMap(([parameter, value]): Range | [] => {
    const [, sheet, from, to, name] = RANGE.exec(parameter) ?? []
    if (!name || value === '' || value === UNREAD) return []
    return { sheet: Number(sheet), from: Number(from), to: Number(to), name, value }
  })
  return ranges.toSorted((a, b) => a.sheet - b.sheet || a.from - b.from || b.to - a.to)
}

/** Returns a function that gives what a row has been given, by name. Where a program's ranges overlap, the one that begins later holds. */
export function rangeReader(
  answers: TableAnswers = {},
): (row: RowAt) => Readonly<Record<string, string>> | null {
  const ranges = listRanges(answers)
  if (ranges.length === 0) return () => null
  return ({ sheet, baris }) => {
    const own = ranges.filter((one) => one.sheet === sheet && one.from <= baris && baris <= one.to)
    return own.length > 0 ? Object.fromEntries(own.map(({ name, value }) => [name, value])) : null
  }
}

/**
 * A field for each range that has been given something. One that can't hold is open and says why, so among a reading's questions
 * it keeps the file from being stored otherwise than the sender meant.
 */
export function listRangeFields(
  answers: TableAnswers,
  gives: readonly RangeGift[],
  sheets: RangedSheets,
): SheetField[] {
  return listRanges(answers).map((range) => {
    const { sheet, from, to, name, value } = range
    const gift = gives.find((one) => one.name === name)
    const rows = say('tabel.rentang.baris', { from, to, jumlah: to - from + 1, hal: gift?.label ?? name })
    const label = sheets.length > 1 ? `${sheets[sheet]?.nama ?? sheet}: ${rows}` : rows
    const sebab = findFault(range, gift, sheets[sheet])
    const isTyped = gift?.pilihan.length === 0
    return {
      tentang: 'baris',
      parameter: rangeParameter(range),
      teks: sebab ? `${label}. ${say('tabel.rentang.keliru', { sebab })}` : label,
      pilihan: isTyped ? [] : [...(gift?.pilihan ?? []), { nilai: '', label: say('tabel.rentang.batal') }],
      bawaan: null,
      jawaban: sebab ? null : value,
    }
  })
}

function findFault(
  { from, to, value }: Range,
  gift: RangeGift | undefined,
  sheet: RangedSheets[number] | undefined,
): string | null {
  if (!sheet?.isRead) return 'lembar'
  if (from > to) return 'urutan'
  if (from > (sheet.last ?? Infinity)) return 'luar'
  if (!gift) return 'isi'
  const isOffered = gift.pilihan.length === 0 || gift.pilihan.some(({ nilai }) => nilai === value)
  return (gift.isValid?.(value) ?? isOffered) ? null : 'isi'
}
