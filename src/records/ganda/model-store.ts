import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { OpenModel } from '../linkage/score-online.ts'

/** When a model was first used; null when it never scored anything. */
export async function findDipakaiSejak(act: Act, nama_model: string): Promise<Date | null> {
  const { rows } = await sql<{ dipakai_sejak: Date }>`
    select dipakai_sejak from model_pemadanan where model = ${nama_model}`.execute(act.tx)
  return rows[0]?.dipakai_sejak ?? null
}

/** Records the first use of a model. Call it before the model scores anything. */
export async function recordModel(act: Act, { nama, sidik, model }: OpenModel): Promise<void> {
  // On a cluster even an insert that does nothing needs every worker.
  if (await findDipakaiSejak(act, nama)) return
  const row = {
    ...{ model: nama, nama: model.nama, ambang: model.ambang, dipakai_sejak: act.now },
    ...{ sidik_model: Buffer.from(sidik, 'hex'), sidik_data: Buffer.from(model.sidik_data, 'hex') },
  }
  await insertRows(act.tx, 'model_pemadanan', [row], sql`do nothing`)
}
