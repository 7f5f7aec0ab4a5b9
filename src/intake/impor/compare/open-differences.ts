import { say } from '../../../platform/lib/language.ts'
import { isSecret } from '../../../core/form/protection-question.ts'
import { readCell } from '../../../core/penduduk/cells/cell.ts'
import { lookDifferences } from '../../../core/perkara/differences.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { tellRow } from '../account/account.ts'
import { findAccount } from '../account/account-store.ts'
import { readExamples } from '../findings.ts'
import { readPrograms } from '../register/aid.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { type Impor, isChecked, isOpen } from '../store/impor-store.ts'
import { type FileDifferences, formatAidEffect, type Line, readDifferences } from './read-differences.ts'
import { formatValues } from './tell-beda.ts'

/** The differences for whoever may read the file: until it is stored, also its first rows about nobody in the register. */
export async function openDifferences(run: ImporRun, impor: Impor): Promise<FileDifferences> {
  if (!isChecked(impor) || isOpen(impor)) return { counts: {}, lines: [] }
  const known = await run.act((act) => readDifferences(act, impor))
  const wanted = (impor.tahap === 'ditinjau' && impor.ringkasan?.rows) || {}
  const rows = await readExamples(run, impor, Object.values(wanted).flat())
  const account = await run.act((act) => findAccount(act, impor))
  const lines = [...known.lines]
  for (const kind of ['baru', 'tak_ada', 'bantuan'] as const)
    for (const baris of wanted[kind] ?? []) {
      const row = rows.get(baris)
      if (!row || isSecret(row.wish)) continue
      const [nama, nik, no_kk] = (['nama_lengkap', 'nik', 'no_kk'] as const).map(
        (one) => readCell(row.cells[row.header[one]] ?? '') || null,
      )
      const who = [say('beda.baris', { baris: tellRow(account, baris) }), nama].filter(Boolean).join(': ')
      const program = readPrograms(row.cells, row.extra)
      const after = formatValues(
        kind === 'bantuan' ? { program } : { nik: nik ?? null, no_kk: no_kk ?? null },
      )
      const effect = kind === 'bantuan' ? formatAidEffect(program) : say(`beda.akibat.${kind}`)
      const before = kind === 'bantuan' ? formatValues({ program: [] }) : say('belum_ada')
      const child = lines.find((one) => one.kind === kind && one.baris === baris)
      if (child) Object.assign(child, { who, after })
      else lines.push({ kind, baris, who, before, after, effect })
    }
  return { ...known, lines: lines.sort((a, b) => a.baris - b.baris) }
}

/** For the command line. People are named only on a terminal. */
export async function linesOfDifferences(run: ImporRun, impor: Impor, isTerminal = false): Promise<string[]> {
  const counts = impor.ringkasan?.counts ?? {}
  const differences = isTerminal ? await run.act((act) => readDifferences(act, impor)) : { counts, lines: [] }
  // a command counts as the API does
  const lines = lookDifferences({ ...differences, aidOnly: 0 }).flatMap(({ title, rows, columns }) => [
    `${title}:`,
    ...rows.map((cells) => `  ${cells.map(textOf).join(columns ? ' | ' : ': ')}`),
  ])
  return counts.berubah || counts.ragu || counts.mungkin
    ? [...lines, `Selengkapnya: /petugas/impor/${impor.impor_id}`]
    : lines
}

/** For programs. */
export function describeLine({
  kind,
  baris,
  hal,
  beda_id,
  who,
  before,
  after,
  effect,
}: Line): Record<string, string | number> {
  return {
    jenis: kind,
    baris,
    hal: hal ?? kind,
    beda_id: beda_id ?? '',
    siapa: textOf(who),
    semula: before,
    menjadi: after,
    akibat: textOf(effect),
  }
}

function textOf(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text
}
