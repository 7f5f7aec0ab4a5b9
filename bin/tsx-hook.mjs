// Loads .tsx files: esbuild converts JSX to function calls, so no build step is needed. (Node itself removes the
// types from .ts files, but not below node_modules, so the npm package brings all modules compiled.) Other results are
// cached under the hash of the file, beside the code that Node keeps: a service can't write to the program's own folder.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { flushCompileCache, registerHooks } from 'node:module'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { compileModule, ESBUILD_VERSION, nameCompiled, openCompiled } from './compile.mjs'

/** A source map is twice as large as its code and stays in memory, so there is one only with --enable-source-maps. */
const sourcemap = process.sourceMapsEnabled && 'inline'

const cache = join(
  process.env.NODE_COMPILE_CACHE ?? join(import.meta.dirname, '..', 'node_modules', '.cache', 'node'),
  `tsx-${ESBUILD_VERSION}-${sourcemap || 'plain'}`,
)

const SOURCE = new URL('../src/', import.meta.url).href
const isPackage = SOURCE.includes('/node_modules/')
const readShipped = isPackage && !sourcemap ? openCompiled() : null

/** Node holds a copy of each module's compiled code until its cache is flushed, which by itself it does only at the end. */
const MODULES_PER_FLUSH = 100
let loaded = 0

const RELATIVE_SOURCE = /^\.\.?\/.*\.tsx?$/
const packages = new Map()

registerHooks({
  // Our imports name their files exactly. For each of them Node would look for links and a package.json.
  resolve(specifier, context, nextResolve) {
    const { parentURL } = context
    if (!parentURL?.startsWith(SOURCE)) return nextResolve(specifier, context)
    if (!RELATIVE_SOURCE.test(specifier)) return resolvePackage(specifier, context, nextResolve)
    return { url: new URL(specifier, parentURL).href, format: 'module-typescript', shortCircuit: true }
  },
  load(url, context, nextLoad) {
    loaded += 1
    if (loaded % MODULES_PER_FLUSH === 0) flushCompileCache()
    const isOurs = url.endsWith('.tsx') || (isPackage && url.startsWith(SOURCE) && url.endsWith('.ts'))
    if (!isOurs) return nextLoad(url, context)
    const path = fileURLToPath(url)
    return {
      format: 'module',
      source: findCode(basename(path), readFileSync(path, 'utf8')),
      shortCircuit: true,
    }
  },
})

/** Node would look a package up again for each file that imports it, and a thousand files import `kysely`. */
function resolvePackage(specifier, context, nextResolve) {
  if (specifier.startsWith('.')) return nextResolve(specifier, context)
  const key = `${specifier} ${context.conditions.join()}`
  if (!packages.has(key)) packages.set(key, nextResolve(specifier, context))
  return { ...packages.get(key), shortCircuit: true }
}

function findCode(name, text) {
  const file = nameCompiled(name, text)
  const shipped = readShipped?.(file)
  return shipped ?? read(join(cache, file)) ?? keep(join(cache, file), compileModule(name, text, sourcemap))
}

function read(path) {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return null
  }
}

function keep(path, code) {
  try {
    mkdirSync(cache, { recursive: true })
    writeFileSync(`${path}.${process.pid}`, code)
    renameSync(`${path}.${process.pid}`, path)
  } catch {
    // Without write access there is no cache, and loading is only slower.
  }
  return code
}
