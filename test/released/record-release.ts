// Lets a released commit's own code fill a register, stores that register, and records what the same code then answers
// to the client of run-client.ts:
//   node --import ./bin/tsx-hook.mjs test/released/record-release.ts COMMIT [--alone] [--client]
// --alone: the register of a regency on its own. --client: only records, on the register that is stored.
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { type Cluster, startEmbedded } from '../../src/platform/db/embedded/embedded.ts'
import { initData } from '../../src/platform/db/embedded/embedded-init.ts'
import { findPlace } from '../../src/platform/db/embedded/embedded-place.ts'
import { findRunUser } from '../../src/platform/db/embedded/embedded-user.ts'
import { findPostgres, OLDEST } from '../../src/platform/db/embedded/find-postgres.mjs'
import { readOrCreateSecret } from '../../src/platform/db/embedded/secret-file.ts'
import { RELEASES, unpackVersion } from '../support/repository/release.ts'
import { within } from '../support/server.ts'
import { installAlone, leaveAloneOpen } from './fill-alone.ts'
import { fillRegister, type OldRegister } from './old-register.ts'
import { withReleasedSite } from './open-site.ts'
import { leaveCasesOpen } from './play-stories.ts'
import { writeRecording } from './recording.ts'
import { runClient } from './run-client.ts'
import { FIRST_DAY, type Site, turnTo } from './site.ts'
import { restoreRegister, storeRegister } from './stored-register.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { alone: { type: 'boolean', default: false }, client: { type: 'boolean', default: false } },
})
const [named = ''] = positionals
const release = RELEASES.find(({ commit }) => named.length >= 8 && commit.startsWith(named))
if (!release) throw new Error('name a commit of deploy/releases.txt')
const kept = { ...release, isAlone: values.alone }
const scratch = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
chmodSync(scratch, 0o755) // the database server runs as another user
const [home, folder] = [join(scratch, 'data'), join(scratch, 'code')]
const cluster = await startOldest()
try {
  const env = { SETARA_DATA: home, DATABASE_URL: within(cluster.adminUrl, 'setara') }
  unpackVersion(release.commit, folder)
  const fill = () => (kept.isAlone ? installAlone(folder, env) : fillRegister(release, folder, env))
  const old = await (values.client ? restoreRegister(kept, env) : fill())
  await withReleasedSite(folder, old, async (site) => {
    if (!values.client) await storeRegister(kept, await leaveOpen(site, old))
    await turnTo(site, FIRST_DAY, '11:00')
    writeRecording(kept, await runClient(site, kept))
  })
} finally {
  await cluster.close()
  rmSync(scratch, { recursive: true })
}

async function leaveOpen(site: Site, old: OldRegister): Promise<OldRegister> {
  if (kept.isAlone) return { ...old, screen: await leaveAloneOpen(site), tokens: site.tokens }
  if (kept.format === 2) {
    await turnTo(site, FIRST_DAY)
    await leaveCasesOpen(site, kept.commit)
  }
  return old
}

/** A dump restores on its own version of PostgreSQL and on later ones, but not always on earlier ones. */
async function startOldest(): Promise<Cluster> {
  const binary = findPostgres(String(OLDEST))
  if (binary?.major !== String(OLDEST)) throw new Error(`install PostgreSQL ${OLDEST}`)
  const user = findRunUser()
  await initData(binary, findPlace(home, user).data, user, readOrCreateSecret(join(home, 'kunci'), 'pg-inti'))
  return startEmbedded({ home, durable: false })
}
