import type { Act } from '../../../platform/audit/act.ts'
import { findFaktaPenerima } from '../../penduduk/identitas-penerima.ts'
import { findCandidacies, findCandidates, sortSealedLast, type Assumed } from '../../penduduk/penerima.ts'
import { type People, findUnderAge } from './dead-or-young.ts'
import { findHandoverNeeds } from './handover-needs.ts'
import { type Kuasa, findKuasa } from './kuasa.ts'

/**
 * The children among these people, each with who is paid for them, or null. That is the guardian whom officers named, or else
 * the first adult of the family as it stood before one officer's changes; for a sealed child only a sealed one.
 * Nobody of the family stands in for a child who has told an officer to see her alone.
 */
export async function findGuardians(
  act: Act,
  people: People,
  assumed: Assumed = [],
): Promise<Map<string, Kuasa | null>> {
  const children = { ...people, individuIds: [...(await findUnderAge(act, people))] }
  if (children.individuIds.length === 0) return new Map()
  const named = await findKuasa(act, children)
  const needs = await findHandoverNeeds(act, people.kode_kabkota, children.individuIds)
  const families = await findCandidacies(act, people.kode_kabkota, children.individuIds)
  const members = (await findCandidates(act, families, assumed)).filter(({ isSettled }) => isSettled)
  const individuIds = members.map(({ individu_id }) => individu_id)
  const young = await findUnderAge(act, { ...people, individuIds })
  const adults = members.filter(({ individu_id, wasChild }) => !(wasChild ?? young.has(individu_id)))
  const facts = await findFaktaPenerima(
    act,
    adults.map(({ individu_id }) => individu_id),
  )
  // a child who was not sealed with her has stayed, and so does its aid
  const adultsOf = Map.groupBy(sortSealedLast(adults), (one) => one.keluarga_id)
  const own = Map.groupBy(members, (one) => one.individu_id)
  const standIn = (id: string): Kuasa | null => {
    // a second row comes of an earlier release's note, which does not say how the family stood
    const [child, noted] = own.get(id) ?? []
    if (!child || noted || needs.get(id)?.isAloneHeard) return null
    const adult = adultsOf
      .get(child.keluarga_id)
      ?.find((one) => one !== child && (one.isSealed || !child.isSealed))
    const wakil = adult && facts.get(adult.individu_id)
    if (!wakil) return null
    const byFamily = adult.isSealed === child.isSealed ? 'plain' : 'hidden'
    return { cara_terima: 'wali', wakil, waktu: new Date(0), isLapsed: false, byFamily }
  }
  return new Map(
    children.individuIds.map((id) => {
      const kuasa = named.get(id)
      return [id, kuasa?.wakil ? kuasa : standIn(id)]
    }),
  )
}
