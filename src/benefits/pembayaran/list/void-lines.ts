import { sql } from 'kysely'
import { findCorrections, sumDeductions } from '../../../core/kepesertaan/hak/corrections.ts'
import { holderOf, placesSql } from '../../../core/kepesertaan/hak/entries.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { findWithPayer } from '../../penetapan/public.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import { findWithoutOrder } from '../../../core/kepesertaan/perintah/order-store.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { ListedLine } from '../payees/recipients.ts'
import { findDecidedWriteOffs, hasDecidedWriteOffs } from '../write-off/find-write-offs.ts'
import { findPlacesOfLines, periodOfList } from '../perintah/find-sent.ts'
import type { Part } from './split-list.ts'

/** The holders on a signed list whose period has turned out not to be owed, and which no payer has yet. */
export async function findVoidHolders(act: Act, part: Part): Promise<Set<string>> {
  const period = periodOfList(part)
  const isOwn = sql`program = ${period.program} and periode = ${period.periode}`
  const corrections = await findCorrections(act, part.kode_kabkota, isOwn)
  const ids = [...corrections.values()].flatMap((own) =>
    own[0] && sumDeductions(act, own) === Infinity ? own[0].tempat_id : [],
  )
  if (ids.length === 0) return new Set()
  const sent = await findWithPayer(act, period, ids)
  const { rows } = await placesSql(part, ids).execute(act.tx)
  const isPersonal = FOR_PEOPLE.includes(part.program)
  return new Set(rows.flatMap((place) => (sent.has(place.tempat_id) ? [] : holderOf(isPersonal, place))))
}

/** The lines that two officers have written off before any list ordered them. */
export function findWrittenOffLines(
  act: Act,
  part: Part,
  lines: readonly ListedLine[],
): Promise<Set<ListedLine>> {
  return withScope(act, SCOPE.reconciliation, async () => {
    const period = periodOfList(part)
    if (!(await hasDecidedWriteOffs(act, period))) return new Set()
    const placeOf = await findPlacesOfLines(act, part, lines)
    const places = lines.map((line) => {
      const tempat_id = placeOf(line)
      return { line, tempat_id, periode: period.periode, keys: [line.id, tempat_id] }
    })
    const decided = [...(await findDecidedWriteOffs(act, period, places)).keys()]
    const unordered = await findWithoutOrder(act, period, decided)
    return new Set(decided.flatMap(({ line, tempat_id }) => (unordered.has(tempat_id) ? line : [])))
  })
}
