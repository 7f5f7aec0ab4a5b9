import { BIT, wordBitOf } from '../read/values/codes.ts'
import { type FileKeys, HAS_NAMA, HAS_NIK, IS_NAMELESS } from './file-keys.ts'
import { groupRows } from './group-rows.ts'
import type { Stored, StoredIndividu } from './stored.ts'

const BATCH = 2_000

/**
 * The rows that A04 leaves aside, because their name is missing or faulty. A row without a name means whoever has its NIK, in the
 * register or in a row above; with no such person it is not stored. One with a faulty name is told when the NIK has another holder.
 */
export async function checkHolders(keys: FileKeys, stored: Stored): Promise<void> {
  const flags = keys.column('flags')
  const has = (i: number, flag: number) => ((flags[i] ?? 0) & flag) !== 0
  const rows: number[] = []
  for (let i = 0; i < keys.count; i += 1)
    if (has(i, IS_NAMELESS) || (has(i, HAS_NIK) && !has(i, HAS_NAMA))) rows.push(i)
  if (rows.length === 0) return
  const mask = keys.column('mask')
  const isNamed = (i: number) => has(i, HAS_NIK) && !has(i, IS_NAMELESS)
  const roots = groupRows(keys.count, (i) => has(i, HAS_NIK), [keys.column('nik_hi'), keys.column('nik_lo')])
  const named = findNamedRows(roots, new Set(rows.map((i) => roots[i] ?? -1)), isNamed)
  for (let from = 0; from < rows.length; from += BATCH) {
    const batch = rows.slice(from, from + BATCH)
    const found = await stored.findByNik([
      ...new Set(batch.filter((i) => has(i, HAS_NIK)).map((i) => keys.nik(i))),
    ])
    for (const i of batch) {
      const holders = (has(i, HAS_NIK) && found.get(keys.nik(i))) || []
      const others = (named.get(roots[i] ?? -1) ?? []).filter((other) => other !== i)
      if (has(i, IS_NAMELESS)) judgeNameless(keys, i, holders, others)
      else if (isSecondHolder(keys, i, holders, others)) mask[i] = (mask[i] ?? 0) | BIT.NIK_DI_TEMPAT_LAIN
    }
  }
}

/** Two rows of each group are enough to show that it has another. */
function findNamedRows(roots: Int32Array, wanted: ReadonlySet<number>, isNamed: (i: number) => boolean) {
  const named = new Map<number, number[]>()
  for (let i = 0; i < roots.length; i += 1) {
    const root = roots[i] ?? -1
    if (isNamed(i) && wanted.has(root)) named.set(root, [...(named.get(root) ?? []), i].slice(0, 2))
  }
  return named
}

/** Somebody whom the officer may not see counts as nobody, so that the row does not tell of her. */
function judgeNameless(
  keys: FileKeys,
  i: number,
  holders: readonly StoredIndividu[],
  others: readonly number[],
): void {
  const [mask, words, kabkota] = [keys.column('mask'), keys.column('words'), keys.column('kabkota')]
  const bits = mask[i] ?? 0
  const seen = holders.filter((one) => one.nama_lengkap !== null)
  const isKnown = seen.some((one) => Boolean(one.nama_lengkap) && keys.isInRegency(i, one))
  const isAbove = (other: number) =>
    other < i && kabkota[other] === kabkota[i] && !((mask[other] ?? 0) & (BIT.LUAR_WILAYAH | BIT.A04))
  if (isKnown) {
    keys.known += 1
    mask[i] = bits & ~BIT.A13
  } else if (!(bits & BIT.LUAR_WILAYAH) && (seen.length > 0 || !others.some(isAbove))) {
    mask[i] = bits | BIT.DITOLAK
    words[i] = (words[i] ?? 0) | wordBitOf('TANPA_NAMA')
  }
}

function isSecondHolder(
  keys: FileKeys,
  i: number,
  holders: readonly StoredIndividu[],
  others: readonly number[],
): boolean {
  const names = keys.column('nama_a')
  const isOther = ({ nama_lengkap }: StoredIndividu) => !keys.hasFaultyNama(i, nama_lengkap ?? '')
  return holders.some(isOther) || others.some((other) => names[other] !== names[i])
}
