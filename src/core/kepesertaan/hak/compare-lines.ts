import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type ChangeCause, type Cut, type Entry, placesSql, type Terms } from './entries.ts'
import { openAmounts } from './sealed-amount.ts'

/** What an authority says about one programme and month. With `urutan` it is compared with that round. */
export interface Listing extends Cut {
  isPersonal: boolean
  /** Recorded aid, whose months are booked in any order. */
  tercatat?: boolean
  /** One row for each holder, with the columns of `Terms` and `kode_kabkota`. Amounts are sealed for `periode`. */
  lines: RawBuilder<unknown>
  /** Only these holders can have another amount than in the last round. Without it, all amounts are opened. */
  repriced?: readonly string[]
}

/** Where a list and the ledger disagree, holder by holder. */
export interface Comparison {
  begun: Terms[]
  changed: (Terms & { tempat_id: string; sebab: ChangeCause })[]
  ended: Entry[]
}

interface Pair extends Terms {
  tempat_id: string | null
  sebab: ChangeCause | null
  periode_lalu: string
  nilai_lalu: Buffer | null
}

export async function compareLines(act: Act, listing: Listing): Promise<Comparison> {
  const holder = sql.ref(listing.isPersonal ? 'individu_id' : 'keluarga_id')
  const isSame = sql`h.${holder} = l.${holder} and h.kode_kabkota = l.kode_kabkota`
  const { rows } = await sql<Pair>`
    select * from (
      select l.keluarga_id, l.individu_id, l.kode_desa, l.nilai_enc,
        h.tempat_id, h.periode as periode_lalu, h.nilai_enc as nilai_lalu,
        case when h.individu_id <> l.individu_id then 'penerima'
          when h.keluarga_id <> l.keluarga_id then 'beralih'
          when h.kode_desa <> l.kode_desa then 'alamat'
          when (h.nilai_enc is null) <> (l.nilai_enc is null) then 'nilai' end as sebab
      from (${listing.lines}) l left join (${placesSql(listing)}) h on ${isSame}) p
    where tempat_id is null or sebab is not null or nilai_enc is not null
      ${listing.repriced ? sql`and ${holder} = any (${listing.repriced}::uuid[])` : sql``}`.execute(act.tx)
  const { rows: ended } = await sql<Entry>`
    select h.* from (${placesSql(listing)}) h
    where not exists (select l.individu_id from (${listing.lines}) l where ${isSame})`.execute(act.tx)
  const surplus = listing.tercatat ? await findSurplus(act, listing, holder) : []
  const ending = new Map<string | null, Entry>([...ended, ...surplus].map((one) => [one.tempat_id, one]))
  const repriced = findRepriced(act, listing, rows)
  const changed = rows.flatMap((row) => {
    if (ending.has(row.tempat_id)) return []
    const sebab = repriced.has(row) ? 'nilai' : row.sebab
    return row.tempat_id !== null && sebab !== null ? { ...row, tempat_id: row.tempat_id, sebab } : []
  })
  return { begun: rows.filter(({ tempat_id }) => tempat_id === null), changed, ended: [...ending.values()] }
}

/** A month that is booked late can start a place for somebody who holds another since. Only the later one goes on. */
async function findSurplus({ tx }: Act, cut: Cut, holder: RawBuilder<unknown>): Promise<Entry[]> {
  const { rows } = await sql<Entry>`
    select * from (
      select *, row_number() over (partition by ${holder}, kode_kabkota order by periode desc, urutan desc, tempat_id) as nomor
      from (${placesSql(cut)}) h) h
    where nomor > 1`.execute(tx)
  return rows
}

/** The database cannot compare sealed amounts. */
function findRepriced(act: Act, { program, periode }: Listing, pairs: readonly Pair[]): Set<Pair> {
  const valued = pairs.filter(
    (pair): pair is Pair & Record<'nilai_enc' | 'nilai_lalu', Buffer> =>
      pair.sebab === null && pair.nilai_enc !== null && pair.nilai_lalu !== null,
  )
  const now = openAmounts(
    act,
    valued.map((pair) => ({ ...pair, program, periode })),
  )
  const before = openAmounts(
    act,
    valued.map((pair) => ({ ...pair, program, periode: pair.periode_lalu, nilai_enc: pair.nilai_lalu })),
  )
  return new Set(valued.filter((_, at) => now[at] !== before[at]))
}
