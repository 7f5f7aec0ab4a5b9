// @ts-check
// Compiles our modules for tsx-hook.mjs, and beforehand for the npm package.
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, openSync, readFileSync, readSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const require = createRequire(import.meta.url)

export const ESBUILD_VERSION = require('esbuild/package.json').version

/** What `npm pack` has compiled. It is one file, because thousands of small ones take half as much disk again. */
export const COMPILED_FOLDER = join(import.meta.dirname, '..', 'compiled')
const CODE = join(COMPILED_FOLDER, 'modules.txt')
const INDEX = join(COMPILED_FOLDER, 'index.json')

/** @typedef {Record<string, [start: number, length: number]>} Index */

/** @param {Map<string, string>} modules The code of each, by `nameCompiled`. */
export function writeCompiled(modules) {
  /** @type {Index} */
  const index = {}
  let start = 0
  for (const [name, code] of modules) {
    const length = Buffer.byteLength(code)
    index[name] = [start, length]
    start += length
  }
  mkdirSync(COMPILED_FOLDER, { recursive: true })
  writeFileSync(CODE, [...modules.values()].join(''))
  writeFileSync(INDEX, JSON.stringify(index))
}

/**
 * Returns a reader of a module's code by `nameCompiled`; null in a package that npm has made without `prepack`, as from
 * a git URL.
 * @returns {((name: string) => string | null) | null}
 */
export function openCompiled() {
  if (!existsSync(INDEX)) return null
  /** @type {Index} */
  const index = JSON.parse(readFileSync(INDEX, 'utf8'))
  const file = openSync(CODE, 'r')
  return (name) => {
    const place = index[name]
    if (!place) return null
    const [position, length] = place
    const code = Buffer.allocUnsafe(length)
    return code.toString('utf8', 0, readSync(file, code, { position }))
  }
}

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
