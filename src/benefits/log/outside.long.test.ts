import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { root } from '../../../test/support/cluster.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { openPublicLog, writeEntries } from '../../../test/support/aid/public-log.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { roleUrls } from '../../platform/db/prepare-database.ts'
import { openKeystore } from '../../platform/keys/keys.ts'
import { PROGRAMS } from '../../core/aturan/load-programs.ts'
import { findMisfit } from './check-log.ts'
import { readCheckpoint } from './note.ts'
import { ENTRIES, pathOf, readBundle, WIDTH, widthAt } from './tiles.ts'
import { openTree } from './tree.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-log-'))
const testDb = await createTestDatabase()
const made = await createRegency(testDb)
const regency = { ...made, setara: { ...made.setara, keystore: openKeystore(home) } }
const log = await openPublicLog(regency)
after(async () => {
  await log.close()
  await testDb.close()
  rmSync(home, { recursive: true })
})
const head = async () => readCheckpoint(await log.remote.readNote()) ?? assert.fail('no checkpoint')
const count = async (what: string) =>
  (await testDb.owner.query(`select count(*)::int as n from ${what}`)).rows[0].n

await writeEntries(regency, 300)
await log.sequence()
const older = await head()

test('kill -9 between the tiles and the checkpoint loses and doubles nothing', async () => {
  // the third level of tiles begins at 65,536
  await writeEntries(regency, IS_FULL ? 66_000 : 3_000)
  await testDb.owner.query('begin; lock table log_checkpoint in share mode')
  const script = join(root, 'test', 'support', 'aid', 'sequence-child.ts')
  const child = spawn(process.execPath, [script, home, JSON.stringify(roleUrls(testDb.url))], {
    stdio: 'inherit',
  })
  while (
    (await count(`pg_locks where relation = 'log_checkpoint'::regclass and not granted
      and database = (select oid from pg_database where datname = current_database())`)) === 0
  ) {
    assert.equal(child.exitCode, null)
    await sleep(50)
  }
  child.kill('SIGKILL')
  await once(child, 'exit')
  await testDb.owner.query('commit')
  assert.equal((await head()).size, older.size)
  await log.sequence()
  const now = await head()
  assert.deepEqual(
    [now.size, await count('log_leaf')],
    Array(2).fill(
      (await count('audit')) +
        (await count('(select distinct blok, kode_kabkota from log_baris) b')) +
        1 +
        PROGRAMS.length,
    ),
  )
  assert.equal(await findMisfit(now, log.remote.readTile), null)
})

const GOPATH = '/usr/share/gocode'
test('Go’s sumdb accepts the checkpoints, the proofs and the tiles', {
  skip: existsSync(`${GOPATH}/src/golang.org/x/mod/sumdb`)
    ? false
    : 'golang-golang-x-mod-dev is not installed',
}, async () => {
  const witness = await log.startWitness()
  await log.sequence(witness)
  const newer = await head()
  const tree = openTree(newer.size, log.remote.readTile)
  const base64 = (hashes: readonly Buffer[]) => hashes.map((hash) => hash.toString('base64'))
  const tiles: Record<string, string> = {}
  for (const level of [0, 1, 2])
    for (let index = 0; widthAt(newer.size, level, index) > 0; index++) {
      const place = { level, index, width: widthAt(newer.size, level, index) }
      tiles[pathOf(place).replace('tile/', 'tile/8/')] = (await log.remote.readTile(place)).toString('base64')
    }
  const records: object[] = []
  for (const index of [0, 255, 256, 65_535, 65_536, newer.size - 1].filter((one) => one < newer.size)) {
    const place = { level: ENTRIES, index: Math.floor(index / WIDTH), width: (index % WIDTH) + 1 }
    const entry = readBundle(await log.remote.readTile(place))
      .at(-1)
      ?.toString('base64')
    records.push({ index, entry, proof: base64(await tree.proveInclusion(index)) })
  }
  const { vkey } = await log.remote.readKey()
  const consistency = base64(await tree.proveConsistency(older.size))
  const env = { ...process.env, GO111MODULE: 'off', GOPATH, GOCACHE: join(home, 'go') }
  const check = (change: object) => {
    const input = JSON.stringify({
      vkey,
      older: older.note,
      newer: newer.note,
      consistency,
      records,
      tiles,
      ...change,
    })
    const done = spawnSync('go', ['run', join(root, 'test', 'support', 'go', 'check-log.go')], {
      env,
      input,
      encoding: 'utf8',
    })
    return done.stdout + done.stderr
  }
  assert.equal(check({}), 'valid')
  assert.match(check({ consistency: consistency.toReversed() }), /invalid transparency proof/)
})
