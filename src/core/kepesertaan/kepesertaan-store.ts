import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertGuarded } from '../../platform/audit/ledger.ts'
import { type Asked, toldSql } from './receives.ts'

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
  kode_kabkota: string
}

/** What two humans did, by which a fact counts at once: a record of the ministry's answer, a move, or a step of a case. */
type Dasar =
  | { pencatatan_id: string }
  | { pindah_id: string }
  | { dasar_id: string; dasar_urutan: number; dasar_ke: string }

/**
 * Stores facts with one kind of ground; one whose id exists is not stored again. Writes no audit entry. Returns how many are new.
 * Everything else is a note (note-kepesertaan.ts).
 */
export async function recordKepesertaanBulk(
  act: Act,
  rows: readonly (NewKepesertaan & Dasar)[],
): Promise<number> {
  const { petugas_id } = act.actor
  return insertGuarded(
    act,
    'kepesertaan',
    rows.map((row) => ({ ...row, petugas_id, created_at: act.now })),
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
  await insertGuarded(act, 'pencatatan_batal', [row], sql`do nothing`)
}

/** What the sources say about these people and families, also where an own list overrules them: see `toldSql`. */
export async function findKepesertaan(
  act: Pick<Act, 'tx'>,
  whose: Asked & { individuIds: readonly string[]; keluargaIds: readonly string[] },
): Promise<Kepesertaan[]> {
  const { rows } = await sql<Kepesertaan>`
    select program, status, individu_id, keluarga_id, sumber, tanggal_sumber from (${toldSql(whose)}) t
    order by program, individu_id, keluarga_id`.execute(act.tx)
  return rows
}
