import { findReceives } from '../../../core/kepesertaan/receives.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { familyOn, type Recipient } from './find-recipients.ts'
import type { PaymentRow } from '../laporan/payment-row.ts'
import { listRowMonths } from '../list/row-months.ts'

type Holders = ReadonlyMap<string, readonly Recipient[]>

export interface Payee {
  /** Whose news the row is. */
  meant: Recipient | undefined
  /** Whose it would be if no protected record had the NIK. An outside sender's answer depends only on this. */
  apparent: Recipient | undefined
}

/**
 * Picks the record that each payment row is about. Several records can share a NIK until officers resolve it: the one
 * that receives the programme is picked, and none if two do. If none receives it, the first of `holders` is picked.
 */
export async function choosePayees(
  act: Act,
  rows: readonly PaymentRow[],
  holders: Holders,
): Promise<(row: PaymentRow) => Payee> {
  const places = await findPlaces(act, rows, holders)
  const choose = (row: PaymentRow): Payee => {
    const all = holders.get(row.nik) ?? []
    const months = all.length > 1 ? listRowMonths(row) : []
    const placedAmong = (records: readonly Recipient[]): Recipient[][] =>
      months
        .map((month) => findPlaced(records, row, places.get(`${month} ${row.program}`)))
        .filter((own) => own.length > 0)
    const open = all.filter(({ isSealed }) => !isSealed)
    const apparent = pick(open, placedAmong(open)[0] ?? [])
    const placed = placedAmong(all)
    const isHidden =
      open.length === 0 || (placed.length > 0 && placed.flat().every(({ isSealed }) => isSealed))
    // no outside sender's list names a protected person, so its row is hers only when nobody else can be meant
    return { meant: isHidden || seesProtected(act.actor) ? pick(all, placed[0] ?? []) : apparent, apparent }
  }
  const chosen = new Map<string, Payee>()
  return (row) => {
    const [only, other] = holders.get(row.nik) ?? []
    if (only && !other && !only.isSealed) return { meant: only, apparent: only }
    const key = `${row.nik} ${row.program} ${row.periode} ${row.jumlah_bulan} ${row.tanggal}`
    const payee = chosen.get(key) ?? choose(row)
    chosen.set(key, payee)
    return payee
  }
}

/** The people whom a programme's places name, and the families that have one. */
interface Places {
  people: ReadonlySet<string | null>
  families: ReadonlySet<string | null>
}

/** By month and programme, what the records that share a NIK receive. */
async function findPlaces(
  act: Act,
  rows: readonly PaymentRow[],
  holders: Holders,
): Promise<Map<string, Places>> {
  const shared = rows.filter(({ nik }) => (holders.get(nik) ?? []).length > 1)
  const places = new Map<string, Places>()
  const monthly = shared.flatMap((row) => listRowMonths(row).map((periode) => ({ nik: row.nik, periode })))
  for (const [periode, own] of Map.groupBy(monthly, (row) => row.periode)) {
    const people = [...new Set(own.map(({ nik }) => nik))].flatMap((nik) => holders.get(nik) ?? [])
    const asked = {
      periode,
      kode_kabkota: [...new Set(people.map((one) => one.kode_kabkota))],
      individuIds: people.flatMap((one) => one.individu_id ?? []),
      keluargaIds: people.flatMap(({ families }) => families.map((one) => one.keluarga_id)),
    }
    const found = await withScope(act, SCOPE.protected, () => findReceives(act, asked))
    const running = found.filter(({ status }) => status === 'ikut')
    for (const [program, some] of Map.groupBy(running, (one) => one.program))
      places.set(`${periode} ${program}`, {
        people: new Set(some.map((one) => one.penerima_id ?? one.individu_id)),
        families: new Set(some.flatMap((one) => one.keluarga_id ?? [])),
      })
  }
  return places
}

/** The records that a place names, or else one for each family that has a place. */
function findPlaced(
  records: readonly Recipient[],
  { tanggal }: PaymentRow,
  places: Places | undefined,
): Recipient[] {
  const named = records.filter((one) => places?.people.has(one.individu_id))
  if (named.length > 0) return named
  const members = records.filter((one) => places?.families.has(familyOn(one, tanggal)))
  const families = Map.groupBy(members, (one) => familyOn(one, tanggal))
  return [...families.values()].flatMap(([first]) => first ?? [])
}

function pick(records: readonly Recipient[], placed: readonly Recipient[]): Recipient | undefined {
  return placed.length > 1 ? undefined : (placed[0] ?? records[0])
}
