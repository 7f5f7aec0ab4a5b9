import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import type { CaseAct } from '../../../../core/perkara/act.ts'
import { getPerkara, type Perkara } from '../../../../core/perkara/perkara-store.ts'
import { readSteps } from '../../../../core/perkara/read-steps.ts'
import { rujukan } from '../../../../intake/rujukan/steps.ts'
import type { RujukanPart } from '../own-case.ts'

/** The help to get a NIK that belongs to this case, with what is missing according to the civil registry. */
export async function readRujukan(
  act: Act,
  { akar_id, kode_kabkota }: Perkara,
  acts: readonly CaseAct[],
): Promise<{ perkara: Perkara; part: RujukanPart } | null> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where akar_id = ${akar_id} and akar_id <> perkara_id and kode_kabkota = ${kode_kabkota} and jenis = ${rujukan.jenis}
    order by created_at desc limit 1`.execute(act.tx)
  if (!rows[0]) return null
  const { perkara } = await getPerkara(act, acts, rows[0].perkara_id)
  const last = (await readSteps(act, rujukan, perkara)).at(-1)
  return { perkara, part: { status: perkara.status, kurang: last?.kata ?? null } }
}
