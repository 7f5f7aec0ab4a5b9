import { sql } from 'kysely'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import type { Owed } from '../../../core/kepesertaan/hak/arrears.ts'
import { findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import type { Former } from './former-holders.ts'

/**
 * A mover's period that her old regency calls paid without an order is owed there, where that report holds it for two officers.
 * If it was not paid, it follows her like any arrear. A report about a family in which others have stayed is not about her.
 */
export async function placeBesideReport(act: Act, owed: Owed, { id, kode_kabkota }: Former): Promise<Owed[]> {
  const members = sql`select individu_id from anggota_keluarga where kode_kabkota = ${kode_kabkota} and keluarga_id = ${id}`
  const { rows } = await sql<Pick<Owed, 'individu_id' | 'kode_desa'>>`
    select individu_id, kode_desa from individu
    where kode_kabkota = ${kode_kabkota} and pindah_id is not null
      and individu_id = any (array(select ${id}::uuid union all ${members}))
      and not exists (${members} and sampai is null)
    order by tanggal_lahir, individu_id limit 1`.execute(act.tx)
  const [mover] = rows
  if (!mover) return [owed]
  const entry = (await findEntries(act, kode_kabkota, [id])).findLast(
    ({ program }) => program === owed.program,
  )
  const { individu_id, kode_desa } = entry ?? mover
  const there = {
    tempat_id: (entry ?? owed).tempat_id,
    keluarga_id: id,
    individu_id,
    kode_desa,
    kode_kabkota,
  }
  await enqueueRecount(act, kode_kabkota, 'pindah')
  return listPeriod(owed.program, owed.periode).map((periode) => ({ ...owed, ...there, periode }))
}
