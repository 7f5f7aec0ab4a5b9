import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { findStanding, printReport } from './report.ts'
import { findBenches } from './run.ts'

const DAY = new Date('2026-11-02T10:00:00Z')
const CHECK = '| Check, 300 people | 1/s | 2/s | 0.50 | ≥ 0.2: met | `publik` | 2026-11-01, machine 1 |'
const SEND = '| Send | 3/s |  |  |  | `publik` | 2026-11-01, machine 1 |'
const pageOf = (rows: readonly string[], machines: readonly string[]): string =>
  ['# Benchmarks', '', ...rows, '', ...machines, '', 'A limit.', ''].join('\n')
const PAGE = pageOf([CHECK, SEND], ['- Machine 1: small'])

test('a new result replaces the old one in its place; other rows keep their date, and the text stays', () => {
  const row = {
    nama: 'Check, 300 people',
    hasil: '7/s',
    lantai: '10/s',
    ratio: 0.7,
    allowance: '≥ 0.8: not met',
  }
  const line = '| Check, 300 people | 7/s | 10/s | 0.70 | ≥ 0.8: not met | `publik` | 2026-11-02, machine 1 |'
  assert.equal(printReport(PAGE, [row], 'small', DAY), pageOf([line, SEND], ['- Machine 1: small']))
})

test('a trial at another size changes nothing, on any machine', () => {
  const trial = [{ nama: 'Check, 30 people', hasil: '99/s' }]
  assert.deepEqual(findStanding(PAGE, trial), [])
  assert.equal(printReport(PAGE, trial, 'large', DAY), PAGE)
})

test('each row keeps the machine that measured it, and a machine without rows leaves the list', () => {
  const send = '| Send | 9/s |  |  |  | `publik` | 2026-11-02, machine 2 |'
  const mixed = printReport(PAGE, [{ nama: 'Send', hasil: '9/s' }], 'large', DAY)
  assert.equal(mixed, pageOf([CHECK, send], ['- Machine 1: small', '- Machine 2: large']))
  const check = '| Check, 300 people | 8/s |  |  |  | `publik` | 2026-11-02, machine 2 |'
  assert.equal(
    printReport(mixed, [{ nama: 'Check, 300 people', hasil: '8/s' }], 'large', DAY),
    pageOf([check, send], ['- Machine 2: large']),
  )
})

test('every figure of the page stands once, with a bench that exists and a listed machine', () => {
  const page = readFileSync('docs/reference/benchmarks.md', 'utf8')
  const rows = page.split('\n').filter((line) => line.startsWith('| ') && !line.startsWith('| what |'))
  assert.ok(rows.length > 0)
  assert.equal(new Set(rows.map((row) => row.split(' | ')[0])).size, rows.length)
  for (const row of rows) {
    const [, name = '', machine] = /\| `([\w-]+)[^|]*` \| [^|]+, machine (\d+) \|$/.exec(row) ?? []
    assert.equal(findBenches(name).length, 1, row)
    assert.ok(page.includes(`\n- Machine ${machine}: `), row)
  }
  assert.equal(printReport(page, [], 'another', DAY), page)
})
