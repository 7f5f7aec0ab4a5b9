import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './cluster.ts'

const FILE = join(root, 'test', 'durations.tsv')
/** A file without a recorded time starts before the short ones, in case it is long. */
const UNKNOWN_SECONDS = 30

/** The seconds that each test file took in a whole run on two cores. */
export function readDurations(): Map<string, number> {
  const rows = readFileSync(FILE, 'utf8').trimEnd().split('\n').slice(1)
  return new Map(rows.map((row) => row.split('\t')).map(([file = '', seconds]) => [file, Number(seconds)]))
}

/** So that the lanes end at about the same time. */
export function sortLongestFirst(files: readonly string[]): string[] {
  const durations = readDurations()
  const secondsOf = (file: string) => durations.get(file) ?? UNKNOWN_SECONDS
  return files.toSorted((a, b) => secondsOf(b) - secondsOf(a) || (a < b ? -1 : 1))
}

/** Replaces the times of these files, and forgets files that are gone. */
export function recordDurations(measured: readonly (readonly [string, number])[]): void {
  const rows = [...new Map([...readDurations(), ...measured])]
    .filter(([file]) => existsSync(join(root, file)))
    .map((row) => row.join('\t'))
  writeFileSync(FILE, `${['file\tseconds', ...rows.toSorted()].join('\n')}\n`)
}
