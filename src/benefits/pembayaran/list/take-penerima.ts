import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { JsonObject } from '../../../platform/lib/codes/jcs.ts'
import { LIMITS, LimitProblem } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { PeriodeDaftar } from '../../../core/perkara/fields.ts'
import { isDecidedMonthly, SERVED } from '../../../core/aturan/load-programs.ts'
import { BENTUK, type Bentuk } from './list-file.ts'
import { openMark } from './mark.ts'
import { findWritten } from '../payees/find-written.ts'
import { isLongerThan } from '../payees/count-rows.ts'
import type { ListAsk, Written } from '../payees/recipients.ts'
import { ARREARS_LISTS } from '../susulan/susulan-store.ts'
import { keepToReach, requireRegions } from '../../../platform/db/reach.ts'

const LISTED = SERVED.filter(isDecidedMonthly).map(({ program }) => program)

/**
 * An officer takes the list of who receives a programme in a decided month, signed with their passkey. The people in it can read that
 * it happened. The file itself is made when it is downloaded. Problem masukan.tidak_sah when no list is decided there.
 */
export const takePenerima = defineOfficeAct('penerima', 'takePenerima', {
  correction: { final: 'dibuka' },
  oleh: ['admin_kabkota', 'kepala_opd', 'pusdatin', 'pemilik_program'],
  fields: {
    program: Type.Enum(LISTED),
    periode: PeriodeDaftar,
    wilayah: Type.Optional(Type.String({ pattern: '^([0-9]{2}){1,3}$|^[0-9]{10}$' })),
    isi_daftar: Type.Enum(['semua', 'perubahan', 'dilindungi', ...ARREARS_LISTS]),
    bentuk: Type.Enum([...BENTUK]),
    guna_daftar: Type.Optional(Type.Enum(['serahkan', 'lihat'])),
  },
  tanda: () => ({}),
  async run(
    act,
    { peristiwa_id: berkas_id, wilayah = '', bentuk, guna_daftar: guna = 'serahkan', ...asked },
  ) {
    if (wilayah !== '') requireTugas(act, wilayah)
    if (asked.isi_daftar.endsWith('dilindungi') && act.actor.peran !== 'kepala_opd')
      throw new Problem('masukan.tidak_sah', {}, undefined, { isi_daftar: 'galat.hanya_kepala' })
    const { program = [asked.program] } = act.actor
    if (!program.includes(asked.program))
      throw new Problem('masukan.tidak_sah', {}, undefined, { program: 'galat.program_lain' })
    const written = await findWritten(act, { ...asked, wilayah })
    if (written.length === 0)
      throw new Problem('masukan.tidak_sah', {}, undefined, { periode: 'galat.belum_ditetapkan' })
    const { petugas_id } = act.actor
    await noteTaken(act, { berkas_id, ...asked, wilayah, bentuk, guna }, written, {
      pengambil_id: petugas_id ?? '',
    })
  },
})

/** Who takes a list: an officer, or another system with the name and purpose of its permission. */
interface Taker {
  pengambil_id: string
  izin_id?: string
  mitra?: string
  tujuan?: string
}

/** Remembers that somebody takes a list, so that the people in it can read it. LimitProblem for more rows than an .xlsx has. */
export async function noteTaken(
  act: Act,
  list: Omit<TakenList, 'sidik'>,
  written: readonly Written[],
  taker: Taker,
): Promise<void> {
  // one row has the names of the columns
  if (list.bentuk === 'xlsx' && (await isLongerThan(act, list, written, LIMITS.sheetRows - 1)))
    throw new LimitProblem('sheetRows')
  const { kode } = openMark(act.keystore, taker.pengambil_id)
  const rows = written.map(({ kode_kabkota, isRecorded }) => ({
    ...list,
    ...taker,
    kode,
    peran: act.actor.peran,
    tercatat: isRecorded === true,
    kode_kabkota,
  }))
  if ((await insertRows(act.tx, 'penerima_berkas', rows, sql`do nothing`)) === 0) return
  await noteIn(act, 'penerima.take_penerima', rows, { ...list, kode })
}

/** An entry for the audit of each regency. */
async function noteIn(
  act: Act,
  jenis: string,
  regencies: readonly { kode_kabkota: string }[],
  isi: JsonObject,
) {
  await recordAuditBulk(
    act,
    regencies.map(({ kode_kabkota }) => ({ jenis, kode_kabkota, subject_id: null, isi })),
  )
}

/** A list that somebody took. */
export interface TakenList extends ListAsk {
  berkas_id: string
  bentuk: Bentuk
  /** A look changes nothing; any other download hands the list over to a payer. */
  guna: 'serahkan' | 'lihat'
  /** SHA-256 in hex; null: it was never sent whole. */
  sidik: string | null
}

/** A list that this receiver took within the last day, unless it is withdrawn. Each opening is an entry of the audit. Problem halaman.tidak_ada. */
export async function openTaken(act: Act, berkas_id: string, pengambil_id: string): Promise<TakenList> {
  keepToReach(act.tx)
  const { rows } = await sql<TakenList & { kode_kabkota: string; putusan_id: string | null }>`
    select berkas_id, program, periode, wilayah, isi_daftar, bentuk, guna, encode(sidik, 'hex') as sidik, putusan_id, kode_kabkota
    from penerima_berkas
    where berkas_id = ${berkas_id} and pengambil_id = ${pengambil_id} and waktu > jam() - interval '1 day'
    order by kode_kabkota`.execute(act.tx)
  const [first] = rows
  if (!first) await requireRegions(act.tx, [''])
  if (!first || rows.some(({ putusan_id }) => putusan_id !== null)) throw new Problem('halaman.tidak_ada')
  await noteIn(act, 'penerima.open', rows, { berkas_id })
  const { kode_kabkota: _kode, putusan_id: _putusan, ...taken } = first
  return taken
}

/** The file was sent whole: how many rows it had, and its fingerprint. */
export async function noteSent(
  { tx }: Act,
  berkas_id: string,
  { jumlah, sidik }: { jumlah: number; sidik: Buffer },
): Promise<void> {
  await sql`update penerima_berkas set jumlah = ${jumlah}, sidik = ${sidik} where berkas_id = ${berkas_id}`.execute(
    tx,
  )
}
