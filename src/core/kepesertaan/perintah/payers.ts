import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Dispatch, OrderPeriod, SentOrder } from './order-store.ts'
import { findKnownPayers, findPayerPermits, type PayerPermit } from './payer-permits.ts'

/** A partner that pays a programme in a part of a regency, or is silent: nothing shows yet whether it does. */
export interface Payer {
  mitra_id: string
  /** Codes of four digits or more. */
  wilayah: readonly string[]
  admitted: Date
  /** It has fetched a list of the programme here. */
  hasFetched: boolean
  /** Null: it is silent, or nothing depends on it. */
  knownSince: Date | null
  /** It is silent, and another partner may pay the same villages. No order waits for it, and it takes none from a partner. */
  isDoubted: boolean
  /** The other partners that are silent. Their orders keep nothing from this one. */
  silent: ReadonlySet<string>
  /** The partners whose orders it reads in full. */
  shares: ReadonlySet<string>
}

type Ledger = Omit<OrderPeriod, 'periode'>

/** As the system. */
export async function findPayers(act: Pick<Act, 'tx' | 'now'>, ledger: Ledger): Promise<Payer[]> {
  const all = await findPayerPermits(act, ledger.kode_kabkota)
  const permits = all.filter(
    (one) => one.mayPay && one.program.includes(ledger.program) && one.wilayah.length > 0,
  )
  if (permits.length === 0) return []
  const { rows } = await sql<{ pengambil_id: string }>`
    select distinct pengambil_id from penerima_berkas
    where kode_kabkota = ${ledger.kode_kabkota} and program = ${ledger.program} and mitra is not null`.execute(
    act.tx,
  )
  const fetched = new Set(rows.map(({ pengambil_id }) => pengambil_id))
  const present = all.filter(
    (one) =>
      permits.includes(one) || (fetched.has(one.mitra_id) && permits.some((other) => meet(one, other))),
  )
  const known = await findKnownPayers(act, ledger, present)
  return permits.flatMap((permit): Payer | [] => {
    const { mitra_id, wilayah, admitted, membayar } = permit
    const others = present.filter((other) => other !== permit && meet(other, permit))
    const rivals = others.filter((other) => permits.includes(other))
    const knownSince = known.get(mitra_id) ?? null
    // banks that shared their lists under a release without orders go on doing so
    const isOld = (one: PayerPermit): boolean => one.membayar === 'lama' && known.has(one.mitra_id)
    if (isOld(permit) && rivals.some(isOld)) return []
    const silent = new Set(others.flatMap((other) => (known.has(other.mitra_id) ? [] : other.mitra_id)))
    // a silent partner may be a second bank, so it yields where officers have said who pays
    const open = knownSince ? [] : rivals.filter((other) => membayar === 'lama' || other.membayar !== 'ya')
    const shares = silent.union(new Set(open.map((other) => other.mitra_id)))
    const isDoubted = !knownSince && rivals.length > 0
    return {
      mitra_id,
      wilayah,
      admitted,
      hasFetched: fetched.has(mitra_id),
      knownSince,
      isDoubted,
      silent,
      shares,
    }
  })
}

/** They have had a village in common at one time. A bank that left before its successor came keeps what it was sent. */
function meet(earlier: PayerPermit, permit: PayerPermit): boolean {
  return earlier.ends > permit.admitted && overlapRegions(earlier, permit)
}

export function overlapRegions(one: Pick<Payer, 'wilayah'>, other: Pick<Payer, 'wilayah'>): boolean {
  return one.wilayah.some((a) => other.wilayah.some((b) => a.startsWith(b) || b.startsWith(a)))
}

/** Those of these orders that no payer has yet. `select` chooses among the partners of each order's regency. */
export async function findWaiting(
  act: Act,
  orders: Iterable<SentOrder>,
  select: (payers: Payer[]) => Payer[] = selectFetching,
): Promise<SentOrder[]> {
  const open = [...orders].filter(({ dispatch }) => !dispatch.dilindungi)
  const waiting: SentOrder[][] = []
  for (const own of Map.groupBy(open, (one) => one.kode_kabkota).values()) {
    const payers = own[0] ? select(await findPayers(act, own[0])) : []
    waiting.push(own.filter((order) => awaitsPayer(order, payers)))
  }
  return waiting.flat()
}

interface Sent {
  kode_desa: string
  dispatch: Pick<Dispatch, 'penyalur_id' | 'dilindungi' | 'waktu'>
}

/**
 * Only a file or a silent partner has this order, in a village that one of these partners pays. So no payer has it yet. A partner
 * that was silent itself at the time may have read a copy, so nothing waits for it.
 */
export function awaitsPayer({ kode_desa, dispatch }: Sent, payers: readonly Payer[]): boolean {
  const { penyalur_id, dilindungi, waktu } = dispatch
  if (dilindungi) return false
  return payers.some(({ wilayah, admitted, knownSince, isDoubted, silent }) => {
    if (isDoubted || (penyalur_id !== null && !silent.has(penyalur_id))) return false
    const since = penyalur_id === null ? admitted : knownSince
    return since !== null && since <= waktu && wilayah.some((kode) => kode_desa.startsWith(kode))
  })
}

/** Where a partner never fetches its lists, the officers' files are what it pays from. */
export function selectFetching(payers: readonly Payer[]): Payer[] {
  return payers.filter(({ hasFetched }) => hasFetched)
}
