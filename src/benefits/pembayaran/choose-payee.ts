import { findReceives, type Receives } from '../../core/kepesertaan/receives.ts'
import type { Act } from '../../platform/audit/act.ts'
import { familyOn, type Recipient } from './find-recipients.ts'
import type { PaymentRow } from './read-payments.ts'

type Holders = ReadonlyMap<string, readonly Recipient[]>

/**
 * Whom a row is about. Until officers have settled it, several records can have one NIK, and a list gives it for
 * whichever has the place. The row is then about that one, and about nobody if two have a place alike. With a protected
 * holder, or without any place, it is about the NIK's owner, who stands first.
 */
export async function choosePayees(
  act: Act,
  rows: readonly PaymentRow[],
  holders: Holders,
): Promise<(row: PaymentRow) => Recipient | undefined> {
  const isShared = ({ nik }: PaymentRow): boolean => {
    const all = holders.get(nik) ?? []
    return all.length > 1 && all.every(({ isSealed }) => !isSealed)
  }
  const places = new Map<string, Receives[]>()
  for (const [periode, own] of Map.groupBy(rows.filter(isShared), (row) => row.periode)) {
    const people = own.flatMap(({ nik }) => holders.get(nik) ?? [])
    const found = await findReceives(act, {
      periode,
      kode_kabkota: [...new Set(people.map((one) => one.kode_kabkota))],
      individuIds: people.flatMap((one) => one.individu_id ?? []),
      keluargaIds: people.flatMap(({ families }) => families.map((one) => one.keluarga_id)),
    })
    places.set(periode, found)
  }
  return (row) => {
    const all = holders.get(row.nik) ?? []
    return isShared(row) ? chooseAmong(all, row, places.get(row.periode) ?? []) : all[0]
  }
}

function chooseAmong(
  all: readonly Recipient[],
  { program, tanggal }: PaymentRow,
  places: readonly Receives[],
): Recipient | undefined {
  const own = places.filter((one) => one.program === program && one.status === 'ikut')
  const named = all.filter((one) =>
    own.some((place) => (place.penerima_id ?? place.individu_id) === one.individu_id),
  )
  if (named.length > 0) return named.length === 1 ? named[0] : undefined
  const members = all.filter((one) =>
    own.some(({ keluarga_id }) => keluarga_id !== null && keluarga_id === familyOn(one, tanggal)),
  )
  const families = new Set(members.map((one) => familyOn(one, tanggal)))
  return families.size > 1 ? undefined : (members[0] ?? all[0])
}
