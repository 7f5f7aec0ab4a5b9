import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { CsvFault, CsvSplitter } from './csv-splitter.ts'

function split(text: string, delimiter = ',', size = text.length || 1): string[][] {
  const splitter = new CsvSplitter(delimiter)
  const out: string[][] = []
  for (let i = 0; i < text.length; i += size) out.push(...splitter.push(text.slice(i, i + size)))
  return [...out, ...splitter.end()]
}

test('accepts LF, CRLF and a mix of both; with and without a final line break', () => {
  assert.deepEqual(split('a,b\nc,d\r\ne,f'), [
    ['a', 'b'],
    ['c', 'd'],
    ['e', 'f'],
  ])
  assert.deepEqual(split('a\n'), [['a']])
  assert.deepEqual(split(''), [])
})

test('an empty line is a record', () => {
  assert.deepEqual(split('a\n\n\r\nb\n'), [['a'], [''], [''], ['b']])
})

test('a quoted cell may contain delimiters, quotes and line breaks', () => {
  assert.deepEqual(split('"a,b";"c""d";"e\r\nf"\n', ';'), [['a,b', 'c"d', 'e\r\nf']])
  assert.deepEqual(split('"",""\n'), [['', '']])
  assert.deepEqual(split('"a"'), [['a']])
})

test('a quote inside an unquoted cell is a normal character; text after a closing quote is kept', () => {
  assert.deepEqual(split('Ma"ruf,"a"b\n'), [['Ma"ruf', 'ab']])
})

test('the error for a quote that is never closed names the row', () => {
  assert.throws(
    () => split('a\nb\n"c,d\ne'),
    (error) => error instanceof CsvFault && error.fault === 'quote_open' && error.baris === 3,
  )
  assert.throws(
    () => split(`a\n"${'x\n'.repeat(550_000)}`),
    (error) => error instanceof CsvFault && error.fault === 'record_too_long' && error.baris === 2,
  )
})

test('reads well-formed files like csv-parse does, however they are split into pieces', async () => {
  const cell = fc.stringMatching(/^[ab",;\n\r 1é]{0,6}$/)
  const table = fc.array(fc.array(cell, { minLength: 2, maxLength: 4 }), { minLength: 1, maxLength: 6 })
  await fc.assert(
    fc.property(table, fc.constantFrom('\n', '\r\n'), fc.integer({ min: 1, max: 9 }), (rows, eol, size) => {
      const quoted = rows
        .map((cells) => cells.map((text) => `"${text.replaceAll('"', '""')}"`).join(','))
        .join(eol)
      const plain = rows
        .map((cells) => cells.map((text) => text.replace(/["\r\n,]/g, '')).join(','))
        .join(eol)
      for (const text of [quoted, plain])
        assert.deepEqual(
          split(text, ',', size),
          parse(text, { relax_column_count: true, record_delimiter: eol, skip_empty_lines: false }),
        )
    }),
    { numRuns: 500 },
  )
})
