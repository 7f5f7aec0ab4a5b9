import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { isCorrection, monthOf } from '../../../core/periode/wib.ts'
import { type MemberRow, readShift } from '../nilai/members.ts'
import { findTopUps, isFirstMonth } from '../owed/period-price.ts'
import type { Ledger, PlacePeriod } from './place-period.ts'
import { findFormers, type Former, type Listed, readListed } from './read-listed.ts'

/** A place of the same period that members have left. */
type Parted = Pick<PlacePeriod, 'tempat_id' | 'dilepas' | 'dipegang'>

/** `deduction`: rupiah off the yearly rate. */
export interface Counted {
  deduction: number
  terhitung: string[]
  gugur: string[]
}

/** Prices again the places of one period that one list has priced, by that list's own facts and rule. */
export async function countMembers(
  act: Act,
  ledger: Ledger,
  places: readonly PlacePeriod[],
  parted: readonly Parted[],
): Promise<Map<PlacePeriod, Counted>> {
  const counted = new Map<PlacePeriod, Counted>()
  const [first] = places
  const families = places.flatMap(({ entry, dipegang }) => [entry.keluarga_id, ...dipegang])
  const list = first && (await readListed(act, ledger, first.daftar, families))
  if (!list) return counted
  const earlier = await findEarlier(act, ledger, first, { list, parted })
  const twinWorth = await priceTwins(act, ledger, first, places)
  const arrived = await findArrived(act, ledger, first)
  const listed = new Map([...list.families.values()].flat().map((one) => [one.individu_id, one]))
  const keepers = new Map(parted.flatMap(({ tempat_id, dipegang }) => dipegang.map((id) => [id, tempat_id])))
  const departed = await findDeparted(
    act,
    ledger,
    first,
    places.flatMap(({ dipegang }) => dipegang.filter((id) => !listed.has(id))),
  )
  for (const place of places) {
    const own = list.families.get(place.entry.keluarga_id)
    if (!own) continue
    const all = [
      ...new Set([...own, ...place.dipegang.flatMap((id) => listed.get(id) ?? departed.get(id) ?? [])]),
    ]
    const isPaidWhole = ({ individu_id }: MemberRow): boolean =>
      arrived.has(individu_id) || (keepers.get(individu_id) ?? place.tempat_id) !== place.tempat_id
    const gone = [...place.meninggal, ...place.batal, ...place.dilepas]
    const members = all.filter(({ individu_id }) => !gone.includes(individu_id))
    const formersOf = ({ individu_id }: MemberRow): Former[] =>
      (earlier.get(individu_id) ?? []).filter((former) => former.place.tempat_id !== place.tempat_id)
    const mayRepeat = !place.isReturned && (await isFirstMonth(act, place.history, place.month))
    const repeated = mayRepeat ? members.filter((one) => isPaidWhole(one) || formersOf(one)[0]) : []
    const terhitung = repeated.map(({ individu_id }) => individu_id)
    const doubles = members.filter(
      (one) =>
        place.ganda.includes(one.individu_id) && twinWorth.has(one.individu_id) && !repeated.includes(one),
    )
    const paid =
      list.price(repeated.filter(isPaidWhole)) +
      sumBy([...new Set(repeated.flatMap(formersOf))], (former) => sumPaidFor(former, terhitung, listed)) +
      sumBy(doubles, ({ individu_id }) => twinWorth.get(individu_id) ?? 0)
    const others = members.filter((one) => !repeated.includes(one) && !doubles.includes(one))
    const due = Math.max(list.price(others), list.price(members) - paid)
    const rate = worthOf(act, place.entry) ?? 0
    // what is held above the rule was the old family's too
    const isSplitOff = others.length === 0 || (repeated.length > 0 && place.entry.sebab === 'pecah')
    const held = isSplitOff ? 0 : Math.max(rate - list.price(all), 0)
    const least = isSplitOff || repeated.length + place.dilepas.length > 0 ? 0 : priceEmpty(list, rate)
    const deduction = Math.max(rate - (due + held || least), list.price(own) - list.price(all))
    counted.set(place, { terhitung, ...(await lapseTopUps(act, list, place, deduction)) })
  }
  return counted
}

/** By double record of these places: what the list gave for the person under her other one. */
async function priceTwins(
  act: Act,
  ledger: Ledger,
  { daftar }: PlacePeriod,
  places: readonly PlacePeriod[],
): Promise<Map<string, number>> {
  const worth = new Map<string, number>()
  const twins = places.flatMap((place) => [...(place.twins ?? [])])
  const list =
    twins.length > 0 &&
    (await readListed(
      act,
      ledger,
      daftar,
      twins.map(([, twin]) => twin),
    ))
  if (!list) return worth
  const recordsOf = Map.groupBy(twins, ([, twin]) => twin)
  for (const members of list.families.values()) {
    let rest = members
    // one by one, since a member above a component's limit was worth nothing
    for (const twin of members.filter(({ individu_id }) => recordsOf.has(individu_id))) {
      const fewer = rest.filter((one) => one !== twin)
      for (const [record] of recordsOf.get(twin.individu_id) ?? [])
        worth.set(record, list.price(rest) - list.price(fewer))
      rest = fewer
    }
  }
  return worth
}

/** Members whom an order keeps although they have left the regency, as the last list with them had them. */
async function findDeparted(
  act: Act,
  ledger: Ledger,
  place: PlacePeriod,
  ids: readonly string[],
): Promise<Map<string, MemberRow>> {
  const formers = await findFormers(act, ledger, place, ids)
  return new Map(formers.flatMap(({ members }) => members).map((one) => [one.individu_id, one]))
}

/** A member who waited for approval is not in the list's facts, and was owed by a top-up. Taking her back ends that first. */
async function lapseTopUps(
  act: Act,
  list: Listed,
  place: PlacePeriod,
  listed: number,
): Promise<Omit<Counted, 'terhitung'>> {
  const { entry, batal, program, month } = place
  const found = batal.length > 0 ? await findTopUps(act, [entry]) : []
  const topUps = found.filter((one) => one.program === program && one.periode === month)
  if (topUps.length === 0) return { deduction: listed, gugur: [] }
  const members = list.families.get(entry.keluarga_id) ?? []
  const waited = batal
    .filter((id) => members.every(({ individu_id }) => individu_id !== id))
    .map((individu_id) => ({ individu_id, keluarga_id: entry.keluarga_id }))
  const shift = await readShift(act, { ...entry, periode: month }, waited)
  const worth = list.price([...members, ...shift(waited)]) - list.price(members)
  let deduction =
    listed +
    Math.min(
      worth,
      sumBy(topUps, ({ rise }) => rise),
    )
  const gugur: string[] = []
  for (const { susulan_id, rise } of topUps) {
    if (rise > deduction) continue
    deduction -= rise
    gugur.push(susulan_id)
  }
  return { deduction, gugur }
}

/** As a list pays a family whose last member with a component is gone. */
function priceEmpty({ rule }: Listed, rate: number): number {
  return Math.min(...rule.komponen.map(({ jumlah }) => jumlah), Math.ceil(rate / 2))
}

/** Nothing for a member above a component's limit, whom those who stay make up for. `left`: all who may have gone to new places. */
function sumPaidFor(
  { members, price }: Former,
  movers: readonly string[],
  left: ReadonlyMap<string, MemberRow>,
): number {
  const own = members.filter(({ individu_id }) => movers.includes(individu_id))
  const staying = members.filter(({ individu_id }) => !left.has(individu_id))
  return Math.min(price(own), price(members) - price(staying))
}

/** By member of these families: the places that had them when an earlier list of the period priced those. */
async function findEarlier(
  act: Act,
  ledger: Ledger,
  { periode, daftar }: PlacePeriod,
  { list, parted }: { list: Listed; parted: readonly Parted[] },
): Promise<Map<string, Former[]>> {
  const found = new Map<string, Former[]>()
  // a double record's place that a correction ends is not owed
  const merged = isCorrection(daftar) ? new Map<string, string>() : list.merged
  const ids = [...[...list.families.values()].flat().map((one) => one.individu_id), ...merged.keys()]
  for (const { place, ...before } of await findFormers(act, ledger, { periode, daftar }, ids)) {
    if (place.daftar !== before.daftar) continue
    const members = before.members.map((one) => ({
      ...one,
      individu_id: merged.get(one.individu_id) ?? one.individu_id,
    }))
    const released = parted.flatMap((one) => (one.tempat_id === place.tempat_id ? one.dilepas : []))
    const former = { ...before, place, members: members.filter((one) => !released.includes(one.individu_id)) }
    for (const { individu_id } of members) found.set(individu_id, [...(found.get(individu_id) ?? []), former])
  }
  return found
}

/** Who came from a family that another regency had listed earlier in the period. One move makes all its records at once. */
async function findArrived(
  { tx }: Act,
  { kode_kabkota, program }: Ledger,
  { periode, daftar }: PlacePeriod,
): Promise<Set<string>> {
  const { rows } = await sql<{ individu_id: string }>`
    select i.individu_id from pindah_program p
    join individu c on c.individu_id = p.individu_id and c.kode_kabkota = p.kode_kabkota
    join anggota_keluarga a on a.keluarga_id = p.keluarga_id and a.kode_kabkota = p.kode_kabkota
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota and i.created_at = c.created_at
    where p.kode_kabkota = ${kode_kabkota} and p.program = ${program}
      and p.terakhir >= ${periode} and p.terakhir < ${monthOf(daftar)}`.execute(tx)
  return new Set(rows.map(({ individu_id }) => individu_id))
}
