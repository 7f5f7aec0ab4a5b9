import type { KeyObject } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type pg from 'pg'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'
import { hasKeyFiles } from '../keys/key-file.ts'
import { openKeystore } from '../keys/keys.ts'
import type { FileKey } from './age.ts'
import type { Entry } from './bundle.ts'
import { countRows } from './count-rows.ts'
import { cutChunks } from './cut-chunks.ts'
import { DUMP, KEY_FILE, type Keterangan, packKeterangan, PROGRAM, SETTINGS_FILE } from './keterangan.ts'
import { startTool } from './pg-tool.ts'
import { type Opened, type Pair, readSealed, restoreDump, writeSealed } from './sealed-file.ts'

/** Everything that belongs to an installation. */
export interface Register {
  /** Connects as the owner of the tables. */
  ownerUrl: string
  keyDir: string
  /** The file with its settings, if it has one. */
  settings?: string
  /** The folder with the programmes that its office wrote. */
  program: string
}

/** Where the two files of a backup go: never to the same place. */
export interface BackupFolders {
  data: string
  kunci: string
}

export interface Cadangan extends Pair {
  /** The moment that it shows. */
  per: string
  /** Bytes of the data file. */
  ukuran: number
}

/** Parts of this size are held in memory. */
const PART_BYTES = 8 * 1024 * 1024

/**
 * Writes data and keys as they are at one moment, while people work on, and reads both files again before they get
 * their names.
 */
export async function createCadangan(
  register: Register,
  folders: BackupFolders,
  recipient: KeyObject,
): Promise<Cadangan> {
  if (!hasKeyFiles(register.keyDir))
    throw new LaunchProblem(
      `Folder kunci ${register.keyDir} kosong.`,
      'Kembalikan folder itu dulu: npm run setara -- kunci pulihkan BERKAS.kunci',
    )
  return withClient(register.ownerUrl, async (client) => {
    // This transaction stays open until both files are written, so that both show its moment.
    await client.query('begin isolation level repeatable read read only')
    await client.query('set local idle_in_transaction_session_timeout = 0')
    const about = await describeRegister(client, register.keyDir)
    const { rows } = await client.query<{ snapshot: string }>('select pg_export_snapshot() as snapshot')
    const snapshot = `--snapshot=${rows[0]?.snapshot}`
    const write = async (said: Keterangan, entriesOf: typeof keyEntries): Promise<Opened> => {
      const dir = folders[said.isi]
      mkdirSync(dir, { recursive: true, mode: 0o700 })
      const path = join(dir, nameCadangan(about.per, said.isi))
      const fileKey = await writeChecked(path, recipient, entriesOf(register, said, snapshot))
      return { path, fileKey, about: said }
    }
    const kunci = await write(await about.of('kunci'), keyEntries)
    const data = await write(await about.of('data'), dataEntries)
    return { per: about.per, data, kunci, ukuran: (await stat(data.path)).size }
  })
}

/** `setara-2026-12-23T193000Z.data`: sorts by time, and no system refuses a colon. */
export function nameCadangan(per: string, isi: keyof BackupFolders): string {
  return `setara-${per.slice(0, 19).replaceAll(':', '')}Z.${isi}`
}

async function describeRegister(client: pg.Client, keyDir: string) {
  if ((await client.query(`select from pg_extension where extname = 'citus'`)).rowCount)
    throw new LaunchProblem(
      'Basis data ini tersebar di beberapa mesin (Citus). Perintah ini hanya mencadangkan satu server.',
      'Cadangkan tiap mesinnya dengan pg_basebackup, dan folder kunci di tempat lain.',
    )
  const { rows } = await client.query<{ per: Date; basis_data: string }>(
    'select now() as per, current_database() as basis_data',
  )
  const [row] = rows
  if (!row) throw new Error('no moment')
  const per = row.per.toISOString()
  // Keys with a number are replaced from time to time.
  const lasting = [...openKeystore(keyDir).fingerprints()].filter(([name]) => !/-\d+$/.test(name))
  const sidik_kunci = Object.fromEntries(lasting.map(([name, sidik]) => [name, sidik.toString('hex')]))
  const of = async (isi: keyof BackupFolders): Promise<Keterangan> => {
    const jumlah = await countRows(client, isi === 'data' ? 'public' : 'keys')
    return { versi: 1, isi, per, basis_data: row.basis_data, sidik_kunci, jumlah }
  }
  return { per, of }
}

async function writeChecked(
  path: string,
  recipient: KeyObject,
  entries: AsyncIterable<Entry>,
): Promise<FileKey> {
  const draft = `${path}.sebagian`
  await rm(draft, { force: true })
  try {
    const fileKey = await writeSealed(draft, recipient, entries)
    await restoreDump(readSealed(draft, fileKey), null, async () => {})
    await rename(draft, path)
    return fileKey
  } catch (error) {
    await rm(draft, { force: true })
    throw error
  }
}

async function* keyEntries(
  { ownerUrl, keyDir, settings = '' }: Register,
  about: Keterangan,
  snapshot: string,
): AsyncGenerator<Entry> {
  yield packKeterangan(about)
  if (existsSync(settings)) yield { nama: SETTINGS_FILE, isi: readFileSync(settings) }
  yield { nama: KEY_FILE, isi: readFileSync(join(keyDir, 'induk')) }
  yield* dumpEntries(ownerUrl, [snapshot, '--data-only', '--schema=keys'])
}

async function* dataEntries(
  { ownerUrl, program }: Register,
  about: Keterangan,
  snapshot: string,
): AsyncGenerator<Entry> {
  yield packKeterangan(about)
  for (const file of existsSync(program) ? readdirSync(program, { withFileTypes: true }) : [])
    if (file.isFile()) yield { nama: `${PROGRAM}${file.name}`, isi: readFileSync(join(program, file.name)) }
  yield* dumpEntries(ownerUrl, [snapshot, '--exclude-table-data=keys.*', '--no-unlogged-table-data'])
}

async function* dumpEntries(ownerUrl: string, args: readonly string[]): AsyncGenerator<Entry> {
  const { child, ended } = await startTool('pg_dump', ownerUrl, ['--format=custom', '--compress=1', ...args])
  ended.catch(() => {}) // awaited below
  let n = 0
  for await (const isi of cutChunks(child.stdout, PART_BYTES))
    yield { nama: `${DUMP}${String(n++).padStart(6, '0')}`, isi }
  await ended
}
