// Lets a released commit's own code fill a register, stores that register, and records what the same code then answers
// to the client of run-client.ts:
//   node --import ./bin/tsx-hook.mjs test/released/record-release.ts COMMIT
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Cluster, startEmbedded } from '../../src/platform/db/embedded.ts'
import { initData } from '../../src/platform/db/embedded-init.ts'
import { findPlace } from '../../src/platform/db/embedded-place.ts'
import { findRunUser } from '../../src/platform/db/embedded-user.ts'
import { findPostgres, OLDEST } from '../../src/platform/db/find-postgres.mjs'
import { readOrCreateSecret } from '../../src/platform/db/secret-file.ts'
import { RELEASES, unpackVersion } from '../support/release.ts'
import { within } from '../support/server.ts'
import { fillRegister } from './old-register.ts'
import { withReleasedSite } from './open-site.ts'
import { leaveCasesOpen } from './play-stories.ts'
import { writeRecording } from './recording.ts'
import { runClient } from './run-client.ts'
import { FIRST_DAY, turnTo } from './site.ts'
import { storeRegister } from './stored-register.ts'

const [named = ''] = process.argv.slice(2)
const release = RELEASES.find(({ commit }) => named.length >= 8 && commit.startsWith(named))
if (!release) throw new Error('name a commit of deploy/releases.txt')
const scratch = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
chmodSync(scratch, 0o755) // the database server runs as another user
const [home, folder] = [join(scratch, 'data'), join(scratch, 'code')]
const cluster = await startOldest()
try {
  const env = { SETARA_DATA: home, DATABASE_URL: within(cluster.adminUrl, 'setara') }
  unpackVersion(release.commit, folder)
  const old = await fillRegister(release, folder, env)
  await withReleasedSite(folder, old, async (site) => {
    if (release.format === 2) {
      await turnTo(site, FIRST_DAY)
      await leaveCasesOpen(site, release.commit)
    }
    await storeRegister(release, old)
    await turnTo(site, FIRST_DAY, '11:00')
    writeRecording(release.commit, await runClient(site, release))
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
