import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { root } from '../support/cluster.ts'

const read = (page: string): string => readFileSync(join(root, page), 'utf8')

function findFiles(text: string): string[] {
  return [...text.matchAll(/`((?:src|test)\/[\w/.-]+\.tsx?)`/g)].map(([, path = '']) => path)
}

/** The sections of SECURITY.md that each make one promise. */
function readPromises(): string[] {
  return read('SECURITY.md')
    .split(/^(?=#)/m)
    .filter((section) => section.startsWith('### '))
}

test('each promise of SECURITY.md has its limits and its tests beside it', () => {
  const promises = readPromises()
  assert.ok(promises.length >= 12)
  for (const promise of promises) {
    assert.match(promise, /^\*\*Limits\.\*\*\s+[^\s*]/m)
    assert.match(promise, /^\*\*Tests\.\*\* `\S+\.test\.ts`/m)
  }
})

test('each file that the pages on security name as a test exists', () => {
  const least = { 'SECURITY.md': 20, 'docs/reference/asvs.md': 20, 'docs/reference/privacy.md': 10 }
  for (const [page, count] of Object.entries(least)) {
    const named = findFiles(read(page))
    assert.ok(named.length > count, page)
    assert.deepEqual(
      named.filter((path) => !existsSync(join(root, path))),
      [],
      page,
    )
  }
})

test('each test of a threat is named under a promise', () => {
  const named = readPromises().flatMap(findFiles)
  const threats = readdirSync(import.meta.dirname).filter((name) => name !== 'listed.test.ts')
  assert.ok(threats.length >= 8)
  for (const name of threats) assert.ok(named.includes(`test/threats/${name}`), name)
})
