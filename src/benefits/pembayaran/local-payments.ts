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
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { isPaidSql } from '../../core/kepesertaan/denied-reports.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'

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

/** The holders that went out together, and those reported alike. The stored totals may not have them yet. */
export async function groupEvidence(
  act: Act,
  { kode_kabkota, program }: Anggaran,
  periode: string,
): Promise<string[][]> {
  const own = sql`kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}`
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ ids: string }>`
      select string_agg(holder_id::text, ' ') as ids from anggaran_keluar where ${own} group by lewat, waktu
      union all
      select string_agg(coalesce(individu_id, keluarga_id)::text, ' ') from pembayaran where ${own}
      group by keadaan, arti, tanggal`.execute(act.tx),
  )
  return rows.map(({ ids }) => ids.split(' '))
}

/** The holders of whom nothing but payment is reported. */
export async function findPaidHolders(
  act: Act,
  { kode_kabkota, program }: Anggaran,
  periode: string,
): Promise<Set<string>> {
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ id: string }>`select coalesce(individu_id, keluarga_id) as id from pembayaran
      where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
      group by 1 having bool_and(keadaan = 'dibayar' and bulan_disangkal is null)`.execute(act.tx),
  )
  return new Set(rows.map(({ id }) => id))
}

/** The rounds from which a decision carries money on. */
export async function findCarryingRounds(
  { tx }: Pick<Act, 'tx'>,
  anggaran: Anggaran,
): Promise<{ periode: string }[]> {
  const { rows } = await sql<{ periode: string }>`select distinct periode from pembayaran_putusan
    where kode_kabkota = ${anggaran.kode_kabkota} and program = ${anggaran.program} and hasil = 'dibawa'`.execute(
    tx,
  )
  return rows
}

/** Who got a quarter at once knows only the sum, and a cut sum would still exceed one round. */
export async function sumSameDay(act: Act, pembayaran_id: string): Promise<number> {
  const { rows } = await sql<{ jumlah: number }>`select sum(o.jumlah)::float8 as jumlah from pembayaran p
    join pembayaran o on o.kode_kabkota = p.kode_kabkota and o.program = p.program and o.disebut_id = p.disebut_id
      and o.tanggal = p.tanggal and ${isPaidSql('o')}
    where p.pembayaran_id = ${pembayaran_id} and p.kode_kabkota = ${ownKabkota(act)}`.execute(act.tx)
  return rows[0]?.jumlah ?? 0
}
