// @ts-check
// Keeps what never runs out of the libraries that the package bundles. npm asks only a library's own `files` for that,
// so each manifest is exchanged while it packs. Node ignores the field: an interrupted packing leaves a working clone.
import { existsSync, linkSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './setup.mjs'

const ORIGINAL = 'package.json.original'

/** Left out of every library. npm always keeps its licence and its readme. */
const UNUSED = [
  ORIGINAL,
  '**/*.{map,ts,cts,mts}',
  '{.github,benchmarks,coverage,docs,examples,test,tests}/**',
  '{CHANGELOG,HISTORY}.md',
  // builds for bundlers, of which the passkeys' library brings many
  'build/{es2015/**,*.es.js}',
]

/**
 * Builds for other runtimes, and data that the program never reads.
 * @type {Record<string, string[]>}
 */
const UNUSED_IN = {
  '@bufbuild/cel': ['dist/cjs/**'],
  '@bufbuild/cel-spec': ['dist/cjs/**', 'dist/esm/testdata/**'],
  '@bufbuild/protobuf': ['dist/cjs/**'],
  '@e965/xlsx': ['dist/xlsx.*', 'dist/*.mjs', '*.mjs'],
  '@expo-google-fonts/noto-emoji': ['[3567]00*/**'],
  '@expo-google-fonts/noto-naskh-arabic': ['[567]00*/**'],
  '@expo-google-fonts/noto-sans-javanese': ['[567]00*/**'],
  '@opentelemetry/semantic-conventions': ['dist/experimental_*', 'dist/index-incubating.*'],
  '@zxcvbn-ts/language-common': ['src/**', 'dist/*.{js,mjs}'],
  'idn-area-data': ['data/islands.csv'],
  jschardet: ['dist/**', 'build/*.cjs'],
  leaflet: ['src/**', 'dist/*.esm.js'],
  'libphonenumber-js': ['{build,bundle,es6-modern,max,mobile,source}/**', 'metadata.{full,max,mobile}.*'],
  nodemailer: ['dist/cjs/**'],
  pngjs: ['browser.js'],
  rapidoc: ['src/**'],
}

/** The folders of the bundled libraries, relative to the root. */
function listBundled() {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'))
  return Object.keys(packages).filter((path) => packages[path].inBundle && existsSync(join(root, path)))
}

export function trimLibraries() {
  for (const folder of listBundled()) {
    const [path, original] = [join(root, folder, 'package.json'), join(root, folder, ORIGINAL)]
    if (!existsSync(original)) linkSync(path, original)
    const manifest = JSON.parse(readFileSync(original, 'utf8'))
    const unused = [...UNUSED, ...(UNUSED_IN[manifest.name] ?? [])]
    const files = ['**', ...unused.map((pattern) => `!/${pattern}`)]
    // in one step, because other processes may be loading the library
    writeFileSync(`${path}.new`, JSON.stringify({ ...manifest, files }, null, 2))
    renameSync(`${path}.new`, path)
  }
}

export function restoreLibraries() {
  for (const folder of listBundled()) {
    const original = join(root, folder, ORIGINAL)
    if (existsSync(original)) renameSync(original, join(root, folder, 'package.json'))
  }
}
