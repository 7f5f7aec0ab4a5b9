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
    const [, day, h, m, s, kind] = NAME.exec(name) ?? []
    if (kind !== isi) return []
    const path = join(dir, name)
    const ukuran = statSync(path, { throwIfNoEntry: false })?.size ?? 0
    return { path, per: `${day}T${h}:${m}:${s}.000Z`, ukuran }
  })
}

/** Deletes what killed backups have left. No other backup may be running. */
export function deleteDrafts(dir: string): void {
  for (const name of listNames(dir))
    if (name.endsWith(DRAFT) && NAME.test(name.slice(0, -DRAFT.length))) rmSync(join(dir, name))
}

function listNames(dir: string): string[] {
  return existsSync(dir) ? readdirSync(dir).toSorted() : []
}
