import { sql } from 'kysely'
import { Type } from 'typebox'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { storeAlsoProtected, seesProtected } from '../../platform/db/protection.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { FileField, TABLE_FILES } from '../../core/perkara/fields.ts'
import { wrongTable } from '../../core/perkara/read-table.ts'
import { type Answered, openReading } from '../../core/perkara/table-act.ts'
import type { RowPlace } from '../../core/perkara/table-gather.ts'
import {
  accountSection,
  firstRowsSection,
  handAccount,
  handWrong,
  WRONG_ROWS,
  RINCIAN,
  tellPlaces,
  wrongSections,
} from '../../core/perkara/tell-table.ts'
import { SERVED, FOR_PEOPLE } from '../program/load-programs.ts'
import { ownKabkota } from '../../core/perkara/usul-store.ts'
import { listMonthsFrom } from '../penetapan/owed-months.ts'
import { refreshTotals } from './reconcile/recount.ts'
import { findScheme } from './reconcile/scheme.ts'
import { tellKeadaan } from './keadaan.ts'
import { recordPayments } from './payment-store.ts'
import { FILE_FIELD, paymentTable, readPayments } from './read-payments.ts'
import { answerWaiting, MENUNGGU } from '../../core/kepesertaan/note-kepesertaan.ts'

const BATCH = 5000
const PROGRAMS = SERVED.map(({ program }) => program)
const PERSONAL: ReadonlySet<string> = new Set(FOR_PEOPLE)

/**
 * Stores what a programme says about its payments: a table with the columns of `COLUMNS`. Each error has its row and column; unless
 * wrong rows are to be skipped, nothing is then stored. Rows that are known already change nothing; rows about unknown people are named, and are read again
 * when the file is sent again. Problem masukan.tidak_sah.
 */
export const recordPembayaran = defineOfficeAct('pembayaran', 'recordPembayaran', {
  correction: { final: 'keterangan' },
  oleh: ['admin_kabkota', 'kepala_opd', 'pusdatin', 'pemilik_program'],
  fields: { [FILE_FIELD]: FileField(TABLE_FILES, 'rewritten') },
  hands: Type.Object({
    pembayaran_dicatat: Type.Integer(),
    sudah_tercatat: Type.Integer(),
    tanpa_orang: Type.Optional(Type.String()),
    ...MENUNGGU,
    ...WRONG_ROWS,
    ...RINCIAN,
  }),
  table: {
    field: FILE_FIELD,
    open: (act, input) =>
      openFile(act, { ...input, nama_berkas: input[FILE_FIELD] }, act.actor.program ?? PROGRAMS),
  },
  async preview(act, input) {
    const { program = PROGRAMS } = act.actor
    const { rows, wrong, account } = await readFile(
      act,
      { ...input, nama_berkas: input[FILE_FIELD] },
      { program, byNik: true },
    )
    const columns = [
      'NIK atau acuan',
      'Program',
      'Bulan',
      'Keadaan',
      'Tanggal',
      'Jumlah',
      'Lewat',
      'Jatuh tempo',
    ]
    return [
      ...wrongSections(wrong),
      accountSection(account, ['Baris yang orangnya belum dikenal disebut sesudah disimpan.']),
      firstRowsSection(columns, rows, (row) => [
        row.nik,
        row.program,
        row.jumlah_bulan === null ? row.periode : `${row.periode}, ${row.jumlah_bulan} bulan`,
        row.kata_pengirim ?? tellKeadaan(row.keadaan),
        row.tanggal,
        row.jumlah === null ? '' : `Rp${formatAngka('id', row.jumlah)}`,
        row.lewat ?? '',
        row.jatuh_tempo ?? '',
      ]),
    ]
  },
  async run(act, input) {
    const { peristiwa_id: berkas_id, [FILE_FIELD]: nama_berkas } = input
    const { program = PROGRAMS } = act.actor
    const done = await storeNews(
      act,
      { ...input, berkas_id, nama_berkas },
      { mitra_id: null, program, byNik: true },
    )
    const { dicatat, sudah_tercatat, tanpa_orang: unknown, ...more } = done
    const tanpa_orang = tellPlaces(unknown)
    // the only note may be about a protected person
    const waiting = seesProtected(act.actor) ? await answerWaiting(act, berkas_id) : {}
    const counted = { pembayaran_dicatat: dicatat, sudah_tercatat, ...waiting }
    return { ...counted, ...(tanpa_orang && { tanpa_orang }), ...more }
  },
})

/** What came of a file: new rows, known ones, the rows about unknown people, and the account. */
interface ReadNews<Place> extends ReturnType<typeof handWrong> {
  dicatat: number
  sudah_tercatat: number
  tanpa_orang: readonly Place[]
  rincian?: string
}

/** Who sends a file: an officer, or another system (`mitra_id`). Both speak about these programmes only. */
interface Sender {
  mitra_id: string | null
  program: readonly string[]
  byNik: boolean
}

/** Reads a stored file and stores its news. Problem masukan.tidak_sah. */
export async function readNews(act: Act, file: SentFile, sender: Sender): Promise<ReadNews<number>> {
  const done = await storeNews(act, file, sender)
  return { ...done, tanpa_orang: done.tanpa_orang.map(({ baris }) => baris) }
}

interface SentFile extends Answered {
  berkas_id: string
  nama_berkas: string
}

async function storeNews(act: Act, file: SentFile, sender: Sender): Promise<ReadNews<RowPlace>> {
  const { berkas_id, nama_berkas } = file
  const { mitra_id } = sender
  const { rows, wrong, account } = await readFile(act, file, sender)
  const source = { berkas_id, personal: PERSONAL, mitra_id }
  let dicatat = 0
  const unknown: RowPlace[] = []
  for (let at = 0; at < rows.length; at += BATCH) {
    const done = await storeAlsoProtected(act, () => recordPayments(act, rows.slice(at, at + BATCH), source))
    dicatat += done.dicatat
    unknown.push(...done.unknown)
  }
  for (const [program, own] of Map.groupBy(rows, (row) => row.program)) {
    const scheme = await findScheme(act, ownKabkota(act), program)
    const months = new Set(own.flatMap((row) => listMonthsFrom(row.periode, row.jumlah_bulan ?? 1)))
    if (scheme) await refreshTotals(act, scheme, months)
  }
  const tanpa_orang = unknown.map(({ baris }) => baris)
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
  const sudah_tercatat = rows.length - dicatat - unknown.length
  return { dicatat, sudah_tercatat, tanpa_orang: unknown, ...handWrong(wrong), ...handAccount(account) }
}

async function openFile(act: Act, sent: Omit<SentFile, 'berkas_id'>, own: readonly string[]) {
  const bytes = await getFileStore(act).get(sent.nama_berkas)
  if (!bytes) throw wrongTable(FILE_FIELD, [[FILE_FIELD, 'galat.required']])
  return openReading(act, bytes, paymentTable({ own, all: PROGRAMS }), sent)
}

async function readFile(
  act: Act,
  sent: Omit<SentFile, 'berkas_id'>,
  { program, byNik }: Omit<Sender, 'mitra_id'>,
) {
  const read = await readPayments(act, await openFile(act, sent, program), {
    own: program,
    all: PROGRAMS,
    byNik,
  })
  if (read.rows.length === 0) throw wrongTable(FILE_FIELD, [[FILE_FIELD, 'galat.minItems']])
  return read
}
