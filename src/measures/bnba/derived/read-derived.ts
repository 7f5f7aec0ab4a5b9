import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import type { AskedFact } from '../../../core/aturan/rules/facts-in.ts'
import { findCircle, siftSql } from '../circle.ts'
import { isByRule } from '../filter.ts'
import { ask, type Question } from '../question.ts'
import { isSealed } from '../sieve.ts'
import type { Stretch } from '../stretches.ts'
import { deriveRows, findHouseholds } from './derive-rows.ts'
import {
  allSql,
  currentSql,
  type DerivedSource,
  joinPerson,
  lateralSql,
  OF_FAMILY,
  OF_PERSON,
  UNOPENED_PERSON,
} from './derived-sql.ts'
import { eligibleSql, isRuleDerivable } from './eligible-sql.ts'
import { findStale, isUnchanged } from './read-stale.ts'

type Sql = RawBuilder<unknown>
type Select = (rows: Sql) => Sql

/** `ask` about a stretch, from the derived rows where they give the same answer. */
export async function askStretch<R>(
  act: Act,
  question: Question,
  stretch: Stretch,
  select: Select,
): Promise<R[]> {
  const derived = await askDerived<R>(act, question, stretch, select)
  if (derived) return derived
  const circle = await findCircle(act, stretch, { ...question, dilindungi: question.filter.dilindungi })
  return ask(act, question, { circle, stretch }, select)
}

const ATTEMPTS = 2

/** Null where the register must answer. The policies show a role without lists no regency as built. */
export async function askDerived<R>(
  act: Act,
  question: Question,
  stretch: Stretch,
  select: Select,
): Promise<R[] | null> {
  const { filter } = question
  const isKnown = isByRule(filter) ? isRuleDerivable(question, stretch) : isStored(question)
  if (filter.dilindungi || !isKnown) return null
  // workers would copy every encrypted value to their leader
  const isOneScan =
    question.isOfOneself && !question.asked.some((fact) => isSealed(fact) || fact.name === 'isi')
  const plan = isOneScan && stretch.isWide ? 'listParallel' : 'listDerived'
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    const stale = await findStale(act, stretch)
    if (!stale) return null
    const circle = await findHouseholds(act, stretch, stale.touched.individu)
    const live = circle && (await deriveRows(act, { circle }, question.asked))
    const source = { stretch, touched: stale.touched, live }
    const { rows } = await withPlan(act, plan, async () => {
      if (isByRule(filter)) return sql<R>`${await eligibleSql(act, question, source, select)}`.execute(act.tx)
      const from = await (filter.unit === 'individu' ? fromPeople : fromFamilies)(act, question, source)
      return sql<R>`${select(from)}`.execute(act.tx)
    })
    if (await isUnchanged(act, stretch.kode_kabkota, stale)) return rows
  }
  return null
}

function isStored({ filter: { unit }, asked }: Question): boolean {
  const isColumn = (fact: AskedFact): boolean =>
    fact.subject === 'individu' ? isSealed(fact) || fact.name in OF_PERSON : fact.name in OF_FAMILY[unit]
  return asked.every(isColumn)
}

async function fromPeople(act: Act, question: Question, source: DerivedSource): Promise<Sql> {
  const people = currentSql('individu', 'individu', source)
  const family = lateralSql(OF_FAMILY.individu, 'k')
  const plain = sql`${people} ${family} ${lateralSql(OF_PERSON, 'o')} where ${allSql(question.plain)}`
  const where = allSql(question.where)
  const { joins, ids } = await joinPerson(act, question, plain)
  // It leaves out nobody who meets the filter, and is so plain that the server tests it before the row policy.
  const sifted = ids
    ? sql`(select i.* from ${people} ${family} ${UNOPENED_PERSON} where ${siftSql('i.individu_id', ids)} or (${where})) i`
    : people
  return sql`from ${sifted} ${family} ${joins} where ${where}`
}

async function fromFamilies(act: Act, question: Question, source: DerivedSource): Promise<Sql> {
  const { where, answers, onMember } = question
  const families = sql`${currentSql('keluarga', 'keluarga', source)} ${lateralSql(OF_FAMILY.keluarga, 'k')}`
  if (answers.length + onMember.length === 0) return sql`from ${families} where ${allSql(where)}`
  const people = currentSql('individu', 'keluarga', source)
  const members = sql`${people} ${(await joinPerson(act, question, people)).joins}`
  if (onMember.length > 0)
    return sql`from ${families} where ${allSql(where)}
      and exists (select o.individu_id from ${members} where o.keluarga_id = k.keluarga_id and ${allSql(onMember)})`
  const summed = sql.raw(answers.map((text, n) => `${text} as m${n}`).join())
  return sql`from ${families} join (select o.keluarga_id, ${summed} from ${members} group by 1) m on m.keluarga_id = k.keluarga_id
    where ${allSql(where)}`
}
