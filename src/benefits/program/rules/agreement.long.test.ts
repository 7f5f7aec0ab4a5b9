import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { celEnv, isCelError, plan } from '@bufbuild/cel'
import * as fc from 'fast-check'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { anyKnown, anyRow, codesOf, factsOf, NUMBERS } from '../../../../test/support/program/any-known.ts'
import type { Subject } from '../../../core/aturan/rules/facts.ts'
import { judge, type Known, type Row } from '../../../core/aturan/rules/judge.ts'
import { parseCel, readRule } from '../../../core/aturan/file/read-rule.ts'
import { sqlOf } from './rule-sql.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

// Three ways to answer a rule: for one person (judge), for millions (SQL), and the language's own evaluator (CEL).

const testDb = await createTestDatabase()
after(() => testDb.close())

/** A condition about one fact, as text. */
function anyTest(subject: Subject, owner: string): fc.Arbitrary<string> {
  return fc.constantFrom(...factsOf(subject)).chain(([name, fact]) => {
    const path = `${owner}.${name}`
    if (fact.type === 'bool') return fc.constantFrom(path, `${path} == false`, `${path} != true`)
    if (fact.type === 'list') return fc.constantFrom(...codesOf(fact)).map((code) => `'${code}' in ${path}`)
    const values =
      fact.type === 'int' ? NUMBERS.map(String) : Object.keys(fact.words).map((word) => `'${word}'`)
    const operators = fact.type === 'int' ? ['==', '!=', '<', '<=', '>', '>='] : ['==', '!=']
    const value = fc.constantFrom(...values)
    return fc.oneof(
      fc.tuple(fc.constantFrom(...operators), value).map(([op, one]) => `${path} ${op} ${one}`),
      fc.tuple(value, value).map(([one, other]) => `${path} in [${one}, ${other}]`),
    )
  })
}

function anyRule(depth: number, member?: string): fc.Arbitrary<string> {
  const leaf = member
    ? anyTest('individu', member)
    : fc.oneof(...(['individu', 'keluarga', 'hunian'] as const).map((subject) => anyTest(subject, subject)))
  if (depth === 0) return leaf
  const part = anyRule(depth - 1, member)
  const joined = fc.tuple(part, fc.constantFrom('&&', '||'), part).map((parts) => `(${parts.join(' ')})`)
  const members = fc
    .tuple(fc.constantFrom('exists', 'all'), anyRule(depth - 1, 'a'))
    .map(([word, one]) => `anggota.${word}(a, ${one})`)
  return fc.oneof(
    leaf,
    joined,
    part.map((one) => `!(${one})`),
    ...(member ? [] : [members]),
  )
}

const OPTIONS = { parameters: {}, unit: 'individu' } as const

/** CEL's own answer. A missing fact is a missing field; reading it is the only error that a checked rule can meet. */
function askCel(cel: string, { individu = {}, keluarga, anggota }: Known): unknown {
  const plain = (row: Row) =>
    Object.fromEntries(
      Object.entries(row)
        .filter(([, value]) => value !== null)
        .map(([name, value]) => [name, typeof value === 'number' ? BigInt(value) : value]),
    )
  const bound = {
    individu: plain(individu),
    keluarga: plain(keluarga),
    hunian: plain(keluarga),
    anggota: anggota.map(plain),
  }
  const answer = plan(celEnv(), parseCel(cel))(bound)
  if (!isCelError(answer)) return answer
  assert.match(answer.message, /^field not found/)
  return null
}

const TYPES = { int: 'int', bool: 'boolean', text: 'text', list: 'text[]' } as const
const columnsOf = (...subjects: Subject[]) =>
  subjects
    .flatMap(factsOf)
    .flatMap(([name, { type, ...fact }]) =>
      [name, ...('upTo' in fact && fact.upTo ? [fact.upTo] : [])].map((one) => `${one} ${TYPES[type]}`),
    )

/** The answers of every rule about every family, by SQL over the same facts. */
async function askSql(rules: readonly string[], families: readonly Known[]): Promise<unknown[][]> {
  const members: string[] = []
  const columns = rules.map((cel) => sqlOf(readRule(cel, OPTIONS), members))
  const people = families.flatMap(({ anggota }, keluarga_id) =>
    anggota.map((row, n) => ({ ...row, umur_tertua: row['umur_tertua'] ?? row['umur'], keluarga_id, n })),
  )
  const homes = families.map(({ keluarga }, keluarga_id) => ({ ...keluarga, keluarga_id }))
  const { rows } = await testDb.owner.query<unknown[]>({
    rowMode: 'array',
    text: `
      with orang as (select * from json_to_recordset($1) as o (keluarga_id int, n int, ${columnsOf('individu').join()})),
        keluarga as (select * from json_to_recordset($2) as k (keluarga_id int, ${columnsOf('keluarga', 'hunian').join()}))
      select ${columns.join()}
      from keluarga k join orang o on o.keluarga_id = k.keluarga_id and o.n = 0
      join (select o.keluarga_id ${members.map((text, n) => `, ${text} as m${n}`).join('')} from orang o group by 1) m
        on m.keluarga_id = k.keluarga_id
      order by k.keluarga_id`,
    values: [JSON.stringify(people), JSON.stringify(homes)],
  })
  return rows
}

test('property: a rule has one answer, whoever is asked: one by one, SQL, or CEL itself', async () => {
  const seen = new Set<unknown>()
  const given = fc.tuple(
    fc.array(anyRule(3), { minLength: 10, maxLength: 10 }),
    fc.array(anyKnown, { minLength: 20, maxLength: 20 }),
  )
  await fc.assert(
    fc.property(given, async ([rules, families]) => {
      const answers = await askSql(rules, families)
      for (const [n, known] of families.entries())
        for (const [m, cel] of rules.entries()) {
          const { value } = judge(readRule(cel, OPTIONS), known)
          seen.add(value)
          assert.equal(answers[n]?.[m], value, `SQL: ${cel}`)
          assert.equal(askCel(cel, known), value, `CEL: ${cel}`)
        }
    }),
    { numRuns: IS_FULL ? 40 : 12, seed: 5 },
  )
  assert.equal(seen.size, 3)
})

test('property: whatever a missing fact turns out to be, a yes or no that was given without it stays', async () => {
  const fill = (row: Row, from: Row): Row =>
    Object.fromEntries(Object.entries(row).map(([name, value]) => [name, value ?? from[name] ?? null]))
  const given = fc.tuple(
    anyRule(3),
    anyKnown,
    fc.array(anyRow('individu'), { minLength: 4, maxLength: 4 }),
    anyRow('keluarga', 'hunian'),
  )
  await fc.assert(
    fc.property(given, ([cel, known, people, home]) => {
      const tree = readRule(cel, OPTIONS)
      const { value } = judge(tree, known)
      const keluarga = fill(known.keluarga, home)
      const anggota = known.anggota.map((row, n) => fill(row, people[n] ?? {}))
      const later = judge(tree, { keluarga, hunian: keluarga, anggota, individu: anggota[0] ?? {} })
      if (value !== null) assert.equal(later.value, value, cel)
    }),
    { numRuns: 3_000, seed: 8 },
  )
})

test('property: a birth date that is known only by its year decides nothing that both ages would not', async () => {
  const given = fc.tuple(
    anyRule(2, 'individu'),
    anyRow('individu'),
    fc.constantFrom(...NUMBERS),
    fc.boolean(),
  )
  await fc.assert(
    fc.property(given, ([cel, row, umur, isOlder]) => {
      const tree = readRule(cel, OPTIONS)
      const ask = (individu: Row) =>
        judge(tree, { keluarga: {}, hunian: {}, anggota: [individu], individu }).value
      const value = ask({ ...row, umur, umur_tertua: umur + 1 })
      if (value !== null) assert.equal(ask({ ...row, umur: umur + Number(isOlder) }), value, cel)
    }),
    { numRuns: 2_000, seed: 9 },
  )
})
