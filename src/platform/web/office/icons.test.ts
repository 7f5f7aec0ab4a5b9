import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { buildIcons } from './build-icons.ts'
import ICONS from './icons.json' with { type: 'json' }

test('icons.json has the package’s shapes, and its licence beside it', () => {
  assert.deepEqual(ICONS, buildIcons(Object.keys(ICONS)), 'run: node src/platform/web/office/build-icons.ts')
  assert.equal(
    readFileSync(new URL('icons.LICENSE', import.meta.url), 'utf8'),
    readFileSync(new URL(import.meta.resolve('lucide-static/LICENSE')), 'utf8'),
  )
})

test('a page uses each icon', () => {
  const source = globSync(`${import.meta.dirname}/../../../**/*.{ts,tsx}`)
    .map((file) => readFileSync(file, 'utf8'))
    .filter((text) => text.includes('/office/'))
    .join('')
  assert.deepEqual(
    Object.keys(ICONS).filter((name) => !new RegExp(`['"]${name}['"]`).test(source)),
    [],
  )
})
