import { sql } from 'kysely'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { findFileKey } from '../../platform/keys/file-content.ts'
import type { FileSource } from '../../platform/lib/formats/csv/csv-file.ts'
import { writeRowsFile } from '../../platform/lib/formats/table/rows-file.ts'
import { explainFault } from '../../platform/lib/formats/table/table-fault.ts'
import type { TableFile } from '../../platform/lib/formats/table/table-file.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { laySheets, mapRecords } from '../../core/table/table-layout.ts'
import { findKolom } from '../../core/table/vocabulary/column-names.ts'
import { listSecretRows } from './find-hidden-rows.ts'
import { followsHead } from './read/guard-answers.ts'
import { arrangeRecords, layOutAs } from './read/open-file.ts'
import { Tally } from './read/tally.ts'
import { type ImporRun, openKept } from './store/impor-run.ts'
import { fileKeyIdOf, type Impor } from './store/impor-store.ts'

/**
 * A village's own register can keep no secret. Before the check, it empties the rows that ask for one, in the stored file too,
 * and notes only their numbers. Returns the file to check.
 */
export async function dropSecretRows(run: ImporRun, impor: Impor, source: FileSource): Promise<FileSource> {
  if (!(await run.act(async (act) => isVillageRegister(act)))) return source
  const found = await emptySecretRows(run, impor, source).catch((error: unknown) => {
    // the check refuses an unreadable file, and says why
    if (explainFault(error)) return null
    throw error
  })
  if (!found) return source
  const { impor_id, kode_kabkota } = impor
  const numbers = [...new Set([...(impor.baris_rahasia ?? []), ...found.secret])]
  const key = await run.act(async (act) => {
    await sql`update impor set baris_rahasia = ${numbers}::int[]
      where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    return findFileKey(act, fileKeyIdOf(impor))
  })
  if (!key) throw new Problem('berkas.dimusnahkan')
  await run.files.replace(impor_id, key, writeRowsFile(found.file))
  return openKept(run, impor)
}

/** Null for a file without such rows. */
async function emptySecretRows(
  { wilayah }: ImporRun,
  impor: Impor,
  source: FileSource,
): Promise<{ secret: number[]; file: TableFile } | null> {
  const { layout, susunan: confirmed } = await layOutAs(source, impor)
  // a list of deciles does not read that column itself
  const at = impor.tujuan === 'desil' ? layout.names.indexOf('tersegel') : -1
  const susunan = { ...confirmed, kolom: confirmed.kolom.map((one, n) => (n === at ? 'tersegel' : one)) }
  if (!susunan.kolom.includes('tersegel')) return null
  const records = arrangeRecords(layout, { ...impor, susunan, wilayah })
  // where rows take their family from a row above, the others would fall to the family before
  const secret = await listSecretRows(impor, records, Boolean(susunan.kk_turun) || followsHead(susunan))
  if (secret.length === 0) return null
  const tally = new Tally()
  await Array.fromAsync(records(tally), () => null)
  const sent = await laySheets(source, { nameOf: findKolom, findHead: () => null })
  // strips of one sheet are stored as the sheets that they were read as
  const { sheets } = sent.sheets.length === layout.sheets.length ? sent : layout
  const numbers = new Set(secret)
  const emptied = sheets.map(({ sheet }, n) => {
    const { isRead = false, after = 0 } = tally.sheets[n] ?? {}
    return mapRecords(sheet, () => (record) => {
      return isRead && numbers.has(after + record.baris) ? { baris: record.baris, cells: [] } : record
    })
  })
  return { secret, file: { format: layout.format, sheets: emptied } }
}
