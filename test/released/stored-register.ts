import assert from 'node:assert/strict'
import { globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import type pg from 'pg'
import { readWilayahRows, sidikWilayah } from '../../src/core/wilayah/wilayah-source.ts'
import { loadWilayahTable } from '../../src/core/wilayah/wilayah-store.ts'
import { startTool } from '../../src/platform/cadangan/pg-tool.ts'
import { prepareEmpty, withClient } from '../../src/platform/db/prepare-database.ts'
import { nameRoles, rolePrefix } from '../../src/platform/db/schema/roles.ts'
import { root } from '../support/cluster.ts'
import { fileOf, isPlayedOn, type Kept } from './kept-file.ts'
import type { OldRegister } from './old-register.ts'
import { FIRST_DAY, KABKOTA, setTime } from './site.ts'

interface Stored extends Omit<OldRegister, 'env'> {
  /** The database as pg_dump writes it, without the regions. */
  dump: string
  /** In base64, by their path in `SETARA_DATA`. */
  files: Readonly<Record<string, string>>
}

/** Keeps a register whose database is named `setara`, with its keys and files. */
export async function storeRegister(kept: Kept, { env, tokens, screen }: OldRegister): Promise<void> {
  const home = env.SETARA_DATA
  const { child, ended } = await startTool('pg_dump', env.DATABASE_URL, [
    '--exclude-table-data=wilayah(|_riwayat|_edisi)',
    '--no-unlogged-table-data',
  ])
  const [printed] = await Promise.all([text(child.stdout), ended])
  // an older psql does not know these commands
  const dump = printed.replaceAll(/^\\(un)?restrict .*\n/gm, '')
  const files = globSync('{kunci,berkas,program}/**', { cwd: home, exclude: ['kunci/pg-*'] })
    .filter((path) => statSync(join(home, path)).isFile())
    .map((path) => [path, readFileSync(join(home, path), 'base64')])
  const json = JSON.stringify({
    tokens,
    screen: screen.replaceAll(home, 'DATA'),
    dump,
    files: Object.fromEntries(files),
  } satisfies Stored)
  for (const path of [dirname(home), root]) assert.ok(!json.includes(path), `the register names ${path}`)
  writeFileSync(fileOf(kept), brotliCompressSync(json))
}

/** Creates the database and the folder that `env` names, as the release left them. Nothing is migrated. */
export async function restoreRegister(kept: Kept, env: OldRegister['env']): Promise<OldRegister> {
  const json = String(brotliDecompressSync(readFileSync(fileOf(kept))))
  const { tokens, screen, dump, files }: Stored = JSON.parse(json)
  for (const [name, content] of Object.entries(files)) {
    const path = join(env.SETARA_DATA, name)
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
    writeFileSync(path, content, { encoding: 'base64', mode: 0o600 })
  }
  const database = new URL(env.DATABASE_URL).pathname.slice(1)
  const keyDir = join(env.SETARA_DATA, 'kunci')
  const urls = await prepareEmpty({ adminUrl: env.DATABASE_URL, database, keyDir })
  const { child, ended } = await startTool('psql', env.DATABASE_URL, [
    '--no-psqlrc',
    '--quiet',
    '--set=ON_ERROR_STOP=1',
  ])
  child.stdout.resume()
  child.stdin.end(nameRoles(dump, rolePrefix(database)))
  await ended
  // the converter of format 1 reads neither the old regions nor the old clock
  if (kept.format === 2)
    await withClient(urls.setara_migrasi, async (owner) => {
      await (isPlayedOn(kept) ? loadWilayahTable(owner) : loadOwnProvince(owner))
      await setTime(owner, FIRST_DAY, '10:00')
    })
  return { env, tokens, screen }
}

let ownProvince: string | undefined

/** All regencies, but only the districts and villages of the registers' province: the others take seconds to load. */
async function loadOwnProvince(owner: pg.Client): Promise<void> {
  ownProvince ??= JSON.stringify(
    readWilayahRows().filter(({ kode, tingkat }) => tingkat <= 2 || kode.startsWith(KABKOTA.slice(0, 2))),
  )
  await owner.query('insert into wilayah select * from json_populate_recordset(null::wilayah, $1)', [
    ownProvince,
  ])
  await owner.query('insert into wilayah_edisi (sidik) values ($1)', [sidikWilayah()])
  await owner.query('analyze wilayah')
}
