import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import { IS_HANDED_OVER } from '../susulan/unordered.ts'
import type { ReportMeaning } from './meaning.ts'
import { findWordAnswers, findWordId } from './meaning-store.ts'
import { readStatusWord, readTransferWord } from './read-status-word.ts'

/** How one sender's statuses are read. Nothing in it depends on whom a row is about, so it tells of no protected person. */
export interface StatusReader {
  /** `isLocal`: in a programme made by form. */
  read(words: string, isLocal?: boolean): ReportMeaning
  isAnswered(words: string): boolean
  /** A list of this period has gone to a payer. */
  isOrdered(program: string, periode: string): boolean
  hasOrders: boolean
}

/** An answer counts unless the heads of the sender's regencies differ. The job then gives each regency's rows its own. */
export async function openStatusReader(act: Act): Promise<StatusReader> {
  const byWord = Map.groupBy(await findWordAnswers(act), ({ kata_id }) => kata_id)
  const { rows } = await withScope(act, SCOPE.aidLists, () =>
    sql<{ list: string }>`select distinct program || ' ' || left(periode, 7) as list from penerima_berkas
      where ${inRegency(act.tx)} and ${IS_HANDED_OVER}`.execute(act.tx),
  )
  const lists = new Set(rows.map(({ list }) => list))
  const findAnswer = (words: string): ReportMeaning | undefined => {
    const [first, ...others] = byWord.get(findWordId(act, words) ?? '') ?? []
    return others.every(({ arti }) => arti === first?.arti) ? first?.arti : undefined
  }
  const meanings = new Map<string, ReportMeaning>()
  return {
    read: (words, isLocal = false) =>
      meanings.getOrInsertComputed(
        `${isLocal} ${words}`,
        () => findAnswer(words) ?? (isLocal ? readTransferWord : readStatusWord)(words),
      ),
    isAnswered: (words) => byWord.size > 0 && findAnswer(words) !== undefined,
    isOrdered: (program, periode) =>
      listPeriod(program, periode).some((one) => lists.has(`${program} ${one}`)),
    hasOrders: lists.size > 0,
  }
}
