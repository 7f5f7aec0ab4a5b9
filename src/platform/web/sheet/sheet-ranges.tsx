import { formatView, NEXT_VIEW, type SheetPage, type SheetRanges } from '../../lib/formats/table/sheet.ts'
import type { TableChoice } from '../../lib/formats/table/table-question.ts'
import { say } from '../../lib/language.ts'
import { Field } from './sheet-field.tsx'

/** Gives some rows of the shown sheet what none of their cells says. */
export function RangeForm({ gives, view }: Pick<SheetRanges, 'gives'> & Pick<SheetPage, 'view'>) {
  if (gives.length === 0) return null
  const what = gives.map(({ label }) => label.charAt(0).toLowerCase() + label.slice(1)).join(', ')
  const ask = (name: string, label: string, pilihan: readonly TableChoice[] = []) => {
    const named = { parameter: `rentang.${name}`, teks: label, label, pilihan: [...pilihan] }
    return <Field field={{ ...named, tentang: 'baris', bawaan: '', jawaban: null }} />
  }
  return (
    <details class="sent-range">
      <summary>{say('lembaran.rentang', { what })}</summary>
      <div class="row card">
        <input type="hidden" name="rentang.lembar" value={view.sheet} />
        {ask('dari', say('lembaran.rentang.dari'))}
        {ask('sampai', say('lembaran.rentang.sampai'))}
        {gives.map(({ name, label, pilihan }) => ask(name, label, pilihan))}
        <button class="button quiet" name={NEXT_VIEW} value={formatView(view)}>
          {say('lembaran.rentang.pakai')}
        </button>
      </div>
    </details>
  )
}
