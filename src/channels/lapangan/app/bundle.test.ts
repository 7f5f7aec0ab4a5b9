import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { createBundle } from './bundle.ts'

/** An error code of the ICU formatter, and the name of a text that every catalogue has. Minifying keeps both. */
const SERVER_ONLY = /MISSING_INTL_API|umum\.lewati/

test('the field app holds neither the message formatter nor a catalogue', async () => {
  const { files } = await createBundle()
  for (const [name, { body }] of files) assert.equal(SERVER_ONLY.test(body.toString()), false, name)
})

test('nor do the scripts of the pages, which are sent as they are and import no package or catalogue', () => {
  const folder = join(import.meta.dirname, '../../../platform/web/client')
  const scripts = globSync('*.js', { cwd: folder })
  assert.ok(scripts.length > 0)
  for (const name of scripts) {
    const script = readFileSync(join(folder, name), 'utf8')
    assert.equal(SERVER_ONLY.test(script), false, name)
    assert.doesNotMatch(script, /\b(from|import\(?) ?'[^']*(messageformat|words\/)/, name)
  }
})
