import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isUndecidedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { findSelfDeclared } from '../../../core/penduduk/kematian/bantahan-kematian.ts'

/**
 * A death or a merge that one officer has undone still holds in the facts, until a second confirms it. Not for whoever
 * has said themselves that they live, or enters by a verified proposal.
 */
export async function keepUndone(act: Pick<Act, 'tx'>, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<{ individu_id: string; tujuan_id: string | null }>`
    select c.individu_id, c.tujuan_id from catatan_bantuan c
    where c.kode_kabkota = ${kode_kabkota} and c.jenis in ('hidup', 'pisah') and ${isUndecidedSql('c', 'confirmed')}
    order by c.waktu`.execute(act.tx)
  if (rows.length === 0) return
  const isOpen = sql`o.kode_kabkota = ${kode_kabkota} and o.hilang is null and not o.masuk`
  const revived = rows.flatMap(({ individu_id, tujuan_id }) => (tujuan_id === null ? individu_id : []))
  const dead = new Set(revived).difference(await findSelfDeclared(act, kode_kabkota, revived))
  await sql`update fakta_orang o set hilang = 'meninggal'
    where o.individu_id = any (${[...dead]}::uuid[]) and ${isOpen}`.execute(act.tx)
  // one by one, and only into a record that stands for itself, so that no ring of merges can arise
  for (const { individu_id, tujuan_id } of rows.filter((row) => row.tujuan_id !== null))
    await sql`update fakta_orang o set hilang = 'ganda', digabung_ke = t.individu_id from fakta_orang t
      where o.individu_id = ${individu_id} and ${isOpen}
        and t.individu_id = ${tujuan_id} and t.kode_kabkota = o.kode_kabkota and t.digabung_ke is null`.execute(
      act.tx,
    )
}
