import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { listTextKeys } from './words.ts'

/** Keys whose parts are made from names with spaces: those of commands, and SIAK's words. */
const JOINED = /^(perintah|kantor\.kode)\./

/** An act of an earlier version, whose name may be stored. */
const FORMER = ['comparePindaian']

const cwd = join(import.meta.dirname, '../../../..')
const source = globSync(['{bin,src}/**/*.{ts,tsx,js,mjs,typ}', 'program/*.yaml'], { cwd })
  .filter((path) => !path.includes('.test.'))
  .map((path) => readFileSync(join(cwd, path), 'utf8'))
  .join('\n')
const words = new Set([...(source.match(/\w+/g) ?? []), ...FORMER])
/** `xlsx_` of `galat.xlsx_${fault}`, and `Pin` of `tiket${hasPin ? 'Pin' : ''}`. */
const starts = source.match(/(?<=\.|defineWork\(`)[a-z]+_(?=\$\{)/g) ?? []
const ends = source.match(/(?<=\? ')[A-Z][a-z]+(?=' : ''\}`)/g) ?? []

function isNamed(part: string): boolean {
  if (/^\d+$/.test(part) || words.has(part)) return true
  return starts.some((start) => part.startsWith(start)) || ends.some((end) => part.endsWith(end))
}

// many keys are put together at run time, so a key counts as used when each of its parts stands in the program
test('no text has a name that the program cannot make', () => {
  const unused = listTextKeys().filter((key) => !JOINED.test(key) && !key.split(/[./-]/).every(isNamed))
  assert.deepEqual(unused, [])
  assert.equal(isNamed('tidak_dipakai_siapa_pun'), false)
})
