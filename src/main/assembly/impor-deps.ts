import { createImporFiles } from '../../intake/impor/store/impor-files.ts'
import type { ImporDeps } from '../../intake/impor/store/impor-run.ts'
import { loadWilayah, type WilayahList } from '../../core/wilayah/wilayah.ts'

/** The dependencies of an import. */
export function createImporDeps(
  { db, keystore, berkas }: Pick<ImporDeps, 'db' | 'keystore' | 'berkas'>,
  wilayah: WilayahList = loadWilayah(),
): ImporDeps {
  return { db, keystore, wilayah, ...(berkas && { berkas }), files: createImporFiles(db) }
}
