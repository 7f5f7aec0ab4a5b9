import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import type { Door, FoundColumn, NamedLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import { type LayoutColumn, readLayout } from '../../../platform/lib/formats/table/named-layout-file.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { draftLayout, hasNumber, type MappedHead } from '../../../core/table/draft-layout.ts'
import { wrongField } from '../../../core/table/read-table.ts'
import { isSender } from './own-layouts.ts'

/** A layout from outside, as it would be kept for one door. `leftOut`: its words that may be names. */
interface SentLayout {
  door: Door
  mapped: MappedHead
  layout: NamedLayout
  leftOut: number
}

const MOST_BYTES = 200_000

/**
 * Reads a layout's file for the doors of a role. It is kept like a head that the officer mapped: recognised as strictly, and
 * with nothing that may be about a person. Problem masukan.tidak_sah.
 */
export function readSentLayout(bytes: Buffer, peran: string): SentLayout[] {
  const sent = readLayout(parse(bytes))
  if ('fault' in sent) throw refuse({ key: 'galat.susunan_rusak', tertulis: sent.fault })
  const doors = sent.doors.filter((door) => isSender(peran, door))
  if (doors.length === 0) throw refuse('galat.susunan_pintu')
  return doors.map((door) => {
    const mapped = mapLayout(sent, door)
    const draft = hasNumber(sent.name) ? null : draftLayout(door, mapped)
    if (!draft) throw refuse('galat.susunan_orang')
    const count = (lists: readonly (object | undefined)[]) =>
      sumBy(lists, (list) => Object.keys(list ?? {}).length)
    const leftOut = count(mapped.columns.map((one) => one?.codes)) - count(Object.values(draft.codes ?? {}))
    return { door, mapped, layout: { ...draft, name: sent.name }, leftOut }
  })
}

function parse(bytes: Buffer): unknown {
  if (bytes.length > MOST_BYTES) throw refuse('galat.susunan_bukan')
  try {
    return JSON.parse(new TextDecoder().decode(bytes))
  } catch {
    throw refuse('galat.susunan_bukan')
  }
}

function mapLayout({ columns, unread = [], codes = {}, recognise }: NamedLayout, door: Door): MappedHead {
  const map = (column: LayoutColumn): FoundColumn | null => {
    // what depends on the file is asked when the file comes
    if (column.or !== undefined || column.unless !== undefined) return null
    const list = column.codes === undefined ? undefined : codes[column.codes]
    return { as: column.at?.[door] ?? column.as, ...(list && { codes: list }) }
  }
  return {
    headings: [...columns.map(({ heading }) => heading), ...unread],
    columns: [...columns.map(map), ...unread.map(() => ({ as: '' }))],
    others: recognise.others ?? 0,
  }
}

function refuse(galat: FieldFault) {
  return wrongField('berkas_susunan', galat)
}
