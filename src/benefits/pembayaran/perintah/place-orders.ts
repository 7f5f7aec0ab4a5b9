import { sql } from 'kysely'
import { holderOf, type Terms } from '../../../core/kepesertaan/hak/entries.ts'
import { sealAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import {
  changeOrders,
  type Dispatch,
  lockOrders,
  type OrderPeriod,
  type OrderTerms,
  originOf,
  type SentOrder,
} from '../../../core/kepesertaan/perintah/order-store.ts'
import { findWaiting } from '../../../core/kepesertaan/perintah/payers.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import { findLiveOrders, findPlacesOfLines, freeOrders, periodOfList } from './find-sent.ts'
import type { Deferred } from '../outage/deferred.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'

/** One regency's part of a list that is being handed over. */
export interface Outgoing extends OrderPeriod {
  urutan?: number | null | undefined
  wilayah: string
  dispatch: Dispatch
  /** From `findMovers`. */
  movers: ReadonlySet<string>
  deferred?: Deferred
  /** From `findAbsent`. */
  absent?: ReadonlySet<string>
}

/** A line to be paid. `rupiah`: for its whole period, if that is known here. */
export interface DueLine extends Omit<Terms, 'nilai_enc'> {
  rupiah: number | null
  dilaporkan?: Date | null
}

/** A line whose place had an order already. */
export interface Repeat {
  order: SentOrder
  /**
   * A `copy` has the order's reference and reaches the same payer, who therefore pays it once. An order that went out `apart` has
   * another reference, regency or list, and one for `anotherPayer` is not this one's to pay.
   */
  kind: 'copy' | 'apart' | 'anotherPayer'
}

/** Orders the lines that no payer has for their period, and returns those that one has. A deferred line is only noted. As the system, at read committed. */
export async function placeOrders(
  act: Act,
  list: Outgoing,
  due: readonly DueLine[],
): Promise<Map<DueLine, Repeat>> {
  const placeOf = await findPlacesOfLines(act, list, due)
  const { deferred } = list
  const lines: DueLine[] = []
  for (const line of due)
    if (deferred?.unbooked.has(line.keluarga_id) || deferred?.places.has(placeOf(line))) hold(list, line)
    else lines.push(line)
  const ids = lines.map(placeOf)
  await lockOrders(act, list)
  // no key spans two regencies
  if (ids.some((id) => list.movers.has(id)))
    await sql`select pg_advisory_xact_lock(hashtext(${`perintah ${list.program}`}))`.execute(act.tx)
  const orders = await findLiveOrders(act, list, ids, list.movers)
  const takesOver = await findTakenOver(act, list, orders.values())
  const period = periodOfList(list)
  const repeats = new Map<DueLine, Repeat>()
  const made: OrderTerms[] = []
  const replaced: SentOrder[] = []
  for (const line of lines) {
    const tempat_id = placeOf(line)
    const order = orders.get(tempat_id)
    const repeat = order && { order, kind: compareOrder(list, line, order) }
    // a split of recorded aid read 0 only because of an order that has been withdrawn since
    const isFreed = repeat?.kind === 'copy' && line.rupiah === null && worthOf(act, repeat.order) === 0
    if (repeat && !takesOver(repeat) && !isFreed) {
      repeats.set(line, repeat)
      continue
    }
    if (deferred?.people.has(line.individu_id)) {
      hold(list, line)
      continue
    }
    const { keluarga_id, individu_id, kode_desa, rupiah, dilaporkan = null } = line
    const nilai_enc =
      rupiah === null ? null : sealAmount(act, { keluarga_id, individu_id, ...period }, rupiah)
    made.push({ tempat_id, keluarga_id, individu_id, kode_desa, nilai_enc, dilaporkan })
    if (order) replaced.push(order)
  }
  const isHere = ({ kode_kabkota }: SentOrder): boolean => kode_kabkota === list.kode_kabkota
  const elsewhere = replaced.filter((order) => !isHere(order))
  await freeOrders(act, elsewhere)
  const ended = replaced.filter(isHere).map(({ tempat_id }) => tempat_id)
  await changeOrders(act, period, { jenis: 'serah', dispatch: list.dispatch, made, ended })
  return repeats
}

function hold({ program, deferred }: Outgoing, line: DueLine): void {
  deferred?.holders.add(holderOf(FOR_PEOPLE.includes(program), line))
}

/** What a line is to the order that its place has. */
export function compareOrder(list: Outgoing, line: DueLine, order: SentOrder): Repeat['kind'] {
  const { dilindungi, penyalur_id } = list.dispatch
  const isPersonal = FOR_PEOPLE.includes(list.program)
  if (originOf(order) !== list.kode_kabkota || order.dispatch.dilindungi !== dilindungi) return 'apart'
  if (holderOf(isPersonal, order) !== holderOf(isPersonal, line)) return 'apart'
  if (order.individu_id !== line.individu_id && list.absent?.has(order.individu_id)) return 'apart'
  if (dilindungi) return 'copy'
  // nobody knows who gets an officer's file, but another district's may go to another payer
  const holder = order.dispatch.penyalur_id
  const isSamePayer =
    penyalur_id !== null && holder !== null
      ? penyalur_id === holder
      : order.kode_desa.startsWith(list.wilayah)
  return isSamePayer ? 'copy' : 'anotherPayer'
}

/** A file that reached no payer takes no place from a paying partner, nor from the head. */
async function findTakenOver(
  act: Act,
  { dispatch }: Outgoing,
  orders: Iterable<SentOrder>,
): Promise<(repeat: Repeat) => boolean> {
  if (dispatch.penyalur_id === null) {
    const waiting = new Set(dispatch.dilindungi ? await findWaiting(act, orders) : [])
    return ({ order }) => waiting.has(order)
  }
  const others = [...orders].filter((order) => order.dispatch.penyalur_id !== dispatch.penyalur_id)
  const waiting = new Set(await findWaiting(act, others, (payers) => payers))
  return ({ order, kind }) => waiting.has(order) || (kind === 'copy' && order.dispatch.penyalur_id === null)
}
