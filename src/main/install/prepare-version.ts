import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'

const NPM_FLAGS: readonly string[] = [
  '--omit=dev',
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  '--loglevel=error',
]

/**
 * Installs an npm package or a release archive in a folder of its own within `place`, and returns the program's folder.
 * When that is the `running` one, it is left as it is.
 */
export function prepareVersion(file: string, place: string, running: string): string {
  const versi = findPackageVersion(file)
  const folder = join(place, versi === null ? basename(file, '.tar.gz') : `setara-${versi}-npm`)
  const program = versi === null ? folder : join(folder, 'node_modules', 'setara')
  if (program === running) return program
  console.log(`Menyiapkan versi baru di ${folder} (beberapa menit) ...`)
  if (versi === null ? unpackArchive(file, folder) : installPackage(file, folder)) return program
  throw new LaunchProblem(
    `Versi baru tidak bisa disiapkan di ${folder}.`,
    'Periksa berkasnya (setara-VERSI.tgz atau setara-VERSI.tar.gz), hak tulis di folder itu, dan sambungan internet, lalu ulangi. Versi lama tetap berjalan.',
  )
}

/** The `place` in which `prepareVersion` installed this package; null when somebody else installed it. */
export function findPackagePlace(program: string): string | null {
  const folder = dirname(dirname(program))
  return /^setara-.+-npm$/.test(basename(folder)) ? dirname(folder) : null
}

/** The version in an npm package of this program; null for any other file. */
function findPackageVersion(file: string): string | null {
  const { stdout } = spawnSync('tar', ['-xzOf', file, 'package/package.json'], { encoding: 'utf8' })
  try {
    const { name, version }: Record<string, unknown> = JSON.parse(stdout)
    return name === 'setara' && typeof version === 'string' && /^[\w.+-]+$/.test(version) ? version : null
  } catch {
    return null
  }
}

function unpackArchive(file: string, folder: string): boolean {
  return (
    file.endsWith('.tar.gz') &&
    runTool('tar', ['-xzf', file], dirname(folder)) &&
    runTool('npm', ['ci', ...NPM_FLAGS], folder)
  )
}

function installPackage(file: string, folder: string): boolean {
  mkdirSync(folder, { recursive: true })
  // Without it, npm would look for a project in the folders above.
  writeFileSync(join(folder, 'package.json'), '{ "private": true }\n')
  // As in a global install: a dependency that is hoisted out of the package would not see the bundled versions.
  return runTool('npm', ['install', ...NPM_FLAGS, '--install-strategy=shallow', file], folder)
}

function runTool(tool: string, args: readonly string[], cwd: string): boolean {
  return spawnSync(tool, args, { cwd, stdio: 'inherit' }).status === 0
}
