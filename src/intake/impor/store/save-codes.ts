import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { readMask } from '../read/values/codes.ts'
import type { FileKeys } from '../check/file-keys.ts'
import type { Impor } from './impor-store.ts'

const BATCH = 10_000

/**
 * Stores the codes of each record that has any. The codes contain no personal data; the original text is only in the
 * file.
 */
export async function saveCodes(
  act: Act,
  { impor_id, kode_kabkota, tujuan }: Pick<Impor, 'impor_id' | 'kode_kabkota' | 'tujuan'>,
  keys: FileKeys,
): Promise<void> {
  const barisList = keys.column('baris')
  const texts = new Map<number, string>()
  const textOf = (mask: number) => {
    const text = texts.get(mask) ?? readMask(mask, tujuan).join(' ')
    texts.set(mask, text)
    return text
  }
  for (let from = 0; from < keys.count; from += BATCH) {
    const rows = Array.from(barisList.subarray(from, from + BATCH), (baris, i) => ({
      ...{ impor_id, baris, kode_kabkota },
      kode: textOf(keys.mask(from + i)),
    }))
    await insertRows(
      act.tx,
      'impor_baris',
      rows.filter(({ kode }) => kode !== ''),
    )
  }
}
