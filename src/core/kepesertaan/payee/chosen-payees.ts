import type { Act } from '../../../platform/audit/act.ts'
import { findCandidates, type Assumed, type Penerima } from '../../penduduk/penerima.ts'
import { findReceives, type Receives } from '../receives.ts'
import { findGuardians } from './guardians.ts'

/** Who gets the money of a place. */
export interface ChosenPayee extends Omit<Penerima, 'kode_kabkota'> {
  program: string
  /** Of a family with recorded aid: each of them may be paid next, in this order. */
  adults: string[]
}

/**
 * The places of these families and people for which the register chooses who gets the money, and no signed line: a family's
 * recorded aid, and a child's. By programme and holder; one for which nobody can be paid is missing.
 */
export async function findChosenPayees(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
  assumed: Assumed = [],
): Promise<Map<string, ChosenPayee>> {
  const words = await findCollected(act, kode_kabkota, ids)
  const recorded = words.flatMap(({ periode, keluarga_id }) => (periode === null && keluarga_id) || [])
  const families = Map.groupBy(await findCandidates(act, recorded, assumed), (one) => one.keluarga_id)
  const places = words.flatMap(({ program, periode, keluarga_id, individu_id, penerima_id }) => {
    const members = (periode === null && families.get(keluarga_id ?? '')) || []
    const named = penerima_id ?? individu_id
    const payee = named ?? members[0]?.individu_id
    return payee ? { program, keluarga_id: keluarga_id ?? payee, named, payee, members } : []
  })
  const individuIds = places.map(({ payee }) => payee)
  const guardians = await findGuardians(act, { kode_kabkota, individuIds }, assumed)
  const chosen = new Map<string, ChosenPayee>()
  for (const { program, keluarga_id, named, payee, members } of places) {
    const paid = guardians.get(payee)?.wakil ?? members[0]
    if (!paid) continue
    const { individu_id, kode_desa } = paid
    const adults = members.flatMap((one) => (one.isSettled && !one.isChild ? one.individu_id : []))
    chosen.set(`${program} ${named ?? keluarga_id}`, {
      program,
      keluarga_id,
      individu_id,
      kode_desa,
      adults: [...new Set(adults)],
    })
  }
  return chosen
}

/** The aid of these families and people that an adult must collect. */
export async function findCollected(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Receives[]> {
  return (await findReceives(act, { kode_kabkota, individuIds: ids, keluargaIds: ids })).filter(
    ({ program, status, periode }) =>
      status === 'ikut' &&
      !['PBI', 'PIP'].includes(program) &&
      (periode !== null || act.luar.includes('kementerian')),
  )
}
