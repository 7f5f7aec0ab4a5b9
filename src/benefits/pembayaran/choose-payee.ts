import { findReceives, type Receives } from '../../core/kepesertaan/receives.ts'
import type { Act } from '../../platform/audit/act.ts'
import { familyOn, type Recipient } from './find-recipients.ts'
import type { PaymentRow } from './read-payments.ts'

type Holders = ReadonlyMap<string, readonly Recipient[]>

/**
 * Picks the record that each payment row is about. Several records can share a NIK until officers resolve it: the one
 * that receives the programme is picked, and none if two do. If none receives it, or the NIK's owner is protected, the
 * owner is picked, who is first in `holders`.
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
