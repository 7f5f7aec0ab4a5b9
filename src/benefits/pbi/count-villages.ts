import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { addPeriode, periodeOf } from '../../core/periode/wib.ts'
import type { Village } from './removal/leaving.ts'

const MONTHS = 6

/** The insured people of each village of a regency, and how many were removed there by the last six months' letters. */
export async function countVillages(act: Act, kode_kabkota: string): Promise<Village[]> {
  const month = periodeOf(act.now)
  const { rows } = await sql<Village>`
    select v.kode_desa, sum(v.dijamin)::int as dijamin, sum(v.berhenti)::int as berhenti,
      sum(v.lalu)::int as berhenti_lalu
    from (
      select i.kode_desa, 1 as dijamin, 0 as berhenti, 0 as lalu from pbi_tempat t
      join individu i on i.individu_id = t.individu_id and i.kode_kabkota = t.kode_kabkota
      where t.kode_kabkota = ${kode_kabkota} and t.aktif_sejak is not null
      union all
      select p.kode_desa, 0, 1, (p.periode = ${addPeriode(month, -1)})::int from perkara p
      where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pbi' and p.jalur = 'hapus' and p.status = 'nonaktif'
        and p.kanal <> 'sistem'
        and p.periode < ${month} and p.periode >= ${addPeriode(month, -MONTHS)}) v
    group by v.kode_desa`.execute(act.tx)
  return rows
}
