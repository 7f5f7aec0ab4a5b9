import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { type Owed, oweArrears, worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import type { Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { monthOf, nextPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { listMonths, listOwedMonths, listPeriod } from '../owed/owed-months.ts'
import { entryIn } from '../owed/period-price.ts'
import type { Undoing } from './later-facts.ts'
import type { Ledger } from './place-period.ts'

/**
 * A family that lost its place by a marriage that was taken back is owed the periods until it had one again. Returns the months
 * in which its people therefore count for it, and not for the family that they had joined. `histories`: of the places that it has held.
 */
export async function oweReturned(
  act: Act,
  { program, rounds }: Ledger,
  undoing: Undoing,
  histories: readonly (readonly Entry[])[],
): Promise<string[]> {
  const own = histories
    .flatMap((history) => selectOwn(history, undoing))
    .toSorted((a, b) => a.periode.localeCompare(b.periode) || a.urutan - b.urutan)
  const confirmed = periodeOf(undoing.known)
  const at = own.findLastIndex(({ sebab, periode }) => sebab === 'bergabung' && monthOf(periode) <= confirmed)
  const last = own.findLast(({ berjalan }, n) => berjalan && n < at)
  const back = own.find(({ berjalan }, n) => berjalan && n > at)
  const loss = last && own.find(({ berjalan }, n) => !berjalan && n > own.indexOf(last))
  const round = rounds.find(({ urutan }) => urutan === back?.urutan)
  if (!last || !loss || !back || !round || round.waktu < undoing.waktu) return []
  const before = own.slice(0, at + 1).filter(({ tempat_id }) => tempat_id === loss.tempat_id)
  const had = listPeriod(program, monthOf(loss.periode)).filter((month) => entryIn(before, month))
  // a place that is won anew much later was not withheld all that time
  const gap = listMonths(loss.periode, round.periode).filter((month) => month <= nextPeriode(confirmed))
  const lost = histories.find(([first]) => first?.tempat_id === loss.tempat_id) ?? []
  const isPassed = lost.some(({ urutan, berjalan }) => urutan === loss.urutan && berjalan)
  // she lost nothing while she collected it herself
  had.push(...gap.filter((month) => isPassed && entryIn(lost, month)?.individu_id === last.individu_id))
  const tempat_id = isPassed ? back.tempat_id : last.tempat_id
  const debt = { ...last, tempat_id, nilai: worthOf(act, last), dasar_id: uuidFrom('batal', round.periode) }
  const owed = listOwedMonths(program, gap, [...had, monthOf(round.periode)])
  await oweArrears(
    act,
    owed.map((periode): Owed => ({ ...debt, periode, sebab: 'tertunda' })),
  )
  // a correction of the place that she has got back would take her own arrear away
  return isPassed && tempat_id === loss.tempat_id ? [] : listOwedMonths(program, gap, had)
}

/** The family's own entries. For it, a place that passed to a spouse without aid has ended too. */
function selectOwn(history: readonly Entry[], { keluarga_id, tujuan_id }: Undoing): Entry[] {
  return history.flatMap((entry, at): Entry | [] => {
    if (entry.keluarga_id === tujuan_id) return entry
    const isPassed = entry.keluarga_id === keluarga_id && history[at - 1]?.keluarga_id === tujuan_id
    return isPassed ? { ...entry, berjalan: false, sebab: 'bergabung' } : []
  })
}
