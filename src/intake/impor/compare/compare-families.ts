import type { Act } from '../../../platform/audit/act.ts'
import { fitsMask, isMasked } from '../../../platform/lib/fields/nik.ts'
import { HUBUNGAN, MARITAL } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFamilyCards, findKeluargaByNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { hubunganOf, type RowToStore } from '../read/facts.ts'
import { isSecretRow } from '../read/values/wish.ts'
import type { Beda } from './beda.ts'
import { hashCard, type Registered } from './registered.ts'

/** A row whose person the file has in another family or relation. */
export interface Placement extends Pick<Beda, 'semula' | 'menjadi' | 'event' | 'bersama'> {
  /** False where only the relation differs. */
  isElsewhere: boolean
}

type Known = ReadonlyMap<RowToStore, Registered>

/**
 * Compares each family of the file, by card or by the list's own number, with where its people are. New people wait with
 * the others for a family that known people would found.
 */
export async function compareFamilies(
  act: Act,
  list: readonly RowToStore[],
  known: Known,
): Promise<Map<RowToStore, Placement>> {
  const found = new Map<RowToStore, Placement>()
  if (known.size === 0) return found
  const parted = await findParted(act, known)
  const families = Map.groupBy(list, (row) =>
    row.read.no_kk_well_formed ? row.read.no_kk : (row.numbered ?? parted.get(row) ?? row),
  )
  const headRows = new Map<string | null, RowToStore>()
  for (const [row, person] of known)
    if (isHead(person) && isHead(row.read)) headRows.set(person.keluarga_id, row)
  const waiting: [RowToStore, Placement][] = []
  for (const rows of families.values()) {
    const home = findHome(act, rows, known, { headRows, parted })
    if (!home) continue
    for (const row of rows) {
      const person = known.get(row)
      // a sealed person who has left keeps her own family, whatever card a file still has
      if (!person?.keluarga_id || (person.nama_lengkap === null && person.card === null)) continue
      const hubungan = hubunganOf(row.read) ?? person.hubungan_keluarga
      const isElsewhere = !home.has(person)
      if (isElsewhere || hubungan !== person.hubungan_keluarga)
        found.set(row, place(row, person, home, isElsewhere))
    }
    const fresh = rows.filter((row) => !known.has(row) && !isSecretRow(row))
    const isFounded = home.bersama?.isFounder !== false && !fresh.some(({ read }) => isHead(read))
    if (isFounded && rows.some((row) => found.get(row)?.isElsewhere && known.get(row)?.nama_lengkap))
      for (const row of fresh) waiting.push([row, place(row, null, home, true)])
  }
  if (found.size === 0) return found
  const cards = await findFamilyCards(
    act,
    [...found.keys()].flatMap((row) => known.get(row)?.keluarga_id ?? []),
  )
  for (const [row, { semula }] of found) semula.no_kk = cards.get(known.get(row)?.keluarga_id ?? '') ?? null
  if (waiting.length === 0) return found
  const there = await findKeluargaByNoKkBulk(
    act,
    waiting.map(([row]) => row.read.no_kk),
  )
  return new Map([...found, ...waiting.filter(([row]) => !there.has(row.read.no_kk))])
}

/**
 * Rows without a whole card that still say that their person is in another family: by a masked card that does not fit, or
 * as a spouse who is divorced. Those who leave together get the same text.
 */
async function findParted(act: Act, known: Known): Promise<Map<RowToStore, string>> {
  const cardless = [...known].filter(
    ([row, person]) => !row.read.no_kk_well_formed && !row.numbered && person.nama_lengkap !== null,
  )
  const masked = cardless.flatMap(
    ([{ read }, { keluarga_id }]) => (isMasked(read.no_kk) && keluarga_id) || [],
  )
  const cards = masked.length > 0 ? await findFamilyCards(act, masked) : null
  const parted = cardless.filter(([{ read }, { keluarga_id, hubungan_keluarga }]) => {
    const card = cards?.get(keluarga_id ?? '')
    if (card && isMasked(read.no_kk) && !fitsMask(read.no_kk, card)) return true
    const isSpouse = hubungan_keluarga === HUBUNGAN.istri || hubungan_keluarga === HUBUNGAN.suami
    return isSpouse && read.status_kawin === MARITAL.cerai_hidup
  })
  return new Map(parted.map(([row, { keluarga_id }]) => [row, `${keluarga_id} ${row.read.no_kk}`]))
}

interface Signs {
  /** By family, the row of its head. */
  headRows: ReadonlyMap<string | null, RowToStore>
  parted: ReadonlyMap<RowToStore, string>
}

interface Home extends Pick<Beda, 'bersama'> {
  event: string
  has(person: Registered): boolean
}

/** Without a card it is the family of the head, or of the first known member; a new one if that has another head in the file. */
function findHome(
  act: Act,
  rows: readonly RowToStore[],
  known: Known,
  { headRows, parted }: Signs,
): Home | null {
  const [first] = rows
  if (first?.read.no_kk_well_formed) {
    const { no_kk } = first.read
    const hashes = hashCard(act, no_kk)
    return { event: no_kk, has: ({ card }) => hashes.includes(card) }
  }
  const placed = rows.filter((row) => known.get(row)?.keluarga_id && known.get(row)?.nama_lengkap)
  const lead = placed.find(({ read }) => isHead(read)) ?? placed[0]
  const anchor = lead && known.get(lead)
  if (!anchor) return null
  const { individu_id, keluarga_id } = anchor
  const isSecondHead =
    isHead(lead.read) && !isHead(anchor) && !rows.includes(headRows.get(keluarga_id) ?? lead)
  const isFounder = isSecondHead || parted.has(lead)
  return {
    event: individu_id,
    bersama: { individu_id, isFounder },
    has: (person) => !isFounder && person.keluarga_id === keluarga_id,
  }
}

function place(
  { read }: RowToStore,
  person: Registered | null,
  { event, bersama }: Home,
  isElsewhere: boolean,
): Placement {
  return {
    event,
    isElsewhere,
    semula: { no_kk: null, hubungan_keluarga: person?.hubungan_keluarga ?? null },
    menjadi: { ...(!bersama && { no_kk: read.no_kk }), hubungan_keluarga: hubunganOf(read) },
    ...(bersama && { bersama }),
  }
}

function isHead({ hubungan_keluarga }: { hubungan_keluarga: number | null }): boolean {
  return hubungan_keluarga === HUBUNGAN.kepala_keluarga
}
