import type { Act } from '../../platform/audit/act.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { findSentAsFamily } from '../../core/perkara/citizen/family-tickets.ts'
import { findOpenSenders } from '../../intake/usulan/public.ts'
import { findMissing } from '../../records/individu/public.ts'
import { FACT_QUESTIONS, PERSONAL_QUESTIONS, SENDER_QUESTION } from './instrumen/instrumen-anggota.ts'

/**
 * Which personal questions a visit for these cases skips for a member. A proposed person is asked all that the register
 * lacks. The others are asked only their birth, which decides the family's aid.
 */
export async function readUnasked(
  act: Act,
  cases: readonly { perkara_id: string; individu_id: string }[],
): Promise<(fakta: IndividuVersi) => string[]> {
  const sentAsFamily = await findSentAsFamily(
    act,
    cases.map(({ perkara_id }) => perkara_id),
  )
  const senders = await findOpenSenders(
    act,
    cases.map(({ individu_id }) => individu_id),
  )
  const sentByOthers = sentAsFamily.union(
    new Set(senders.filter(({ isAccompanied }) => isAccompanied).map(({ perkara_id }) => perkara_id)),
  )
  const casesOf = Map.groupBy(cases, ({ individu_id }) => individu_id)
  return (fakta) => {
    const own = casesOf.get(fakta.individu_id) ?? []
    const asked = findMissing(fakta).flatMap((name): string[] => {
      if (name === 'tanggal_lahir') return [FACT_QUESTIONS.tanggal_lahir.nama, FACT_QUESTIONS.umur.nama]
      return name === 'nik' || own.length === 0 ? [] : [FACT_QUESTIONS[name].nama]
    })
    // the number on record may be the sender's
    if (own.some(({ perkara_id }) => sentByOthers.has(perkara_id)))
      asked.push(SENDER_QUESTION.nama, FACT_QUESTIONS.telepon.nama)
    return PERSONAL_QUESTIONS.map(({ nama }) => nama).filter((nama) => !asked.includes(nama))
  }
}
