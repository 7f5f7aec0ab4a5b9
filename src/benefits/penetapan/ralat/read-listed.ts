import type { Act } from '../../../platform/audit/act.ts'
import { readSavedMembers, type SavedMembers } from '../facts/saved-members.ts'
import { findEndedComponents } from '../nilai/ended-components.ts'
import { type MemberRow, priceMembers } from '../nilai/members.ts'
import { findHistories } from '../owed/period-price.ts'
import { type Ledger, openPeriod, type PlacePeriod } from './place-period.ts'
import { lineIn } from '../../../core/kepesertaan/hak/entries.ts'

type Price = (members: readonly MemberRow[]) => number

/** Some families of a list, and what that list gave for members. */
export interface Listed extends SavedMembers {
  price: Price
}

/** A place with its members on an earlier list of the period. */
export interface Former {
  place: PlacePeriod
  daftar: string
  members: readonly MemberRow[]
  price: Price
}

/** `ids`: families or their members. */
export async function readListed(
  act: Act,
  ledger: Ledger,
  periode: string,
  ids: readonly string[],
): Promise<Listed | null> {
  const saved = await readSavedMembers(act, { ...ledger, periode }, new Set(ids))
  if (!saved) return null
  const ended = await findEndedComponents(act, { ...ledger, periode, keluar: [] }, ledger.program)
  return { ...saved, price: (members) => priceMembers(saved.rule, ended, members) }
}

/** The places that had these people on the period's lists before `daftar`. */
export async function findFormers(
  act: Act,
  ledger: Ledger,
  { periode, daftar }: Pick<PlacePeriod, 'periode' | 'daftar'>,
  ids: readonly string[],
): Promise<Former[]> {
  const formers: Former[] = []
  if (ids.length === 0) return formers
  for (const round of ledger.rounds) {
    if (round.tercatat || round.periode < periode || round.periode >= daftar) continue
    const before = await readListed(act, ledger, round.periode, ids)
    if (!before) continue
    const holders = [...before.families.keys()].map((keluarga_id) => ({ keluarga_id }))
    for (const history of (await findHistories(act, { ...ledger, periode: daftar }, holders)).values()) {
      const place = openPeriod(ledger, history, periode)
      const members = before.families.get(lineIn(history, round)?.keluarga_id ?? '')
      if (place && members) formers.push({ place, daftar: round.periode, members, price: before.price })
    }
  }
  return formers
}
