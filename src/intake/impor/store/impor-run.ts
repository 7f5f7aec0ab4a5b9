import type { Act } from '../../../platform/audit/act.ts'
import type { Database } from '../../../platform/db/pool.ts'
import type { FileStore } from '../../../platform/keys/file-store.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { ImporFiles } from './impor-files.ts'
import { findFileKey } from '../../../platform/keys/file-content.ts'
import { type FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { fileKeyIdOf, type Impor } from './impor-store.ts'

export interface ImporDeps {
  db: Database
  keystore: Keystore
  wilayah: WilayahList
  files: ImporFiles
  /** Takes a page's file that belongs to an act. Commands have none. */
  berkas?: FileStore
}

/** Shared by the steps of an import: each `act` is one transaction of the officer who imports. */
export interface ImporRun extends ImporDeps {
  act<T>(fn: (act: Act) => Promise<T>): Promise<T>
}

/** For a page whose parts each open the same file: they share its bytes and its layout. It must replace no file. */
export function withSharedFiles(run: ImporRun): ImporRun {
  const opened = new Map<string, ReturnType<ImporFiles['read']>>()
  const read: ImporFiles['read'] = (impor_id, key) =>
    opened.getOrInsertComputed(impor_id, () => run.files.read(impor_id, key))
  return { ...run, files: { ...run.files, read } }
}

/** The stored file of an import. Problem berkas.dimusnahkan. */
export async function openKept({ files, act }: ImporRun, impor: Impor): Promise<FileSource> {
  const key = await act((own) => findFileKey(own, fileKeyIdOf(impor)))
  if (!key) throw new Problem('berkas.dimusnahkan')
  return files.read(impor.impor_id, key)
}
