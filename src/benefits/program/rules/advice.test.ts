import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { anyKnown } from '../../../../test/support/program/any-known.ts'
import { type Change, findAdvice, withChanges } from './advice.ts'
import { answerOf } from './answer.ts'
import { FACTS, type Subject } from '../../../core/aturan/rules/facts.ts'
import type { Known, Row } from '../../../core/aturan/rules/judge.ts'
import { PROGRAMS } from '../../../core/aturan/load-programs.ts'

const DESA = '3201011001'

/** Every change of one fact that advice may name, whatever a programme asks. */
function everyChange({ individu, keluarga, anggota }: Known): Change[] {
  const rows: readonly (readonly [Subject, Row])[] = [
    ['keluarga', keluarga],
    ['hunian', keluarga],
    ...[...(individu ? [individu] : []), ...anggota].map((row) => ['individu', row] as const),
  ]
  return rows.flatMap(([subject, row]) =>
    Object.entries(FACTS[subject]).flatMap(([name, { nasihat }]) =>
      nasihat ? { row, name, alasan: '' } : [],
    ),
  )
}

test('property: the advice puts them into the running, and no single change would where it names two', async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(anyKnown, fc.constantFrom(...PROGRAMS), ({ individu, ...family }, program) => {
      const known = program.isPersonal && individu ? { ...family, individu } : family
      const isIn = (changes: readonly Change[]) =>
        answerOf(program, withChanges(known, changes), DESA).jawaban === 'ya'
      const advice = findAdvice(program, known, DESA)
      seen.add(`${program.program} ${advice.length}`)
      const single = everyChange(known).some((one) => isIn([one]))
      if (advice.length > 0) assert.ok(isIn(advice))
      assert.equal(advice.length === 1, !isIn([]) && single)
      if (isIn([])) assert.deepEqual(advice, [])
    }),
    { numRuns: 1_000, seed: 1 },
  )
  for (const one of ['PKH 1', 'PKH 2', 'BPNT 2', 'PBI 1', 'BLT_DESA 1']) assert.ok(seen.has(one), one)
})

test('advice is about what people can do: never age, health, school, home, rank, or who lives together', () => {
  const advised = (['individu', 'keluarga', 'hunian'] as const).flatMap((subject) =>
    Object.entries(FACTS[subject]).flatMap(([name, { nasihat }]) => (nasihat ? `${subject}.${name}` : [])),
  )
  assert.deepEqual(advised, [
    'individu.terdaftar',
    'individu.usulan_lolos',
    'individu.nik_sah',
    'keluarga.terdaftar',
    'keluarga.nik_sah',
  ])
})
