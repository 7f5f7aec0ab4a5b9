import { cpus, totalmem } from 'node:os'
import type { BenchRow } from './row.ts'

const GIB = 2 ** 30
const HEAD = ['| what | result | floor | ratio | target |', '|---|---|---|---|---|']
const MACHINE = /^- Machine (\d+): (.+)$/
/** Place of the command among the cells of a row on the page. */
const COMMAND = 5

/** The rows as a table for the terminal. */
export function printRows(rows: readonly BenchRow[]): string {
  return [...HEAD, ...rows.map((row) => printCells(cellsOf(row)))].join('\n')
}

export function describeMachine(postgres: string): string {
  const hardware = `${cpus().length} cores (${cpus()[0]?.model.trim() ?? '?'}), ${Math.round(totalmem() / GIB)} GiB`
  return `${hardware}, ${process.platform}-${process.arch}; Node ${process.versions.node}; PostgreSQL ${postgres}`
}

/** The results that have a row on the page. The others are details, or trials at another size. */
export function findStanding(page: string, rows: readonly BenchRow[]): BenchRow[] {
  const names = new Set(page.split('\n').map((line) => readCells(line)[0]))
  return rows.filter(({ nama }) => names.has(nama))
}

/**
 * The text of docs/reference/benchmarks.md after a run. A result replaces the row of its name and adds none; the list of
 * machines keeps those that a row names. Everything else stays as it is.
 */
export function printReport(page: string, rows: readonly BenchRow[], machine: string, at: Date): string {
  const lines = page.split('\n')
  const machines = readMachines(lines)
  const number = machines.get(machine) ?? Math.max(0, ...machines.values()) + 1
  machines.set(machine, number)
  const measured = `${at.toISOString().slice(0, 10)}, machine ${number}`
  const replaced = lines.map((line) => {
    const cells = readCells(line)
    const row = rows.find(({ nama }) => nama === cells[0])
    return row ? printCells([...cellsOf(row), cells[COMMAND] ?? '', measured]) : line
  })
  const list = [...machines]
    .filter(([, n]) => replaced.some((line) => line.endsWith(`machine ${n} |`)))
    .map(([text, n]) => `- Machine ${n}: ${text}`)
  const first = lines.findIndex((line) => MACHINE.test(line))
  return replaced
    .filter((line) => !MACHINE.test(line))
    .toSpliced(first, 0, ...list)
    .join('\n')
}

function readMachines(lines: readonly string[]): Map<string, number> {
  const machines = new Map<string, number>()
  for (const line of lines) {
    const [, number, text] = MACHINE.exec(line) ?? []
    if (text !== undefined) machines.set(text, Number(number))
  }
  return machines
}

function cellsOf({ nama, hasil, lantai, ratio, allowance }: BenchRow): string[] {
  return [nama, hasil, lantai ?? '', ratio?.toFixed(2) ?? '', allowance ?? '']
}

function printCells(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`
}

function readCells(line: string): string[] {
  if (!line.startsWith('|')) return []
  return line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim())
}
