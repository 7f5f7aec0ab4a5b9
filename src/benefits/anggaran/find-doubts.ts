import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { say } from '../../platform/lib/language.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { holderOfNama } from '../../core/kepesertaan/keputusan.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { type AnswerRow, answersSql, factsSql, findMembers } from '../program/public.ts'
import type { Row } from '../../core/aturan/rules/judge.ts'
import { checkPeople, type Compared } from './checks/check-people.ts'
import { findResidents, findUnjudged, type Resident } from './find-people.ts'
import type { State } from './own-anggaran.ts'
import { findHighestDesil, findSuggestingRules } from './suggesting-rules.ts'

export interface Judged extends Pick<AnswerRow, 'id' | 'jawaban' | 'alasan'> {
  keluarga: Row
}

/** What the rules answer about these people or their families, by holder. */
export async function askRules(
  act: Act,
  { aturan, kode_kabkota }: Anggaran,
  people: readonly Resident[],
): Promise<Map<string, Judged>> {
  const rules = findSuggestingRules(aturan)
  if (!rules || people.length === 0) return new Map()
  const periode = periodeOf(act.now)
  const families = [...new Set(people.map((one) => one.keluarga_id))].map((keluarga_id) => ({
    keluarga_id,
    kode_kabkota,
  }))
  const members = await findMembers(act, families, `${periode}-01`)
  const family = rules.isPersonal
    ? sql`(select o.keluarga_id from orang o where o.individu_id = j.id)`
    : sql`j.id`
  const { rows } = await withPlan(act, 'hashJoins', () =>
    sql<Judged>`with ${factsSql(members, periode)}, j as materialized (${answersSql(rules)})
      select j.id, j.jawaban, j.alasan, to_json(k) as keluarga from j join keluarga k on k.keluarga_id = ${family}`.execute(
      act.tx,
    ),
  )
  return new Map(rows.map((row) => [row.id, row]))
}

export interface Doubts {
  /** What speaks against somebody. */
  doubts: readonly string[]
  /** What the register lacks about them. It may be true of everybody, and must not hide the rest. */
  gaps: readonly string[]
}

/** What speaks against each of these people, by their id. Only an unjudged pair keeps them off a list. */
export async function findDoubts(
  act: Act,
  state: State,
  people: readonly Resident[],
  compared: Compared,
): Promise<Map<string, Doubts>> {
  if (people.length === 0) return new Map()
  const { anggaran, signed, frozen, draft } = state
  const judged = await askRules(act, anggaran, people)
  const warnings = await checkPeople(act, state, people, compared)
  const unjudged = await findUnjudged(act, anggaran, people)
  const families = people.map((one) => one.keluarga_id)
  const members = await findResidents(
    act,
    anggaran,
    sql`a.keluarga_id = any (${families}::uuid[]) and i.protection_level = 'biasa'`,
  )
  const memberIds = new Set(members.map((one) => one.individu_id))
  const listedIds = new Set(
    [...signed, frozen ?? { names: draft }]
      .flatMap(({ names }) => names.filter((one) => one.berjalan && memberIds.has(one.individu_id)))
      .map((one) => one.individu_id),
  )
  const relatives = Map.groupBy(
    members.filter((one) => listedIds.has(one.individu_id)),
    (one) => one.keluarga_id,
  )
  return new Map(
    people.map((person) => {
      const { individu_id, keluarga_id, hasNik } = person
      const answer = sayAnswer(judged.get(holderOfNama(anggaran, person)), findHighestDesil(anggaran.aturan))
      const doubts = [
        ...(warnings.get(individu_id) ?? []),
        ...answer.doubts,
        relatives.get(keluarga_id)?.some((one) => one.individu_id !== individu_id)
          ? say('anggaran.ragu.sekeluarga')
          : [],
        unjudged.has(individu_id) ? say('anggaran.ragu.ganda') : [],
      ]
      const gaps = [...answer.gaps, ...(hasNik ? [] : [say('anggaran.ragu.tanpa_nik')])]
      return [individu_id, { doubts: doubts.flat(), gaps }]
    }),
  )
}

/** Which condition fails may tell of somebody's health, so only that one does is said. Rules up to a `highest` decile have no other. */
function sayAnswer(judged: Judged | undefined, highest: number | null): Doubts {
  if (!judged || judged.jawaban === 'ya') return { doubts: [], gaps: [] }
  if (highest !== null) {
    const desil = [judged.keluarga['desil'], judged.keluarga['desil_sampai']].filter(Boolean).join('-')
    if (desil === '') return { doubts: [], gaps: [say('anggaran.ragu.tanpa_desil')] }
    return { doubts: [say('anggaran.ragu.desil', { desil, highest })], gaps: [] }
  }
  if (judged.alasan === 'belum_terdaftar') return { doubts: [], gaps: [say('anggaran.ragu.belum_terdaftar')] }
  if (judged.jawaban === 'tidak') return { doubts: [say('anggaran.ragu.syarat')], gaps: [] }
  return { doubts: [], gaps: [say('anggaran.ragu.data')] }
}
