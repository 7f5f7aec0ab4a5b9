import { sql } from 'kysely'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Database } from '../../../platform/db/pool.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { readIdentityCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { explainFault, FormatFault } from '../../../platform/lib/formats/table/table-fault.ts'
import { findHead, type Head, isBlankRecord } from '../../../platform/lib/formats/table/table-head.ts'
import { CsvFault } from '../../../platform/lib/formats/csv/csv-splitter.ts'
import { type FileRecord, readCsv } from '../../../platform/lib/formats/csv/csv-file.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { readCell } from '../../../core/penduduk/cells/cell.ts'
import { findByNikBulk } from '../../../core/penduduk/nik-store.ts'
import { headAt } from '../../../core/table/table-layout.ts'
import { OLD_CODES, readOldCode, OLD_SOURCE } from './old-codes.ts'

/**
 * An error in a cell, with the row number as in a spreadsheet. The content is not repeated, because it may be a NIK.
 */
export interface OldAnswerError {
  baris: number
  kolom: 'nik' | 'kode' | 'berkas'
  pesan: string
}

export interface OldAnswersResult {
  /** Old answers that were stored now. */
  tersimpan: number
  /** Stored by an earlier run of the same file. */
  sudah_ada: number
  /** NIKs that nobody in the register has. */
  tidak_dikenal: number
  galat: OldAnswerError[]
}

const BATCH = 1_000
const COLUMNS = ['nik', 'kode'] as const

interface Baris {
  nik: string
  kode: string
}

/**
 * Imports codes of the ministry's tool of 2021 (columns nik and kode) as historical answers. They are added to a
 * person's history, but never replace a newer answer of the registry or a new question to it. Importing the same file
 * again changes nothing. Invalid rows are reported by row and column, and the others are stored.
 */
export async function importOldAnswers(
  setara: { db: Database; keystore: Keystore },
  sistem: Actor,
  path: string,
): Promise<OldAnswersResult> {
  const hasil: OldAnswersResult = { tersimpan: 0, sudah_ada: 0, tidak_dikenal: 0, galat: [] }
  const waiting: Baris[] = []
  let head: Head | null = null
  const flush = async (least: number) => {
    while (waiting.length > least) {
      const part = waiting.splice(0, BATCH)
      await runAct(setara, sistem, (act) => storeOldAnswers(act, part, hasil))
    }
  }
  try {
    for await (const records of readCsv(path, countKnown)) {
      if (records.length === 0) continue
      head ??= headAt(records, findHead(records, nameOf, 1)?.baris ?? 1, nameOf)
      const names: readonly string[] = head.names
      const missing = COLUMNS.filter((name) => !names.includes(name))
      for (const kolom of missing) hasil.galat.push({ baris: 1, kolom, pesan: `Kolom ${kolom} tidak ada.` })
      if (missing.length > 0) return hasil
      for (const record of records) readRecord(record, head, waiting, hasil.galat)
      await flush(BATCH - 1)
    }
  } catch (error) {
    if (!(error instanceof CsvFault || error instanceof FormatFault)) throw error
    const lost = error instanceof FormatFault || error.fault === 'hole' ? explainFault(error) : null
    hasil.galat.push({
      baris: error instanceof CsvFault ? error.baris : 1,
      kolom: 'berkas',
      pesan: lost?.pesan ?? 'Tanda kutip tidak ditutup.',
    })
  }
  await flush(0)
  if (!head && hasil.galat.length === 0)
    hasil.galat.push({ baris: 1, kolom: 'berkas', pesan: 'Berkas kosong.' })
  return hasil
}

function countKnown(cells: readonly string[]): number {
  return cells.filter(nameOf).length
}

function nameOf(cell: string): string {
  return COLUMNS.find((name) => name === cell.trim().toLowerCase()) ?? ''
}

function readRecord(
  { baris, cells }: FileRecord,
  { names, last }: Head,
  waiting: Baris[],
  galat: OldAnswerError[],
): void {
  if (baris <= last || isBlankRecord({ cells })) return
  const nik = readIdentityCell(readCell(cells[names.lastIndexOf('nik')] ?? '')).replace(/[\s.-]/g, '')
  const kode = readOldCode(readCell(cells[names.lastIndexOf('kode')] ?? ''))
  const isNik = /^\d{16}$/.test(nik)
  if (!isNik) galat.push({ baris, kolom: 'nik', pesan: sayNik(nik) })
  if (!kode) galat.push({ baris, kolom: 'kode', pesan: `Kode tidak dikenal. Yang dikenal: ${KNOWN}.` })
  if (isNik && kode) waiting.push({ nik, kode })
}

const KNOWN = Object.keys(OLD_CODES).join(', ')

function sayNik(nik: string): string {
  if (nik === '') return 'NIK kosong.'
  if (/e\+?\d+$/i.test(nik)) return 'NIK rusak oleh lembar kerja. Ekspor lagi dengan NIK sebagai teks.'
  return 'NIK bukan 16 angka.'
}

async function storeOldAnswers(act: Act, rows: readonly Baris[], hasil: OldAnswersResult): Promise<void> {
  const owners = await findByNikBulk(
    act,
    rows.map(({ nik }) => nik),
  )
  const known = rows.flatMap(({ nik, kode }) => {
    const owner = owners.get(nik)
    const status = OLD_CODES[kode]?.status
    return owner && status
      ? [
          {
            ...owner,
            status,
            pemadanan_id: uuidFrom(OLD_SOURCE, owner.individu_id, kode),
            sumber: OLD_SOURCE,
          },
        ]
      : []
  })
  const unique = [...new Map(known.map((row) => [row.pemadanan_id, row])).values()]
  const fresh = await insertRows(act.tx, 'pemadanan', unique, sql`do nothing`)
  hasil.tersimpan += fresh
  hasil.sudah_ada += known.length - fresh
  hasil.tidak_dikenal += rows.length - known.length
  if (fresh === 0) return
  const isi = { sumber: OLD_SOURCE, jumlah: fresh }
  await recordAudit(act, { jenis: 'pemadanan.impor_lama', kode_kabkota: NASIONAL, subject_id: null, isi })
}
