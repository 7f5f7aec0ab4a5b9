import type { Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Person } from '../open-person.ts'
import { findPaid } from './find-paid.ts'

/**
 * May a payee's own key stop this collector at once? Not a member who collects her own family's aid: it is her money too.
 * Her needs are not read, so the answer tells him nothing of what she asked.
 */
export async function mayStopCollector(
  act: Act,
  { individu_id: payee_id, kode_kabkota }: Pick<Person, 'individu_id' | 'kode_kabkota'>,
  kuasa: Kuasa | undefined,
): Promise<boolean> {
  if (kuasa?.cara_terima !== 'diambilkan' || !kuasa.wakil) return false
  const { individu_id } = kuasa.wakil
  const records = await findSeorangBulk(act, [payee_id, individu_id])
  const collector = { individu_id, records: records.get(individu_id) ?? [individu_id] }
  const paid = (await findPaid(act, kode_kabkota, [collector])).get(individu_id)
  return !paid?.familyPayees.some((id) => records.get(payee_id)?.includes(id))
}
