import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'esbuild'
import { dropOverridden, pickRules } from './pick.ts'

/**
 * The style sheet of the public pages: the govuk-frontend rules (MIT) that our pages use, then our own colours and
 * additions. `node src/platform/web/css/build.ts` writes it to govuk.css in readable form; a test fails when that file is out
 * of date.
 */
export function buildStyle(): string {
  const govuk = readFileSync(new URL('govuk-frontend.min.css', import.meta.resolve('govuk-frontend')), 'utf8')
  const own = readFileSync(new URL('setara.css', import.meta.url), 'utf8')
  const picked = dropOverridden(pickRules(govuk, usedClasses()), own)
  return transformSync(picked + own, { loader: 'css' }).code
}

/** Every class name of govuk-frontend in the source of our pages. */
function usedClasses(): Set<string> {
  const root = fileURLToPath(new URL('../../../', import.meta.url))
  const files = globSync('**/*.tsx', { cwd: root }).filter((file) => !file.endsWith('.test.tsx'))
  const names = files.flatMap((file) => readFileSync(root + file, 'utf8').match(/govuk-[\w!-]+/g) ?? [])
  return new Set([...names, ...COMPUTED].filter((name) => !LEFT_OUT.test(name)))
}

/** What setara.css draws whole, and what no public page shows: the workbench has a style sheet of its own. */
const LEFT_OUT = /^govuk-(exit-this-page|language-navigation|checkboxes--small|button--secondary|input__)/

/** Class names that are built at run time, so the search in the source can't find them. */
const COMPUTED = [
  ...['radios', 'checkboxes'].flatMap((kind) =>
    ['', '__item', '__input', '__label', '__hint'].map((part) => `govuk-${kind}${part}`),
  ),
  'govuk-input--width-2',
  'govuk-input--width-4',
  'govuk-table__header--numeric',
  'govuk-table__cell--numeric',
]

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(new URL('govuk.css', import.meta.url), buildStyle())
}
