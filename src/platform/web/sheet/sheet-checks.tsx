import { PRESSED, type SheetButton, type SheetCheck, type SheetField } from '../../lib/formats/table/sheet.ts'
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
  const lines = checks.filter(({ state }) => state !== 'catatan')
  const own = lines
    .filter((one) => (one.state === 'gagal' || (one.isAbove ?? false)) === isAbove)
    .toSorted((a, b) => Number(b.state === 'gagal') - Number(a.state === 'gagal'))
  if (own.length === 0) return null
  return (
    <ul
      class="sent-checks"
      id={isAbove ? 'peringatan' : 'pemeriksaan'}
      aria-label={say('lembaran.pemeriksaan')}
    >
      {own.map((check) => (
        <li class={check.state} data-column={check.column}>
          <span class="govuk-visually-hidden">{say([`lembaran.pemeriksaan.${check.state}`])} </span>
          <Check check={check} places={places} />
        </li>
      ))}
    </ul>
  )
}

/** How the file was read, for whoever wants to know. */
export function SheetNotes({ checks, places }: ChecksProps) {
  const notes = checks.filter(({ state }) => state === 'catatan')
  if (notes.length === 0) return null
  return (
    <details class="sent-notes">
      <summary>{say('lembaran.catatan', { jumlah: notes.length })}</summary>
      <ul>
        {notes.map((check) => (
          <li>
            <Check check={check} places={places} />
          </li>
        ))}
      </ul>
    </details>
  )
}

function Check({ check, places }: { check: SheetCheck; places: readonly number[] }) {
  const { state, text, fields = [], buttons = [], toggles = [], list, row, column } = check
  const pressed = fields.filter((one) => state === 'gagal' && one.pilihan.length > 0 && !one.jawaban)
  const all = [...buttons, ...pressed.flatMap(listButtons)]
  return (
    <>
      <div>
        {text}{' '}
        {fields.map((field) =>
          pressed.includes(field) ? (
            <input type="hidden" name={field.parameter} value="" />
          ) : (
            <Field field={field} />
          ),
        )}
        {toggles.map(({ label, column: own, buttons: values }) => (
          <div class="chips sent-values" role="group" aria-label={label}>
            <a href={`#kolom.${own}`}>{label}</a>
            {values.map((one) => (
              <Answer {...one} />
            ))}
          </div>
        ))}
        {all.length > 0 && (
          <div class="sent-answers">
            {all.map((one) => (
              <Answer {...one} />
            ))}
          </div>
        )}
        {list && <Named {...list} />}
      </div>
      {row && (
        <ViewButton view={{ sheet: row.sheet, from: row.baris }}>
          {say('lembaran.lihat_baris', { baris: row.baris })}
        </ViewButton>
      )}
      {toggles.length === 0 && places.includes(column ?? -1) && (
        <a href={`#kolom.${column}`}>{say('lembaran.lihat_kolom')}</a>
      )}
    </>
  )
}

function listButtons({ parameter, label, pilihan }: SheetField): SheetButton[] {
  const choices = pilihan.filter(({ nilai }) => nilai !== '')
  return choices.map((one) => ({
    label: [label?.replace(/(?<!\?)$/, ':'), one.label, one.akibat && `(${one.akibat})`]
      .filter(Boolean)
      .join(' '),
    sets: { [parameter]: one.nilai },
  }))
}

function Answer({ label, sets, isOn }: SheetButton) {
  return (
    <button
      class={isOn === undefined ? 'button quiet' : undefined}
      name={PRESSED}
      value={String(new URLSearchParams(sets))}
      aria-pressed={isOn}
    >
      {label}
    </button>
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
