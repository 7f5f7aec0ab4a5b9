import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertGuarded } from '../../platform/audit/ledger.ts'
import { type Asked, toldSql, findReceives } from './receives.ts'
import { enqueuePassing } from './passed-on.ts'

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
  /** After a life event, the other holder: where `ikut` came from, or where `berhenti` went. */
  alih_id?: string | null
  /** The answer with which it is taken back. */
  pencatatan_asal?: string | null
  kode_kabkota: string
}

/** The fact that holds for a programme and the holder `id`. */
export interface AidWord extends Required<NewKepesertaan> {
  id: string
  /** It ranks as the ministry's answer. */
  tegas: boolean
  pindah_id: string | null
  created_at: Date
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
  await enqueuePassing(act, kode_kabkota)
}

/** What the sources say about these people and families, also where an own list overrules them: see `toldSql`. */
export async function findKepesertaan(
  act: Pick<Act, 'tx'>,
  asked: Asked,
  ids: readonly string[],
): Promise<AidWord[]> {
  if (ids.length === 0) return []
  const { rows } = await sql<AidWord>`
    select coalesce(keluarga_id, individu_id) as id, kepesertaan_id, program, status, individu_id, keluarga_id, sumber, tanggal_sumber,
      alih_id, coalesce(pencatatan_id, pencatatan_asal) as pencatatan_asal, tegas, pindah_id, created_at, kode_kabkota
    from (${toldSql({ ...asked, individuIds: ids, keluargaIds: ids })}) t
    order by program, individu_id, keluarga_id`.execute(act.tx)
  return rows
}

/** Like `findKepesertaan`, but only recorded aid. Decided lists and health insurance follow life events by themselves. */
export async function findAidWords(
  act: Pick<Act, 'tx'>,
  asked: Asked,
  ids: readonly string[],
): Promise<AidWord[]> {
  const told = await findKepesertaan(act, asked, ids)
  if (told.length === 0) return []
  const all = await findReceives(act, { ...asked, individuIds: ids, keluargaIds: ids })
  const recorded = new Set(
    all.flatMap((one) =>
      one.periode === null ? `${one.program} ${one.keluarga_id ?? one.individu_id}` : [],
    ),
  )
  return told.filter(({ program, id }) => program !== 'PBI' && recorded.has(`${program} ${id}`))
}

/** Aid that the holder `id` has taken along, with the family and regency that have it since. */
type MovedAid = Pick<AidWord, 'program' | 'id' | 'keluarga_id' | 'kode_kabkota'>

/** What a move has taken along stays on record in the old regency too. */
export async function findMovedAid(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<MovedAid[]> {
  const { rows: moves } = await sql<{ kode: string }>`
    select distinct kode_kabkota_tujuan as kode from pindah where kode_kabkota = ${kode_kabkota}`.execute(tx)
  if (moves.length === 0) return []
  const regencies = moves.map(({ kode }) => kode)
  const { rows } = await sql<MovedAid>`
    select program, alih_id as id, keluarga_id, kode_kabkota from kepesertaan
    where kode_kabkota = any (${regencies}::text[]) and alih_id = any (${ids}::uuid[]) and pindah_id is not null`.execute(
    tx,
  )
  return rows
}

/** By family or person, when a move brought their first record of this aid to the regency. */
export async function findAidArrivals(
  { tx }: Act,
  { kode_kabkota, program }: { kode_kabkota: string; program: string },
  ids: readonly string[],
): Promise<Map<string, Date>> {
  const { rows } = await sql<{ id: string; waktu: Date }>`
    select coalesce(individu_id, keluarga_id) as id, min(created_at) as waktu from kepesertaan
    where kode_kabkota = ${kode_kabkota} and program = ${program}
      and (keluarga_id = any (${ids}::uuid[]) or individu_id = any (${ids}::uuid[]))
    group by 1 having min(created_at) = min(created_at) filter (where pindah_id is not null)`.execute(tx)
  return new Map(rows.map(({ id, waktu }) => [id, waktu]))
}

export async function insertPassed(act: Act, facts: readonly AidWord[]): Promise<void> {
  const rows = facts.map(({ id: _id, tegas: _tegas, ...fact }) => ({ ...fact, warisan: true }))
  await insertGuarded(act, 'kepesertaan', rows)
}

export async function findCancelledPencatatan(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
): Promise<string[]> {
  const { rows } = await sql<{ pencatatan_id: string }>`
    select pencatatan_id from pencatatan_batal where kode_kabkota = ${kode_kabkota}`.execute(tx)
  return rows.map((row) => row.pencatatan_id)
}
