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
 * A family whose place ended by a marriage that was taken back is owed the periods until it had one again. Returns the months in
 * which its people therefore count for it, and not for the family that they had joined. `histories`: of the places that it has held.
 */
export async function oweReturned(
  act: Act,
  { program, rounds }: Ledger,
  undoing: Undoing,
  histories: readonly (readonly Entry[])[],
): Promise<string[]> {
  const own = histories
    .flat()
    .filter(({ keluarga_id }) => keluarga_id === undoing.tujuan_id)
    .toSorted((a, b) => a.periode.localeCompare(b.periode) || a.urutan - b.urutan)
  const confirmed = periodeOf(undoing.known)
  const at = own.findLastIndex(({ sebab, periode }) => sebab === 'bergabung' && monthOf(periode) <= confirmed)
  const last = own.findLast(({ berjalan }, n) => berjalan && n < at)
  const back = own.find(({ berjalan }, n) => berjalan && n > at)
  const loss = last && own.find(({ berjalan }, n) => !berjalan && n > own.indexOf(last))
  const round = rounds.find(({ urutan }) => urutan === back?.urutan)
  if (!last || !loss || !round || round.waktu < undoing.waktu) return []
  const before = own.slice(0, at + 1).filter(({ tempat_id }) => tempat_id === loss.tempat_id)
  const had = listPeriod(program, monthOf(loss.periode)).filter((month) => entryIn(before, month))
  // a place that is won anew much later was not withheld all that time
  const gap = listMonths(loss.periode, round.periode).filter((month) => month <= nextPeriode(confirmed))
  const debt = { ...last, nilai: worthOf(act, last), dasar_id: uuidFrom('batal', round.periode) }
  const owed = listOwedMonths(program, gap, [...had, monthOf(round.periode)])
  await oweArrears(
    act,
    owed.map((periode): Owed => ({ ...debt, periode, sebab: 'tertunda' })),
  )
  return listOwedMonths(program, gap, had)
}
