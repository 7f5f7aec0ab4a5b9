import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf } from '../../periode/wib.ts'
import type { Dispatch, OrderPeriod, SentOrder } from './order-store.ts'
import { requireRegions } from '../../../platform/db/reach.ts'

/** A partner that pays a programme in a part of a regency. */
export interface Payer {
  mitra_id: string
  /** Codes of four digits or more. */
  wilayah: readonly string[]
  admitted: Date
  /** It has fetched a list of the programme here. */
  hasFetched: boolean
}

interface Permit extends Omit<Payer, 'hasFetched'> {
  membayar: 'ya' | 'lama' | null
  /** All of the permission's regions. */
  regions: readonly string[]
}

type Ledger = Omit<OrderPeriod, 'periode'>

/** As the system. */
export async function findPayers(act: Pick<Act, 'tx' | 'now'>, ledger: Ledger): Promise<Payer[]> {
  const permits = await findPermits(act, ledger)
  if (permits.length === 0) return []
  const rivalsOf = (one: Permit): Permit[] => permits.filter((other) => other !== one && overlap(one, other))
  const isDoubted = permits.some((one) => one.membayar === 'lama' && rivalsOf(one).length > 0)
  const reporters = isDoubted ? await findReporters(act, permits) : new Set<string>()
  const { rows: fetched } = await sql<{ pengambil_id: string }>`
    select distinct pengambil_id from penerima_berkas
    where kode_kabkota = ${ledger.kode_kabkota} and program = ${ledger.program} and mitra is not null`.execute(
    act.tx,
  )
  return permits
    .filter((one) => pays(one, rivalsOf(one), reporters))
    .map((one) => ({ ...one, hasFetched: fetched.some((row) => row.pengambil_id === one.mitra_id) }))
}

/**
 * An earlier release could not say whether a partner pays, and one that only reads must not take a bank's places. So such a
 * partner yields to a rival that is known to pay, and those that shared their lists go on doing so.
 */
function pays(permit: Permit, rivals: readonly Permit[], reporters: ReadonlySet<string>): boolean {
  if (permit.membayar !== 'lama') return true
  const isKnown = ({ membayar, mitra_id }: Permit): boolean => membayar === 'ya' || reporters.has(mitra_id)
  const sharing = rivals.filter(({ membayar }) => membayar === 'lama')
  return isKnown(permit) ? !sharing.some(isKnown) : sharing.length === 0 && !rivals.some(isKnown)
}

function overlap(one: Permit, other: Permit): boolean {
  return one.wilayah.some((a) => other.wilayah.some((b) => a.startsWith(b) || b.startsWith(a)))
}

/** Those in force that show whom the programme pays how much in this regency. */
async function findPermits(
  { tx, now }: Pick<Act, 'tx' | 'now'>,
  { kode_kabkota, program }: Ledger,
): Promise<Permit[]> {
  const { rows } = await sql<Permit>`
    select i.mitra_id, i.wilayah, i.wilayah as regions, i.membayar, m.created_at as admitted
    from (select distinct on (mitra_id) * from mitra_izin order by mitra_id, waktu desc) i
    join mitra m on m.mitra_id = i.mitra_id
    where ${program} = any (i.program) and 'bantuan' = any (i.kolom) and i.membayar is distinct from 'tidak'
      and (i.membayar = 'ya' or i.kolom && array['nik', 'nama_lengkap'])
      and i.sampai > ${dateOf(now)}::date and (m.dihentikan >= i.waktu) is not true`.execute(tx)
  return rows.flatMap((row) => {
    const wilayah = row.wilayah
      .map((kode) => (kode_kabkota.startsWith(kode) ? kode_kabkota : kode))
      .filter((kode) => kode.startsWith(kode_kabkota))
    return wilayah.length > 0 ? { ...row, wilayah } : []
  })
}

async function findReporters({ tx }: Pick<Act, 'tx'>, permits: readonly Permit[]): Promise<Set<string>> {
  const { rows } = await sql<{ pengirim_id: string }>`
    select distinct pengirim_id from pembayaran_berkas
    where pengirim_id = any (${permits.map(({ mitra_id }) => mitra_id)}::uuid[])`.execute(tx)
  const reporters = new Set(rows.map(({ pengirim_id }) => pengirim_id))
  // a partner's files lie in one of its regencies, and a guess could give a bank's places to a reader
  const regions = permits.flatMap((one) =>
    one.membayar === 'ya' || reporters.has(one.mitra_id) ? [] : one.regions,
  )
  await requireRegions(tx, regions)
  return reporters
}

/** Those of these orders that no payer has yet. `select` chooses among the partners of each order's regency. */
export async function findWaiting(
  act: Act,
  orders: Iterable<SentOrder>,
  select: (payers: Payer[]) => Payer[] = selectFetching,
): Promise<SentOrder[]> {
  const open = [...orders].filter(({ dispatch }) => dispatch.penyalur_id === null && !dispatch.dilindungi)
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

/** Only a file has carried this order, in a village that one of these partners pays. So no payer has it yet. */
export function awaitsPayer({ kode_desa, dispatch }: Sent, payers: readonly Payer[]): boolean {
  if (dispatch.penyalur_id !== null || dispatch.dilindungi) return false
  return payers.some(
    ({ wilayah, admitted }) =>
      admitted <= dispatch.waktu && wilayah.some((kode) => kode_desa.startsWith(kode)),
  )
}

/** Where a partner never fetches its lists, the officers' files are what it pays from. */
export function selectFetching(payers: readonly Payer[]): Payer[] {
  return payers.filter(({ hasFetched }) => hasFetched)
}
