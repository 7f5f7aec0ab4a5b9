import { existsSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** Ends the name of a file until it is read back. */
export const DRAFT = '.sebagian'
const NAME = /^setara-(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)(\d\d)Z\.(data|kunci)$/

export interface StoredFile {
  path: string
  /** The moment that it shows, in whole seconds. */
  per: string
  ukuran: number
}

/** The finished files of one kind in a folder, the oldest first. */
export function listStored(dir: string, isi: 'data' | 'kunci'): StoredFile[] {
  return listNames(dir).flatMap((name) => {
    const read = readStoredName(name)
    if (read?.isi !== isi) return []
    const path = join(dir, name)
    const ukuran = statSync(path, { throwIfNoEntry: false })?.size ?? 0
    return { path, per: read.per, ukuran }
  })
}

/** The kind and the moment of a finished backup's file; null for any other name. */
export function readStoredName(name: string): { isi: string; per: string } | null {
  const [, day, h, m, s, isi] = NAME.exec(name) ?? []
  return isi === undefined ? null : { isi, per: `${day}T${h}:${m}:${s}.000Z` }
}

/** Deletes what killed backups have left. No other backup may be running. */
export function deleteDrafts(dir: string): void {
  for (const name of listNames(dir))
    if (name.endsWith(DRAFT) && NAME.test(name.slice(0, -DRAFT.length))) rmSync(join(dir, name))
}

function listNames(dir: string): string[] {
  return existsSync(dir) ? readdirSync(dir).toSorted() : []
}
