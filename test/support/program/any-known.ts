import * as fc from 'fast-check'
import { type Fact, FACTS, type Listed, type Subject } from '../../../src/core/aturan/rules/facts.ts'
import type { Known, Row } from '../../../src/core/aturan/rules/judge.ts'

export const NUMBERS = [0, 1, 5, 6, 7, 21, 59, 60, 69, 70]
const CODES = ['PKH', 'PBI']
export const factsOf = (subject: Subject) =>
  Object.entries(FACTS[subject]).filter(([, fact]) => !fact.isForOrder)

export const codesOf = ({ words }: Listed): string[] => (words ? Object.keys(words).slice(0, 2) : CODES)

function anyValue(fact: Fact): fc.Arbitrary<Row[string]> {
  const known: fc.Arbitrary<Row[string]> =
    fact.type === 'int'
      ? fc.constantFrom(...NUMBERS)
      : fact.type === 'bool'
        ? fc.constantFrom(true, fact.isNeverNo === true)
        : fact.type === 'text'
          ? fc.constantFrom(...Object.keys(fact.words))
          : fc.subarray(codesOf(fact))
  return fact.menunggu ? fc.option(known, { freq: 3 }) : known
}

export const anyRow = (...subjects: Subject[]): fc.Arbitrary<Row> =>
  fc.record(Object.fromEntries(subjects.flatMap(factsOf).map(([name, fact]) => [name, anyValue(fact)])))

/** A family whose first member is asked about. */
export const anyKnown: fc.Arbitrary<Known> = fc
  .tuple(anyRow('keluarga', 'hunian'), fc.array(anyRow('individu'), { minLength: 1, maxLength: 4 }))
  .map(([keluarga, anggota]) => ({ keluarga, hunian: keluarga, anggota, individu: anggota[0] ?? {} }))
