import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { budgetOf, countOpenings, hourOf } from '../../platform/audit/opening-budget.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

/**
 * This officer has looked up as many people within the hour as raise an alarm; returns its id. The people exist nowhere:
 * who examines the alarm sees only their number.
 */
export function lookUpMany(deps: ActDeps, officer: Actor): Promise<string> {
  const entries = Array.from({ length: budgetOf(officer.peran) }, (_, n) => ({
    ...{ jenis: 'individu.open', kode_kabkota: officer.kabkota, isi: { keperluan: 'cari' } },
    subject_id: uuidFrom('latihan', officer.petugas_id ?? '', String(n)),
  }))
  return runAct(deps, officer, async (act) => {
    await countOpenings(act, entries)
    return hourOf(act).bukaan_id
  })
}
