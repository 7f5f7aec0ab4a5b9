import { sum } from '../src/platform/lib/sum.ts'
import {
  type Plan,
  playImports,
  playWorkload,
  type Workload,
} from '../test/support/workload/play-workload.ts'
import {
  computeFigures,
  countRaised,
  formatImports,
  formatMonth,
  formatWorkload,
} from '../test/support/workload/report.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const MONTHS = 12

/** An office's work in a simulated year. `families` are played, and the results are per 1,000 of a median regency. */
export async function measureYear(hasMinistry: boolean, families = 2000): Promise<BenchRow[]> {
  const workload = await runPlan(playWorkload, hasMinistry, families)
  console.log(`${formatWorkload(workload)}\n`)
  const { deskHours, headHours, letters, backlog } = computeFigures(workload)
  const { plants } = workload
  const reached = plants.filter(({ isReached }) => isReached).length
  const rows: BenchRow[] = [
    limitRow('Desk hours a month', deskHours, 5.5),
    limitRow('Heads’ hours a month', headHours, 0.9),
    limitRow('Office letters a month', letters, 26),
    ...importRows(workload.imports),
    backlogRow(backlog),
    {
      nama: 'Lies that reach a second officer',
      hasil: `${reached} of ${plants.length}`,
      allowance: printTarget('all', reached === plants.length),
    },
  ]
  return nameRows(rows, hasMinistry, families)
}

/** The three imports with which that year begins, in both ways of running. */
export async function measureImports(families = 2000): Promise<BenchRow[]> {
  const all: BenchRow[] = []
  for (const hasMinistry of [false, true]) {
    const imports = await runPlan(playImports, hasMinistry, families)
    console.log(`${formatImports(imports)}\n`)
    all.push(...nameRows(importRows(imports), hasMinistry, families))
  }
  return all
}

function importRows(imports: Workload['imports']): BenchRow[] {
  return [
    limitRow('Dated items after a first import', countRaised(imports.first), 10),
    limitRow('Dated items from a repeated file', countRaised(imports.repeated), 0),
    limitRow('Dated items from added RT/RW', countRaised(imports.withRtRw), 0),
  ]
}

function nameRows(rows: readonly BenchRow[], hasMinistry: boolean, families: number): BenchRow[] {
  const mode = hasMinistry ? 'with the ministry' : 'on its own'
  return rows.map((row) => ({ ...row, nama: `${row.nama}, ${mode}, ${printCount(families)} played` }))
}

/** No time is measured here, so the server may keep each statement's first plan. */
async function runPlan<T>(
  play: (plan: Plan) => Promise<T>,
  hasMinistry: boolean,
  families: number,
): Promise<T> {
  const options = process.env['PGOPTIONS'] ?? ''
  process.env['PGOPTIONS'] = `${options} -c plan_cache_mode=force_generic_plan`
  try {
    return await play({
      families,
      months: MONTHS,
      seed: 1,
      hasMinistry,
      onMonth: (periode, month) => console.log(formatMonth(periode, month)),
    })
  } finally {
    process.env['PGOPTIONS'] = options
  }
}

function limitRow(nama: string, value: number, most: number): BenchRow {
  return {
    nama,
    hasil: value.toFixed(2),
    allowance: printTarget(most > 0 ? `≤ ${most}` : '0', value <= most),
  }
}

/** Quarters are compared, because PKH is paid by the quarter and single months vary. */
function backlogRow(hours: readonly number[]): BenchRow {
  const [second, last] = [sum(hours.slice(3, 6)) / 3, sum(hours.slice(-3)) / 3]
  return {
    nama: 'Open desk hours at a month’s end',
    hasil: `${hours[2]?.toFixed(2)} in month 3; means of ${second.toFixed(2)} in months 4–6 and ${last.toFixed(2)} in 10–12`,
    allowance: printTarget('no growth', last <= second),
  }
}
