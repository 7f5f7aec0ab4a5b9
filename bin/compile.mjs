// @ts-check
// Compiles our modules for tsx-hook.mjs, and beforehand for the npm package.
import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const require = createRequire(import.meta.url)

export const ESBUILD_VERSION = require('esbuild/package.json').version

/** What `npm pack` has compiled, by `nameCompiled`. */
export const COMPILED_FOLDER = join(import.meta.dirname, '..', 'compiled')

/**
 * The name of a module's compiled code. It follows from the source, so a changed file is compiled anew.
 * @param {string} name
 * @param {string} text
 */
export function nameCompiled(name, text) {
  return `${createHash('sha256').update(name).update(text).digest('hex')}.js`
}

/**
 * esbuild is loaded only here, because a start that finds everything compiled does not need it.
 * @param {string} sourcefile
 * @param {string} text
 * @param {false | 'inline'} sourcemap
 * @returns {string}
 */
export function compileModule(sourcefile, text, sourcemap = false) {
  const loader = sourcefile.endsWith('.tsx') ? 'tsx' : 'ts'
  const options = { loader, format: 'esm', target: 'node26', sourcemap, sourcefile }
  return require('esbuild').transformSync(text, { ...options, jsx: 'automatic', jsxImportSource: 'preact' })
    .code
}
