import type { Urgency } from './daily-calls.ts'
import type { FindDukcapil } from './dukcapil-client.ts'
import type { OrangRegister } from '../pemadanan-store.ts'
import { comparePadan, type Comparison, type DukcapilAnswer, type PersonAsked } from '../pemadanan.ts'
import { UNREAD } from './read-service-remarks.ts'

/** How many unknown remarks after the last good answer are still about their people, and no beginning outage. */
const LAST_UNKNOWN = 3

/**
 * Asks the registry about people and compares its answers, in the order of the list. Call it outside a transaction.
 * People without a NIK are not asked about; when the registry can't be reached, the result is `layanan_gangguan`. An unknown
 * remark is about its person when the service goes on to answer about others, or did so the last time.
 */
export async function askDukcapil(
  findDukcapil: FindDukcapil,
  people: readonly Pick<OrangRegister, 'orang' | 'is_unread'>[],
  urgency: Urgency = 'now',
): Promise<Comparison[]> {
  const asked = people.flatMap(({ orang }): PersonAsked[] =>
    orang.nik === null ? [] : [{ ...orang, nik: orang.nik }],
  )
  const found = asked.length > 0 ? await findDukcapil(asked, urgency) : undefined
  const answers = people.map(
    ({ orang }): DukcapilAnswer => found?.get(orang.nik ?? '') ?? { keadaan: 'gangguan' },
  )
  const last = answers.findLastIndex(({ keadaan }) => keadaan !== 'gangguan')
  return people.map(({ orang, is_unread }, at) => {
    const answer = answers[at] ?? { keadaan: 'gangguan' }
    const isUnknown = answer.keadaan === 'gangguan' && answer.isWellFormed
    const isOwn = is_unread || (last >= 0 && at <= last + LAST_UNKNOWN)
    return comparePadan(orang, isUnknown && isOwn ? UNREAD : answer)
  })
}
