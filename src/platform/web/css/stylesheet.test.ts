import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { buildStyle } from './build.ts'
import { STYLE, minifyCss } from './stylesheet.ts'
import { dropOverridden, pickRules } from './pick.ts'

test('govuk.css is what build.ts makes from the current pages', () => {
  const kept = readFileSync(new URL('govuk.css', import.meta.url), 'utf8')
  assert.ok(tight(kept) === tight(buildStyle()), 'run: node src/platform/web/css/build.ts')
})

test('no crown, no third-party font, no third-party address', () => {
  assert.doesNotMatch(STYLE.css, /GDS Transport|@font-face|url\(|@import|crown/i)
})

test('a rule is kept when all its classes are used; unused selectors are removed from a list', () => {
  const rules = '.a,.b{color:red}.a .c{top:0}@media (min-width:1em){.b{left:0}.a:not(.b){right:0}}p{top:1px}'
  assert.equal(pickRules(rules, new Set(['b'])), '.b{color:red}@media (min-width:1em){.b{left:0}}')
  assert.equal(pickRules(rules, new Set(['a'])), '.a{color:red}@media (min-width:1em){.a:not(.b){right:0}}')
  assert.equal(
    pickRules(rules, new Set(['a', 'b'])),
    '.a,.b{color:red}@media (min-width:1em){.b{left:0}.a:not(.b){right:0}}',
  )
})

test('a declaration is dropped only when ours replaces it for all its selectors, at every width', () => {
  const rules = '.a{margin-top:0;top:0;border-radius:0}.a,.b{color:red}@media (min-width:1em){.a{color:red}}'
  const own = '.a{margin:1px;color:blue;border:0}@media print{.a{top:1px}}'
  assert.equal(dropOverridden(rules, own), '.a{top:0;border-radius:0}.a,.b{color:red}')
})

/** Removes all whitespace, so that the layout of the file does not matter. */
function tight(css: string): string {
  return minifyCss(css).replace(/\s/g, '')
}
