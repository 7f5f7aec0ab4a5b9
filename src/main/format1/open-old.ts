import { chownSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { startEmbedded } from '../../platform/db/embedded/embedded.ts'
import { findPlace } from '../../platform/db/embedded/embedded-place.ts'
import { findPostmaster, stopPostmaster } from '../../platform/db/embedded/embedded-process.ts'
import { findRunUser } from '../../platform/db/embedded/embedded-user.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { isFormat1 } from '../../platform/db/schema/old-format.ts'
import { hasKeyFiles, type KeyFiles, readKeyFiles } from '../../platform/keys/key-file.ts'
import { assembleKeystore } from '../../platform/keys/keys.ts'
import { holdUntilEnd } from '../adapters/end-program.ts'
import { type Config, keyDir } from '../settings/config.ts'

/** A register of format 1, as it was at one moment. Nothing can be written through it. */
export interface OldRegister {
  client: pg.Client
  keyFiles: KeyFiles
  /** The folder of its letters, scans and imported files. */
  folder: string
}

interface Server {
  url: string
  close(): Promise<void>
}

const OWNER = 'setara_migrasi'
const [DATE, TIMESTAMPTZ] = [1082, 1184]

// Times stay text, because a Date has no microseconds.
const types = {
  getTypeParser: (oid: number) =>
    oid === DATE || oid === TIMESTAMPTZ ? (text: string) => text : pg.types.getTypeParser(oid),
}

/** Runs `fn` on the register that `config` names. `scratch`: a folder that may be filled and removed. */
export async function withOldRegister<T>(
  config: Config,
  scratch: string,
  fn: (old: OldRegister) => Promise<T>,
): Promise<T> {
  const keyFiles = readOldKeys(config)
  const server = await openOldServer(config, scratch)
  try {
    const client = await connect(server.url, config)
    try {
      await client.query(`begin isolation level repeatable read read only;
        set local timezone = 'UTC'; set local datestyle = 'ISO'; set local cursor_tuple_fraction = 1;
        set local statement_timeout = 0; set local idle_in_transaction_session_timeout = 0`)
      await requireFit(client, keyFiles, config)
      return await fn({ client, keyFiles, folder: join(config.data, 'berkas') })
    } finally {
      await client.end()
    }
  } finally {
    await server.close()
  }
}

function readOldKeys(config: Config): KeyFiles {
  const dir = keyDir(config)
  if (!hasKeyFiles(dir) || !existsSync(join(dir, `pg-${OWNER}`)))
    throw new LaunchProblem(
      `Di ${dir} tidak ada kunci sebuah register.`,
      'Isi SETARA_DATA dengan folder register lama, lengkap dengan folder kunci di dalamnya. Belum ada yang diubah.',
    )
  try {
    return readKeyFiles(dir)
  } catch (error) {
    throw new LaunchProblem(Object(error).message, 'Sesudah itu ulangi. Belum ada yang diubah.', error)
  }
}

async function openOldServer(config: Config, scratch: string): Promise<Server> {
  const stays = async () => {}
  if (config.database_url !== '') return { url: config.database_url, close: stays }
  const data = findData(config.data)
  const running = findPostmaster(data)
  if (running) return { url: `postgres://127.0.0.1:${running.port}/setara`, close: stays }
  return startCopy(config, data, scratch)
}

function findData(home: string): string {
  const has = (data: string) => existsSync(join(data, 'PG_VERSION'))
  const near = join(home, 'pg', 'data')
  const data = has(near) || !existsSync(join(home, 'pg')) ? near : findPlace(home, findRunUser()).data
  if (has(data)) return data
  throw new LaunchProblem(
    `Di ${home} tidak ada basis data.`,
    'Bila register lama memakai server PostgreSQL sendiri, isi juga DATABASE_URL seperti dahulu.',
  )
}

/** A server changes its folder when it starts, so it gets a copy. */
async function startCopy(config: Config, from: string, home: string): Promise<Server> {
  const user = findRunUser()
  const { data } = findPlace(home, user)
  // a run that was killed has left its copy, perhaps with a running server
  await stopPostmaster(data)
  rmSync(data, { recursive: true, force: true })
  const remove = () => {
    for (const path of [data, home]) rmSync(path, { recursive: true, force: true })
  }
  try {
    mkdirSync(data, { mode: 0o700 })
    cpSync(from, data, { recursive: true, dereference: true })
    if (user)
      for (const name of ['', ...readdirSync(data, { recursive: true, encoding: 'utf8' })])
        chownSync(join(data, name), user.uid, user.gid)
    mkdirSync(join(home, 'kunci'), { recursive: true, mode: 0o700 })
    const password = join(keyDir(config), 'pg-inti')
    if (existsSync(password)) cpSync(password, join(home, 'kunci', 'pg-inti'))
    const cluster = await holdUntilEnd(startEmbedded({ home, durable: false }))
    return { url: new URL('/setara', cluster.adminUrl).href, close: () => cluster.close().then(remove) }
  } catch (error) {
    remove()
    throw error
  }
}

/** As the owner of the tables, whom no policy hides a row from. */
async function connect(address: string, config: Config): Promise<pg.Client> {
  const url = new URL(address)
  url.username = OWNER
  url.password = readFileSync(join(keyDir(config), `pg-${OWNER}`), 'utf8').trim()
  if (url.pathname.length <= 1) url.pathname = '/setara'
  const client = new pg.Client({
    connectionString: url.href,
    connectionTimeoutMillis: 10_000,
    application_name: 'setara-konversi',
    types,
  })
  client.on('error', () => {})
  await client.connect().catch((error: unknown) => {
    throw new LaunchProblem(
      `Basis data lama tidak bisa dibuka dengan sandi di ${keyDir(config)} (${Object(error).code ?? 'tanpa jawaban'}).`,
      'Isi SETARA_DATA dan DATABASE_URL persis seperti untuk versi lama, lalu ulangi. Belum ada yang diubah.',
      error,
    )
  })
  return client
}

async function requireFit(client: pg.Client, keyFiles: KeyFiles, config: Config): Promise<void> {
  if (!(await isFormat1(client)))
    throw new LaunchProblem(
      `Register di ${config.data} bukan buatan versi 0.1.0.`,
      'Register yang lebih baru tidak perlu dikonversi: jalankan seperti biasa. Tidak ada yang diubah.',
    )
  const { rowCount: others } = await client.query(
    `select from pg_stat_activity where datname = current_database()
       and usename in ('setara_petugas', 'setara_pekerja', 'setara_publik')`,
  )
  if (others)
    throw new LaunchProblem(
      'Versi lama masih berjalan pada register ini. Yang dikirim warga kepadanya mulai sekarang akan tertinggal.',
      'Hentikan situs dan pekerjanya, lalu ulangi.',
    )
  const { rows } = await client.query<{ nama: string; sidik: Buffer }>(
    'select nama, sidik from kunci.kunci_sidik',
  )
  const present = assembleKeystore(keyFiles).fingerprints()
  if (rows.some(({ nama, sidik }) => !present.get(nama)?.equals(sidik)))
    throw new LaunchProblem(
      `Kunci di ${keyDir(config)} bukan kunci basis data lama ini.`,
      'Kembalikan folder kunci yang dibuat bersamanya, lalu ulangi. Belum ada yang diubah.',
    )
}
