import type { ComponentChildren } from 'preact'
import {
  formatView,
  NEXT_VIEW,
  RESULT_KINDS,
  SAME_VIEW,
  type Sheet,
  type SheetField,
  type SheetPage,
  SHOWN_VIEW,
} from '../../lib/formats/table/sheet.ts'
import { isOpenQuestion } from '../../lib/formats/table/table-question.ts'
import { say } from '../../lib/language.ts'
import { sumBy } from '../../lib/sum.ts'
import { SheetChecks, SheetNotes } from './sheet-checks.tsx'
import { Field, ViewButton } from './sheet-field.tsx'
import { listGridColumns, SheetGrid } from './sheet-grid.tsx'
import { RangeForm } from './sheet-ranges.tsx'

interface HeadProps {
  name: string
  note: ComponentChildren
  /** The door's own buttons. */
  children?: ComponentChildren
}

/** Stands first in the form, so that Enter in a field reads the file again and stores nothing. */
export function SheetHead({ name, note, children }: HeadProps) {
  return (
    <div class="row sent-head">
      <h1>{name}</h1>
      <span class="dim">{note}</span>
      <button class="button quiet last" name={NEXT_VIEW} value={SAME_VIEW} data-reread>
        {say('tabel.baca_lagi')}
      </button>
      {children}
    </div>
  )
}

/** A sent file as the fields of a form without JavaScript. `isSent`: it was to be stored, so an open field is an error. */
export function SheetForm({ sheet, isSent = false }: { sheet: Sheet; isSent?: boolean }) {
  const { page, checks, ranges } = sheet
  const shown = listGridColumns(sheet)
  const places = shown.flatMap(({ column }) => column?.place ?? [])
  const { above, inside, asked, hidden } = placeFields(sheet, places)
  return (
    <div class="sent">
      <input type="hidden" name={SHOWN_VIEW} value={formatView(page.view)} />
      {hidden.map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <SheetChecks checks={checks} places={places} isAbove />
      <div class="row">
        {above.map((field) => (
          <Field field={field} isSent={isSent} />
        ))}
        <Tabs {...page} />
        <Filters {...page} />
      </div>
      <SheetGrid sheet={sheet} shown={shown} fields={inside} asked={asked} />
      <div class="row">
        <Pager {...page} />
        {ranges && <RangeForm gives={ranges.gives} view={page.view} />}
      </div>
      <div class="row">
        {ranges?.given.map((field) => (
          <Field field={field} />
        ))}
      </div>
      <SheetChecks checks={checks} places={places} />
      <SheetNotes checks={checks} places={places} />
    </div>
  )
}

interface Placed {
  above: SheetField[]
  inside: SheetField[]
  asked: Set<string>
  hidden: [name: string, value: string][]
}

/** Each parameter is sent once. An open field stands above the table, where no scrolling or paging hides it. */
function placeFields({ fields, checks, ranges, columns, page }: Sheet, places: readonly number[]): Placed {
  const below = [...checks.flatMap((one) => one.fields ?? []), ...(ranges?.given ?? [])]
  const asked = new Set(below.map(({ parameter }) => parameter))
  const placed: Placed = { above: [], inside: [], asked, hidden: [] }
  const isOnPage = ({ row, column = -1 }: SheetField): boolean =>
    row
      ? page.rows.some((one) => one.sheet === row.sheet && one.baris === row.baris)
      : places.includes(column)
  for (const field of fields) {
    const { parameter, row, column, jawaban, bawaan } = field
    const isOpen = isOpenQuestion(field)
    if (asked.has(parameter) || (!isOpen && /^kolom\.\d+$/.test(parameter))) continue
    asked.add(parameter)
    if (isOpen || (!row && column === undefined)) placed.above.push(field)
    else if (isOnPage(field)) placed.inside.push(field)
    else placed.hidden.push([parameter, jawaban ?? bawaan ?? ''])
  }
  for (const { place, sebagai } of columns)
    if (!places.includes(place) && !asked.has(`kolom.${place}`))
      placed.hidden.push([`kolom.${place}`, sebagai])
  return placed
}

function Tabs({ sheets, view }: SheetPage) {
  if (sheets.length < 2) return null
  return (
    <ul class="chips tabs" aria-label={say('lembaran.lembar')}>
      {sheets.map(({ nama, isRead }, sheet) => (
        <li>
          <ViewButton view={{ sheet, from: 1 }} isCurrent={sheet === view.sheet}>
            {nama || sheet + 1}
            {!isRead && ` (${say('pratinjau.lewati')})`}
          </ViewButton>
        </li>
      ))}
    </ul>
  )
}

function Filters({ view: { sheet, only }, counts, block }: SheetPage) {
  const kinds = RESULT_KINDS.filter((kind) => counts[kind] || kind === only)
  if (kinds.length === 0) return null
  return (
    <ul class="chips last" id="hasil" aria-label={say('lembaran.hasil')}>
      <li>
        <ViewButton view={{ sheet, from: block.first }} isCurrent={!only}>
          {block.isWhole
            ? say('lembaran.semua', { jumlah: sumBy(kinds, (kind) => counts[kind] ?? 0) })
            : say('lembaran.sebagian', { first: block.first, last: block.last })}
        </ViewButton>
      </li>
      {kinds.map((kind) => (
        <li>
          <ViewButton view={{ sheet, from: block.first, only: kind }} isCurrent={kind === only}>
            {say('lembaran.saringan', { label: say(`lembaran.hasil.${kind}`), jumlah: counts[kind] ?? 0 })}
          </ViewButton>
        </li>
      ))}
    </ul>
  )
}

function Pager({ view, rows, block, previous, next }: SheetPage) {
  const own = rows.filter(({ baris, isHead }) => baris >= view.from && !(isHead && view.only))
  const span = { first: own[0]?.baris ?? 0, last: own.at(-1)?.baris ?? 0, all: block.last }
  const told = say(block.isWhole ? 'lembaran.halaman' : 'lembaran.sebagian', span)
  return (
    <>
      <span class="dim">{own.length > 0 ? told : say('lembaran.kosong')}</span>
      {previous !== null && (
        <ViewButton view={{ ...view, from: previous }}>{say('lembaran.sebelumnya')}</ViewButton>
      )}
      {next !== null && <ViewButton view={{ ...view, from: next }}>{say('lembaran.berikutnya')}</ViewButton>}
    </>
  )
}
