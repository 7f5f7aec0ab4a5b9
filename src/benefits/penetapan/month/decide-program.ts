import type { Act } from '../../../platform/audit/act.ts'
import { insertAmounts } from '../list/amounts.ts'
import { bookList } from '../owed/book-list.ts'
import { insertProgram } from '../list/lines.ts'
import { notifyAmounts } from '../nilai/notify-amounts.ts'
import type { Listed } from '../programs.ts'
import type { Scope } from '../scope.ts'

/** One programme of a list, after those `decided` before it: its lines, their amounts, and its round in the ledger. */
export async function decideProgram(
  act: Act,
  scope: Scope,
  own: Listed,
  decided: readonly Listed[],
): Promise<void> {
  const before = { into: 'penetapan_butir', decided } as const
  await insertProgram(act, scope, own, before)
  const { fallen, repriced } = await insertAmounts(act, scope, own, before)
  await notifyAmounts(act, scope, 'turun', fallen)
  await bookList(act, scope, own, repriced)
}
