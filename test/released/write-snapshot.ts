// Writes down what a released commit offers to programs:
//   node --import ./bin/tsx-hook.mjs test/released/write-snapshot.ts COMMIT [FOLDER]
// FOLDER is a copy of that commit with its own packages, for a release that needs other ones than are installed here.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { unpackVersion } from '../support/repository/release.ts'
import { readSurface } from './read-surface.ts'
import { writeSnapshot } from './snapshot.ts'

const [commit = '', installed] = process.argv.slice(2)
if (!/^[0-9a-f]{8,40}$/.test(commit)) throw new Error('name a commit of deploy/releases.txt')
const scratch = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
try {
  const folder = installed === undefined ? join(scratch, commit) : resolve(installed)
  if (installed === undefined) unpackVersion(commit, folder)
  writeSnapshot(commit, await readSurface(folder))
} finally {
  rmSync(scratch, { recursive: true })
}
