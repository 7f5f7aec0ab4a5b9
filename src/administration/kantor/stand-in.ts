import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { addDays } from '../../platform/lib/date.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { requirePresent } from '../../core/petugas/absence.ts'
import { createPenugasan, endPenugasan, type NewPenugasan } from '../../core/petugas/petugas-store.ts'
import { dateOf } from '../../core/periode/wib.ts'

/** The roles in which the office works on cases. */
const LENT: readonly string[] = ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd']

type Held = Required<Pick<NewPenugasan, 'penugasan_id' | 'peran' | 'kode_wilayah' | 'mulai' | 'sampai'>>

/** An officer's appointments in the actor's regencies that are not over. */
export async function findHeld({ tx, actor, now }: Act, petugas_id: string): Promise<Held[]> {
  const { rows } = await sql<Held>`
    select penugasan_id, peran, kode_wilayah, mulai, sampai from penugasan
    where petugas_id = ${petugas_id} and left(kode_wilayah, 4) = any (${actor.kabkota.split(',')}::text[])
      and (sampai is null or sampai > greatest(mulai, ${dateOf(now)}::date)) order by penugasan_id`.execute(
    tx,
  )
  return rows
}

/**
 * With a decree, gives the stand-in the roles that they lack for the days of an absence. Without one, they must share a role. They
 * act in their own account, so they are never both of two officers. Problems: petugas.sedang_cuti, petugas.pengganti_tanpa_peran,
 * petugas.diri_sendiri.
 */
export async function appointStandIn(
  act: Act,
  absence: { cuti_id: string; petugas_id: string; mulai: string; sampai: string },
  petugas_id: string,
  dasar: string | undefined,
): Promise<void> {
  const mulai = absence.mulai < dateOf(act.now) ? dateOf(act.now) : absence.mulai
  const back = addDays(absence.sampai, 1)
  await requirePresent(act, petugas_id, 'penerus_id', mulai)
  const own = (await findHeld(act, petugas_id)).filter(
    (one) => one.mulai <= mulai && (one.sampai ?? back) >= back,
  )
  const needed = (await findHeld(act, absence.petugas_id)).filter(
    (one) => LENT.includes(one.peran) && one.mulai <= mulai && (one.sampai ?? back) > mulai,
  )
  const lacking = needed.filter(
    ({ peran, kode_wilayah }) =>
      !own.some((one) => one.peran === peran && kode_wilayah.startsWith(one.kode_wilayah)),
  )
  if (lacking.length === 0 || (dasar === undefined && lacking.length < needed.length)) return
  if (dasar === undefined || act.actor.peran !== 'admin_kabkota')
    throw new Problem('petugas.pengganti_tanpa_peran', { isian: 'penerus_id' })
  for (const role of lacking)
    await createPenugasan(act, {
      ...role,
      penugasan_id: uuidFrom(absence.cuti_id, role.penugasan_id),
      petugas_id,
      mengganti_id: absence.petugas_id,
      mulai,
      sampai: role.sampai !== null && role.sampai < back ? role.sampai : back,
      dasar,
    })
}

/** Ends the roles that were given for this officer's absence. Returns their decree, by stand-in. */
export async function endStandIn(act: Act, absentId: string): Promise<ReadonlyMap<string, string>> {
  const today = dateOf(act.now)
  const { rows } = await sql<{ penugasan_id: string; petugas_id: string; dasar: string }>`
    select penugasan_id, petugas_id, dasar from penugasan
    where mengganti_id = ${absentId} and sampai > greatest(mulai, ${today}::date)
      and dalam_lingkup(left(kode_wilayah, 4), null)`.execute(act.tx)
  for (const { penugasan_id } of rows) await endPenugasan(act, penugasan_id, today)
  return new Map(rows.map(({ petugas_id, dasar }) => [petugas_id, dasar]))
}
