import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { determinePbi } from '../../pbi/batch-steps.ts'
import type { Scope } from '../scope.ts'

const CASES_AT_ONCE = 1_000

/** The month's decision includes the changes in health insurance that the regent's letter endorsed. Returns their number. */
export async function determineInsurance(
  act: Act,
  { kode_kabkota, periode }: Pick<Scope, 'kode_kabkota' | 'periode'>,
  penetapan_id: string,
): Promise<number> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where kode_kabkota = ${kode_kabkota} and jenis = 'pbi' and status = 'disahkan' and periode <= ${periode}
    order by perkara_id`.execute(act.tx)
  const inputs = rows.map(({ perkara_id }) => {
    const peristiwa_id = uuidFrom('determine', penetapan_id, perkara_id)
    return { perkara_id, peristiwa_id, ke: 'ditetapkan' as const, acuan: penetapan_id }
  })
  for (let at = 0; at < inputs.length; at += CASES_AT_ONCE)
    await determinePbi.take(act, inputs.slice(at, at + CASES_AT_ONCE))
  return inputs.length
}
