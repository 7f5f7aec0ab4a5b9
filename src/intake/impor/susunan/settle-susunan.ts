import type { Keystore } from '../../../platform/keys/keys.ts'
import type { FileRecord, FileSource } from '../../../platform/lib/formats/csv-file.ts'
import { wordKey } from '../../../core/penduduk/cell.ts'
import { desaOfToday } from '../read/facts.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { getImpor, type Impor } from '../store/impor-store.ts'
import { openRecords, sampleRecords, villageOf } from '../read/open-file.ts'
import { type Guess, guessColumns } from './guess-columns.ts'
import { kolomOf } from '../read/column-names.ts'
import { hasPlace, type Susunan } from '../read/susunan.ts'
import { findConfirmed, saveSusunan } from './susunan-store.ts'

/** The first records of a file, and what its columns seem to be. */
export interface Seen {
  records: readonly FileRecord[]
  guess: Guess
}

/**
 * Looks at the columns of a new file, once. When they are clear, or an officer of the region has confirmed the same
 * ones before, the check can begin; otherwise the import waits for `arrangeImpor`. Returns the import as it is then.
 */
export async function settleSusunan(run: ImporRun, impor: Impor, source: FileSource): Promise<Impor> {
  if (impor.tahap !== 'diperiksa' || impor.susunan !== null || impor.mengganti_id !== null) return impor
  const seen = await seeColumns(run, impor, source)
  if (!seen) return impor
  const { guess, records } = seen
  const known = await run.act((act) =>
    findConfirmed(act, impor, hashHead(run.keystore, records, guess.susunan)),
  )
  const confirmed = known ? { ...known, susunan: moveHead(known.susunan, guess.susunan) } : guess
  const isSettled = (known !== null || !guess.isUnsure) && !needsVillage(impor, confirmed.susunan)
  if (isSettled && !known && !guess.susunan.nama_bulan) return impor
  return run.act(async (act) => {
    await saveSusunan(act, impor, confirmed, isSettled ? 'diperiksa' : 'disusun')
    return getImpor(act, impor.impor_id)
  })
}

/** Null when the file can't be read or has no head: the check says why. */
export async function seeColumns(
  run: Pick<ImporRun, 'wilayah'>,
  impor: Pick<Impor, 'kode_wilayah' | 'tanggal' | 'tujuan'>,
  source: FileSource,
): Promise<Seen | null> {
  const { kode_wilayah, tanggal } = impor
  const isDesa = (kode: string) => {
    const now = desaOfToday(kode, run.wilayah)
    return now.startsWith(kode_wilayah) && run.wilayah.isDesa(now)
  }
  try {
    const read = await openRecords(source)
    if (read === 'xls_lama') return null
    const records = await sampleRecords(read)
    const thisYear = Number(tanggal.slice(0, 4))
    const guess = guessColumns(records, {
      choices: kolomOf(impor.tujuan),
      isDesa,
      kode_desa: villageOf(kode_wilayah),
      thisYear,
    })
    return guess && { records, guess }
  } catch {
    // a damaged file: the check reads it again and gives the reason
    return null
  }
}

/** Files with the same names in the same order are arranged alike. */
export function hashHead(
  keystore: Keystore,
  records: readonly FileRecord[],
  { baris_judul }: Susunan,
): Buffer {
  const head = records.find(({ baris }) => baris === baris_judul)?.cells ?? []
  return keystore.blindIndex('berkas', JSON.stringify(head.map(wordKey)))
}

/** An existing register without a village, as OpenSID exports it: the officer of a regency must say which one it is. */
export function needsVillage({ tujuan }: Pick<Impor, 'tujuan'>, { kolom, kode_desa }: Susunan): boolean {
  return tujuan === 'register' && kode_desa === '' && !hasPlace(kolom)
}

/** The titles above the head may have more lines than last time, and the file may be another village's. */
function moveHead(susunan: Susunan, { baris_judul, nama_bulan, kode_desa }: Susunan): Susunan {
  return { ...susunan, baris_judul, nama_bulan, kode_desa: hasPlace(susunan.kolom) ? '' : kode_desa }
}
