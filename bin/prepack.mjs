// @ts-check
// Before `npm pack`.
import { globSync, readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { basename, join } from 'node:path'
import { install, root } from './setup.mjs'
import { trimLibraries } from './trim-libraries.mjs'

// npm bundles what it finds in node_modules, and would silently pack a program without its libraries.
// `npm pack` prints its own result on standard output.
install(process.stderr)

// Compiling 3,000 modules would take most of the first start.
const { compileModule, nameCompiled, writeCompiled } = await import('./compile.mjs')
const modules = new Map()
for (const path of globSync('src/**/*.{ts,tsx}', { cwd: root })) {
  if (/\.test\.|-for-test\.|\.d\.ts$/.test(path)) continue
  const [name, text] = [basename(path), readFileSync(join(root, path), 'utf8')]
  // types become spaces, so a stack trace has the lines of the source
  const code = name.endsWith('.ts') ? stripTypeScriptTypes(text) : compileModule(name, text)
  modules.set(nameCompiled(name, text), code)
}
writeCompiled(modules)

trimLibraries()
