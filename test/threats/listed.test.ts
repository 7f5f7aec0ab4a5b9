import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { root } from '../support/cluster.ts'

/** The rows of the threat model in SECURITY.md, with their test files. */
function readThreats(): { baris: number; testDb: string[] }[] {
  const text = readFileSync(join(root, 'SECURITY.md'), 'utf8')
  return [...text.matchAll(/^\| (\d+) \|.*\| ([^|]+) \|$/gm)].map(([, baris, testDb = '']) => ({
    baris: Number(baris),
    testDb: [...testDb.matchAll(/`([^`]+)`/g)].map(([, path = '']) => path),
  }))
}

test('each threat to the public pages has a row in SECURITY.md, and each file named there exists', () => {
  const list = readThreats()
  for (const baris of [1, 5, 6, 15, 16, 17])
    assert.ok(
      list.some((row) => row.baris === baris),
      `threat ${baris}`,
    )
  for (const { baris, testDb } of list) {
    assert.ok(testDb.length > 0, `threat ${baris} has no test`)
    for (const path of testDb) assert.ok(existsSync(join(root, path)), `${path} of threat ${baris}`)
  }
})

test('each file that SECURITY.md and docs/reference/asvs.md name as a test exists', () => {
  for (const page of ['SECURITY.md', join('docs', 'reference', 'asvs.md')]) {
    const text = readFileSync(join(root, page), 'utf8')
    const named = [...text.matchAll(/`((?:src|test)\/[\w/.-]+\.tsx?)`/g)].map(([, path = '']) => path)
    assert.ok(named.length > 20, page)
    assert.deepEqual(
      named.filter((path) => !existsSync(join(root, path))),
      [],
      page,
    )
  }
})

test('each test of a threat is named in its row', () => {
  const list = readThreats()
  for (const name of readdirSync(join(root, 'test', 'threats'))) {
    const baris = /^row-(\d+)-/.exec(name)?.[1]
    if (baris === undefined) continue
    const row = list.find((one) => one.baris === Number(baris))
    assert.ok(row?.testDb.includes(`test/threats/${name}`), `${name} is not in row ${baris}`)
  }
})
