import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf, insertRows } from '../../platform/db/insert-rows.ts'
import { IS_PUBLIC_FORM, seesProtected } from '../../platform/db/protection.ts'
import { withoutLeavers } from './leavers.ts'
import { findAkarBulk } from './merged-store.ts'
import { admitSecondHolders, findHolders } from './search/second-holder.ts'

export interface NikClaim {
  nik_bi: Buffer
  individu_id: string
  kode_kabkota: string
}

type Session = Pick<Act, 'tx' | 'actor'>

/** What `claimNikBulk` needs to know of a person. */
export interface Claimant extends Omit<NikClaim, 'nik_bi'> {
  nik: string
}

/**
 * Claims NIKs for people: one NIK belongs to one person in the whole nation. Returns the failed claims: the person
 * whose claim came too late → the person who has the NIK. Repeating one's own claim is no conflict. Claims are made
 * in the order of their hashes, so that two imports can't deadlock.
 */
export async function claimNikBulk(
  act: Pick<Act, 'tx' | 'keystore' | 'actor'>,
  people: readonly Claimant[],
): Promise<Map<string, string>> {
  const hashed = people.map(({ nik, ...person }) => {
    const [nik_bi = Buffer.alloc(0), ...older] = act.keystore.blindIndexes('nik', nik)
    return { claim: { ...person, nik_bi }, older }
  })
  // A claim under a replaced key counts until reindex.ts has moved it.
  const taken = await findTaken(act, hashed)
  const free = hashed.filter(({ claim }) => !taken.has(claim.individu_id))
  const late = await claimHashes(
    act,
    free.map(({ claim }) => claim),
  )
  return new Map([...taken, ...late])
}

/** The people whose NIK somebody else has claimed under an earlier key → that person. */
async function findTaken(
  act: Session,
  hashed: readonly { claim: NikClaim; older: readonly Buffer[] }[],
): Promise<Map<string, string>> {
  const older = hashed.flatMap((one) => one.older)
  if (older.length === 0) return new Map()
  const ownerOf = await findOwners(
    act,
    older,
    hashed.map(({ claim }) => claim),
  )
  return new Map(
    hashed.flatMap(({ claim: { individu_id }, older: own }) => {
      const pemilik = own.flatMap((bi) => ownerOf.get(bi.toString('hex')) ?? [])[0]
      return pemilik && pemilik !== individu_id ? [[individu_id, pemilik]] : []
    }),
  )
}

async function findOwners(
  act: Session,
  hashes: readonly Buffer[],
  claims: readonly NikClaim[],
): Promise<ReadonlyMap<string, string>> {
  const { rows } = await sql<NikClaim>`
    select nik_bi, individu_id, kode_kabkota from nik_indeks where nik_bi = any(${hashes}::bytea[])
      and not (segel = 2 and ${IS_PUBLIC_FORM})`.execute(act.tx)
  const owners = await withoutLeavers(
    act,
    rows,
    claims.map(({ individu_id }) => individu_id),
  )
  return new Map(owners.map((row) => [row.nik_bi.toString('hex'), row.individu_id]))
}

async function claimHashes(act: Session, claims: readonly NikClaim[]): Promise<Map<string, string>> {
  if (claims.length === 0) return new Map()
  const firsts = new Map(claims.toReversed().map((claim) => [claim.nik_bi.toString('hex'), claim]))
  const sorted = [...firsts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, claim]) => claim)
  const written = await insertRows(act.tx, 'nik_indeks', sorted, sql`do nothing`)
  if (written === claims.length) return new Map()
  // This must be a separate statement: only then it sees what another transaction committed while the insert was
  // waiting.
  const ownerOf = await findOwners(
    act,
    sorted.map(({ nik_bi }) => nik_bi),
    claims,
  )
  const late = claims.flatMap(({ nik_bi, individu_id }) => {
    const pemilik = ownerOf.get(nik_bi.toString('hex'))
    return pemilik && pemilik !== individu_id ? [[individu_id, pemilik] as const] : []
  })
  const unseen = claims.filter(({ nik_bi }) => !ownerOf.has(nik_bi.toString('hex')))
  return new Map([...late, ...(await admitSecondHolders(act, unseen))])
}

/**
 * Releases NIKs, but only those that the given person has. Call it after the person's record was changed: the database
 * keeps a claim as long as the record has the NIK.
 */
export async function releaseNikBulk(
  act: Act,
  claims: readonly Omit<NikClaim, 'kode_kabkota'>[],
): Promise<void> {
  if (claims.length === 0) return
  await sql`select lepas_nik(${claims.map(({ nik_bi }) => nik_bi)}::bytea[],
    ${claims.map(({ individu_id }) => individu_id)}::uuid[])`.execute(act.tx)
}

type Owners = ReadonlyMap<string, { individu_id: string; kode_kabkota: string }>

/**
 * The owners of these NIKs: NIK → individu_id and regency. It searches all regions; the owner's other data is
 * protected by row-level security.
 */
export async function findNikOwners(
  act: Act,
  nikList: readonly string[],
  nikOf = indexNik(act, nikList),
): Promise<Owners> {
  const rows = await findClaims(
    act,
    [...nikOf.keys()].map((hex) => Buffer.from(hex, 'hex')),
  )
  const found = rows.map(({ nik_bi, individu_id, kode_kabkota }) => {
    const nik = nikOf.get(nik_bi.toString('hex')) ?? ''
    return [nik, { individu_id, kode_kabkota }] as const
  })
  return new Map(found)
}

/** These NIKs by each blind index that they may be stored under, in hex. */
export function indexNik({ keystore }: Act, nikList: readonly string[]): ReadonlyMap<string, string> {
  const nikOf = new Map<string, string>()
  for (const nik of new Set(nikList))
    for (const bi of keystore.blindIndexes('nik', nik)) nikOf.set(bi.toString('hex'), nik)
  return nikOf
}

/** The claims with these hashes. For an outside role a second holder stands in for a claim that it can't see. */
export async function findClaims(act: Act, hashes: readonly Buffer[]): Promise<NikClaim[]> {
  const { rows } = await sql<NikClaim>`select nik_bi, individu_id, kode_kabkota from nik_indeks
    where nik_bi = any(${arrayOf('bytea', hashes)})`.execute(act.tx)
  if (seesProtected(act.actor)) return rows
  const seen = await withoutLeavers(act, rows)
  const claimed = new Set(seen.map(({ nik_bi }) => nik_bi.toString('hex')))
  const unclaimed = hashes.filter((hash) => !claimed.has(hash.toString('hex')))
  return [...(await findHolders(act, unclaimed)), ...seen]
}

/** Like `findNikOwners`, but if the owner's record was merged into another, returns the other one. */
export async function findByNikBulk(
  act: Act,
  nikList: readonly string[],
  nikOf = indexNik(act, nikList),
): Promise<Owners> {
  const pemilik = await findNikOwners(act, nikList, nikOf)
  const ids = [...pemilik.values()].map(({ individu_id }) => individu_id)
  const akarOf = await findAkarBulk(act, ids)
  return new Map(
    [...pemilik].map(([nik, row]) => [
      nik,
      { ...row, individu_id: akarOf.get(row.individu_id) ?? row.individu_id },
    ]),
  )
}

/** The person who owns this NIK, or null. */
export async function findIndividuByNik(
  act: Act,
  nik: string,
): Promise<{ individu_id: string; kode_kabkota: string } | null> {
  return (await findByNikBulk(act, [nik])).get(nik) ?? null
}
