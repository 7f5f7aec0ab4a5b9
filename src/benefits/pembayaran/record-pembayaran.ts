import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { XLSX_TYPE } from '../../platform/lib/formats/xlsx-write.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { FileField } from '../../core/perkara/fields.ts'
import { wrongTable } from '../../core/perkara/read-table.ts'
import { SERVED } from '../program/load-programs.ts'
import { recordPayments } from './payment-store.ts'
import { FILE_FIELD, readPayments } from './read-payments.ts'

const BATCH = 5000
const MOST_TOLD = 100
const PROGRAMS = SERVED.map(({ program }) => program)
const PERSONAL: ReadonlySet<string> = new Set(
  SERVED.filter((one) => one.isPersonal).map(({ program }) => program),
)

/**
 * Stores what a programme says about its payments: a CSV or .xlsx with the columns of `COLUMNS`. With one error nothing is stored, and
 * each error has its row and column. Rows that are known already change nothing; rows about unknown people are named, and are read again
 * when the file is sent again. Problem masukan.tidak_sah.
 */
export const recordPembayaran = defineOfficeAct('pembayaran', 'recordPembayaran', {
  oleh: ['admin_kabkota', 'kepala_opd', 'pusdatin', 'pemilik_program'],
  fields: { [FILE_FIELD]: FileField(`text/csv,.csv,${XLSX_TYPE},.xlsx`) },
  hands: Type.Object({
    pembayaran_dicatat: Type.Integer(),
    sudah_tercatat: Type.Integer(),
    tanpa_orang: Type.Optional(Type.String()),
  }),
  async run(act, { peristiwa_id: berkas_id, [FILE_FIELD]: nama_berkas }) {
    const { program = PROGRAMS } = act.actor
    const done = await readNews(act, { berkas_id, nama_berkas }, { mitra_id: null, program, byNik: true })
    const tanpa_orang = tellRows(done.tanpa_orang)
    const counted = { pembayaran_dicatat: done.dicatat, sudah_tercatat: done.sudah_tercatat }
    return { ...counted, ...(tanpa_orang && { tanpa_orang }) }
  },
})

/** What came of a file: new rows, known ones, and the numbers of the rows about unknown people. */
export interface ReadNews {
  dicatat: number
  sudah_tercatat: number
  tanpa_orang: readonly number[]
}

/** Who sends a file: an officer, or another system (`mitra_id`). Both speak about these programmes only. */
interface Sender {
  mitra_id: string | null
  program: readonly string[]
  byNik: boolean
}

/** Reads a stored file. Problem masukan.tidak_sah. */
export async function readNews(
  act: Act,
  { berkas_id, nama_berkas }: { berkas_id: string; nama_berkas: string },
  { mitra_id, program, byNik }: Sender,
): Promise<ReadNews> {
  const file = await getFileStore(act).get(nama_berkas)
  if (!file) throw wrongTable(FILE_FIELD, [[FILE_FIELD, 'galat.required']])
  const rows = await readPayments(act, file, { own: program, all: PROGRAMS, byNik })
  if (rows.length === 0) throw wrongTable(FILE_FIELD, [[FILE_FIELD, 'galat.minItems']])
  const source = { berkas_id, personal: PERSONAL, mitra_id }
  let dicatat = 0
  const tanpa_orang: number[] = []
  for (let at = 0; at < rows.length; at += BATCH) {
    const done = await recordPayments(act, rows.slice(at, at + BATCH), source)
    dicatat += done.dicatat
    tanpa_orang.push(...done.unknown)
  }
  const { petugas_id, peran, kabkota } = act.actor
  const kode_kabkota = kabkota === '*' ? NASIONAL : kabkota.slice(0, 4)
  const sent = { berkas_id, jumlah: rows.length, dicatat }
  const by = { pengirim_id: mitra_id ?? petugas_id, peran, kode_kabkota }
  if (
    (await insertRows(
      act.tx,
      'pembayaran_berkas',
      [{ ...sent, nama_berkas, tanpa_orang, ...by }],
      sql`do nothing`,
    )) > 0
  ) {
    const isi = { ...sent, tanpa_orang: tanpa_orang.length }
    await recordAudit(act, { jenis: 'pembayaran.record_pembayaran', kode_kabkota, subject_id: null, isi })
  }
  return { dicatat, sudah_tercatat: rows.length - dicatat - tanpa_orang.length, tanpa_orang }
}

/** `3, 8, 12`: the first of them, and how many more there are. */
export function tellRows(rows: readonly number[]): string {
  const more = rows.length > MOST_TOLD ? `, dan ${rows.length - MOST_TOLD} baris lain` : ''
  return rows.slice(0, MOST_TOLD).join(', ') + more
}
