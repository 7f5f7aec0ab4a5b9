import type { Act } from '../../../platform/audit/act.ts'
import { findUnderAge, type People } from './dead-or-young.ts'
import { findHandoverNeeds, type HandoverNeeds } from './handover-needs.ts'
import { findKuasa, type Kuasa } from './kuasa.ts'

const UNDECIDED: Kuasa = { cara_terima: 'sendiri', waktu: new Date(0), wakil: null, isLapsed: false }

/**
 * `findKuasa` for a list or a page. Who cannot leave home is not said to collect her aid herself, unless two officers
 * who knew of it have said so.
 */
export async function findKuasaOrAsked(
  act: Act,
  people: Pick<People, 'kode_kabkota'> & Partial<People>,
): Promise<Map<string, Kuasa>> {
  const { kode_kabkota, individuIds } = people
  const kuasa = await findKuasa(act, people)
  return addAsked(act, kode_kabkota, kuasa, await findHandoverNeeds(act, kode_kabkota, individuIds))
}

/** The same for a caller who has read both. A child's aid goes to a guardian in any case. */
export async function addAsked(
  act: Act,
  kode_kabkota: string,
  kuasa: ReadonlyMap<string, Kuasa>,
  needs: ReadonlyMap<string, HandoverNeeds>,
): Promise<Map<string, Kuasa>> {
  const individuIds = [...needs].flatMap(([id, own]) => (isUnanswered(own, kuasa.get(id)) ? id : []))
  const children = await findUnderAge(act, { kode_kabkota, individuIds })
  const all = new Map(kuasa)
  for (const id of individuIds)
    if (!children.has(id)) all.set(id, { ...(kuasa.get(id) ?? UNDECIDED), isDeliveryAsked: true })
  return all
}

function isUnanswered(own: HandoverNeeds, kuasa: Kuasa | undefined): boolean {
  if (!own.needs.includes('di_rumah')) return false
  if (!kuasa || kuasa.isLapsed) return true
  return kuasa.cara_terima === 'sendiri' && !own.had('di_rumah', kuasa.waktu)
}
