// @ts-check
// Plain JavaScript, because the launcher prints help before it has found Node 26.
import { existsSync, realpathSync } from 'node:fs'
import { basename, delimiter, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/**
 * A text with its commands as they are typed on this installation. Texts are written for a clone, whose operator works in
 * the program's folder. Others work anywhere, so they also get the whole path of the manual.
 * @param {string} text
 * @returns {string}
 */
export function asTypedHere(text) {
  const isOnPath = findCommandLink(ROOT) !== undefined || isServiceVersion()
  if (!isOnPath && !ROOT.split(sep).includes('node_modules')) return text
  const command = isOnPath ? 'setara' : `node ${quotePath(join(ROOT, 'bin', 'setara.mjs'))}`
  return text
    .replaceAll('npm run setara -- ', () => `${command} `)
    .replaceAll('npm start', () => `${command} mulai`)
    .replace(/(?<=[ (])docs\/(?=\w+\/)/g, () => `${ROOT}docs/`)
}

/** deploy/install.sh makes `setara` a script, which runs the version behind /opt/setara. */
function isServiceVersion() {
  const isInstalled = ['/opt/setara', '/usr/local/bin/setara'].every((path) => existsSync(path))
  return isInstalled && realpathSync('/opt/setara') + sep === ROOT
}

/**
 * The file that a shell runs for `setara`, if it leads to the version in `folder`.
 * @param {string} folder
 * @returns {string | undefined}
 */
export function findCommandLink(folder) {
  const found = (process.env['PATH'] ?? '')
    .split(delimiter)
    // npx adds node_modules/.bin only while it runs
    .filter((place) => basename(place) !== '.bin')
    .map((place) => join(place, 'setara'))
    .find((path) => existsSync(path))
  return found && realpathSync(found) === join(folder, 'bin', 'setara.mjs') ? found : undefined
}

/**
 * A path as one word of a command line.
 * @param {string} path
 * @returns {string}
 */
export function quotePath(path) {
  return /^[\w./\\:@+-]+$/.test(path) ? path : `"${path.replace(/["$`]/g, '\\$&')}"`
}
