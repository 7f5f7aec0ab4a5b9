import { sql } from 'kysely'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { keyOfPeriod } from '../../../core/kepesertaan/hak/corrections.ts'
import { findOwedDecisions, ownPaymentOf } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { ListedLine, Overrides } from '../payees/recipients.ts'
import { findPlacesOfLines, periodOfList } from '../perintah/find-sent.ts'
import type { DueLine, Outgoing, Repeat } from '../perintah/place-orders.ts'
import { priceNothing } from './mark-repeats.ts'

/**
 * Gives the lines whose period two officers have set that amount, and returns them. They are ordered also at Rp0, so that a
 * later rise is an arrear. `changed`: a receiver that takes only changes must read them, also in the period after.
 */
export async function priceDecidedLines(
  act: Act,
  list: Outgoing,
  periode_lalu: string | null,
  lines: readonly ListedLine[],
): Promise<Record<'decided' | 'changed', Set<ListedLine>>> {
  const period = periodOfList(list)
  const before = periodOfList({ ...list, periode: periode_lalu ?? list.periode })
  const isOfBoth = sql`program = ${list.program} and periode in (${before.periode}, ${period.periode})`
  const decisions = await findOwedDecisions(act, list.kode_kabkota, isOfBoth)
  const [decided, changed] = [new Set<ListedLine>(), new Set<ListedLine>()]
  if (decisions.size === 0) return { decided, changed }
  const placeOf = await findPlacesOfLines(act, list, lines)
  for (const line of lines) {
    const tempat_id = placeOf(line)
    const decision = decisions.get(keyOfPeriod({ ...period, tempat_id }))?.at(-1)
    if (decision || decisions.has(keyOfPeriod({ ...before, tempat_id }))) changed.add(line)
    const rupiah = decision ? ownPaymentOf(decision) : null
    if (rupiah === null) continue
    decided.add(line)
    line.rupiah = rupiah
    if (isMonthly(list)) line.jumlah = rupiah
  }
  return { decided, changed }
}

/** What such a line's row says, unless something else does. A copy repeats its order. */
export function markDecidedLines(
  act: Act,
  list: Outgoing,
  decided: ReadonlySet<ListedLine>,
  repeats: ReadonlyMap<DueLine, Repeat>,
  overrides: Overrides,
): void {
  for (const line of decided) {
    const order = repeats.get(line)?.order
    const rupiah = order ? worthOf(act, order) : line.rupiah
    if (rupiah === null) continue
    const cell = isMonthly(list) ? { jumlah: rupiah } : { jumlah_tahap: rupiah }
    overrides.set(line, { ...cell, ...overrides.get(line) })
  }
}

function isMonthly(list: Outgoing): boolean {
  return 'jumlah' in priceNothing(list)
}
