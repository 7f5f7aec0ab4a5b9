import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { holderOfNama } from '../../core/kepesertaan/keputusan.ts'
import type { LocalAid } from '../../core/kepesertaan/local-aid.ts'
import { findPayments, type Payment } from './payment-store.ts'
import { openBook } from './reconcile/book.ts'
import type { Line } from './reconcile/line.ts'
import { reconcile } from './reconcile/reconcile.ts'
import { schemeOf } from './reconcile/scheme.ts'

/** What was reported about the rounds of this aid, newest first. Another payee of the same family has other rounds. */
export async function findLocalPayments(act: Act, aid: LocalAid): Promise<Payment[]> {
  const { program, kode_kabkota } = aid.anggaran
  const ids = [holderOfNama(aid.anggaran, aid), aid.individu_id]
  const months = aid.rounds.flatMap((round) => round.months)
  const all = await withScope(act, SCOPE.decrees, () => findPayments(act, { ids, kode_kabkota }))
  return all.filter((one) => one.program === program && months.includes(one.periode))
}

/** The balance of each of its opened rounds. Findings stay behind: one may be her complaint. */
export async function findLocalLines(act: Act, aid: LocalAid): Promise<Omit<Line, 'findings'>[]> {
  const months = aid.rounds.flatMap((round) => round.months)
  const holder = holderOfNama(aid.anggaran, aid)
  const lines = await reconcile(act, await openBook(act, schemeOf(aid.anggaran), months), [holder])
  return lines
    .filter(
      (one) => one.source === 'ledger' && one.holder_id === holder && one.individu_id === aid.individu_id,
    )
    .map(({ findings: _findings, ...line }) => line)
}

/** The first months of its rounds whose debt was written off. Few programmes have one, so most are not reconciled for this. */
export async function findWrittenOff(act: Act, aid: LocalAid): Promise<string[]> {
  const { program, kode_kabkota } = aid.anggaran
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql`select putusan_id from pembayaran_putusan
      where kode_kabkota = ${kode_kabkota} and program = ${program} and hasil = 'gugur' limit 1`.execute(
      act.tx,
    ),
  )
  if (rows.length === 0) return []
  return (await findLocalLines(act, aid)).flatMap(({ cancelled, periode }) => (cancelled > 0 ? periode : []))
}
