import { keyOfPeriod } from '../../../core/kepesertaan/hak/corrections.ts'
import { findEntries, holderOf, type Terms } from '../../../core/kepesertaan/hak/entries.ts'
import { findOwedDecisionsOf, type OwedDecision } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import { findOrders, type Order } from '../../../core/kepesertaan/perintah/order-store.ts'
import { nextPeriode, periodeOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findKeluarga, type Person } from '../../../records/individu/public.ts'
import { findPlacesOfLines } from '../perintah/find-sent.ts'
import { type Book, openBook, type Period } from '../reconcile/book.ts'
import { findCeilings, findExpected } from '../reconcile/find-expected.ts'
import { reconcile, settleLines } from '../reconcile/reconcile.ts'
import type { Scheme } from '../reconcile/scheme.ts'
import { findBalances } from '../susulan/balance.ts'
import type { Claim } from '../susulan/claims.ts'

/** A place in one period, as two officers find it when they correct what it is owed. */
export interface OwedPeriod extends Omit<Terms, 'nilai_enc'> {
  tempat_id: string
  period: Period
  /** Rupiah. Null: unknown. */
  owed: number | null
  /** The most that the rule gives any place in this period. */
  ceiling: number
  /** Empty where the ledger has nothing for the period. */
  claims: readonly Claim[]
  /** The months in which the place's own payment is, or will be, owed. */
  months: readonly string[]
  order: Order | undefined
  isWrittenOff: boolean
  /** Oldest first. */
  decisions: readonly OwedDecision[]
}

type Located = Omit<OwedPeriod, 'period' | 'ceiling' | 'order' | 'decisions' | 'isWrittenOff'>

/** The place whose payee this person is, or else her family's. Null: this regency owes none that could be corrected. */
export function findOwedPeriod(
  act: Act,
  scheme: Scheme,
  month: string,
  person: Person,
): Promise<OwedPeriod | null> {
  return withScope(act, SCOPE.reconciliation, async () => {
    const { kode_kabkota, program, isPersonal } = scheme
    const book = await openBook(act, scheme, [month])
    const [period] = book.periods
    if (!period || (!period.ledger && period.periode > nextPeriode(periodeOf(act.now)))) return null
    const family = isPersonal ? null : await findKeluarga(act, person)
    const ids = family ? [...person.records, family] : person.records
    const place = await locatePlace(act, book, period, ids, person)
    const ceiling = (await findCeilings(act, book, [period])).get(period)
    if (!place || ceiling === undefined) return null
    // a relative's name must not lead to a payee who hides or has left
    if (book.hidden.has(place.individu_id) && !person.records.includes(place.individu_id)) return null
    const meant = { kode_kabkota, program, periode: period.periode, tempat_id: place.tempat_id }
    const [order] = await findOrders(act, meant, [place.tempat_id])
    const decisions = (await findOwedDecisionsOf(act, [meant])).get(keyOfPeriod(meant)) ?? []
    const lines = await reconcile(act, book, ids)
    const isWrittenOff = lines.some(({ writeOff }) => writeOff)
    return { ...place, period, ceiling, order, decisions, isWrittenOff }
  })
}

async function locatePlace(
  act: Act,
  book: Book,
  period: Period,
  ids: readonly string[],
  person: Person,
): Promise<Located | null> {
  const { kode_kabkota, program } = book.scheme
  const months = period.ledger ? period.months : []
  const asked = { kode_kabkota, program, ids, months, arrearsOf: period.months, moversDue: book.moversDue }
  const balances = await findBalances(act, { ...asked, withEmptied: true })
  const isPayee = ({ individu_id }: Claim): boolean => person.records.includes(individu_id)
  const balance = balances.find(({ claims }) => claims.some(isPayee)) ?? balances[0]
  const terms = balance?.claims.findLast(({ tambahan }) => !tambahan) ?? balance?.claims[0]
  if (!balance || !terms) return locateUnbooked(act, book, period, ids, person)
  if (!balance.isDueHere || balance.cancelled > (balance.writeOff?.jumlah ?? 0)) return null
  const { tempat_id, keluarga_id, individu_id, kode_desa } = terms
  const { owed, claims } = balance
  const own = period.months.filter((month) => claims.some((one) => !one.tambahan && one.periode === month))
  return { tempat_id, keluarga_id, individu_id, kode_desa, owed, claims, months: own }
}

/** A recipient whom the period's list will have; or a place of another time, which that list has left out. */
async function locateUnbooked(
  act: Act,
  book: Book,
  period: Period,
  ids: readonly string[],
  person: Person,
): Promise<Located | null> {
  const { kode_kabkota, program, isPersonal } = book.scheme
  const [expected] =
    period.ledger === 'decided' ? [] : await findExpected(act, book, new Map([[period, ids]]), () => true)
  if (expected) {
    const individu_id = expected.individu_id ?? person.individu_id
    const holder = { keluarga_id: expected.keluarga_id ?? individu_id, individu_id }
    const list = { kode_kabkota, program, periode: period.months.at(-1) ?? period.periode }
    const tempat_id = (await findPlacesOfLines(act, list, [holder]))(holder)
    const { owed, kode_desa } = expected
    return { ...holder, tempat_id, kode_desa: kode_desa ?? '', owed, claims: [], months: period.months }
  }
  const entries = await findEntries(act, kode_kabkota, [
    (await findKeluarga(act, person)) ?? person.individu_id,
  ])
  const entry = entries.findLast((one) => one.program === program && ids.includes(holderOf(isPersonal, one)))
  if (!entry || !period.ledger || entry.sebab === 'pindah') return null
  // an arrear would pay again what was paid without a place
  if ((await settleLines(act, book, ids)).some(({ paid }) => paid > 0)) return null
  const { tempat_id, keluarga_id, individu_id, kode_desa } = entry
  return { tempat_id, keluarga_id, individu_id, kode_desa, owed: 0, claims: [], months: [] }
}
