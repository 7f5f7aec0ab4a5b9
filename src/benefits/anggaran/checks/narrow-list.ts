import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { Nama } from '../../../core/kepesertaan/keputusan.ts'
import type { Resident } from '../find-people.ts'
import { bucketOf, findHint, type Hint, HINT_KEY, learnHints, readAccountBuckets } from './hints.ts'

/** A member of a payee's family, or the payee. */
export interface Relative
  extends Pick<Resident, 'individu_id' | 'keluarga_id' | 'status_hidup' | 'tanggal_lahir'> {
  /** The payee's among those asked for, counted from 0. */
  place: number
  /** Undefined: nothing rules them out. */
  hint: Hint | undefined
}

/** The rows of a list that may share the account of one of `asked`, with that one. */
export async function narrowByAccount(
  act: Act,
  list: readonly Nama[],
  asked: readonly Nama[],
): Promise<Nama[]> {
  const wanted = new Set(await readAccountBuckets(act, asked))
  const buckets = await readAccountBuckets(act, list)
  const shared = findRepeated(buckets.filter((one) => wanted.has(one)))
  return list.filter((_, at) => shared.has(buckets[at]))
}

export function findRepeated(buckets: readonly (number | undefined)[]): Set<number | undefined> {
  const seen = new Set<number>()
  const repeated = new Set<number | undefined>()
  for (const one of buckets) {
    if (one === undefined) continue
    if (seen.has(one)) repeated.add(one)
    seen.add(one)
  }
  return repeated
}

/** The payees of a list whose family may have one of these numbers. */
export async function narrowByPhone(
  act: Act,
  anggaran: Anggaran,
  list: readonly Nama[],
  numbers: readonly string[],
  ownKeys?: ReadonlyMap<string, string>,
): Promise<string[]> {
  if (list.length === 0 || numbers.length === 0) return []
  const wanted = new Set<number | undefined>(numbers.map(bucketOf))
  const ids = [...new Set(list.map((one) => one.individu_id))]
  // as one row, because thousands cost more than the page
  const { rows } = await sql<{ places: number[] | null; keys: string | null }>`
    select to_json(array_agg(p.place - 1)) as places, string_agg(${HINT_KEY}, ' ') as keys
    from ${membersSql(anggaran, ids)} ${ownKeys ? sql`and m.individu_id <> a.individu_id` : sql``}`.execute(
    act.tx,
  )
  const places = rows[0]?.places ?? []
  const keys = rows[0]?.keys?.split(' ') ?? []
  if (ownKeys)
    for (const [place, id] of ids.entries()) {
      places.push(place)
      keys.push(ownKeys.get(id) ?? '')
    }
  let hints = keys.map(findHint)
  const unread = new Set(places.filter((_, at) => keys[at] && !hints[at]))
  if (unread.size > 0) {
    await readRelatives(
      act,
      anggaran,
      ids.filter((_, place) => unread.has(place)),
    )
    hints = keys.map(findHint)
  }
  const isRuledOut = Array<boolean | undefined>(ids.length)
  for (const [at, place] of places.entries()) {
    const hint = hints[at]
    isRuledOut[place] = isRuledOut[place] !== false && hint !== undefined && !wanted.has(hint.bucket)
  }
  return ids.filter((_, place) => !isRuledOut[place])
}

/** Decrypts only those who have no hint yet. */
export async function readRelatives(
  act: Act,
  anggaran: Anggaran,
  payeeIds: readonly string[],
): Promise<Relative[]> {
  const { rows } = await sql<Omit<Relative, 'hint'> & { versi: number; key: string }>`
    select p.place::int - 1 as place, i.individu_id, a.keluarga_id, i.status_hidup, i.tanggal_lahir, i.versi, ${HINT_KEY} as key
    from ${membersSql(anggaran, payeeIds)}`.execute(act.tx)
  await learnHints(act, anggaran, rows)
  return rows.map((row) => ({ ...row, hint: findHint(row.key) }))
}

/** Each payee `p`, numbered from 1, with their family `a` and every member `i` of it whom the session sees. */
function membersSql({ kode_kabkota }: Anggaran, payeeIds: readonly string[]): RawBuilder<unknown> {
  return sql`anggota_keluarga a
    join unnest(${uuidArray(payeeIds)}) with ordinality p (individu_id, place) on p.individu_id = a.individu_id
    join anggota_keluarga m on m.keluarga_id = a.keluarga_id and m.kode_kabkota = a.kode_kabkota and m.sampai is null
    join individu i on i.individu_id = m.individu_id and i.kode_kabkota = m.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and a.sampai is null`
}
