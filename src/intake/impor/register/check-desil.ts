import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { type Rank, tellDesil } from '../../../core/penduduk/desil.ts'
import { type DesilCode, maskOf } from '../read/values/codes.ts'
import type { FileKeys } from '../check/file-keys.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import type { CheckCounts } from '../check/check-types.ts'
import { type Columns, readBatches, withFacts } from '../store/read-batches.ts'
import { readDesil } from './desil.ts'
import { type Family, findRanked } from './store-desil.ts'
import { compareRanks, type Ranked } from '../compare/compare-ranks.ts'
import { Summary } from '../compare/summary.ts'
import type { RowToStore } from '../read/facts.ts'

/**
 * Checks a file of welfare tenths against the register, row by row and in the way in which it would be stored: whose family a
 * row means, and which tenth. Sets the masks of `keys`. `tercatat` counts families. Memory: about 100 bytes a family.
 */
export async function checkDesil(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  keys: FileKeys,
): Promise<CheckCounts> {
  const [baris, mask] = [keys.column('baris'), keys.column('mask')]
  const ranks = new Map<string, string>()
  let [at, ditolak] = [0, 0]
  const summary = new Summary(['baru', 'sama', 'berubah'])
  for await (const { list: rows, ...columns } of readBatches(run, impor, source)) {
    const list = withFacts(rows, { impor, ...columns })
    const familyOf = await run.act((act) => findRanked(act, list, impor))
    const { ranked, codes } = judgeRanked(list, familyOf, ranks, { impor, ...columns })
    for (const row of list) {
      while (at < keys.count && baris[at] !== row.baris) at += 1
      const kode = codes.get(row) ?? null
      if (!familyOf.has(row)) summary.add('tak_ada')
      if (kode !== null) mask[at] = maskOf([kode], 'desil')
      if (kode !== null && kode !== 'DESIL_BEDA') ditolak += 1
    }
    await run.act((act) => compareRanks(act, impor, ranked, summary))
  }
  await run.act((act) => summary.save(act, impor))
  return { jumlah: keys.count, ditolak, tercatat: ranks.size }
}

/** The rows that first give their family a tenth, and the faults of the others. It adds to `ranks`. */
export function judgeRanked(
  list: readonly RowToStore[],
  familyOf: ReadonlyMap<RowToStore, Family>,
  ranks: Map<string, string>,
  { impor, extra }: Columns & { impor: Impor },
): { ranked: Ranked[]; codes: Map<RowToStore, DesilCode> } {
  const ranked: Ranked[] = []
  const codes = new Map<RowToStore, DesilCode>()
  for (const row of list) {
    const desil = readDesil(row.cells, extra, impor)
    const family = familyOf.get(row)
    if (family && desil?.desil && !ranks.get(family.keluarga_id))
      ranked.push({ ...family, baris: row.baris, desil: tellDesil(desil) })
    const kode = judge(row.read, desil, family?.keluarga_id, ranks)
    if (kode !== null) codes.set(row, kode)
  }
  return { ranked, codes }
}

/** What is wrong with a row; null for nothing. `ranks`: the tenth of each family so far. */
function judge(
  read: { nik_well_formed: boolean; no_kk_well_formed: boolean },
  desil: Rank | null,
  keluarga_id: string | undefined,
  ranks: Map<string, string>,
): DesilCode | null {
  if (keluarga_id === undefined && !read.nik_well_formed && !read.no_kk_well_formed) return 'TANPA_NOMOR'
  if (!desil) return 'DESIL_TAK_DIKENAL'
  if (keluarga_id === undefined) return 'KELUARGA_TAK_ADA'
  const [before, told] = [ranks.get(keluarga_id) ?? '', tellDesil(desil)]
  if (before === '') ranks.set(keluarga_id, told)
  return before === '' || told === '' || before === told ? null : 'DESIL_BEDA'
}
