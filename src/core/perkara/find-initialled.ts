import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { CaseAct } from './act.ts'
import { TAKE_BACK } from './standing.ts'
import { stepsOfAct } from './steps.ts'

/** The cases whose take-back one officer has initialled and this one may complete, oldest first. No queue holds them. */
export async function findInitialledTakeBacks(act: Act, acts: readonly CaseAct[]): Promise<string[]> {
  const places = acts
    .filter(({ tindakan }) => tindakan === TAKE_BACK)
    .flatMap(stepsOfAct)
    .filter(({ peran, peran_kedua }) => peran === act.actor.peran && peran_kedua !== '')
    .map(({ jenis, dari }) => `${jenis} ${dari}`)
  if (places.length === 0) return []
  const { rows } = await sql<{ perkara_id: string }>`
    select f.perkara_id from paraf f
    join perkara p on p.perkara_id = f.perkara_id and p.urutan = f.urutan and p.kode_kabkota = f.kode_kabkota
    where f.tindakan = ${sql.lit(TAKE_BACK)} and ${inRegency(act.tx, 'f')} and f.petugas_id <> ${act.actor.petugas_id}
      and p.jenis || ' ' || p.status = any (${[...new Set(places)]}::text[])
    group by f.perkara_id order by min(f.waktu) limit 25`.execute(act.tx)
  return rows.map(({ perkara_id }) => perkara_id)
}
