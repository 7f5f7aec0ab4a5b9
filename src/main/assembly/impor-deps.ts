import { createImporFiles } from '../../intake/impor/store/impor-files.ts'
import type { ImporDeps } from '../../intake/impor/store/impor-run.ts'
import { loadWilayah, type WilayahList } from '../../core/wilayah/wilayah.ts'
import type { Setara } from './setara.ts'

/** The dependencies of an import. */
export function createImporDeps(
  { db, keystore }: Pick<Setara, 'db' | 'keystore'>,
  wilayah: WilayahList = loadWilayah(),
): ImporDeps {
  return { db, keystore, wilayah, files: createImporFiles(db) }
}
