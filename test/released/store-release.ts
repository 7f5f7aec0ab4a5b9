// Lets a released commit's own code fill a register, and stores that register (docs/manual/testing.md):
//   node --import ./bin/tsx-hook.mjs test/released/store-release.ts COMMIT [alone|village]
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Cluster, startEmbedded } from '../../src/platform/db/embedded/embedded.ts'
import { initData } from '../../src/platform/db/embedded/embedded-init.ts'
import { findPlace } from '../../src/platform/db/embedded/embedded-place.ts'
import { findRunUser } from '../../src/platform/db/embedded/embedded-user.ts'
import { findPostgres, OLDEST } from '../../src/platform/db/embedded/find-postgres.mjs'
import { readOrCreateSecret } from '../../src/platform/db/embedded/secret-file.ts'
import { RELEASES, unpackVersion } from '../support/repository/release.ts'
import { within } from '../support/server.ts'
import { installAlone, leaveAloneOpen } from './fill-alone.ts'
import { installVillage, leaveVillageOpen } from './fill-village.ts'
import type { Kept } from './kept-file.ts'
import { fillRegister } from './old-register.ts'
import { withReleasedSite } from './open-site.ts'
import { leaveCasesOpen } from './play-stories.ts'
import { storeRegister } from './stored-register.ts'

const FILLINGS = {
  all: { install: fillRegister, leaveOpen: leaveCasesOpen },
  alone: { install: installAlone, leaveOpen: leaveAloneOpen },
  village: { install: installVillage, leaveOpen: leaveVillageOpen },
}

const [named = '', mode] = process.argv.slice(2)
const release = RELEASES.find(({ commit }) => named.length >= 8 && commit.startsWith(named))
if (!release) throw new Error('name a commit of deploy/releases.txt')
if (mode !== undefined && mode !== 'alone' && mode !== 'village') throw new Error(`no mode ${mode}`)
const kept: Kept = { ...release, ...(mode && { mode }) }
const { install, leaveOpen } = FILLINGS[mode ?? 'all']
const scratch = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
chmodSync(scratch, 0o755) // the database server runs as another user
const [home, folder] = [join(scratch, 'data'), join(scratch, 'code')]
const cluster = await startOldest()
try {
  const env = { SETARA_DATA: home, DATABASE_URL: within(cluster.adminUrl, 'setara') }
  unpackVersion(release.commit, folder)
  const old = await install(folder, env)
  await withReleasedSite(folder, old, async (site) => {
    const screen = await leaveOpen(site, old.screen)
    await storeRegister(kept, { env, screen, tokens: site.tokens })
  })
} finally {
  await cluster.close()
  rmSync(scratch, { recursive: true })
}

/** A dump restores on its own version of PostgreSQL and on later ones, but not always on earlier ones. */
async function startOldest(): Promise<Cluster> {
  const binary = findPostgres(String(OLDEST))
  if (binary?.major !== String(OLDEST)) throw new Error(`install PostgreSQL ${OLDEST}`)
  const user = findRunUser()
  await initData(binary, findPlace(home, user).data, user, readOrCreateSecret(join(home, 'kunci'), 'pg-inti'))
  return startEmbedded({ home, durable: false })
}
