import { say } from '../../platform/lib/language.ts'
import type { DueRule } from '../../core/perkara/due.ts'
import type { Kind, Row } from '../../core/perkara/steps.ts'
import { KINDS } from './features.ts'

const HEAD = `# Step tables

Generated from the declared kinds of case by \`npm run setara -- tabel\`: do not edit. The [glossary](glossary.md) translates the names; an act's title is the one on the officers' pages.

- **From**: \`belum_ada\` begins a case.
- **Who**: a role. \`pembuat\` created the case, \`subjek\` is the person whom it is about, \`sistem\` is the program. The step of an absent party is *recorded* by two officers.
- **To**: the new status, and whether the person must get a reason from the catalogue, a text, or both.
- **Only**: the branches, the open window, and the mode: *with* or *without* a party on the installation. A party's own roles exist only with it.

Derived acts, which take back a step or withdraw initials, are not listed.`

const OWED = { '': '', alasan: ' (reason)', kata: ' (text)', 'alasan+kata': ' (reason, text)' }
const REQUIREMENTS = {
  '': '',
  sekali: 'once per officer',
  kembali: 'back to the previous status',
  desa_lain: 'officer of another village',
}

/** The text of docs/reference/steps.md. */
export function printSteps(): string {
  return `${[HEAD, ...KINDS.map(({ kind }) => printKind(kind))].join('\n\n')}\n`
}

function printKind({ jenis, jalur, table, tempo }: Kind): string {
  // a step that an officer may take in two classes is one row
  const rows = new Set(table.map((row) => printRow(row, jalur)))
  const limits = Object.entries(tempo).flatMap(([status, due]) =>
    due === undefined ? [] : `${status} ${formatLimit(due)}`,
  )
  return [
    `## ${jenis}\n`,
    `${say(`jenis.${jenis}`)}. Branches: ${jalur.join(', ')}.\n`,
    '| From | Act | Who | To | Only |\n|---|---|---|---|---|',
    ...rows,
    `\nTime limits: ${limits.join('; ') || 'none'}.`,
  ].join('\n')
}

function printRow(row: Row, branches: readonly string[]): string {
  const { dari, tindakan, oleh, kedua, ke, jalur, jendela, syarat = '', tanpa, dengan } = row
  const conditions = [
    jalur && jalur.length < branches.length && jalur.join(', '),
    jendela && `window ${jendela}`,
    REQUIREMENTS[syarat],
    tanpa && `without ${tanpa}`,
    dengan && `with ${dengan}`,
  ]
  const cells = [
    dari.join(', '),
    `\`${tindakan}\` ${say(tindakan)}`,
    kedua ? `${formatRoles(oleh)}; initials of ${formatRoles(kedua)}` : formatRoles(oleh),
    Object.entries(ke)
      .map(([status, owed]) => status + OWED[owed])
      .join(', '),
    conditions.filter(Boolean).join('; '),
  ]
  return `| ${cells.join(' | ')} |`
}

function formatRoles(roles: Row['oleh']): string {
  return Object.entries(roles)
    .map(([peran, kelas]) => (peran === 'luar' ? `${kelas} (recorded)` : peran))
    .join(', ')
}

function formatLimit(due: DueRule | Readonly<Record<string, DueRule>>): string {
  if (typeof due === 'object')
    return Object.entries(due)
      .map(([jalur, one]) => `${formatLimit(one)} (${jalur || 'other branches'})`)
      .join(', ')
  if (due === 'close') return 'until the window closes'
  if (due === 'month') return 'until the month’s decision'
  const count = Number.parseInt(String(due), 10)
  const unit = typeof due === 'number' ? 'day' : due.endsWith('w') ? 'working day' : 'hour'
  return `${count} ${unit}${count === 1 ? '' : 's'}`
}
