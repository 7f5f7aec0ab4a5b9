import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import type { Person } from '../open-person.ts'
import { inRegencies, isAmong, ofPerson } from './declare.ts'
import { findCases } from './find-cases.ts'
import { findMarks, type Marks } from './marks.ts'

/** All that ties rows to one person. For somebody who was erased before, `marks` is empty. */
export interface Traces {
  /** Their records: merged ones, and those in other regencies. */
  records: readonly string[]
  regencies: readonly string[]
  villages: readonly string[]
  cases: readonly string[]
  /** Other people's requests that name them, and ended without being tied to a record. */
  mentioning: readonly string[]
  /** A case that hangs on one of theirs is still open. */
  isWaiting: boolean
  /** Families to which nobody else has belonged, except people who are erased. */
  families: readonly string[]
  /** Those, and the families whose last member they are. */
  emptied: readonly string[]
  /** Who has been in a family with them, and is not erased; and their cases, each with its person. */
  relatives: readonly string[]
  relativesCases: ReadonlyMap<string, string>
  /** Moves that were recorded on their page, or in which only erased people went. */
  moves: readonly string[]
  /** Of these, the moves in which nobody else went. */
  ownMoves: readonly string[]
  /** Families of surveys that were linked to them. */
  surveyed: readonly string[]
  /** Uploads of the field app that name them, and the findings about them. */
  fieldWork: readonly string[]
  /** Acts of two officers about them (`usul_tindakan`), and the records that these became. */
  proposals: readonly string[]
  /** Answers of the ministry that were typed for them alone. */
  answers: readonly string[]
  marks: Marks
}

type Where = Pick<Traces, 'records' | 'regencies'>

export async function findTraces(act: Act, people: readonly Person[]): Promise<Traces> {
  const records = people.flatMap((one) => one.records)
  const where = { records, regencies: [...new Set(people.map((one) => one.kode_kabkota))] }
  const facts = [...(await findVersionsBulk(act, records)).values()].flat()
  const villages = [...new Set([...people, ...facts].map((one) => one.kode_desa))]
  const { families, emptied, relatives, lastMembers } = await findFamilies(act, where)
  const cards = [...(await findNoKkBulk(act, lastMembers)).values()]
  const marks = await findMarks(act, { facts, cards, records, relatives, villages })
  const { cases, mentioning, isWaiting } = await findCases(act, { ...where, families, villages, marks })
  const answers = await findAnswers(act, where)
  const moves = await findMoves(act, where)
  const named = [...records, ...cases, ...families]
  const surveyed = await findIds(
    act,
    sql`select cacah_id as id from survei_jawaban where tautan && ${records}::uuid[]
      union select cacah_id from survei_telaah where ${isAmong('individu_id', records)}`,
  )
  const fieldWork = await findFieldWork(act, named, { records, emptied })
  const proposals = await findIds(
    act,
    sql`select usul_id as id from usul_tindakan
      where ${isAmong('perkara_id', cases)} or ${isAmong('usul_id', moves.moves)}
        or jsonb_path_query_array(isi, '$.*') ?| ${[...named, ...answers]}::text[]`,
  )
  return {
    ...where,
    ...moves,
    villages,
    cases,
    mentioning,
    isWaiting,
    families,
    emptied,
    relatives,
    relativesCases: await findRelativesCases(act, where, relatives),
    surveyed,
    fieldWork,
    proposals,
    answers,
    marks,
  }
}

async function findIds({ tx }: Act, query: RawBuilder<unknown>): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`${query}`.execute(tx)
  return rows.map((row) => row.id)
}

/** A new member who still waits has only borrowed a relative's id, and is not erased with that relative. */
function findFieldWork(
  act: Act,
  named: readonly string[],
  { records, emptied }: Pick<Traces, 'records' | 'emptied'>,
): Promise<string[]> {
  return findIds(
    act,
    sql`select terima_id as id from kiriman where tentang && ${named}::uuid[]
      union select unnest(array[tindak_lanjut_id, terima_id]) from tindak_lanjut
      where individu_id = any (${records}::uuid[]) and (jenis <> 'baru' or tenggat is null or keluarga_id is null)
        or keluarga_id = any (${emptied}::uuid[])`,
  )
}

/** Those of these rows that are about somebody else, who is not erased. */
async function keepOthers<T extends { individu_id: string }>(
  act: Act,
  { records }: Where,
  rows: readonly T[],
): Promise<T[]> {
  const others = rows.filter(({ individu_id }) => !records.includes(individu_id))
  const keys = await openSubjectKeys(
    act,
    others.map((row) => row.individu_id),
  )
  return others.filter(({ individu_id }) => keys.has(individu_id))
}

async function findFamilies(
  act: Act,
  where: Where,
): Promise<Pick<Traces, 'families' | 'emptied' | 'relatives'> & { lastMembers: string[] }> {
  const ever = await findIds(
    act,
    sql`select distinct keluarga_id as id from anggota_keluarga where ${ofPerson(where)}`,
  )
  const { rows } = await sql<{ keluarga_id: string; individu_id: string; isMember: boolean }>`
    select keluarga_id, individu_id, sampai is null as "isMember" from anggota_keluarga
    where ${isAmong('keluarga_id', ever)} and ${inRegencies(where)}`.execute(act.tx)
  const others = await keepOthers(act, where, rows)
  const families = ever.filter((id) => others.every((one) => one.keluarga_id !== id))
  const last = rows.filter(
    ({ keluarga_id, individu_id, isMember }) =>
      isMember &&
      where.records.includes(individu_id) &&
      !others.some((one) => one.isMember && one.keluarga_id === keluarga_id),
  )
  const emptied = [...families, ...last.map((row) => row.keluarga_id)]
  const relatives = [...new Set(others.map((row) => row.individu_id))]
  return { families, emptied, relatives, lastMembers: last.map((row) => row.individu_id) }
}

async function findRelativesCases(
  { tx }: Act,
  { regencies }: Where,
  records: readonly string[],
): Promise<Map<string, string>> {
  const { rows } = await sql<{ perkara_id: string; individu_id: string }>`
    select perkara_id, individu_id from perkara where ${ofPerson({ records, regencies })}`.execute(tx)
  return new Map(rows.map((row) => [row.perkara_id, row.individu_id]))
}

async function findMoves(act: Act, where: Where): Promise<Pick<Traces, 'moves' | 'ownMoves'>> {
  const { records, regencies } = where
  const named = await findIds(
    act,
    sql`select distinct pindah_id as id from pindah where ${isAmong('individu_id', records)}`,
  )
  const went = await findIds(
    act,
    sql`select pindah_id as id from individu where ${ofPerson(where)} and pindah_id is not null`,
  )
  const all = [...new Set([...named, ...went])]
  const { rows } = await sql<{ individu_id: string; pindah_id: string }>`
    select individu_id, pindah_id from individu
    where kode_kabkota = any (${regencies}::text[]) and status_hidup in ('meninggal', 'pindah')
      and ${isAmong('pindah_id', all)}`.execute(act.tx)
  const others = await keepOthers(act, where, rows)
  const ownMoves = all.filter((id) => others.every((one) => one.pindah_id !== id))
  return { moves: [...new Set([...named, ...ownMoves])], ownMoves }
}

function findAnswers(act: Act, { records, regencies }: Where): Promise<string[]> {
  return findIds(
    act,
    sql`select distinct k.jawaban_id as id from jawaban_kementerian k
      join jawaban_butir b on b.jawaban_id = k.jawaban_id and b.kode_kabkota = k.kode_kabkota
      where k.kode_kabkota = any (${regencies}::text[]) and k.berkas is null and ${isAmong('b.individu_id', records)}`,
  )
}
