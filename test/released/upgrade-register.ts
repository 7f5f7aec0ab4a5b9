import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { openSetara, type Setara } from '../../src/main/assembly/setara.ts'
import { createSetaraApp } from '../../src/main/server/public-app.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { countRows } from '../../src/platform/cadangan/count-rows.ts'
import { withClient } from '../../src/platform/db/prepare-database.ts'
import { assertCarriesOn, assertOpens, assertReadable } from './assert-upgraded.ts'
import type { Kept } from './kept-file.ts'
import { QUIET } from './old-register.ts'
import { withReleasedSite } from './open-site.ts'
import type { Site } from './site.ts'
import { restoreRegister } from './stored-register.ts'
import { root } from '../support/cluster.ts'
import { unpackVersion } from '../support/repository/release.ts'
import { dropDatabase, openServer, within } from '../support/server.ts'

/** Restores a release's register of format 2, migrates it and carries on. `isInUse`: that release serves it meanwhile. */
export async function upgradeRegister(
  t: TestContext,
  release: Kept,
  { isInUse = false } = {},
): Promise<void> {
  let setara: Setara | undefined
  t.after(() => setara?.close())
  const { place, env, old, assertNothingLost } = await restoreForTest(t, release)
  const open = async () => {
    setara ??= await openSetara(readConfig(env))
    return setara
  }
  if (isInUse) {
    const folder = join(place, release.commit)
    unpackVersion(release.commit, folder)
    await withReleasedSite(folder, old, (site) => whileInUse(site, open))
  }

  setara = await open()
  await assertNothingLost()
  await assertReadable(setara)
  const app = createSetaraApp(setara)
  const tickets = [...old.screen.matchAll(/tiket (\w+) +PIN (\d+)/g)]
  assert.ok(tickets.length > 0, old.screen)
  for (const [, tiket = '', pin = ''] of tickets) await assertOpens(app, { tiket, pin })
  try {
    await assertCarriesOn(t, release, setara, app, old.tokens)
  } finally {
    await app.close()
  }
}

/** A stored register in a database and folder of this test, not yet migrated. */
export async function restoreForTest(t: TestContext, kept: Kept) {
  const place = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
  const server = await openServer()
  const name = `rilis_${process.pid}_${kept.commit.slice(0, 8)}${kept.mode?.[0] ?? ''}`
  const env = { ...QUIET, SETARA_DATA: join(place, name), DATABASE_URL: within(server.nodes[0], name) }
  const count = () => withClient(env.DATABASE_URL, (admin) => countRows(admin, 'public'))
  t.after(async () => {
    await dropDatabase(server, name)
    await server.close()
    rmSync(place, { recursive: true })
  })
  const old = await restoreRegister(kept, env)
  const before = await count()
  async function assertNothingLost(): Promise<void> {
    const now = await count()
    const lost = Object.keys(before).filter((table) => (now[table] ?? 0) < (before[table] ?? 0))
    assert.deepEqual(lost, [])
    assert.equal(now['migrasi'], readdirSync(join(root, 'migrations')).length)
  }
  return { place, env, old, assertNothingLost }
}

/** Reads pages of a running release until `work` is done. */
async function whileInUse<T>({ address }: Site, work: () => Promise<T>): Promise<T> {
  const working = work()
  const statuses = new Set<number>()
  do statuses.add((await fetch(`${address}/bulan/2026-11`)).status)
  while (await Promise.race([working.then(() => false), sleep(50, true)]))
  assert.deepEqual([...statuses], [200])
  return working
}
