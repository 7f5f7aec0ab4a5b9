import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { referKelayakan } from '../kelayakan/open-kelayakan.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { ofList } from './programs.ts'

export const REVIEW_JOB = 'kelayakan.aturan'

const List = Type.Object({
  kode_kabkota: Type.String(),
  periode: Type.String(),
  daerah: Type.Optional(Type.String()),
})
const AT_ONCE = 100

/**
 * Job kelayakan.aturan: a rule, a rank or a quota now says no to a family that receives. It keeps its place; an
 * officer examines whether it still qualifies. Once for each time that the answer of the rule changes.
 */
export async function referReviewed(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(List, isi)) return
  const own = { ...sistem, kabkota: isi.kode_kabkota }
  while ((await runAct(setara, own, (act) => referSome(act, isi))) > 0);
}

async function referSome(act: Act, list: Static<typeof List>): Promise<number> {
  const { kode_kabkota, periode, daerah } = list
  const decided = daerah ? sql`daftar_daerah t on t.program = b.program and` : sql`penetapan_kabkota t on`
  const { rows } = await sql<{ individu_id: string; program: string; penetapan_id: string }>`
    select b.individu_id, b.program, t.penetapan_id
    from penetapan_butir b join ${decided} t.periode = b.periode and t.kode_kabkota = b.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and b.periode = ${periode} and b.alasan = 'program.ditinjau' and b.baru
      and ${await ofList(act, list, 'b.program')}
      and not exists (
        select from perkara p join kelayakan k on k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota
        where p.individu_id = b.individu_id and p.kode_kabkota = b.kode_kabkota and k.program = b.program
          and (k.terbuka or p.periode >= left(b.periode, 7)))
    order by b.program, b.individu_id limit ${AT_ONCE}`.execute(act.tx)
  const inputs = rows.map(({ individu_id, program, penetapan_id: acuan }) => {
    const perkara_id = uuidFrom('kelayakan', program, individu_id, periode)
    return {
      ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id), ke: 'diperiksa' as const, acuan },
      ...{ individu_id, program, sumber_kelayakan: 'aturan' as const },
    }
  })
  await referKelayakan.take(act, inputs)
  return rows.length
}
