import { findFileKey } from '../../../platform/keys/file-content.ts'
import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { desaOfToday } from '../../../core/wilayah/wilayah.ts'
import { type CardlessFamily, individuOf, type RowToStore } from '../read/facts.ts'
import { type Header, readHeader } from '../../../core/table/vocabulary/header.ts'
import type { ImporRun } from './impor-run.ts'
import { MENDED_ROW } from './findings-store.ts'
import { fileKeyIdOf, findImpor, type Impor } from './impor-store.ts'
import { readNumberedFamilies } from './numbered-families.ts'
import { FamilyNumbers } from '../read/values/family-numbers.ts'
import { openUsulanFile, type ReadRecords } from '../read/open-file.ts'
import { type ExtraColumns, readExtraColumns } from '../read/layout/extra-columns.ts'
import { barisReader } from '../read/row.ts'
import { findKolom } from '../../../core/table/vocabulary/column-names.ts'
import { withWishes } from '../read/values/wish.ts'

const BATCH = 2_000
const BATCH_MAX = 3_000

/** A record as it stands in the file. Its reader sets the mask. */
export type Unmasked = Omit<RowToStore, 'fakta'>

/** Where a file has what. */
export interface Columns {
  header: Header
  /** Columns that only a file of the existing register has. */
  extra: ExtraColumns
  /** The day of a death, or -1. */
  diedAt: number
}

/** What reading its records needs of an import. */
export type Batched = Pick<
  Impor,
  'tujuan' | 'kamus' | 'tanggal' | 'kursor' | 'sidik_bi' | 'mengganti_id' | 'mengganti_baris'
>

export type Batch = Columns & { list: Unmasked[] }

/** Reads records after the cursor, about BATCH at a time, and does not split a family whose rows follow each other. */
export async function* readBatches(run: ImporRun, impor: Impor, source: FileSource): AsyncGenerator<Batch> {
  yield* batchRecords(run, impor, await openUsulanFile(source, { ...impor, wilayah: run.wilayah }))
}

/** The same for records that are arranged already. */
export async function* batchRecords(run: ImporRun, impor: Batched, open: ReadRecords): AsyncGenerator<Batch> {
  let header: Header | null = null
  let extra: ExtraColumns = new Map()
  let read: ReturnType<typeof barisReader> | null = null
  let diedAt = -1
  let list: Unmasked[] = []
  let numbers: FamilyNumbers | undefined
  let numberedFamilies = await findMendedCardlessFamily(run, impor)
  for await (const records of open())
    for (const { baris, cells, replaced } of records) {
      if (!header || !read) {
        header = readHeader(cells)
        extra = readExtraColumns(cells)
        diedAt = cells.map(findKolom).indexOf('tanggal_meninggal')
        read = header && barisReader(header, impor.kamus, Number(impor.tanggal.slice(0, 4)))
        numbers = impor.tujuan === 'desil' ? undefined : new FamilyNumbers(cells)
        continue
      }
      if (baris <= impor.kursor) continue
      const values = read(cells)
      if (isFull(list, values.no_kk, numberedFamilies?.get(baris))) {
        yield { header, extra, diedAt, list }
        list = []
      }
      if (!numberedFamilies && numbers?.numberOf(cells, values))
        numberedFamilies = await readNumberedFamilies(open, impor)
      const row: Unmasked = {
        baris,
        mask: 0,
        cells,
        read: values,
        kode_desa: desaOfToday(values.kode_desa, run.wilayah),
      }
      if (replaced) {
        const first = read(replaced.cells)
        row.replaced = { ...replaced, read: first, kode_desa: desaOfToday(first.kode_desa, run.wilayah) }
      }
      const numbered = numberedFamilies?.get(baris)
      list.push(numbered ? { ...row, numbered } : row)
    }
  if (header && list.length > 0) yield { header, extra, diedAt, list }
}

/** The records with their people's facts and wishes. */
export function withFacts(
  list: readonly Unmasked[],
  { impor, header, extra }: Columns & { impor: Batched },
): RowToStore[] {
  const rows = list.map((row) => Object.assign(row, { fakta: individuOf(row, header, impor.tanggal) }))
  return withWishes(rows, extra, impor.tanggal)
}

/** A corrected row stays in the numbered family of the row that it corrects. */
async function findMendedCardlessFamily(
  run: ImporRun,
  { mengganti_id, mengganti_baris }: Batched,
): Promise<ReadonlyMap<number, CardlessFamily> | undefined> {
  const original = mengganti_id && (await run.act((act) => findImpor(act, mengganti_id)))
  if (!original) return undefined
  const key = await run.act((act) => findFileKey(act, fileKeyIdOf(original)))
  if (!key) return undefined
  const records = await openUsulanFile(run.files.read(original.impor_id, key), {
    ...original,
    wilayah: run.wilayah,
  })
  const numbered = (await readNumberedFamilies(records, original)).get(mengganti_baris ?? 0)
  return numbered && new Map([[MENDED_ROW, numbered]])
}

function isFull(list: readonly Unmasked[], no_kk: string, numbered?: CardlessFamily): boolean {
  if (list.length < BATCH) return false
  if (list.length >= BATCH_MAX) return true
  const last = list.at(-1)
  return numbered ? last?.numbered !== numbered : no_kk === '' || last?.read.no_kk !== no_kk
}
