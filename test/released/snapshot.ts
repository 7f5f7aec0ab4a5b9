import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const fileOf = (commit: string) => join(import.meta.dirname, `${commit.slice(0, 8)}.tsv`)

/** Keeps the surface of a release. The fields of one route share a line. */
export function writeSnapshot(commit: string, surface: readonly string[]): void {
  const groups = Map.groupBy(surface, (line) => line.split('\t')[0])
  const lines = [...groups].map(([head, own]) =>
    [head, ...own.flatMap((line) => line.split('\t').slice(1))].join('\t'),
  )
  writeFileSync(fileOf(commit), `${lines.join('\n')}\n`)
}

export function readSnapshot(commit: string): string[] {
  return readFileSync(fileOf(commit), 'utf8')
    .trim()
    .split(/\r?\n/)
    .flatMap((line) => {
      const [head = '', ...fields] = line.split('\t')
      return fields.length === 0 ? [head] : fields.map((field) => `${head}\t${field}`)
    })
}
