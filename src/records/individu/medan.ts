import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { KodeDesa } from '../../core/perkara/fields.ts'

/** Minutes on the way to one family, by how its village is reached. */
export const MEDAN = { kota: 15, datar: 30, bukit: 60, kepulauan: 120, terpencil: 240 } as const
export type Medan = keyof typeof MEDAN

/** How a village is reached: the days of work that its visits need follow from it. */
export const recordMedan = defineOfficeAct('kunjungan', 'recordMedan', {
  correction: 'again',
  oleh: ['operator_desa', 'verifikator', 'kepala_opd'],
  fields: { kode_desa: KodeDesa, medan: Type.Enum(Object.keys(MEDAN) as Medan[]) },
  async run(act, { peristiwa_id: medan_id, kode_desa, medan }) {
    const { petugas_id, peran } = act.actor
    const said = { petugas_id, peran, tugas: requireTugas(act, kode_desa) }
    const row = { medan_id, kode_desa, medan, ...said, kode_kabkota: kode_desa.slice(0, 4) }
    await insertRows(act.tx, 'medan_desa', [row], sql`do nothing`)
  },
})

/** The newest word about a village, or what is usual before anybody has said it. */
export async function findMedan({ tx }: Pick<Act, 'tx'>, kode_desa: string): Promise<Medan> {
  const { rows } = await sql<{ medan: Medan }>`
    select medan from medan_desa where kode_desa = ${kode_desa} and kode_kabkota = ${kode_desa.slice(0, 4)}
    order by waktu desc, medan_id limit 1`.execute(tx)
  return rows[0]?.medan ?? usualMedan(kode_desa)
}

/** Cities (71 and above in the code) and the country differ. */
export function usualMedan(kode_desa: string): Medan {
  return Number(kode_desa.slice(2, 4)) > 70 ? 'kota' : 'datar'
}
