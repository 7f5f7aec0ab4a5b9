import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidArray } from '../../platform/db/statements/by-ids.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findSeorangBulk } from '../penduduk/merged-store.ts'
import { periodeOf } from '../periode/wib.ts'
import { type Anggaran, listAnggaran, listRounds } from './anggaran.ts'
import { holderOfNama, listLines, type Nama, type Ruling } from './keputusan.ts'

/** What the signed decrees of a programme made by form give to one payee. A draft gives nothing. */
export interface LocalAid {
  anggaran: Anggaran
  individu_id: string
  /** Her family when the decree was made; her own id when none was known. */
  keluarga_id: string
  /** Oldest first, opened or only planned. */
  rounds: readonly { months: readonly string[]; jumlah: number }[]
  /** One of them is this month's or a later one. */
  isReceiving: boolean
  /** Another place of this programme pays the same person or household in a round that is not over. */
  isTwice?: boolean
}

/** A household, with only the members whom the reader may know of. */
export interface Members {
  kode_kabkota: string
  individuIds: readonly string[]
  keluarga_id?: string | null | undefined
}

/**
 * A place goes with the payee whom its decree names, under any of her records. It also stays her old family's, unless she is
 * protected or has left the programme's region: those two must look alike. `before`: as the decrees stood then.
 */
export async function findLocalAid(
  act: Act,
  family: Members,
  before: Date | null = null,
): Promise<LocalAid[]> {
  const { kode_kabkota, individuIds, keluarga_id = null } = family
  // who works for one programme reads no other
  if (act.actor.program?.length) return []
  return withScope(act, SCOPE.decrees, async () => {
    if (!(await hasDecrees(act, kode_kabkota))) return []
    const people = await findSeorangBulk(act, individuIds)
    const records = [...new Set([...individuIds, ...[...people.values()].flat()])]
    const all = await readAid(act, kode_kabkota, namingSql(records, keluarga_id ? [keluarga_id] : []), before)
    const isOwn = (one: LocalAid): boolean => records.includes(one.individu_id)
    const left = all.filter(
      (one) => !isOwn(one) && one.anggaran.unit === 'keluarga' && one.keluarga_id === keluarga_id,
    )
    const shown = [...all.filter(isOwn), ...(await keepPlain(act, kode_kabkota, left))]
    return markTwice(shown, [...people.values()], periodeOf(act.now))
  })
}

/** `people`: the records of each person. */
function markTwice(
  all: readonly LocalAid[],
  people: readonly (readonly string[])[],
  month: string,
): LocalAid[] {
  const isSame = (one: LocalAid, other: LocalAid): boolean =>
    one.anggaran.unit === 'keluarga' ||
    people.some((records) => records.includes(one.individu_id) && records.includes(other.individu_id))
  const monthsOf = ({ rounds }: LocalAid): string[] => rounds.flatMap(({ months }) => months)
  return all.map((one) => {
    const others = all.filter(
      (other) => other !== one && other.anggaran === one.anggaran && isSame(one, other),
    )
    const taken = others.flatMap(monthsOf)
    return { ...one, isTwice: monthsOf(one).some((own) => own >= month && taken.includes(own)) }
  })
}

/** Who receives such aid now, in a whole regency or among some people and families. For lists, which show no protected person. */
export function findLocalRecipients(
  act: Act,
  kode_kabkota: string,
  among: { records: readonly string[]; families: readonly string[] } | null,
): Promise<{ own: LocalAid[]; shared: LocalAid[] }> {
  return withScope(act, SCOPE.decrees, async () => {
    if (!(await hasDecrees(act, kode_kabkota))) return { own: [], shared: [] }
    const thisYear = sql`n.anggaran_id = any (array(select anggaran_id from anggaran
      where kode_kabkota = ${kode_kabkota} and mulai >= ${periodeOf(act.now).slice(0, 4)}))`
    const which = among ? sql`${thisYear} and ${namingSql(among.records, among.families)}` : thisYear
    const own = (await readAid(act, kode_kabkota, which)).filter(({ isReceiving }) => isReceiving)
    const ofFamilies = own.filter(({ anggaran }) => anggaran.unit === 'keluarga')
    return { own, shared: await keepPlain(act, kode_kabkota, ofFamilies) }
  })
}

/** A programme's name may say what ails somebody, so a village's offices read only those of its own. */
export function mayName({ peran, tugas }: Act['actor'], { kode_desa }: Anggaran): boolean {
  return !NEIGHBOURS.includes(peran) || tugas.some((kode) => kode_desa?.startsWith(kode))
}

async function hasDecrees({ tx }: Act, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql`select program from anggaran
    where kode_kabkota = ${kode_kabkota} and ditetapkan limit 1`.execute(tx)
  return rows.length > 0
}

function namingSql(people: readonly string[], families: readonly string[]): RawBuilder<unknown> {
  return sql`(n.individu_id = any (${uuidArray(people)}) or n.keluarga_id = any (${uuidArray(families)}))`
}

async function keepPlain({ tx }: Act, kode_kabkota: string, aid: readonly LocalAid[]): Promise<LocalAid[]> {
  if (aid.length === 0) return []
  const { rows } = await sql<{ individu_id: string; kode_desa: string }>`
    select individu_id, kode_desa from individu
    where kode_kabkota = ${kode_kabkota} and protection_level = 'biasa' and status_hidup <> 'pindah'
      and individu_id = any (${uuidArray(aid.map((one) => one.individu_id))})`.execute(tx)
  const villages = new Map(rows.map((row) => [row.individu_id, row.kode_desa]))
  return aid.filter((one) => villages.get(one.individu_id)?.startsWith(one.anggaran.kode_desa ?? ''))
}

/** `which`: a condition on the names `n`. */
async function readAid(
  act: Act,
  kode_kabkota: string,
  which: RawBuilder<unknown>,
  before: Date | null = null,
): Promise<LocalAid[]> {
  const named = Map.groupBy(await findNames(act, kode_kabkota, which), (one) => one.anggaran_id)
  if (named.size === 0) return []
  const isNamed = sql`anggaran_id = any (${[...named.keys()]}::uuid[])`
  const { rows } = await sql<Omit<Ruling, 'names'> & { anggaran_id: string; sk_id: string }>`
    select anggaran_id, sk_id, nilai, pagu::float8 as pagu, mulai_tahap, keperluan from anggaran_sk
    where kode_kabkota = ${kode_kabkota} and ${isNamed} and sah ${before ? sql`and disahkan < ${before}` : sql``}
    order by urutan`.execute(act.tx)
  const decrees = Map.groupBy(rows, (row) => row.anggaran_id)
  const aid: LocalAid[][] = []
  for (const anggaran of await listAnggaran(act, kode_kabkota, isNamed)) {
    const own = named.get(anggaran.anggaran_id) ?? []
    const signed = decrees.get(anggaran.anggaran_id) ?? []
    const names = signed.length > 1 ? await addAmendments(act, anggaran, own) : own
    const namesOf = Map.groupBy(names, ({ sk_id }) => sk_id)
    const rulings = signed.map((sk) => ({ ...sk, names: namesOf.get(sk.sk_id) ?? [] }))
    aid.push(
      listAid(
        anggaran,
        rulings,
        periodeOf(before && before < act.now ? new Date(before.getTime() - 1) : act.now),
      ),
    )
  }
  return aid.flat()
}

async function findNames({ tx }: Act, kode_kabkota: string, which: RawBuilder<unknown>): Promise<Nama[]> {
  const { rows } = await sql<Nama>`
    select n.* from anggaran_nama n join anggaran_sk s on s.sk_id = n.sk_id and s.kode_kabkota = n.kode_kabkota
    where n.kode_kabkota = ${kode_kabkota} and s.sah and ${which} order by n.nama_id`.execute(tx)
  return rows
}

/** Adds the rows that change these places, and those of the places that they took over: `listLines` needs both. */
async function addAmendments(act: Act, anggaran: Anggaran, names: readonly Nama[]): Promise<Nama[]> {
  const holdersOf = (rows: readonly Nama[]): Set<string> =>
    new Set(rows.flatMap((one) => [holderOfNama(anggaran, one), one.ganti_id ?? []].flat()))
  const holders = holdersOf(names)
  const ids = uuidArray([...holders])
  const found = await findNames(
    act,
    anggaran.kode_kabkota,
    sql`n.anggaran_id = ${anggaran.anggaran_id}
      and (n.ganti_id = any (${ids}) or ${sql.ref(`n.${anggaran.unit}_id`)} = any (${ids}))`,
  )
  return holdersOf(found).size > holders.size ? addAmendments(act, anggaran, found) : found
}

/** Each payee's aid under these decrees. */
function listAid(anggaran: Anggaran, rulings: readonly Ruling[], month: string): LocalAid[] {
  const lines = listRounds(anggaran).flatMap((months, at) =>
    [...listLines(anggaran, rulings, at + 1).values()].map(({ individu_id, keluarga_id, jumlah }) => ({
      individu_id,
      keluarga_id,
      round: { months, jumlah },
    })),
  )
  const places = Map.groupBy(lines, (one) => `${one.individu_id} ${holderOfNama(anggaran, one)}`)
  return [...places.values()].flatMap((own) => {
    const rounds = own.map(({ round }) => round)
    const isReceiving = rounds.some(({ months }) => months.some((one) => one >= month))
    return own
      .slice(-1)
      .map(({ individu_id, keluarga_id }) => ({ anggaran, individu_id, keluarga_id, rounds, isReceiving }))
  })
}

/** The round that is due now or next; of aid that is over, its last. */
export function pickRound({ rounds }: LocalAid, month: string): LocalAid['rounds'][number] | undefined {
  return rounds.find(({ months }) => months.some((one) => one >= month)) ?? rounds.at(-1)
}
