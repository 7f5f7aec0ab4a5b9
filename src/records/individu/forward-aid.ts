import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { sql } from 'kysely'
import { enqueue } from '../../platform/db/enqueue.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import { type NewKepesertaan, recordKepesertaanBulk } from '../../core/kepesertaan/kepesertaan-store.ts'
import { arrivedIdOf } from '../../core/penduduk/leavers.ts'
import { PINDAH_JOB } from './move-regency.ts'
import { findHome, hasMembers } from '../../core/kepesertaan/pass-aid.ts'
import { FROM_EVENTS } from '../../core/kepesertaan/passed-on.ts'

/** What the job of moves gets when the head has confirmed a note about a family that has moved away since. */
export const Forwarded = Type.Object({ asal: Type.String(), catatan: Type.String() })

/** A move takes along only aid that counts. What a life event had noted before it follows once it is confirmed. */
export async function enqueueForwarding(act: Act, asal: string, notes: readonly string[]): Promise<void> {
  for (const { catatan_id: catatan } of await findLeftBehind(act, asal, notes))
    await enqueue(act.tx, { nama: PINDAH_JOB, isi: { asal, catatan }, key: catatan })
}

/** Gives that aid to the family that its people have today. */
export async function forwardAid(act: Act, { asal, catatan }: Static<typeof Forwarded>): Promise<void> {
  const facts = await findLeftBehind(act, asal, [catatan])
  for (const { kepesertaan_id, program, sumber, tanggal_sumber, mover_id } of facts) {
    const arrived = await findArrived(act, { individu_id: mover_id, kode_kabkota: asal })
    if (!arrived) continue
    const { pindah_id, kode_kabkota } = arrived
    const keluarga_id = await findHome(act, arrived.individu_id, kode_kabkota)
    if (keluarga_id === null) continue
    await recordKepesertaanBulk(act, [
      {
        kepesertaan_id: uuidFrom('pindah', kepesertaan_id),
        program,
        status: 'ikut',
        individu_id: null,
        keluarga_id,
        sumber,
        tanggal_sumber,
        pindah_id,
        kode_kabkota,
      },
    ])
  }
}

interface LeftBehind extends NewKepesertaan {
  keluarga_id: string
  catatan_id: string
  mover_id: string
}

/** The facts of these notes that count, about families whose last members have moved away. */
async function findLeftBehind(
  act: Act,
  kode_kabkota: string,
  catatan: readonly string[],
): Promise<LeftBehind[]> {
  if (catatan.length === 0) return []
  const { rows } = await sql<LeftBehind>`
    select distinct on (b.kepesertaan_id) b.*, i.individu_id as mover_id from kepesertaan b
    join anggota_keluarga a on a.keluarga_id = b.keluarga_id and a.kode_kabkota = b.kode_kabkota
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and b.catatan_id = any (${catatan}::uuid[]) and b.status = 'ikut'
      and b.sumber = any (${FROM_EVENTS}::text[]) and i.status_hidup = 'pindah' and i.digabung_ke is null
      and a.sampai >= b.tanggal_sumber
    order by b.kepesertaan_id, a.sampai desc, a.hubungan_keluarga`.execute(act.tx)
  const found: LeftBehind[] = []
  for (const row of rows) {
    const { program, keluarga_id } = row
    const [word] = await findReceives(act, { kode_kabkota, program, keluargaIds: [keluarga_id] })
    if (word?.status === 'ikut' && !(await hasMembers(act, keluarga_id, kode_kabkota))) found.push(row)
  }
  return found
}

type Located = Record<'individu_id' | 'kode_kabkota', string>

/** The record that somebody got by their last move. */
async function findArrived(
  act: Act,
  { individu_id, kode_kabkota }: Located,
): Promise<(Located & { pindah_id: string }) | undefined> {
  const { rows } = await sql<{ pindah_id: string; kode_kabkota: string }>`
    select p.pindah_id, p.kode_kabkota_tujuan as kode_kabkota from individu i
    join pindah p on p.pindah_id = i.pindah_id and p.kode_kabkota = i.kode_kabkota
    where i.individu_id = ${individu_id} and i.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const [move] = rows
  if (!move) return undefined
  const arrived = { ...move, individu_id: arrivedIdOf(move.pindah_id, individu_id) }
  return (await findArrived(act, arrived)) ?? arrived
}
