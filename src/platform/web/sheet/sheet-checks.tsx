import type { SheetCheck } from '../../lib/formats/table/sheet.ts'
import { say } from '../../lib/language.ts'
import { Field, ViewButton } from './sheet-field.tsx'

interface ChecksProps {
  checks: readonly SheetCheck[]
  /** The columns on this page. */
  places: readonly number[]
  /** Only those that stand above the sheet, or only the others. */
  isAbove?: boolean
}

export function SheetChecks({ checks, places, isAbove = false }: ChecksProps) {
  const own = checks.filter((one) => (one.isAbove ?? false) === isAbove)
  if (own.length === 0) return null
  return (
    <ul
      class="sent-checks"
      id={isAbove ? 'peringatan' : 'pemeriksaan'}
      aria-label={say('lembaran.pemeriksaan')}
    >
      {own.map(({ state, text, fields = [], list, row, column }) => (
        <li class={state}>
          <span class="govuk-visually-hidden">{say(`lembaran.pemeriksaan.${state}`)} </span>
          <div>
            {text}{' '}
            {fields.map((field) => (
              <Field field={field} />
            ))}
            {list && <Named {...list} />}
          </div>
          {row && (
            <ViewButton view={{ sheet: row.sheet, from: row.baris }}>
              {say('lembaran.lihat_baris', { baris: row.baris })}
            </ViewButton>
          )}
          {!row && places.includes(column ?? -1) && (
            <a href={`#kolom.${column}`}>{say('lembaran.lihat_kolom')}</a>
          )}
        </li>
      ))}
    </ul>
  )
}

/** A few names need no click. */
const OPEN_NAMES = 5

function Named({ label, items }: NonNullable<SheetCheck['list']>) {
  return (
    <details open={items.length <= OPEN_NAMES}>
      <summary>{label}</summary>
      <ul>
        {items.map(({ text, href }) => (
          <li>{href ? <a href={href}>{text}</a> : text}</li>
        ))}
      </ul>
    </details>
  )
}
