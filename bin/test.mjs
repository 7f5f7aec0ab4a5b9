// @ts-check
// `npm test`: lint, format, unused code, migrations, and the quick tests. It needs no preparation. With `--long` it
// runs only the long tests, and with files only those (docs/manual/testing.md). Types are checked by `npm run lint`.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { findNode, install, root, run, script } from './setup.mjs'

const node = findNode()
install()
const migrations = readdirSync(join(root, 'migrations')).map((name) => join('migrations', name))
const chosen = process.argv.slice(2)

const checks = {
  oxlint: [script('oxlint', 'oxlint'), '--deny-warnings'],
  biome: [script('@biomejs/biome', 'biome'), 'format', '.'],
  knip: [script('knip', 'knip'), '--no-progress'],
  squawk: [script('squawk-cli', 'squawk'), '--config', '.squawk.toml', ...migrations],
}

/** @type {string[]} */
const failed = []

/**
 * @param {string} name
 * @param {string[]} args
 */
async function check(name, args) {
  const start = Date.now()
  const code = await run(node, args)
  console.log(`${code === 0 ? '✔' : '✖'} ${name} (${((Date.now() - start) / 1000).toFixed(1)} s)`)
  if (code !== 0) failed.push(name)
}

// all at once, because some checks and the start of the tests use only one processor
const checking = (chosen.length > 0 ? [] : Object.entries(checks)).map(([name, args]) => check(name, args))
if ((await run(node, [join('test', 'support', 'run-tests.ts'), ...chosen])) !== 0) failed.push('node --test')
await Promise.all(checking)
if (failed.length > 0) console.error(`\nGagal: ${failed.join(', ')}`)
process.exitCode = failed.length > 0 ? 1 : 0
