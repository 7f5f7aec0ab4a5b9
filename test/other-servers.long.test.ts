import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { openSetara } from '../src/main/assembly/setara.ts'
import { createSetaraApp } from '../src/main/server/public-app.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { startWorker } from '../src/main/worker/worker.ts'
import { createRecoveryKey } from '../src/platform/cadangan/recovery-key.ts'
import { writeRecipient } from '../src/platform/cadangan/run-cadangan.ts'
import { startEmbedded } from '../src/platform/db/embedded/embedded.ts'
import { initData } from '../src/platform/db/embedded/embedded-init.ts'
import { findPlace } from '../src/platform/db/embedded/embedded-place.ts'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { findRunUser, spawnAs } from '../src/platform/db/embedded/embedded-user.ts'
import { findPostgres } from '../src/platform/db/embedded/find-postgres.mjs'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { readOrCreateSecret } from '../src/platform/db/embedded/secret-file.ts'
import { runNight } from './support/operation/backup-jobs.ts'
import { remove } from './support/cluster.ts'
import { freshHome } from './support/operation/launch.ts'

const PGBOUNCER = '/usr/sbin/pgbouncer'
const homes: string[] = []
after(async () => {
  for (const home of homes) await remove(home)
})

function newHome(): string {
  homes.push(freshHome())
  return homes.at(-1) ?? ''
}

/** Opens a register, serves a page from it and runs its worker. Returns what a citizen's connection is set to. */
async function serve(env: Record<string, string>) {
  const setara = await openSetara(readConfig({ ...env, SETARA_LOG: 'silent' }))
  try {
    const app = createSetaraApp(setara)
    assert.equal((await app.inject('/angka')).statusCode, 200)
    await app.close()
    await (await startWorker(setara)).stop()
    const { rows } = await setara.db.publik.query(
      `select current_setting('server_version_num')::int / 10000 as major, lower('É') as lower,
        current_setting('statement_timeout') as limit`,
    )
    return rows[0]
  } finally {
    await setara.close()
  }
}

const older = ['15', '16'].map((major) => findPostgres(major)).find((found) => Number(found?.major) < 17)
test('a register is made by PostgreSQL 15 or 16, and stays with it beside a newer one', {
  skip: older ? false : 'neither version is installed',
}, async () => {
  assert.ok(older)
  const home = newHome()
  const user = findRunUser()
  await initData(older, findPlace(home, user).data, user, readOrCreateSecret(join(home, 'kunci'), 'pg-inti'))
  assert.deepEqual(await serve({ SETARA_DATA: home }), {
    major: Number(older.major),
    lower: 'é',
    limit: '5s',
  })
})

async function startPgBouncer(
  server: { adminUrl: string; port: number },
  settings: string[],
  databases = ['*'],
) {
  const { username, password } = new URL(server.adminUrl)
  const home = newHome()
  const port = await findPort(0)
  writeFileSync(join(home, 'users'), `"${username}" "${password}"\n`)
  const lines = [
    '[databases]',
    ...databases.map((name) => `${name} = host=127.0.0.1 port=${server.port}`),
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${port}`,
    'unix_socket_dir =',
    'auth_type = scram-sha-256',
    `auth_file = ${join(home, 'users')}`,
    ...settings,
  ]
  writeFileSync(join(home, 'ini'), `${lines.join('\n')}\n`)
  const child: ChildProcess = spawn(PGBOUNCER, [join(home, 'ini')], spawnAs(findRunUser()))
  await new Promise<void>((resolve, reject) => {
    child.stderr?.on('data', (text) => String(text).includes('process up') && resolve())
    child.once('exit', () => reject(new Error(readFileSync(join(home, 'ini'), 'utf8'))))
  })
  const stop = () => child.kill('SIGKILL') && once(child, 'exit')
  return { url: `postgres://${username}:${password}@127.0.0.1:${port}/setara`, stop }
}

test('behind PgBouncer the site and its trial restore work in session mode, and name the cause otherwise', {
  skip: existsSync(PGBOUNCER) ? false : 'PgBouncer is not installed',
}, async () => {
  const server = await startEmbedded({ home: newHome(), durable: false })
  const home = newHome()
  const behind = async (...settings: string[]) => {
    const pooler = await startPgBouncer(server, settings)
    try {
      return await serve({ SETARA_DATA: home, DATABASE_URL: pooler.url })
    } finally {
      await pooler.stop()
    }
  }
  const night = async (databases: string[]) => {
    const pooler = await startPgBouncer(server, ['auth_user = setara_inti'], databases)
    try {
      const setara = await openSetara(
        readConfig({ SETARA_DATA: home, DATABASE_URL: pooler.url, SETARA_LOG: 'silent' }),
      )
      try {
        return await runNight(setara)
      } finally {
        await setara.close()
      }
    } finally {
      await pooler.stop()
    }
  }
  const ask = (text: string) => withClient(server.adminUrl, (admin) => admin.query(text))
  try {
    await ask('create database setara')
    const lookUp = 'auth_user = setara_inti'
    assert.equal((await behind('pool_mode = session', lookUp)).limit, '5s')
    await assert.rejects(behind('pool_mode = transaction', lookUp), /PgBouncer.*mode session/)
    await assert.rejects(behind('pool_mode = session'), /PgBouncer\) menolak/)

    writeRecipient(home, createRecoveryKey().publik)
    assert.match((await night(['setara'])).join(), /^dibuat,dicoba PgBouncer belum mengenal .* setara_coba/)
    assert.equal(readdirSync(join(home, 'cadangan')).length, 1)
    assert.deepEqual(await night(['setara', 'setara_coba']), ['dibuat', 'dicoba'])
    // as a killed trial leaves it
    await ask('create database setara_coba')
    assert.deepEqual(await night(['*']), ['dibuat'])
    assert.equal((await ask(`select from pg_database where datname = 'setara_coba'`)).rowCount, 0)
  } finally {
    await server.close()
  }
})
