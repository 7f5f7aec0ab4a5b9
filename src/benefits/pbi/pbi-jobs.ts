import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { findAwaiting, followLists } from './await-list.ts'
import { fitPlaces } from './tempat.ts'

/** Job: makes the places of the regencies' ledgers from the ministry's decrees. */
export const PLACES_JOB = 'pbi.tempat'

const Regency = Type.Object({ kode_kabkota: Type.String() })

/** Job pbi.tempat: fits a regency's places to its newest decree; without a regency, those of all that have one. */
export async function runPlaces(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Regency, isi)) return runAct(setara, sistem, spread)
  const { kode_kabkota } = isi
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, (act) => fitPlaces(act, kode_kabkota))
  await runAwaiting(setara, sistem, isi)
}

/** The part of a regency's job that follows its lists from BPJS. */
export function runAwaiting(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { kode_kabkota } = Value.Parse(Regency, isi)
  return runAct(setara, { ...sistem, kabkota: kode_kabkota }, (act) => followLists(act, kode_kabkota))
}

/** After a list from BPJS is confirmed or refused. */
export async function enqueueAwaiting(act: Act, kode_kabkota: string): Promise<void> {
  if ((await findAwaiting(act, kode_kabkota)).length > 0)
    await enqueue(act.tx, { nama: PLACES_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

async function spread(act: Act): Promise<void> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from kuota where program = 'PBI'`.execute(act.tx)
  for (const { kode_kabkota } of rows)
    await enqueue(act.tx, { nama: PLACES_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}
