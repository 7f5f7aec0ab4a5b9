import { fromIso, yearsBetween } from '../../../platform/lib/date.ts'
import { checkHolders } from './check-holders.ts'
import { isGoodTanggal } from './check-row.ts'
import {
  type FileKeys,
  HAS_KK,
  HAS_NAMA,
  HAS_NIK,
  IS_CHILD,
  IS_HEAD,
  IS_KNOWN,
  IS_SETTLED,
  IS_STORED_HEAD,
} from './file-keys.ts'
import { groupRows } from './group-rows.ts'
import { BIT } from '../read/values/codes.ts'
import { NOTHING_STORED, type Stored, type StoredHead } from './stored.ts'

const BATCH = 2_000
const NAMED = HAS_NIK | HAS_NAMA

/**
 * The rules that need the whole file and the register (KODE.md A04, A09, A10, A18 of a child, GANDA): adds their bits
 * to the masks of `keys`.
 * @param at the day of import as yyyymmdd
 */
export async function checkFileKeys(keys: FileKeys, stored: Stored, at: number): Promise<void> {
  markDuplicates(keys)
  await markNik(keys, stored)
  await markKeluarga(keys, stored, at)
  await checkHolders(keys, stored)
}

/** Marks the later one of two rows with the same NIK, name and no_kk. */
export function markDuplicates(keys: FileKeys): void {
  const mask = keys.column('mask')
  const flags = keys.column('flags')
  const roots = groupRows(
    keys.count,
    (i) => ((flags[i] ?? 0) & HAS_NIK) !== 0,
    columnsOf(keys, ['nik_hi', 'nik_lo', 'nama_a', 'nama_b', 'kk_hi', 'kk_lo']),
  )
  for (let i = 0; i < keys.count; i += 1) {
    const root = roots[i] ?? -1
    if (root >= 0 && root !== i) add(mask, i, BIT.GANDA)
  }
}

/** A04: one NIK with different names. A09: one NIK and name with two or more well-formed no_kk. */
async function markNik(keys: FileKeys, stored: Stored): Promise<void> {
  const { count } = keys
  const mask = keys.column('mask')
  const flags = keys.column('flags')
  const isNamed = (i: number) => ((flags[i] ?? 0) & NAMED) === NAMED
  const byNik = groupRows(count, isNamed, columnsOf(keys, ['nik_hi', 'nik_lo']))
  const byNama = groupRows(count, isNamed, columnsOf(keys, ['nik_hi', 'nik_lo', 'nama_a', 'nama_b']))
  const manyNames = new Uint8Array(count)
  const manyCards = new Uint8Array(count)
  const elsewhere = new Uint8Array(count)
  const cardOf = new Int32Array(count).fill(-1)
  const [hi, lo] = [keys.column('kk_hi'), keys.column('kk_lo')]
  for (let i = 0; i < count; i += 1) {
    const root = byNik[i] ?? -1
    if (root < 0) continue
    if (byNama[i] !== byNama[root]) manyNames[root] = 1
    if (((flags[i] ?? 0) & HAS_KK) === 0) continue
    const person = byNama[i] ?? 0
    const card = cardOf[person] ?? -1
    if (card < 0) cardOf[person] = i
    else if (hi[card] !== hi[i] || lo[card] !== lo[i]) manyCards[person] = 1
  }
  if (stored !== NOTHING_STORED)
    await compareStoredNik(keys, stored, { byNik, byNama, cardOf, manyNames, manyCards, elsewhere })
  for (let i = 0; i < count; i += 1) {
    const root = byNik[i] ?? -1
    if (root < 0) continue
    if (manyNames[root]) add(mask, i, BIT.A04)
    if (elsewhere[root]) add(mask, i, BIT.NIK_DI_TEMPAT_LAIN)
    if (manyCards[byNama[i] ?? 0] && (flags[i] ?? 0) & HAS_KK) add(mask, i, BIT.A09)
  }
}

interface NikGroups {
  byNik: Int32Array
  byNama: Int32Array
  /** For the first row of a person: a row with a well-formed no_kk, or -1. */
  cardOf: Int32Array
  manyNames: Uint8Array
  manyCards: Uint8Array
  elsewhere: Uint8Array
}

async function compareStoredNik(keys: FileKeys, stored: Stored, groups: NikGroups): Promise<void> {
  const people: number[] = []
  const flags = keys.column('flags')
  const flush = async () => {
    const nikList = people.map((i) => keys.nik(i))
    const found = await stored.findByNik([...new Set(nikList)])
    for (const [n, i] of people.entries())
      for (const known of found.get(nikList[n] ?? '') ?? []) {
        const card = groups.cardOf[i] ?? -1
        const isNamed = known.nama_lengkap !== null && keys.hasNama(i, known.nama_lengkap)
        if (isNamed && keys.isInRegency(i, known)) keys.known += 1
        else if (isNamed) groups.elsewhere[groups.byNik[i] ?? 0] = 1
        if (known.nama_lengkap === null) groups.elsewhere[groups.byNik[i] ?? 0] = 1
        else if (!keys.hasNama(i, known.nama_lengkap)) groups.manyNames[groups.byNik[i] ?? 0] = 1
        else if (card >= 0 && known.no_kk_token !== null)
          if (!stored.isToken('no_kk', known.no_kk_token, keys.no_kk(card))) groups.manyCards[i] = 1
      }
    people.length = 0
  }
  for (let i = 0; i < keys.count; i += 1) {
    if (groups.byNama[i] !== i) continue
    if ((flags[i] ?? 0) & IS_KNOWN) keys.known += 1
    if (!((flags[i] ?? 0) & IS_SETTLED)) people.push(i)
    if (people.length === BATCH) await flush()
  }
  if (people.length > 0) await flush()
}

/**
 * A10: a family without a head or with several. A18: a child who is older than the only head, or less than 12 years
 * younger.
 */
async function markKeluarga(keys: FileKeys, stored: Stored, at: number): Promise<void> {
  const mask = keys.column('mask')
  const flags = keys.column('flags')
  const tanggal = keys.column('tanggal')
  const roots = groupRows(
    keys.count,
    (i) => ((flags[i] ?? 0) & HAS_KK) !== 0,
    columnsOf(keys, ['kk_hi', 'kk_lo']),
  )
  const heads = new Int32Array(keys.count)
  const headBirth = new Int32Array(keys.count)
  const headRows: number[] = []
  for (let i = 0; i < keys.count; i += 1) {
    const root = roots[i] ?? -1
    if (root < 0 || !((flags[i] ?? 0) & IS_HEAD) || (mask[i] ?? 0) & BIT.GANDA) continue
    heads[root] = (heads[root] ?? 0) + 1
    headBirth[root] = tanggal[i] ?? 0
    headRows.push(i)
  }
  if (stored !== NOTHING_STORED) await addStoredHeads(keys, stored, { roots, heads, headBirth, headRows, at })
  for (let i = 0; i < keys.count; i += 1) {
    const root = roots[i] ?? -1
    if (root < 0) continue
    if (heads[root] !== 1) add(mask, i, BIT.A10)
    else if ((flags[i] ?? 0) & IS_CHILD && isTooOld(tanggal[i] ?? 0, headBirth[root] ?? 0))
      add(mask, i, BIT.A18)
  }
}

export function isTooOld(child: number, head: number): boolean {
  return child > 0 && head > 0 && yearsBetween(head, child) < 12
}

interface HeadGroups {
  roots: Int32Array
  heads: Int32Array
  headBirth: Int32Array
  headRows: readonly number[]
  at: number
}

/** A head who is in the register and in the file counts as one head. */
async function addStoredHeads(keys: FileKeys, stored: Stored, groups: HeadGroups): Promise<void> {
  const { roots, heads, headBirth, at } = groups
  const known = new Map<number, readonly StoredHead[]>()
  const families: number[] = []
  const [flags, settled] = [keys.column('flags'), new Uint8Array(keys.count)]
  for (const i of groups.headRows) if ((flags[i] ?? 0) & IS_STORED_HEAD) settled[roots[i] ?? 0] = 1
  const flush = async () => {
    const found = await stored.findHeads(families.map((i) => keys.no_kk(i)))
    for (const i of families) {
      const list = found.get(keys.no_kk(i))
      if (list && list.length > 0) known.set(i, list)
    }
    families.length = 0
  }
  for (let i = 0; i < keys.count; i += 1) {
    if (roots[i] !== i || settled[i]) continue
    families.push(i)
    if (families.length === BATCH) await flush()
  }
  if (families.length > 0) await flush()
  if (known.size === 0) return
  const rowsOf = Map.groupBy(
    groups.headRows.filter((i) => known.has(roots[i] ?? -1)),
    (i) => roots[i] ?? -1,
  )
  for (const [root, list] of known)
    for (const kepala of list) {
      const rows = rowsOf.get(root) ?? []
      if (rows.some((i) => isSamePerson(keys, stored, i, kepala))) continue
      // both changes are a verifier's work, so the card does not get a second head by storing
      if (keys.formerHeads.has(kepala.individu_id ?? '') && rows.some((i) => keys.nextHeads.has(i))) continue
      heads[root] = (heads[root] ?? 0) + 1
      const birth = kepala.tanggal_lahir === null ? 0 : fromIso(kepala.tanggal_lahir)
      headBirth[root] = isGoodTanggal(birth, at) ? birth : 0
    }
}

/** Same NIK; or the same name, when one of the two has no NIK. */
function isSamePerson(keys: FileKeys, stored: Stored, i: number, kepala: StoredHead): boolean {
  const hasNik = ((keys.column('flags')[i] ?? 0) & HAS_NIK) !== 0
  const isSameNama = kepala.nama_lengkap !== null && keys.hasNama(i, kepala.nama_lengkap)
  if (kepala.nik_token === null || !hasNik) return isSameNama
  const isSameNik = stored.isToken('nik', kepala.nik_token, keys.nik(i))
  return isSameNik && (isSameNama || kepala.nama_lengkap === null)
}

function columnsOf(keys: FileKeys, names: readonly Parameters<FileKeys['column']>[0][]): Int32Array[] {
  return names.map((name) => keys.column(name))
}

function add(mask: Int32Array, i: number, bit: number): void {
  mask[i] = (mask[i] ?? 0) | bit
}
