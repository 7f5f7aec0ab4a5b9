import assert from 'node:assert/strict'
import { test } from 'node:test'
import { showIn } from '../lib/language.ts'
import { PROBLEMS, Problem, type ProblemCode } from '../lib/problem.ts'
import { BAHASA } from '../lib/words/words.ts'
import { sayProblem } from './problem-words.ts'

const CODES = Object.keys(PROBLEMS) as ProblemCode[]

test('each problem is shown in the requested language or, marked as such, in Indonesian from the catalogue', () => {
  for (const code of CODES) {
    const problem = new Problem(code)
    const said = BAHASA.map((bahasa) => sayProblem(bahasa, problem))
    assert.deepEqual(said[0], { pesan: problem.pesan, langkah: problem.langkah, bahasa: 'id' })
    const isTranslated = said[1]?.bahasa === 'en'
    for (const key of ['pesan', 'langkah'] as const)
      assert.equal(new Set(said.map((kata) => kata[key].trim())).size, isTranslated ? BAHASA.length : 1, code)
    assert.deepEqual(
      said.map(({ bahasa }) => bahasa),
      isTranslated ? BAHASA : BAHASA.map(() => 'id'),
    )
  }
})

test('problems that citizens may meet are translated into every language; those of officers are not', () => {
  const isSaid = (code: ProblemCode) => sayProblem('su', new Problem(code)).bahasa === 'su'
  const general: ProblemCode[] = [
    'masukan.tidak_sah',
    'masukan.terlalu_besar',
    'masukan.ramai',
    'halaman.tidak_ada',
    'batas.terlalu_sering',
    'isian.terganggu',
    'gangguan',
  ]
  assert.ok(general.every(isSaid))
  assert.ok(!isSaid('perkara.tanpa_paraf'))
})

test('a problem names its amount or round, to programs and on pages in either language', () => {
  const problem = new Problem('anggaran.lewat_pagu', { jumlah: 'Rp5.000.000' })
  assert.equal(problem.pesan, 'Pagu tidak cukup: kurang Rp5.000.000.')
  assert.equal(sayProblem('id', problem).pesan, problem.pesan)
  const english = showIn('en', () => sayProblem('en', problem))
  assert.deepEqual([english.bahasa, english.pesan.includes('Rp5.000.000')], ['en', true])
  assert.match(sayProblem('id', new Problem('anggaran.dua_tempat', { tahap: 'tahap 3' })).pesan, /tahap 3\./)
})
