import { sql } from 'kysely'
import { findAltered } from '../../../core/kepesertaan/hak/rounds.ts'
import { findAlteredDecrees } from '../../../core/kepesertaan/keputusan.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import type { Differences } from './compare-rows.ts'
import { findAlteredArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { findAlteredCorrections } from '../../../core/kepesertaan/hak/corrections.ts'
import { findAlteredOwedDecisions } from '../../../core/kepesertaan/hak/owed-decisions.ts'

/** Compares a regency's ledger of aid with the signatures of its rounds and arrears. */
export function compareLedger(act: Act, kode_kabkota: string): Promise<Differences> {
  return withPlan(act, 'bulk', async () => {
    const { rows } = await sql<{ program: string }>`
      select program from putaran where kode_kabkota = ${kode_kabkota}
      union select program from hak where kode_kabkota = ${kode_kabkota} order by program`.execute(act.tx)
    const found = await findAlteredDecrees(act, kode_kabkota)
    for (const { program } of rows)
      for (const { urutan, sidik } of await findAltered(act, { kode_kabkota, program }))
        found.push(`putaran ${urutan} ${program} tidak sama dengan yang ditandai, sidik sekarang ${sidik}`)
    for (const id of await findAlteredArrears(act, kode_kabkota))
      found.push(`susulan ${id} tidak sama dengan yang ditandai`)
    for (const key of await findAlteredCorrections(act, kode_kabkota))
      found.push(`ralat ${key} tidak sama dengan yang ditandai`)
    for (const key of await findAlteredOwedDecisions(act, kode_kabkota))
      found.push(`putusan hak ${key} tidak sama dengan yang ditandai`)
    return found
  })
}
