import type { Act } from '../../../../platform/audit/act.ts'
import { mapPaced } from '../../../../platform/lib/memory/pace.ts'
import { fitsNama } from '../../../../platform/lib/text/shortened-name.ts'
import { shortlistByName } from '../../../../platform/lib/text/shortlist.ts'
import { strictNama } from '../../../../platform/lib/text/strict-name.ts'
import type { Programs } from '../programs.ts'
import type { PaymentRow } from '../payment-row.ts'
import { fitsAccount, keyOfAccount } from './account-number.ts'
import { findTransferOrders, type TransferOrder } from './find-orders.ts'

/** A name with so many letters may have been cut to fit a bank's field. */
const LEAST_CUT = 13

type Orders = readonly TransferOrder[]
type Payees = Map<PaymentRow, TransferOrder>

/**
 * Gives each row without a NIK that of the one payee whom its account and name mean. The others stay about nobody.
 * `hasPeriods`: the file says each row's period. Otherwise a row may be for an earlier round that its round's file carried.
 */
export async function matchTransfers(
  act: Act,
  rows: readonly PaymentRow[],
  { byBank }: Programs,
  hasPeriods: boolean,
): Promise<readonly PaymentRow[]> {
  const matched = new Map<PaymentRow, PaymentRow>()
  const transfers = rows.filter(({ rekening, asal }) => rekening && asal === undefined)
  for (const own of Map.groupBy(transfers, ({ program, periode }) => `${program} ${periode}`).values()) {
    const { program = '', periode } = own[0] ?? {}
    const anggaran = byBank.get(program)
    if (!anggaran) continue
    const orders = (await findTransferOrders(act, anggaran)).filter(
      (one) => one.periode === periode || (!hasPeriods && one.round === periode),
    )
    const payees = await findSeenFirst(act, own, orders)
    const byPayee = Map.groupBy(orders, ({ individu_id }) => individu_id)
    for (const [id, theirs] of Map.groupBy(payees, ([, order]) => order.individu_id)) {
      const used = new Set<string>()
      for (const [row, { nik }] of theirs.toSorted(([a], [b]) => Number(isPaid(b)) - Number(isPaid(a))))
        matched.set(row, { ...row, nik, periode: takePeriod(row, byPayee.get(id) ?? [], used) })
    }
  }
  return matched.size === 0 ? rows : rows.map((row) => matched.get(row) ?? row)
}

function isPaid({ keadaan }: PaymentRow): boolean {
  return keadaan === 'dibayar'
}

/**
 * Only the head takes the sealed people's list. Any other sender's row is theirs where it would be about nobody, or where it has
 * both her whole account and her name, which the sender then knows already.
 */
async function findSeenFirst(act: Act, rows: readonly PaymentRow[], orders: Orders): Promise<Payees> {
  const all = await findPayees(rows, orders)
  const open = orders.filter(({ isSealed }) => !isSealed)
  if (act.actor.peran === 'kepala_opd' || open.length === orders.length) return all
  const sealed = [...all].filter(([, { isSealed }]) => isSealed)
  const certain = sealed.filter(
    ([row, order]) =>
      keyOfAccount(row.rekening ?? '') === keyOfAccount(order.rekening ?? '') &&
      selectNamed([order], row).length > 0,
  )
  const others = [...new Set(rows).difference(new Map(certain))]
  return new Map([...sealed, ...(await findPayees(others, open))])
}

async function findPayees(rows: readonly PaymentRow[], orders: Orders): Promise<Payees> {
  const byAccount = Map.groupBy(orders, ({ rekening }) => keyOfAccount(rekening ?? ''))
  const byNik = Map.groupBy(orders, ({ nik }) => nik)
  const byName = Map.groupBy(orders, ({ nama_lengkap }) => strictNama(nama_lengkap).slice(0, LEAST_CUT))
  const listHolders = ({ rekening = '', nama = '' }: PaymentRow): Orders =>
    rekening.includes('*')
      ? shortlistByName(orders, nama).filter(
          (one) => fitsAccount(one.rekening, rekening) && fitsNama(one.nama_lengkap, nama),
        )
      : (byAccount.get(keyOfAccount(rekening)) ?? [])
  const payees: Payees = new Map()
  await mapPaced(rows, (row) => {
    const payee = findOnly(row.nik ? (byNik.get(row.nik) ?? []) : selectFitting(listHolders(row), row))
    if (payee) payees.set(row, payee)
  })
  const paid = new Set([...payees].flatMap(([row, { individu_id }]) => (isPaid(row) ? individu_id : [])))
  await mapPaced(rows, (row) => {
    if (row.nik || payees.has(row)) return
    const holders = listHolders(row)
    if (selectFitting(holders, row).length > 0) return
    const named = findOnly(selectNamed(byName.get(strictNama(row.nama ?? '').slice(0, LEAST_CUT)) ?? [], row))
    const holder = findOnly(holders)
    // beside her own transfer, the name alone may be a stranger's
    if (named && !paid.has(named.individu_id)) payees.set(row, named)
    // the sender is asked about the other name, which nobody could be about a sealed person's
    else if (holder && !holder.isSealed) payees.set(row, holder)
  })
  dropSurplus(payees, byAccount)
  return payees
}

/** Of an account's holders, those whom the row may name. A missing or masked name fits all. */
function selectFitting(holders: Orders, row: PaymentRow): Orders {
  const { nama = '' } = row
  if (!/\p{L}{2}/u.test(nama) || nama.includes('*')) return holders
  const near = shortlistByName(holders, nama)
  const named = selectNamed(near, row)
  return named.length > 0 ? named : near.filter(({ nama_lengkap }) => fitsNama(nama_lengkap, nama))
}

/** Those with this very name, or with one that a full field has cut to it. */
function selectNamed(orders: Orders, { nama = '' }: PaymentRow): Orders {
  const written = strictNama(nama)
  if (written === '') return []
  return orders.filter(({ nama_lengkap }) => {
    const own = strictNama(nama_lengkap)
    return written.length < LEAST_CUT ? own === written : own.startsWith(written)
  })
}

function findOnly(orders: Orders): TransferOrder | undefined {
  const last = orders.at(-1)
  return orders.every(({ individu_id }) => individu_id === last?.individu_id) ? last : undefined
}

/** A bank may write a shared account's holder on everybody's transfer, and then her name tells none from another. */
function dropSurplus(payees: Payees, byAccount: ReadonlyMap<string, Orders>): void {
  const found = new Set([...payees.values()].map(({ individu_id }) => individu_id))
  const unnumbered = [...payees].filter(([row]) => !row.nik)
  for (const [id, own] of Map.groupBy(unnumbered, ([, order]) => order.individu_id)) {
    if (own.length === 1) continue
    const sharing = byAccount.get(keyOfAccount(own[0]?.[1].rekening ?? '')) ?? []
    const isSurplus = own.length > sharing.filter(({ individu_id }) => individu_id === id).length
    if (isSurplus && sharing.some(({ individu_id }) => !found.has(individu_id)))
      for (const [row] of own) payees.delete(row)
  }
}

/** Each of a payee's rounds takes one row: first one that it has had before, then one that it still waits for. */
function takePeriod(row: PaymentRow, orders: Orders, used: Set<string>): string {
  const rankOf = ({ reported, jumlah, periode }: TransferOrder): string =>
    [jumlah === row.jumlah, reported.includes(row.tanggal), reported.length === 0, periode === row.periode]
      .map(Number)
      .join('')
  const [best = row] = orders
    .filter(({ periode, day }) => !used.has(periode) && (periode === row.periode || day <= row.tanggal))
    .toSorted((a, b) => rankOf(b).localeCompare(rankOf(a)))
  used.add(best.periode)
  return best.periode
}
