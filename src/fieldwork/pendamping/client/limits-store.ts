import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Database } from '../../../platform/db/pool.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { type Actor, runTx } from '../../../platform/db/transaction.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { OPEN_DAYS, type Pendamping } from '../pendamping.ts'

/**
 * Records in its own transaction in which districts the companion may work today; foreign keys of later rows refer to
 * it. Problem pendamping.belum_masuk when the companion is suspended or the accreditation has ended.
 */
export async function notePendampingDay(db: Database, actor: Actor, pendamping_id: string): Promise<void> {
  const holds = await runTx(db, { ...actor, pendamping: pendamping_id }, async (tx) => {
    const { rows } = await sql<{ holds: boolean }>`select pendamping_bertugas() as holds`.execute(tx)
    return rows[0]?.holds === true
  })
  if (!holds) throw new Problem('pendamping.belum_masuk')
}

/**
 * A new case takes two numbered places of its companion: one of today, and one among the open cases. Unique keys on
 * them enforce the limits.
 */
export interface Places {
  nomor_hari: number
  nomor_terbuka: number
}

/** How many families a companion may enter in a day and have open, and which limit is met now. */
export interface Limits {
  sehari: number
  terbuka: number
  /** How many more can be entered today. */
  sisa: number
  /** It is the open cases that bound `sisa`, so tomorrow alone frees no place. */
  isOpenBound: boolean
  met: 'pendamping.penuh' | 'pendamping.sehari' | null
}

export async function readLimits(act: Act, pendamping_id: string): Promise<Limits> {
  return (await readPlaces(act, pendamping_id)).limits
}

/**
 * The companion's first free places, for so many cases. Two parallel requests get the same places; the second one violates a unique key
 * and is retried. Problems: pendamping.penuh, pendamping.sehari.
 */
export async function findPlaces(act: Act, pendamping_id: string, count: number): Promise<Places[]> {
  const { limits, today, open } = await readPlaces(act, pendamping_id)
  if (count > limits.sisa) throw new Problem(limits.met ?? 'pendamping.sehari')
  const free = listFree(open, count)
  return listFree(today, count).map((nomor_hari, at) => ({ nomor_hari, nomor_terbuka: free[at] ?? 0 }))
}

async function readPlaces(act: Act, pendamping_id: string) {
  const sehari = await readDailyLimit(act, pendamping_id)
  const terbuka = sehari * OPEN_DAYS
  // a consent that has ended keeps its place of the day
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<{ hari: string; nomor_hari: number; nomor_terbuka: number | null }>`
      select hari, nomor_hari, nomor_terbuka from persetujuan
      where pendamping_id = ${pendamping_id} and kode_kabkota = ${act.actor.kabkota} and nomor_hari is not null
        and (nomor_terbuka is not null or hari = ${dateOf(act.now)}::date)`.execute(act.tx),
  )
  const today = rows.filter((row) => row.hari === dateOf(act.now)).map((row) => row.nomor_hari)
  const open = rows.flatMap((row) => row.nomor_terbuka ?? [])
  const sisa = Math.max(0, Math.min(sehari - today.length, terbuka - open.length))
  const reason = open.length >= terbuka ? 'pendamping.penuh' : 'pendamping.sehari'
  const limits: Limits = {
    sehari,
    terbuka,
    sisa,
    isOpenBound: terbuka - open.length <= sisa,
    met: sisa > 0 ? null : reason,
  }
  return { limits, today, open }
}

async function readDailyLimit({ tx }: Act, pendamping_id: string): Promise<number> {
  const { rows } = await sql<{ batas_harian: number }>`
    select l.batas_harian from pendamping p join lembaga l on l.lembaga_id = p.lembaga_id
    where p.pendamping_id = ${pendamping_id}`.execute(tx)
  return rows[0]?.batas_harian ?? 0
}

/**
 * Takes a place of today for a correction, unless the same one has it already: the same form sent twice is one correction.
 * Problem pendamping.sehari.
 */
export async function takeCorrectionPlace(
  act: Act,
  row: { perkara_id: string; pendamping_id: string; kode_desa: string; kode_kabkota: string },
): Promise<void> {
  const { rows } = await sql<{ perkara_id: string; nomor_hari: number }>`
    select perkara_id, nomor_hari from dampingan_perubahan
    where pendamping_id = ${row.pendamping_id} and (hari = ${dateOf(act.now)}::date or perkara_id = ${row.perkara_id})`.execute(
    act.tx,
  )
  if (rows.some(({ perkara_id }) => perkara_id === row.perkara_id)) return
  if (rows.length >= (await readDailyLimit(act, row.pendamping_id))) throw new Problem('pendamping.sehari')
  const [nomor_hari] = listFree(
    rows.map((one) => one.nomor_hari),
    1,
  )
  await insertRows(act.tx, 'dampingan_perubahan', [{ ...row, nomor_hari }])
}

function listFree(taken: readonly number[], count: number): number[] {
  const used = new Set(taken)
  const free: number[] = []
  for (let nomor = 1; free.length < count; nomor += 1) if (!used.has(nomor)) free.push(nomor)
  return free
}

/**
 * Frees the places of this companion's cases that have ended, or whose consent was withdrawn. Only the system may do
 * this.
 */
export async function freePlaces(
  db: Database,
  { pendamping_id, kode_kabkota }: Pick<Pendamping, 'pendamping_id' | 'kode_kabkota'>,
): Promise<void> {
  const sistem = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: kode_kabkota, desa: '' }
  await runTx(db, sistem, (tx) =>
    sql`update persetujuan p set nomor_terbuka = null
      where p.pendamping_id = ${pendamping_id} and p.kode_kabkota = ${kode_kabkota} and p.nomor_terbuka is not null
        and (p.dicabut_pada is not null or exists (
          select from perkara c where c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota
            and c.tenggat is null))`.execute(tx),
  )
}
