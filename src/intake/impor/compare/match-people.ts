import type { Act } from '../../../platform/audit/act.ts'
import { flatMapPaced } from '../../../platform/lib/memory/pace.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findNikOwners } from '../../../core/penduduk/nik-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import type { RowToStore } from '../read/facts.ts'
import { isNameless } from '../read/row.ts'
import { isSecretRow } from '../read/values/wish.ts'
import { findOpenUsulan } from '../store/known-store.ts'
import { isOfFile } from '../store/row-ids.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { findAnswers } from './beda-store.ts'
import {
  findElsewhere,
  findMisspelt,
  findNamesakes,
  findOnCard,
  findUnderOtherNik,
  hasOthers,
  isListForAid,
  type Pair,
  type Search,
} from './find-candidates.ts'
import { type Ciri, isSameName, judgePerson, type Verdict } from './judge-person.ts'
import { findRegistered, type Registered } from './registered.ts'
import { sampleNamesakes } from './sample-namesakes.ts'
import { findBrought } from '../store/find-brought.ts'
import { BIT } from '../read/values/codes.ts'

/** Who has claimed a NIK, also where the officer may not see them. */
export type Holders = ReadonlyMap<string, { individu_id: string; nama_lengkap?: string | null }>

/** A row that is in neither map is about somebody new. */
export interface Matches {
  known: Map<RowToStore, Registered>
  /** The known rows that are only probably about their person. */
  probable: Set<RowToStore>
  /** Whom a row may mean. */
  doubted: Map<RowToStore, Registered[]>
  /** The doubted rows that an officer has said to leave out. */
  skipped: Set<RowToStore>
  holders: Holders
}

type Context = Pick<BatchContext, 'impor'> & Partial<Pick<BatchContext, 'earlier' | 'taken'>>

interface Judged {
  row: RowToStore
  person: Registered
  verdict: Verdict
  isByNik: boolean
  /** Others, who were not judged, fit as well. */
  isSample: boolean
}

interface Candidate {
  person: Registered
  stored: Ciri
  /** The row that has updated this person's proposal. */
  takenBy: number | undefined
  /** This file has brought the person. */
  isOwn: boolean
  /** Another row means this person. */
  isTaken: boolean
  isSample?: boolean
  /** An officer has said whether the row means this person. */
  isAnswered?: boolean
}

const MOST_ASKED = 5

/** Finds whom each row means. Most are settled by NIK and name; each further search takes only the rows that are left. */
export async function matchPeople(act: Act, list: readonly RowToStore[], context: Context): Promise<Matches> {
  const { impor } = context
  const matches = await matchByNik(act, list, context)
  const open = (): RowToStore[] => list.filter((row) => !matches.known.has(row))
  if (open().length === 0) return matches
  const pairs = open().flatMap((row): Pair[] => {
    const holder = matches.holders.get(row.read.nik)
    return holder ? [[row, [holder]]] : []
  })
  const isFirst = !(await hasOthers(act, impor))
  const nameOf = new Map(
    [...matches.known].map(([row, { individu_id }]) => [individu_id, row.read.nama_lengkap]),
  )
  // most members of a card have a row of their own
  const isRival = ([{ read }, [one]]: Pair): boolean =>
    isSameName(read.nama_lengkap, nameOf.get(one?.individu_id ?? '') ?? read.nama_lengkap)
  const near = [...pairs, ...(await findOnCard(act, open())).filter(isRival)]
  const judging = { ...context, known: matches.known }
  const judged = await judgePairs(act, near, judging)
  settle(matches, judged, ['sama'])
  const disputed = new Set(
    judged.filter((one) => one.isByNik && one.verdict === 'ragu').map(({ row }) => row),
  )
  // somebody near is the likelier explanation
  const findFurther: Search = (_, rows) =>
    findElsewhere(act, [...new Set(rows).difference(new Set(judged.map(({ row }) => row)))], impor)
  for (const search of isFirst ? [] : [findNamesakes, findMisspelt, findUnderOtherNik, findFurther]) {
    if (open().length === 0) return matches
    for (const one of await judgePairs(act, await search(act, open(), impor), judging, disputed))
      judged.push(one)
    settle(matches, judged, ['sama', 'mungkin'])
  }
  settle(matches, judged, ['mungkin'])
  await askAbout(act, matches, judged, context)
  return matches
}

async function matchByNik(
  act: Act,
  list: readonly RowToStore[],
  { impor, earlier }: Context,
): Promise<Matches> {
  const nikList = list.filter(({ read }) => read.nik_well_formed).map(({ read }) => read.nik)
  const holders = new Map<string, { individu_id: string }>(await findNikOwners(act, nikList))
  const brought = await findBrought(
    act,
    impor,
    list.filter((row) => row.meansAbove),
  )
  const idOf = (row: RowToStore): string | undefined =>
    (earlier?.get(row) ?? brought.get(row) ?? holders.get(row.read.nik))?.individu_id
  const people = await findRegistered(
    act,
    list.map(idOf).filter((id) => id !== undefined),
  )
  const known = new Map<RowToStore, Registered>()
  for (const row of list) {
    const person = people.get(idOf(row) ?? '')
    if (!person || !isInRegency(row, person, impor)) continue
    const { nama_lengkap } = row.read
    const isMeant =
      person.nama_lengkap === null
        ? meansSealed(row, impor)
        : isSameName(nama_lengkap, person.nama_lengkap) || isNameless(nama_lengkap)
    if (isMeant || earlier?.has(row)) known.set(row, person)
  }
  for (const [nik, holder] of holders) holders.set(nik, people.get(holder.individu_id) ?? holder)
  return { known, probable: new Set(), doubted: new Map(), skipped: new Set(), holders }
}

/** She has no name to compare, and the village would read her proposal. A resident's row without a name must not tell of her. */
function meansSealed({ read, mask }: RowToStore, { tujuan }: Context['impor']): boolean {
  if (tujuan !== 'register') return tujuan === 'desil'
  return (mask & BIT.BUKAN_PENDUDUK) !== 0 || !isNameless(read.nama_lengkap)
}

/** A row of deciles may name no village. */
function isInRegency(
  { kode_desa }: RowToStore,
  { kode_kabkota }: Registered,
  { tujuan }: Context['impor'],
): boolean {
  return tujuan === 'desil' || kode_desa.startsWith(kode_kabkota)
}

/** `disputed`: rows whose NIK may be somebody else's. It does not speak against a namesake. */
async function judgePairs(
  act: Act,
  pairs: readonly Pair[],
  context: Context & Pick<Matches, 'known'>,
  disputed?: ReadonlySet<RowToStore>,
): Promise<Judged[]> {
  const { impor } = context
  const judge = ([row, candidate]: [RowToStore, Candidate]): Judged[] => {
    const { person, stored, takenBy = row.baris, isOwn } = candidate
    if (!isInRegency(row, person, impor)) return []
    const said = ciriOf(row, stored.kode_desa)
    const isByNik = row.read.nik_well_formed && said.nik === stored.nik
    if (takenBy !== row.baris && !isByNik) return []
    if (isOwn && (impor.tujuan === 'usulan' || !isRepeated(said, stored))) return []
    const weighed = judgePerson(said, stored, isListForAid(impor))
    const verdict = weighed === 'mungkin' && candidate.isAnswered ? 'ragu' : weighed
    const judged = { row, person, verdict, isByNik, isSample: !!candidate.isSample && !candidate.isTaken }
    if (verdict !== 'lain') return [judged]
    const isAsked = disputed?.has(row) && judgePerson({ ...said, nik: null }, stored) !== 'lain'
    return isAsked ? [{ ...judged, verdict: 'ragu' }] : []
  }
  return flatMapPaced(await openPairs(act, pairs, context), judge)
}

/** Each row beside each person worth judging. */
async function openPairs(
  act: Act,
  pairs: readonly Pair[],
  { impor, taken, known }: Context & Pick<Matches, 'known'>,
): Promise<[RowToStore, Candidate][]> {
  if (pairs.length === 0) return []
  const lists = [...new Set(pairs.map(([, found]) => found))]
  const ids = listIds(lists.flat())
  const people = await findRegistered(act, ids)
  const [facts, cards] = [await findFaktaBulk(act, ids), await findNoKkBulk(act, ids)]
  const proposals = await findOpenUsulan(act, taken?.size ? ids : [])
  const matched = new Set([...known.values()].map((person) => person.individu_id))
  const answersOf = await findAnswers(act, impor, [...new Set(pairs.map(([row]) => row.baris))])
  const open = (id: string): Candidate[] => {
    const [person, fakta] = [people.get(id), facts.get(id)]
    if (!person?.nama_lengkap || !fakta) return []
    const stored = { ...fakta, no_kk: cards.get(id) ?? null, lahir: birthOf(fakta) }
    const takenBy = taken?.get(proposals.get(id)?.perkara_id ?? '')
    return [
      {
        person,
        stored,
        takenBy,
        isOwn: isOfFile(impor.sidik_bi, id),
        isTaken: matched.has(person.individu_id),
      },
    ]
  }
  const kindOf = ({ person, stored, takenBy, isTaken }: Candidate): string =>
    [stored.nama_lengkap, stored.lahir, stored.jenis_kelamin, person.kode_kabkota, takenBy, isTaken].join()
  const samplers = new Map(
    lists.map((found) => [
      found,
      [...Map.groupBy(listIds(found).flatMap(open), kindOf).values()].map(sampleNamesakes),
    ]),
  )
  return flatMapPaced(pairs, ([row, found]) => {
    const said = ciriOf(row, '')
    // an officer may have chosen anybody, or refused the whole sample
    const answers = answersOf(row.baris)
    const some =
      answers.size > 0
        ? listIds(found)
            .flatMap(open)
            .map((one) => ({ ...one, isAnswered: answers.has(one.person.individu_id) }))
        : (samplers.get(found) ?? []).flatMap((sample) => sample(said))
    return some.map((one): [RowToStore, Candidate] => [row, one])
  })
}

function listIds(people: Pair[1]): string[] {
  return [...new Set(people.map((one) => one.individu_id))].sort()
}

export function ciriOf({ fakta, kode_desa, read: { nik, no_kk } }: RowToStore, otherwise: string): Ciri {
  const { nama_lengkap, jenis_kelamin, nama_ibu_kandung } = fakta
  return {
    nama_lengkap,
    jenis_kelamin,
    nama_ibu_kandung,
    kode_desa: kode_desa || otherwise,
    nik,
    no_kk,
    lahir: birthOf(fakta),
  }
}

/** Two rows of one file are two people, unless the second repeats the first. */
function isRepeated(said: Ciri, stored: Ciri): boolean {
  const hasTwoNik = said.nik?.length === 16 && stored.nik?.length === 16 && said.nik !== stored.nik
  const isBornAlike = said.lahir !== null && said.lahir === stored.lahir
  return !hasTwoNik && isBornAlike && isSameName(said.nama_lengkap, stored.nama_lengkap)
}

/** Gives rows the people whom no other row has. Of several who are only probable, none is chosen. */
function settle({ known, probable }: Matches, judged: readonly Judged[], verdicts: readonly Verdict[]): void {
  const open = Map.groupBy(
    judged.filter(({ row }) => !known.has(row)),
    ({ row }) => row,
  )
  if (open.size === 0) return
  const taken = new Set([...known.values()].map((person) => person.individu_id))
  for (const verdict of verdicts)
    for (const [row, own] of open) {
      const free = listPeople(
        own.filter((one) => one.verdict === verdict && !taken.has(one.person.individu_id)),
      )
      const [person] = free
      if (!person || known.has(row) || (verdict !== 'sama' && free.length > 1)) continue
      if (own.some((one) => one.isSample && ['sama', verdict].includes(one.verdict))) continue
      // under her twin's NIK, a name looks like a misspelling
      const hasName = (one: Registered): boolean => isSameName(row.read.nama_lengkap, one.nama_lengkap ?? '')
      const isContested =
        !hasName(person) && own.some((one) => hasName(one.person) && !taken.has(one.person.individu_id))
      if (isContested && verdict !== 'sama') continue
      known.set(row, person)
      taken.add(person.individu_id)
      if (verdict !== 'sama') probable.add(row)
    }
}

/** Nobody is asked about a secret row, because the question would name its person. */
async function askAbout(
  act: Act,
  matches: Matches,
  judged: readonly Judged[],
  { impor }: Context,
): Promise<void> {
  const { known, doubted } = matches
  const left = judged.filter(({ row }) => !known.has(row) && !isSecretRow(row))
  if (left.length === 0) return
  const taken = new Set([...known.values()].map((person) => person.individu_id))
  // a second row about somebody may be spelt otherwise, but a mere namesake is explained by the first
  const open = left.filter(
    ({ row, person, isByNik, isSample, verdict }) =>
      isByNik ||
      isSample ||
      !taken.has(person.individu_id) ||
      (verdict !== 'ragu' && (row.read.nik !== '' || row.fakta.tanggal_lahir !== null)),
  )
  const answersOf = await findAnswers(
    act,
    impor,
    left.map(({ row }) => row.baris),
  )
  for (const [row, own] of Map.groupBy(open, (one) => one.row)) {
    const answers = answersOf(row.baris)
    const people = listPeople(own, taken).filter((person) => answers.get(person.individu_id) !== 'lain')
    const chosen = people.find((person) => answers.get(person.individu_id) === 'sama')
    if (people.some((person) => answers.get(person.individu_id) === 'diabaikan')) matches.skipped.add(row)
    if (chosen) known.set(row, chosen)
    else if (people.length > 0) doubted.set(row, people.slice(0, MOST_ASKED))
  }
}

/** The likeliest first, since an officer sees only a few. */
function listPeople(judged: readonly Judged[], taken?: ReadonlySet<string>): Registered[] {
  const rank = ({ row, person, verdict, isByNik, isSample }: Judged): string =>
    [
      !isByNik,
      taken?.has(person.individu_id),
      verdict === 'ragu',
      person.kode_desa !== row.kode_desa,
      isSample,
      person.individu_id,
    ].join()
  const ranked = judged.map((one) => [rank(one), one.person] as const).sort(([a], [b]) => a.localeCompare(b))
  return [...new Map(ranked.map(([, person]) => [person.individu_id, person])).values()]
}
