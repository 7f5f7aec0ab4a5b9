import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Tree } from '../../../core/aturan/file/tree.ts'
import { dwellingColumns } from '../../../core/aturan/rules/dwelling-facts.ts'
import { type AskedFact, askedIn } from '../../../core/aturan/rules/facts-in.ts'
import { hunianSql, sqlOf } from '../../../benefits/program/public.ts'
import { findCircle } from '../circle.ts'
import { listReadBy, membersSql } from '../families-sql.ts'
import { houseColumns } from '../house.ts'
import { findHeld, heldColumns } from '../people-sql.ts'
import type { Question } from '../question.ts'
import { isSealed } from '../sieve.ts'
import { type Stretch, stretchOf } from '../stretches.ts'
import {
  allSql,
  currentSql,
  type DerivedSource,
  joinPerson,
  lateralSql,
  OF_FAMILY,
  OF_PERSON,
} from './derived-sql.ts'

// A list by a programme's rule, from the derived rows. What they lack is read beside them: cases, refusals and the house.

type Sql = RawBuilder<unknown>

const HELD = ['terdaftar', 'usulan_lolos', 'ingin_keluar', 'menolak', 'ditolak']
const OWN = { ...OF_PERSON, hidup: sql`true`, nik_sah: sql`case when i.ber_nik then true end` }
const FAMILY = {
  ...OF_FAMILY.keluarga,
  wilayah: sql`array[left(i.kode_desa, 2), left(i.kode_desa, 4), left(i.kode_desa, 6), i.kode_desa]`,
}
/** A family's facts that are summed up from its members' rows. */
const SUMMED = ['terdaftar', 'nik_sah', 'menolak']

/** A village is read sooner by its people's keys, because the cases and refusals here are those of the whole regency. */
export function isRuleDerivable({ asked }: Question, { from, to }: Stretch): boolean {
  const isKnown = (fact: AskedFact): boolean =>
    fact.subject === 'individu'
      ? isSealed(fact) || isOwn(fact) || HELD.includes(fact.name)
      : isOfFamily(fact) || SUMMED.includes(fact.name)
  return from !== to && asked.every(isKnown)
}

const isOwn = ({ subject, name }: AskedFact): boolean => subject === 'individu' && name in OWN
const isOfFamily = ({ subject, name }: AskedFact): boolean =>
  subject === 'hunian' || (subject === 'keluarga' && name in FAMILY)

/** The statement that `select` writes around the `from … where …` of those who meet the filter. */
export async function eligibleSql(
  act: Act,
  question: Question,
  source: DerivedSource,
  select: (rows: Sql) => Sql,
): Promise<Sql> {
  const { filter, family, answers, onMember, opensRelatives } = question
  const isPerson = filter.unit === 'individu'
  const summed = new Set(SUMMED.filter((name) => family.has(name)))
  const sumsUp = summed.size + answers.length > 0
  const families = familiesSql(question, source)
  const own = impliedBy(question, isOwn)
  const members = currentSql('individu', 'keluarga', source)
  const areTheirs = sql`i.keluarga_id in (select keluarga_id from calon)`
  const opened = sql`${members} ${lateralSql(OWN, 'o')}
    where i.keluarga_id in (select keluarga_id from (${families}) k) and ${allSql(opensRelatives ? [] : own)}`
  const { columns, programs } = await readColumns(act, question, summed, source.stretch)
  const { joins } = await joinPerson(act, question, opened, columns)
  const people = sql`select o.* from ${members} ${joins}
    where ${areTheirs} and ${allSql(sumsUp ? [] : own)}`
  const sums = membersSql(summed, answers, { periode: periodeOf(act.now), programs })
  const facts = [sql`c.*`, ...[...summed].map((name) => sql.ref(`m.${name}`))]
  const { from, to } = source.stretch
  const where = [allSql(question.where)]
  if (isPerson) where.push(sql`o.kode_desa between ${from} and ${to}`)
  if (onMember.length > 0)
    where.push(sql`exists (select from orang o where o.keluarga_id = c.keluarga_id and ${allSql(onMember)})`)
  return sql`with calon as materialized (${families}), orang as (${people}) ${select(sql`
    from calon c ${sumsUp ? sql`join ${sums} on m.keluarga_id = c.keluarga_id` : sql``}
    ${isPerson ? sql`join orang o on o.keluarga_id = c.keluarga_id` : sql``}
    cross join lateral (select ${sql.join(facts)}) k where ${sql.join(where, sql` and `)}`)}`
}

/** The families whose own row and house do not rule them out. */
function familiesSql(question: Question, source: DerivedSource): Sql {
  const { family, filter } = question
  const house = [...houseColumns(family), ...dwellingColumns(family)]
  const own = Object.entries(FAMILY).flatMap(([name, value]) =>
    family.has(name) || ['keluarga_id', 'desil_sampai'].includes(name)
      ? sql`${value} as ${sql.ref(name)}`
      : [],
  )
  const houses = sql`(select * from hunian where kode_kabkota = ${source.stretch.kode_kabkota}) h`
  return sql`select k.* from ${currentSql('keluarga', 'keluarga', source, filter.unit === 'individu')}
    ${house.length > 0 ? sql`left join (${hunianSql(houses)}) h on h.keluarga_id = i.keluarga_id` : sql``}
    cross join lateral (select ${sql.join([...own, ...house])}) k where ${allSql(impliedBy(question, isOfFamily))}`
}

/** The columns of a person `o` that the question reads, and the programmes that somebody refuses. */
async function readColumns(
  act: Act,
  { asked }: Question,
  summed: ReadonlySet<string>,
  { kode_kabkota }: Stretch,
): Promise<{ columns: Record<string, Sql>; programs: string[] }> {
  const own = asked.flatMap(({ subject, name }) => (subject === 'individu' ? name : []))
  const names = new Set([
    'individu_id',
    'keluarga_id',
    'kode_desa',
    'umur_tertua',
    ...own,
    ...listReadBy(summed),
  ])
  const circle = await findCircle(act, stretchOf(kode_kabkota), { dilindungi: false })
  const held = await findHeld(act, circle, { columns: new Set(HELD.filter((name) => names.has(name))) })
  const all = { ...heldColumns(held, sql`i.keluarga_id`, sql`i.pernah_terdaftar`), ...OWN }
  const columns = Object.fromEntries(Object.entries(all).filter(([name]) => names.has(name)))
  return { columns, programs: [...new Set(held.refusing.map(({ program }) => program))] }
}

/** Conditions that everybody meets who meets the filter, and that ask only such facts. They decide nothing, but spare reading. */
function impliedBy({ clauses }: Question, isKnown: (fact: AskedFact) => boolean): string[] {
  return clauses.flatMap(([test, other]) => {
    if (!test || other || test.answer === false) return []
    const parts = listConjuncts(test.tree).filter(
      (part) => !asksMembers(part) && askedIn(part).every(isKnown),
    )
    return parts.map((part) => `${sqlOf(part, [])} is ${test.answer ? 'true' : 'not false'}`)
  })
}

function listConjuncts(tree: Tree): readonly Tree[] {
  return tree.kind === 'and' ? tree.parts.flatMap(listConjuncts) : [tree]
}

function asksMembers(tree: Tree): boolean {
  if ('ref' in tree) return false
  return 'parts' in tree ? tree.parts.some(asksMembers) : tree.kind !== 'not' || asksMembers(tree.part)
}
