import { sql } from 'kysely'
import { findSentOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { findWaiting } from '../../../core/kepesertaan/perintah/payers.ts'
import { isUnsent, lacksOrder } from '../susulan/unordered.ts'
import type { Book } from './book.ts'
import type { Evidence } from './find-findings.ts'
import type { Place } from './find-places.ts'
import { isAccepted } from './settle-place.ts'

/** Why no payer has a place's line. `waiting`: only an officer's file or a silent partner has it, where a partner fetches its own. */
export type Unsent = 'unordered' | 'waiting'

/** Those of these places whose line is with no payer. As the system. */
export async function findUnsent(
  act: Act,
  book: Book,
  places: readonly Place[],
): Promise<Map<Place, Unsent>> {
  const { kode_kabkota, program, anggaran } = book.scheme
  const unsent = new Map<Place, Unsent>()
  for (const [{ periode }, own] of Map.groupBy(places, ({ period }) => period)) {
    const ids = book.handovers.get(periode)?.hasOrders ? own.flatMap(({ tempat_id }) => tempat_id ?? []) : []
    const orders = await findSentOrders(act, { kode_kabkota, program, periode }, ids)
    const mayWait = !anggaran && orders.length > 0
    const waiting = new Set(mayWait ? await withScope(act, SCOPE.payers, () => findWaiting(act, orders)) : [])
    const byPlace = new Map(orders.map((order) => [order.tempat_id, order]))
    const missing = own.filter(({ tempat_id = '' }) => !byPlace.has(tempat_id))
    for (const place of anggaran ? await withoutOlder(act, book, periode, missing) : missing)
      unsent.set(place, 'unordered')
    for (const place of waiting.size > 0 ? own : []) {
      const order = byPlace.get(place.tempat_id ?? '')
      if (order && waiting.has(order)) unsent.set(place, 'waiting')
    }
  }
  return unsent
}

/** A local line that an earlier release has sent gets its order only with the next download. */
async function withoutOlder(
  { tx }: Act,
  { scheme, handovers }: Book,
  periode: string,
  places: Place[],
): Promise<Place[]> {
  if (places.length === 0) return places
  const { rows } = await sql<Pick<Place, 'holder_id'>>`select holder_id from anggaran_keluar
    where kode_kabkota = ${scheme.kode_kabkota} and program = ${scheme.program} and periode = ${periode}
      and holder_id = any (${uuidArray(places.map(({ holder_id }) => holder_id))})`.execute(tx)
  const sent = new Set(rows.map(({ holder_id }) => holder_id))
  const withdrawn = handovers.get(periode)?.withdrawn
  return places.filter(({ holder_id, tempat_id = '' }) => !sent.has(holder_id) || withdrawn?.has(tempat_id))
}

/** What is outstanding and with no payer. Null: some is, of an unknown amount. */
export function sumUnsent({ place, amounts, unsent }: Evidence): number | null {
  if (!isOutstanding(place, amounts)) return 0
  if (!place.balance) return unsent ? place.owed && amounts.outstanding : 0
  const { claims } = place.balance
  // a month's arrear lapses if its own line pays it
  const lined = claims.flatMap((one) => (one.isLine ? one.periode : []))
  const left = claims
    .filter(({ outstanding }) => outstanding !== 0)
    .filter((one) => (one.isLine ? unsent : isUnsent(one) && (one.tambahan || !lined.includes(one.periode))))
  if (left.length > 0 && place.owed === null) return null
  return Math.min(
    amounts.outstanding,
    sumBy(left, ({ outstanding }) => outstanding ?? 0),
  )
}

export function isOutstanding(
  { owed, writeOff }: Place,
  { paid, outstanding }: Evidence['amounts'],
): boolean {
  return owed === null ? paid === 0 && !writeOff : outstanding > 0
}

/** In a programme made by form, notes the payments that were reported without an order, after a file or sheet of their round. */
export async function markUnordered(
  act: Act,
  book: Book,
  all: readonly Pick<Evidence, 'place' | 'reports'>[],
): Promise<void> {
  const doubted = all.flatMap(({ place, reports }) => {
    const since = findFirstSheet(book, place)
    // what was reported before a withdrawal is about an earlier order
    const withdrawn = book.handovers.get(place.period.periode)?.withdrawn.get(place.tempat_id ?? '')
    const late = reports.filter(({ of }) => lacksOrder(of, since) && of.waktu >= (withdrawn ?? of.waktu))
    return late.length > 0 ? { place, late } : []
  })
  const unsent = await findUnsent(
    act,
    book,
    doubted.map(({ place }) => place),
  )
  for (const { place, late } of doubted.filter((one) => unsent.has(one.place)))
    place.unordered = {
      reports: late.map(({ of }) => of),
      held: sumBy(late, ({ of, jumlah }) => (isAccepted(place.period, of) ? 0 : (jumlah ?? 0))),
    }
}

export function findFirstSheet(
  { handovers, hidden }: Book,
  { period, kode_desa, individu_id }: Place,
): Date | undefined {
  const sheets = handovers.get(period.periode)?.sheets ?? []
  const isApart = hidden.has(individu_id ?? '')
  return sheets.find((one) => kode_desa?.startsWith(one.kode_wilayah) && (isApart || !one.terpisah))?.waktu
}
