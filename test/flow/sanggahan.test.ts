import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { keberatan } from '../../src/oversight/keberatan/steps.ts'
import { KEBERATAN_WORKDAYS } from '../../src/oversight/keberatan/contest-aid.ts'
import { pengaduan } from '../../src/oversight/pengaduan/steps.ts'
import {
  SERIES_DAYS,
  SERIES_COUNT,
  ANSWER_DAYS,
  SANGGAHAN_PER_PEMBUAT,
} from '../../src/oversight/sanggahan/limits.ts'
import { sanggahan } from '../../src/oversight/sanggahan/steps.ts'
import { root } from '../support/cluster.ts'

const read = (name: string) => readFileSync(join(root, 'docs', 'panduan', name), 'utf8')

test('the numbers in the documents are those of the program', () => {
  const text = read('sanggahan.md').replaceAll(/\s+/g, ' ')
  assert.match(text, new RegExp(`paling sedikit ${ANSWER_DAYS} hari`))
  assert.match(text, new RegExp(`paling banyak ${SANGGAHAN_PER_PEMBUAT} sanggahan`))
  assert.match(text, new RegExp(`disanggah ${SERIES_COUNT} kali atau lebih dalam ${SERIES_DAYS} hari`))
  assert.match(read('keberatan.md'), new RegExp(`${KEBERATAN_WORKDAYS} hari kerja`))
  assert.match(read('pengaduan.md'), new RegExp(`dalam ${pengaduan.tempo.dijawab} hari`))
})

test('from every status a final status can be reached, and every other status has a due date', () => {
  for (const { jenis, steps, tempo } of [sanggahan, keberatan, pengaduan])
    for (const { jalur, ke } of steps) {
      const seen = new Set([ke])
      for (const at of seen)
        for (const step of steps) if (step.jalur === jalur && step.dari === at) seen.add(step.ke)
      assert.ok(
        [...seen].some((status) => !(status in tempo)),
        `${jenis} ${jalur} ${ke}`,
      )
      assert.equal(seen.size > 1, ke in tempo, `${jenis} ${ke}: it goes on exactly when something is due`)
    }
})
