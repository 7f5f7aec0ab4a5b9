import type { Act } from '../../../platform/audit/act.ts'
import { sql } from 'kysely'
import { withPlan } from '../../../platform/db/plans.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import type { AmountNotice } from '../../../core/kabar/kabar.ts'
import type { Scope } from '../scope.ts'

const PEOPLE_AT_ONCE = 5_000

/** Each person gets one notice of a kind for a list or month, however many of their programmes it is about. */
export async function notifyAmounts(
  act: Act,
  { kode_kabkota, periode }: Pick<Scope, 'kode_kabkota' | 'periode'>,
  kind: AmountNotice,
  people: readonly string[],
): Promise<void> {
  const notice = {
    kode: 'penetapan.hasil',
    alasan: `nilai.${kind}`,
    pembawa: 'desa',
    periode,
    kode_kabkota,
  } as const
  for (let from = 0; from < people.length; from += PEOPLE_AT_ONCE)
    await withPlan(act, 'decisionCases', async () => {
      const { rows } = await sql<{ individu_id: string; kode_desa: string }>`
        select individu_id, kode_desa from individu
        where kode_kabkota = ${kode_kabkota} and individu_id = any (${people.slice(from, from + PEOPLE_AT_ONCE)}::uuid[])`.execute(
        act.tx,
      )
      await insertKabar(
        act,
        rows.map((row) => ({
          ...row,
          ...notice,
          kabar_id: uuidFrom(notice.alasan, row.individu_id, periode),
        })),
      )
    })
}
