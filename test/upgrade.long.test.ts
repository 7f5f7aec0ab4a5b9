import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { openSetara } from '../src/main/assembly/setara.ts'
import { root } from './support/cluster.ts'
import { findRelease, listMigrations, unpackVersion } from './support/release.ts'
import { dropDatabase, openServer, within } from './support/server.ts'

const release = findRelease()
const migrations = readdirSync(join(root, 'migrations')).length
const reason = release === null ? 'this clone has no tag of a release' : `no migration since ${release}`
const skip = release === null || migrations === listMigrations(release).length ? reason : false

const place = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
const name = `rilis_${process.pid}`
const env = { SETARA_DATA: place, SETARA_PORT: '0', SETARA_LOG: 'silent' }
let program: ChildProcess | undefined
after(async () => {
  if (program?.kill()) await once(program, 'exit')
  rmSync(place, { recursive: true })
})

/** Starts the released program with a practice register. Returns its address, and an officer's token. */
async function startReleased(version: string, url: string): Promise<{ address: string; token: string }> {
  unpackVersion(version, join(place, 'program'))
  const command = [join(place, 'program', 'bin', 'setara.mjs'), 'latihan', '--keluarga', '30']
  program = spawn(process.execPath, command, {
    ...{ env: { ...process.env, ...env, DATABASE_URL: url }, stdio: ['ignore', 'pipe', 'inherit'] },
  })
  let screen = ''
  program.stdout?.setEncoding('utf8').on('data', (text: string) => {
    screen += text
  })
  for (;;) {
    const [, address, token] = /(http:\S+\d)\.[^]*?token:\n +(\S+)\n/.exec(screen) ?? []
    if (address && token) return { address, token }
    assert.equal(program.exitCode, null, screen)
    await sleep(200)
  }
}

/** Reads pages as an officer until `isOver`. Returns every status that was answered. */
async function usePages(address: string, token: string, isOver: () => boolean): Promise<number[]> {
  const statuses = new Set<number>()
  do
    for (const path of ['/cek', '/petugas']) {
      const answer = await fetch(address + path, { headers: { authorization: `Bearer ${token}` } })
      statuses.add(answer.status)
    }
  while (!isOver())
  return [...statuses]
}

test('a register of the last release is upgraded while people use it, and everybody is still in it', {
  skip,
}, async () => {
  const server = await openServer()
  const url = within(server.nodes[0], name)
  const { address, token } = await startReleased(release ?? '', url)
  const practice = `${url}_latihan`
  const count = (what: string) =>
    withClient(practice, async (admin) => {
      const { rows } = await admin.query<{ n: number }>(`select count(*)::int as n from ${what}`)
      return rows[0]?.n ?? 0
    })
  // its worker starts when the register is filled
  while (
    (await count(
      `pg_stat_activity where datname = current_database() and application_name = 'setara-pekerja'`,
    )) === 0
  )
    await sleep(200)
  const people = await count('individu')
  assert.ok(people > 30)

  let isOver = false
  const used = usePages(address, token, () => isOver)
  const settings = { ...env, SETARA_DATA: join(place, 'latihan'), DATABASE_URL: practice }
  const next = await openSetara(readConfig(settings), 'latihan').finally(() => {
    isOver = true
  })
  await next.close()
  assert.deepEqual(await used, [200])
  assert.deepEqual([await count('individu'), await count('migrasi')], [people, migrations])

  program?.kill()
  await dropDatabase(server, `${name}_latihan`)
  await server.close()
})
