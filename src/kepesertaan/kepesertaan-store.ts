import { sql } from 'kysely'
import type { Act } from '../audit/act.ts'
import { insertRows } from '../db/insert-rows.ts'

/** `ikut`: receives; `berhenti`: no longer receives; `menolak`: does not want it. */
export type StatusKepesertaan = 'ikut' | 'berhenti' | 'menolak'

/** What a source said on a day about one programme, for a person or for a family: one of the two ids is null. */
export interface Kepesertaan {
  /** Code as in PROGRAM_BANTUAN, or another one in the same form: capital letters, digits and underscores. */
  program: string
  status: StatusKepesertaan
  individu_id: string | null
  keluarga_id: string | null
  sumber: string
  tanggal_sumber: string
}

export interface NewKepesertaan extends Kepesertaan {
  kepesertaan_id: string
  /** The record of the ministry's answer that says so. */
  pencatatan_id?: string | null
  kode_kabkota: string
}

/** Fact `b` of `kepesertaan` counts: it is about aid, and its record was not taken back. */
export const COUNTS = sql`b.program <> 'DTKS' and (b.pencatatan_id is null or not exists (
  select from pencatatan_batal x where x.pencatatan_id = b.pencatatan_id and x.kode_kabkota = b.kode_kabkota))`

/** Stores facts; one whose id exists is not stored again. Writes no audit entry. Returns how many are new. */
export async function recordKepesertaanBulk(act: Act, rows: readonly NewKepesertaan[]): Promise<number> {
  const { petugas_id } = act.actor
  return insertRows(
    act.tx,
    'kepesertaan',
    rows.map((row) => ({ pencatatan_id: null, ...row, petugas_id, created_at: act.now })),
    sql`do nothing`,
  )
}

/** Takes a record back: its facts stay as history and count for nothing. `act` carries the record of the taking back. */
export async function cancelPencatatan(
  act: Act & Required<Pick<Act, 'pencatatan'>>,
  pencatatan_id: string,
  kode_kabkota: string,
): Promise<void> {
  const row = { pencatatan_id, pembatal_id: act.pencatatan.pencatatan_id, kode_kabkota }
  await insertRows(act.tx, 'pencatatan_batal', [row], sql`do nothing`)
}

/**
 * The latest fact for each programme of these people and families of one regency, ordered by programme. `before`: as
 * the register had it before this instant, by default as it is.
 */
export async function findKepesertaan(
  act: Pick<Act, 'tx'>,
  whose: { individuIds: readonly string[]; keluargaIds: readonly string[]; kode_kabkota: string },
  before: Date | null = null,
): Promise<Kepesertaan[]> {
  const { rows } = await sql<Kepesertaan>`
    select distinct on (program, individu_id, keluarga_id) program, status, individu_id, keluarga_id, sumber, tanggal_sumber
    from kepesertaan b
    where kode_kabkota = ${whose.kode_kabkota} and ${COUNTS}
      and (individu_id = any (${whose.individuIds}::uuid[]) or keluarga_id = any (${whose.keluargaIds}::uuid[]))
      and (${before}::timestamptz is null or created_at < ${before}::timestamptz)
    order by program, individu_id, keluarga_id, tanggal_sumber desc, created_at desc, kepesertaan_id`.execute(
    act.tx,
  )
  return rows
}
