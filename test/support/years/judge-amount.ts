import { addPeriode } from '../../../src/core/periode/wib.ts'
import type { Judged } from './judge-places.ts'
import { priceOf, SEMBAKO } from './price.ts'
import type { Place, Story } from './story.ts'

/** The two of a notice, and one that may stay undecided. An older notice was about another fall. */
const NOTICE_MONTHS = [2, 3]
const HELD_MONTHS = [0, 1, 2, 3]
const CHEAPEST_COMPONENT = 900_000

interface Earlier {
  /** The last list's places that go on in this one. */
  inherited: readonly Place[]
  /** Also those from which a member has come. */
  sources: readonly Place[]
}

/** What is wrong with the rupiah of a place. */
export function* judgeAmount(
  judged: Judged,
  place: Place,
  { inherited, sources }: Earlier,
): Generator<string> {
  const { periode, hasMinistry } = judged
  const { program, members, toddlers, jumlah } = place
  if (program === 'BPNT' || !hasMinistry) {
    if (jumlah !== (program === 'BPNT' ? SEMBAKO : null)) yield `the list says Rp${jumlah}`
    return
  }
  if (!jumlah) return yield 'it is worth nothing'
  const sure = priceOf(periode, members)
  // a child whose class nobody has recorded goes on counting as it did
  const carried = members.map((one) =>
    toddlers.includes(one) && one.mulai_sekolah === null ? { ...one, tanggal_lahir: `${periode}-01` } : one,
  )
  const highest = Math.max(0, ...sources.map((one) => one.jumlah ?? 0))
  const held = Math.max(...HELD_MONTHS.map((back) => priceOf(addPeriode(periode, -back), carried)))
  const most = sure === 0 ? Math.max(highest, CHEAPEST_COMPONENT) : Math.max(sure, Math.min(highest, held))
  if (jumlah < sure) yield `Rp${jumlah} is less than the Rp${sure} of its members`
  if (jumlah > most) yield `Rp${jumlah} is more than the Rp${most} that confirmed facts explain`
  const notices = judged.notices.filter(({ nama }) => members.some((one) => one.nama === nama))
  for (const last of inherited) {
    if (jumlah >= (last.jumlah ?? 0)) continue
    const fall = `it falls from Rp${last.jumlah} to Rp${jumlah}`
    const isAnnounced = judged.notices.some(
      (one) =>
        one.alasan !== 'nilai.turun' &&
        NOTICE_MONTHS.some((ahead) => addPeriode(one.periode, ahead) === periode),
    )
    if (jumlah < priceOf(periode, carried)) yield `${fall} by a missing fact`
    if (jumlah < priceOf(last.periode, members) && !isAnnounced) yield `${fall} with no word two months ahead`
    if (!notices.some((one) => one.alasan === 'nilai.turun' && one.periode === periode))
      yield `${fall} without a notice`
  }
}

/** A place without a component keeps its amount, but not the part that another place now gets for the same people. */
export function* judgeLeavers(story: Story, places: readonly Place[]): Generator<string> {
  const paid = places.filter(({ program }) => program === 'PKH')
  for (const { periode, family, members, toddlers, jumlah, payee } of paid) {
    const last = story.places.find((one) => one.program === 'PKH' && one.family === family)
    if (
      !last?.jumlah ||
      toddlers.length > 0 ||
      priceOf(last.periode, members) > 0 ||
      priceOf(periode, members) > 0
    )
      continue
    const gone = last.members.filter((one) =>
      paid.some((other) => other.family !== family && other.members.includes(one)),
    )
    if ((jumlah ?? 0) > Math.max(CHEAPEST_COMPONENT, last.jumlah - priceOf(periode, gone)))
      yield `${payee?.nama} still gets PKH for somebody who counts in another family`
  }
}
