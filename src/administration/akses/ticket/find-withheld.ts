import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Tie } from './tie.ts'
import { findFollowed } from '../../../core/kepesertaan/follow-payees.ts'

/** As on the village's page of the family: aid whose recipient is protected, or has left the regency, counts as hers. */
export async function findWithheld(act: Act, { family, person: { kode_kabkota } }: Tie): Promise<string[]> {
  const all = await findFollowed(act, {
    kode_kabkota,
    individuIds: family.individuIds,
    keluargaIds: [family.keluarga_id],
  })
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where individu_id = any (${all.flatMap(({ penerima_id }) => penerima_id ?? [])}::uuid[])
      and kode_kabkota = ${kode_kabkota} and protection_level = 'biasa' and status_hidup <> 'pindah'`.execute(
    act.tx,
  )
  const told = all.filter(
    ({ penerima_id }) => penerima_id === null || rows.some(({ individu_id }) => individu_id === penerima_id),
  )
  return all.map(({ program }) => program).filter((program) => told.every((one) => one.program !== program))
}
