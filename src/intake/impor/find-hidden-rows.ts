import { isSecret } from '../../core/form/protection-question.ts'
import { readHeader } from '../../core/table/vocabulary/header.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { readExtraColumns } from './read/layout/extra-columns.ts'
import type { ReadRecords } from './read/open-file.ts'
import { barisReader } from './read/row.ts'
import { readMask, UNSTORED } from './read/values/codes.ts'
import { coverChild, familyKey, findCovering, readWish } from './read/values/wish.ts'
import { findMendings } from './store/findings-store.ts'
import type { ImporRun } from './store/impor-run.ts'
import { findMasks, type Impor } from './store/impor-store.ts'

/**
 * The secret rows that the sender of a checked file no longer reads, if hers is an outside role. She reads them until the
 * file is stored, and one that could not be stored until she has mended it. Only the file decides, so it tells of nobody
 * in the register.
 */
export async function findHiddenRows(
  run: ImporRun,
  impor: Impor,
  records: ReadRecords,
): Promise<Set<number>> {
  const isOutside = await run.act(async ({ actor }) => !seesProtected(actor))
  const secret = isOutside && impor.tahap !== 'ditinjau' ? await listSecretRows(impor, records) : []
  if (secret.length === 0) return new Set()
  const masks = await run.act((act) => findMasks(act, impor, secret[0] ?? 0, secret.at(-1) ?? 0))
  const mendings = await run.act((act) => findMendings(act, impor))
  const isStored = (baris: number): boolean =>
    !readMask(masks.get(baris) ?? 0, impor.tujuan).some((kode) => UNSTORED.includes(kode))
  return new Set(secret.filter((baris) => mendings.has(baris) || isStored(baris)))
}

/** With the children whom a row covers. `takesFamily`: with the whole family of every secret row. */
export async function listSecretRows(
  { kamus, tanggal }: Impor,
  records: ReadRecords,
  takesFamily = false,
): Promise<number[]> {
  const cards = await findCovering(records, takesFamily)
  const secret: number[] = []
  let isSecretRecord: ((cells: readonly string[]) => boolean) | undefined
  for await (const batch of records())
    for (const { baris, cells } of batch) {
      if (isSecretRecord) {
        if (isSecretRecord(cells)) secret.push(baris)
        continue
      }
      const [header, extra] = [readHeader(cells), readExtraColumns(cells)]
      if (!header || !extra.has('tersegel')) return []
      const readBaris = barisReader(header, kamus, Number(tanggal.slice(0, 4)))
      isSecretRecord = (row) => {
        const read = readBaris(row)
        const isCovered = cards.has(familyKey(read.no_kk, row, extra))
        return (
          (takesFamily && isCovered) ||
          isSecret(coverChild({ read, wish: readWish(row, extra) }, isCovered, tanggal))
        )
      }
    }
  return secret
}

/** The same records, of which these have no cells. */
export function emptyRows(records: ReadRecords, rows: ReadonlySet<number>): ReadRecords {
  if (rows.size === 0) return records
  return async function* (tally) {
    for await (const batch of records(tally))
      yield batch.map((record) => (rows.has(record.baris) ? { baris: record.baris, cells: [] } : record))
  }
}
