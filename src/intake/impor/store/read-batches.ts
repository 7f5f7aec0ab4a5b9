import type { FileSource } from '../../../platform/lib/formats/csv-file.ts'
import { desaOfToday, type RowToStore } from '../read/facts.ts'
import { type Header, readHeader } from '../read/header.ts'
import type { ImporRun } from './impor-run.ts'
import type { Impor } from './impor-store.ts'
import { openUsulanFile } from '../read/open-file.ts'
import { type ExtraColumns, readExtraColumns } from '../read/extra-columns.ts'
import { barisReader } from '../read/row.ts'

const BATCH = 2_000
const BATCH_MAX = 3_000

/** A record as it stands in the file. */
export type Unmasked = Omit<RowToStore, 'mask' | 'fakta'>

/** Reads records after the cursor, about BATCH at a time, and does not split a family whose rows follow each other. */
export async function* readBatches(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
): AsyncGenerator<{ header: Header; extra: ExtraColumns; list: Unmasked[] }> {
  const open = await openUsulanFile(source, { ...impor, wilayah: run.wilayah })
  let header: Header | null = null
  let extra: ExtraColumns = new Map()
  let read: ReturnType<typeof barisReader> | null = null
  let list: Unmasked[] = []
  for await (const records of open())
    for (const { baris, cells } of records) {
      if (!header || !read) {
        header = readHeader(cells)
        extra = readExtraColumns(cells)
        read = header && barisReader(header, impor.kamus, Number(impor.tanggal.slice(0, 4)))
        continue
      }
      if (baris <= impor.kursor) continue
      const values = read(cells)
      if (isFull(list, values.no_kk)) {
        yield { header, extra, list }
        list = []
      }
      list.push({ baris, cells, read: values, kode_desa: desaOfToday(values.kode_desa, run.wilayah) })
    }
  if (header && list.length > 0) yield { header, extra, list }
}

function isFull(list: readonly Unmasked[], no_kk: string): boolean {
  if (list.length < BATCH) return false
  return list.length >= BATCH_MAX || no_kk === '' || list.at(-1)?.read.no_kk !== no_kk
}
