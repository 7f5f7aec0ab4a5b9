import {
  detectEncoding,
  type FileRecord,
  type FileSource,
  readChunks,
  readCsv,
} from '../../../platform/lib/formats/csv-file.ts'
import { readXlsx } from '../../../platform/lib/formats/xlsx.ts'
import { villageFinder } from '../../../core/wilayah/village-by-name.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { findKolom } from './column-names.ts'
import { arrangeRecords, plainSusunan, type Susunan } from './susunan.ts'

/** A file of any supported type, as batches of records; it can be read several times. */
export type ReadRecords = () => AsyncGenerator<FileRecord[]>

const ZIP = Buffer.from('PK\x03\x04', 'latin1')
const OLD_XLS = Buffer.from('d0cf11e0', 'hex')
/** So many records show what a file's columns are. */
const SAMPLE = 300

/** How the records of a file are arranged. */
export interface Reading {
  /** The region of the officer who sent the file. */
  kode_wilayah: string
  /** Null: the file has our own names of columns. */
  susunan: Susunan | null
  wilayah: Pick<WilayahList, 'values' | 'nama'>
}

/**
 * A file with its columns under our names. The village's own programs export no `kode_desa`: such a file gets it from
 * the operator who sends it. 'xls_lama' is the binary format from before 2007.
 */
export async function openUsulanFile(
  source: FileSource,
  { kode_wilayah, susunan, wilayah }: Reading,
): Promise<ReadRecords | 'xls_lama'> {
  const read = await openRecords(source)
  if (read === 'xls_lama') return read
  const plan = susunan ?? plainSusunan(await sampleRecords(read), villageOf(kode_wilayah))
  return plan ? () => arrangeRecords(read(), plan, villageFinder(wilayah, kode_wilayah)) : read
}

/** The region itself if it is a village, else ''. */
export function villageOf(kode_wilayah: string): string {
  return kode_wilayah.length === 10 ? kode_wilayah : ''
}

/** The records as they stand in the file. Its type follows from the first bytes, not from the name. */
export async function openRecords(source: FileSource): Promise<ReadRecords | 'xls_lama'> {
  const magic = await firstBytes(source)
  if (magic.equals(OLD_XLS)) return 'xls_lama'
  if (magic.equals(ZIP)) return () => readXlsx(source)
  const encoding = await detectEncoding(source)
  return () => readCsv(source, encoding, countNamed)
}

export async function sampleRecords(read: ReadRecords): Promise<FileRecord[]> {
  const sample: FileRecord[] = []
  for await (const batch of read()) {
    sample.push(...batch.slice(0, SAMPLE - sample.length))
    if (sample.length >= SAMPLE) break
  }
  return sample
}

function countNamed(cells: readonly string[]): number {
  return cells.filter((cell) => findKolom(cell) !== '').length
}

async function firstBytes(source: FileSource): Promise<Buffer> {
  for await (const chunk of readChunks(source)) return chunk.subarray(0, 4)
  return Buffer.alloc(0)
}
