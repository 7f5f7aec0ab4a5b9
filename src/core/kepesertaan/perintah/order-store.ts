import { hash, randomUUID } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { asUuid, insertGuarded } from '../../../platform/audit/ledger.ts'
import { isKnownCitus } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { Terms } from '../hak/entries.ts'
import { sealSums, sumOrders } from './order-sums.ts'

/** One regency's orders of a programme. `periode` is the first month of a period. */
export interface OrderPeriod {
  kode_kabkota: string
  program: string
  periode: string
}

/** Pay this place. Its amount is for the whole period, and sealed for the period's first month. */
export interface OrderTerms extends Terms {
  tempat_id: string
  /** Of a local programme's transfer: the `nama_id` of the decree's row that has its account. */
  rekening_id?: string | null
  /** When the last payment of its period was reported, if that was before the order. */
  dilaporkan?: Date | null
}

/** A row of `perintah`. */
export interface Order extends OrderTerms, OrderPeriod {
  serah: number
}

/** By which list some orders were sent, and to whom. */
export interface Dispatch {
  berkas_id: string
  /** The list's month or correction. */
  daftar: string
  /** The partner that pays. Null: whoever gets the file. */
  penyalur_id: string | null
  /** The head pays. */
  dilindungi: boolean
  waktu: Date
}

export interface SentOrder extends Order {
  dispatch: Dispatch
}

/** A row of `perintah_serah`, with the orders that it makes and the places whose orders it ends. */
interface Change {
  jenis: 'serah' | 'bawa' | 'lepas' | 'tarik' | 'alih'
  /** The two officers' decision, for `tarik` and `alih`. */
  putusan_id?: string
  dispatch: Dispatch
  made: readonly OrderTerms[]
  ended: readonly string[]
}

/** Until the commit, nobody else orders or withholds a place of this programme here. */
export async function lockOrders(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program }: Omit<OrderPeriod, 'periode'>,
): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext(${`penahanan ${kode_kabkota} ${program}`}))`.execute(tx)
}

/** The live orders of these places, also those that a move has brought. */
export async function findOrders(
  { tx }: Pick<Act, 'tx'>,
  period: OrderPeriod,
  tempatIds: readonly string[],
): Promise<Order[]> {
  if (tempatIds.length === 0) return []
  return (await liveOrdersSql(period, new Set(tempatIds)).execute(tx)).rows
}

/** The same with their dispatch. The session must see protected people. */
export async function findSentOrders(
  act: Pick<Act, 'tx'>,
  period: OrderPeriod,
  tempatIds: readonly string[],
): Promise<SentOrder[]> {
  return withDispatches(act, period, await findOrders(act, period, tempatIds))
}

/** For orders of this period that have been read already. */
export async function withDispatches(
  act: Pick<Act, 'tx'>,
  period: OrderPeriod,
  orders: readonly Order[],
): Promise<SentOrder[]> {
  if (orders.length === 0) return []
  const { rows } = await sql<Dispatch & { nomor: number }>`
    select nomor, berkas_id, daftar, penyalur_id, dilindungi, waktu from perintah_serah
    where kode_kabkota = ${period.kode_kabkota} and program = ${period.program} and periode = ${period.periode}
      and nomor = any (${[...new Set(orders.map(({ serah }) => serah))]}::int[])`.execute(act.tx)
  const dispatches = new Map(rows.map(({ nomor, ...dispatch }) => [nomor, dispatch]))
  return orders.map((order) => {
    const dispatch = dispatches.get(order.serah)
    if (!dispatch) throw new Error(`an order of ${period.program} ${period.periode} has no dispatch`)
    return Object.assign(order, { dispatch })
  })
}

/** Those of these places that have no live order. */
export async function findWithoutOrder(
  { tx }: Pick<Act, 'tx'>,
  period: OrderPeriod,
  places: readonly Pick<Order, 'tempat_id'>[],
): Promise<Set<string>> {
  const asked = new Set(places.map(({ tempat_id }) => tempat_id))
  // nearly all have one, and then no id is fetched
  const { rows } = await sql<{ ids: string[] | null }>`
    select array_agg(tempat_id)::text[] as ids from (${liveOrdersSql(period, asked)}) o
    having count(*) < ${asked.size}`.execute(tx)
  return rows[0] ? asked.difference(new Set(rows[0].ids)) : new Set()
}

function liveOrdersSql(
  { kode_kabkota, program, periode }: OrderPeriod,
  tempatIds: ReadonlySet<string>,
): RawBuilder<Order> {
  const ids = uuidArray(tempatIds)
  const live = sql`select * from perintah
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode} and batal = 0`
  // a new period has no statistics, so each place is looked up
  return isKnownCitus()
    ? sql<Order>`${live} and tempat_id = any (${ids})`
    : sql<Order>`select o.* from unnest(${ids}) i (id), lateral (${live} and tempat_id = i.id offset 0) o`
}

/** The regency whose list carried an order. */
export function originOf({ kode_desa }: OrderTerms): string {
  return kode_desa.slice(0, 4)
}

/** The only writer of orders. The database refuses a second live one for a place. The caller holds `lockOrders`. */
export async function changeOrders(
  act: Pick<Act, 'tx' | 'keystore'>,
  { kode_kabkota, program, periode }: OrderPeriod,
  { jenis, putusan_id, dispatch, made, ended }: Change,
): Promise<void> {
  if (made.length + ended.length === 0) return
  const isOwn = sql`kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}`
  const { rows } = await sql<{ nomor: number | null }>`
    select max(nomor) as nomor from perintah_serah where ${isOwn}`.execute(act.tx)
  const nomor = (rows[0]?.nomor ?? 0) + 1
  const period = { kode_kabkota, program, periode }
  const ending = sql<Order>`update perintah set batal = ${nomor}
    where ${isOwn} and batal = 0 and tempat_id = any (${uuidArray(ended)}) returning *`
  const gone = ended.length > 0 ? (await ending.execute(act.tx)).rows : []
  const orders = made.map(
    ({
      tempat_id,
      keluarga_id,
      individu_id,
      nilai_enc,
      kode_desa,
      rekening_id = null,
      dilaporkan = null,
    }) => ({
      tempat_id,
      keluarga_id,
      individu_id,
      nilai_enc,
      kode_desa,
      rekening_id,
      dilaporkan,
      serah: nomor,
      ...period,
    }),
  )
  const serah_id = randomUUID()
  const change = {
    serah_id,
    ...dispatch,
    ...period,
    jenis,
    nomor,
    putusan_id: putusan_id ?? null,
    sidik: digest(made, ended),
    hitungan_enc: sealSums(act, serah_id, [...sumOrders(act, orders), ...sumOrders(act, gone, -1)]),
  }
  await insertGuarded(act, 'perintah_serah', [change])
  await insertRows(act.tx, 'perintah', orders)
}

function digest(made: readonly OrderTerms[], ended: readonly string[]): string {
  const lines = made.map((one) =>
    [
      one.tempat_id,
      one.keluarga_id,
      one.individu_id,
      one.kode_desa,
      one.nilai_enc?.toString('hex'),
      ...(one.rekening_id ? [one.rekening_id] : []),
    ].join(),
  )
  return asUuid(hash('sha256', [...lines, ...ended].toSorted().join(';')))
}

/** The changes whose orders are not as `digest` had them, or that are missing: of one period, or else of a whole regency. */
export async function findAlteredOrders(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program, periode }: Partial<OrderPeriod> & Pick<OrderPeriod, 'kode_kabkota'>,
): Promise<string[]> {
  const isOwn = sql`kode_kabkota = ${kode_kabkota}
    ${program === undefined ? sql`` : sql`and program = ${program} and periode = ${periode}`}`
  const { rows } = await sql<{ change: string }>`
    select concat_ws(' ', program, periode, nomor, o.sidik) as change from (
      select program, periode, nomor,
        left(encode(sha256(convert_to(string_agg(line, ';' order by line collate "C"), 'UTF8')), 'hex'), 32)::uuid as sidik
      from (
        select program, periode, serah as nomor,
          concat_ws(',', tempat_id, keluarga_id, individu_id, kode_desa, coalesce(encode(nilai_enc, 'hex'), ''), rekening_id) as line
        from perintah where ${isOwn}
        union all select program, periode, batal, tempat_id::text from perintah where ${isOwn} and batal > 0) l
      group by program, periode, nomor) o
    full join (select program, periode, nomor, sidik from perintah_serah where ${isOwn}) s using (program, periode, nomor)
    where o.sidik is distinct from s.sidik order by 1`.execute(tx)
  return rows.map(({ change }) => change)
}
