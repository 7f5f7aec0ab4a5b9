import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listFiles, readSource } from '../../../../test/support/repository/source.ts'
import { SOURCES } from './sources.ts'

// The conversion fills an empty register, which has no derived rows.
const FILES = listFiles()
  .filter((path) => /^src\/.*\.tsx?$/.test(path) && !/\.test\.|^src\/main\/format1\//.test(path))
  .map(readSource)

const VERB = String.raw`\b(?:insert into|merge into|update|delete from|truncate|copy)\s+`
const WRITE = new RegExp(
  String.raw`(?:${VERB}(?:public\.)?|(?:insertInto|updateTable|deleteFrom)\(')(${Object.keys(SOURCES).join('|')})\b`,
  'g',
)

/** Files that write without a mark, or to a table in a variable, with the reason why they may. */
const UNMARKED: Readonly<Record<string, readonly string[]>> = {
  'a draft gives no aid': ['create-anggaran.ts', 'draft-store.ts', 'freeze-keputusan.ts'],
  'the list’s own row marks its regency': ['lines.ts'],
  'erasure marks all of her records': ['erase-individu.ts', 'mentions.ts'],
  'only texts, which no row is derived from': ['payment-texts.ts'],
  'it notes its rows itself': ['insert-rows.ts'],
  'the next start marks every regency': ['restore-rows.ts'],
  'other tables': [
    'compare-changes.ts',
    'facts.ts',
    'fill-derived.ts',
    'forecast-places.ts',
    'penyerahan-store.ts',
    'saved-facts.ts',
    'wilayah-store.ts',
  ],
}

/** Where a text writes something that rows are derived from. */
function listWrites(text: string): number[] {
  return [...text.matchAll(WRITE)].flatMap(({ 1: table = '', index }) => {
    const assigned = /^update\s[^`;]*?\bset\s([^`;]*?)\bwhere\b/.exec(text.slice(index))?.[1] ?? ''
    const columns = [...assigned.matchAll(/(\S+) = /g)].map(([, name = '']) => name)
    const unread = ['segel', ...(SOURCES[table]?.unread ?? [])]
    return columns.length > 0 && columns.every((name) => unread.includes(name)) ? [] : index
  })
}

/** The top-level declaration around this place of a formatted file. */
function findAround(text: string, at: number): string {
  return text.slice(Math.max(0, text.lastIndexOf('\n}', at)), text.indexOf('\n}', at))
}

function isMarked(text: string, at: number): boolean {
  const isWrapped = /changeRows\(\s*[\w.]+,\s*'\w+',\s*sql`\s*$/.test(text.slice(0, at))
  return isWrapped || /\bnoteStale\w*\(/.test(findAround(text, at))
}

test('each statement that changes a source of the derived rows marks them: use changeRows() or noteStale()', () => {
  const unnamed = new RegExp(String.raw`${VERB}\$\{`)
  const unmarked = FILES.filter(
    ({ text }) => unnamed.test(text) || listWrites(text).some((at) => !isMarked(text, at)),
  )
  assert.deepEqual(
    unmarked.map(({ path }) => path.replace(/.*\//, '')).toSorted(),
    Object.values(UNMARKED).flat().toSorted(),
  )
})

test('so does each caller of a database function that changes one: use markAsOwner()', () => {
  const schema = readSource('docs/reference/schema.sql').text
  const bodies = [...schema.matchAll(/^create or replace function (\w+)([^]*?)^-- may call it/gm)]
  const writers = new Set(
    bodies.flatMap(([, name = '', body = '']) => (listWrites(body).length > 0 ? name : [])),
  )
  for (const writer of writers)
    for (const [, name = '', body = ''] of bodies) if (body.includes(`${writer}(`)) writers.add(name)
  assert.ok(writers.has('tarik_impor'))
  const call = new RegExp(String.raw`\b(${[...writers].join('|')})\((?!\))`, 'g')
  const unmarked = FILES.filter(({ text }) =>
    [...text.matchAll(call)].some(({ index }) => !findAround(text, index).includes('markAsOwner(')),
  )
  assert.deepEqual(
    unmarked.map(({ path }) => path),
    [],
  )
})
