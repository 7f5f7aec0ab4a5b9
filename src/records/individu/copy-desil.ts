import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { recordDesilBulk } from '../../core/penduduk/hunian-store.ts'
import type { NewDesil } from '../../core/penduduk/keluarga.ts'

/** Job: a family that came out of another one gets its rank. Only the system may write ranks. */
export const DESIL_JOB = 'keluarga.peringkat'

const Split = Type.Object({ asal_id: Type.String(), keluarga_id: Type.String(), kode_kabkota: Type.String() })

/** A new family has the welfare rank of the one that it left until it gets its own, so that no programme passes it by. */
export function followDesil(
  { tx }: Pick<Act, 'tx'>,
  split: { asal_id: string; keluarga_id: string; kode_kabkota: string },
): Promise<void> {
  return enqueue(tx, { nama: DESIL_JOB, isi: split, key: split.keluarga_id })
}

export async function runDesil(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Split, isi)) return
  const { asal_id, keluarga_id, kode_kabkota } = isi
  const own = { ...sistem, kabkota: kode_kabkota }
  await runAct(deps, own, (act) => copyDesil(act, asal_id, { keluarga_id, kode_kabkota }))
}

export async function copyDesil(
  act: Act,
  asal_id: string | null,
  to: { keluarga_id: string; kode_kabkota: string },
): Promise<void> {
  const { rows } = await sql<NewDesil>`
    select sumber, versi, tanggal, desil, desil_sampai from desil where keluarga_id = ${asal_id}`.execute(
    act.tx,
  )
  if (rows.length > 0)
    await recordDesilBulk(
      act,
      rows.map((row) => ({ ...row, ...to })),
    )
}
