import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Dispatch, OrderPeriod, SentOrder } from './order-store.ts'
import { findKnownPayers, findPayerPermits, type PayerPermit } from './payer-permits.ts'

/** A partner that pays a programme in a part of a regency. */
export interface Payer {
  mitra_id: string
  /** Codes of four digits or more. */
  wilayah: readonly string[]
  admitted: Date
  /** It has fetched a list of the programme here. */
  hasFetched: boolean
  /** False: its permission lacks the answer, another partner may pay its villages, and it has shown no sign of paying. */
  isSettled: boolean
  /** It and another bank have permissions from a release without orders, under which their own downloads named no payer. */
  hasShared: boolean
}

type Ledger = Omit<OrderPeriod, 'periode'>

/** As the system. */
export async function findPayers(act: Pick<Act, 'tx' | 'now'>, ledger: Ledger): Promise<Payer[]> {
  return (await findPossiblePayers(act, ledger)).filter(({ isSettled }) => isSettled)
}

/** With those that two officers have yet to settle. */
export async function findPossiblePayers(act: Pick<Act, 'tx' | 'now'>, ledger: Ledger): Promise<Payer[]> {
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
  const rivalsOf = (permit: PayerPermit): PayerPermit[] =>
    permits.filter((other) => other !== permit && overlapRegions(other, permit))
  const doubted = permits.filter((one) => one.membayar !== 'ya' && rivalsOf(one).length > 0)
  const known = await findKnownPayers(act, ledger, doubted)
  const isOld = ({ membayar, mitra_id }: PayerPermit): boolean => membayar === 'lama' && known.has(mitra_id)
  return permits.map((permit) => ({
    mitra_id: permit.mitra_id,
    wilayah: permit.wilayah,
    admitted: permit.admitted,
    hasFetched: fetched.has(permit.mitra_id),
    isSettled: !doubted.includes(permit) || known.has(permit.mitra_id),
    hasShared: isOld(permit) && rivalsOf(permit).some(isOld),
  }))
}

function overlapRegions(one: Pick<Payer, 'wilayah'>, other: Pick<Payer, 'wilayah'>): boolean {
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

/** Only an officer's file has this order, in a village that one of these partners pays. So no payer has it yet. */
export function awaitsPayer({ kode_desa, dispatch }: Sent, payers: readonly Payer[]): boolean {
  const { penyalur_id, dilindungi, waktu } = dispatch
  if (dilindungi || penyalur_id !== null) return false
  return payers.some(
    ({ wilayah, admitted, hasShared }) =>
      !hasShared && admitted <= waktu && wilayah.some((kode) => kode_desa.startsWith(kode)),
  )
}

/** Where a partner never fetches its lists, the officers' files are what it pays from. */
export function selectFetching(payers: readonly Payer[]): Payer[] {
  return payers.filter(({ hasFetched }) => hasFetched)
}
