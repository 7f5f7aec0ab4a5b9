import { isDeepStrictEqual } from 'node:util'
import type { Act } from '../../../platform/audit/act.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { listFileNumbers } from './file-numbers.ts'
import { readDrafts, recordNote, sourceOf } from './rancangan-store.ts'

/** Notes the numbers in the files of programmes that have a draft, when they have changed: a file can decide a draft too. */
export async function noteFiles(act: Act, only?: string): Promise<void> {
  const drafts = await readDrafts(sourceOf(act))
  for (const [program, draft] of new Map(drafts.map((one) => [one.program, one]))) {
    const versi = listFileNumbers(program)
    if (program === (only ?? program) && !isDeepStrictEqual(versi, draft.files.at(-1)?.versi))
      await recordNote(act, draft, { catatan_id: uuid7(act.now), jenis: 'berkas', versi })
  }
}
