import type { Urgency } from './daily-calls.ts'
import type { FindDukcapil } from './dukcapil-client.ts'
import type { OrangRegister } from './pemadanan-store.ts'
import { comparePadan, type Comparison, type PersonAsked } from './pemadanan.ts'

/**
 * Asks the registry about people and compares its answers, in the order of the list. Call it outside a transaction.
 * People without a NIK are not asked about; when the registry can't be reached, the result is `layanan_gangguan`.
 */
export async function askDukcapil(
  findDukcapil: FindDukcapil,
  people: readonly Pick<OrangRegister, 'orang'>[],
  urgency: Urgency = 'now',
): Promise<Comparison[]> {
  const asked = people.flatMap(({ orang }): PersonAsked[] =>
    orang.nik === null ? [] : [{ ...orang, nik: orang.nik }],
  )
  const answers = asked.length > 0 ? await findDukcapil(asked, urgency) : new Map()
  return people.map(({ orang }) =>
    comparePadan(orang, answers.get(orang.nik ?? '') ?? { keadaan: 'gangguan' }),
  )
}
