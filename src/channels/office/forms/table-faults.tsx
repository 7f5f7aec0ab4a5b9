import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { type Sent, sayFault } from '../../../core/perkara/office/form-state.ts'
import { sayColumn } from '../../../core/table/table-columns.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { Again } from './again.tsx'
import { CELL } from './read-sheet.ts'

interface FaultsProps {
  sent: Sent
  errors: FieldFaults
  reading: Reading
}

/** Why a sheet can't be stored. A fault that several rows share takes one line: the sheet marks the rows. */
export function TableFaults({ sent, errors, reading }: FaultsProps) {
  const faults = Object.entries(errors)
    .filter(([, galat]) => galat !== 'galat.tabel')
    .map(([name, galat]) => ({ name, galat, column: CELL.exec(name)?.[3] ?? '' }))
  const groups = Map.groupBy(faults, ({ name, column, galat }) => `${column || name} ${sayFault(galat)}`)
  const single = [...groups.values()].filter((same) => same.length === 1).flat()
  const shared = [...groups.values()].flatMap(([, second]) => second ?? [])
  return (
    <Again sent={sent} errors={Object.fromEntries(single.map(({ name, galat }) => [name, galat]))}>
      {shared.map(({ column, galat }) => {
        const kolom = sayColumn(reading.wanted, column)
        const forAll = reading.questions.find(({ parameter }) => parameter === `semua.${column}`)
        return (
          <li>
            <a href={`#${forAll?.parameter ?? 'hasil'}`}>
              {forAll ? say('tabel.label.semua', { kolom }) : kolom}
            </a>
            : <Marked text={sayFault(galat)} />
          </li>
        )
      })}
    </Again>
  )
}
