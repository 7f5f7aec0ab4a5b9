import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { fitPlaces } from './tempat.ts'

/** Job: makes the places of the regencies' ledgers from the ministry's decrees. */
export const PLACES_JOB = 'pbi.tempat'

const Regency = Type.Object({ kode_kabkota: Type.String() })

/** Job pbi.tempat: fits a regency's places to its newest decree; without a regency, those of all that have one. */
export async function runPlaces(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Regency, isi)) return runAct(setara, sistem, spread)
  const { kode_kabkota } = isi
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, (act) => fitPlaces(act, kode_kabkota))
}

async function spread(act: Act): Promise<void> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from kuota where program = 'PBI'`.execute(act.tx)
  for (const { kode_kabkota } of rows)
    await enqueue(act.tx, { nama: PLACES_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}
