import type { KeyObject } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { LaunchProblem } from '../db/launch-problem.ts'
import { hasKeyFiles } from '../keys/key-file.ts'
import { openKeystore } from '../keys/keys.ts'
import type { Entry } from './bundle.ts'
import { cutChunks } from './cut-chunks.ts'
import { DUMP, KEY_FILE, type Keterangan, packKeterangan, PROGRAM, SETTINGS_FILE } from './keterangan.ts'
import { readFreeRoom } from './free-room.ts'
import { holdMoment } from './moment.ts'
import type { Dump, Moment } from './snapshot.ts'
import { startTool } from './pg-tool.ts'
import { type Opened, type Pair, readSealed, restoreDump, writeSealed } from './sealed-file.ts'
import { mergeDumps, readDumps } from './side-by-side.ts'
import { DRAFT } from './stored-files.ts'

/** Everything that belongs to an installation. */
export interface Register {
  /** Connects as the owner of the tables. */
  ownerUrl: string
  /** Connects as the superuser. Only a cluster needs it. */
  adminUrl?: string
  keyDir: string
  /** The file with its settings, if it has one. */
  settings?: string
  /** Lines that the file will get once this backup has been copied: the destinations of the copy. */
  comingSettings?: string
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
const ENTRIES = { kunci: keyEntries, data: dataEntries }

/**
 * Writes data and keys as they are at one moment, while people work on, and reads both files again before they get
 * their names. A failure leaves neither.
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
  for (const dir of Object.values(folders)) mkdirSync(dir, { recursive: true, mode: 0o700 })
  return holdMoment(register, async (moment) => {
    const pathOf = (isi: keyof BackupFolders): string =>
      join(folders[isi], nameCadangan(moment.about.per, isi))
    const write = async (isi: keyof BackupFolders): Promise<Opened> => {
      const about = await describeRegister(moment, isi, register.keyDir)
      const entries = ENTRIES[isi](register, about, moment.dumps(isi))
      const draft = pathOf(isi) + DRAFT
      const fileKey = await writeSealed(draft, recipient, whileRoom(entries, folders[isi], register.keyDir))
      await readDumps(readSealed(draft, fileKey), (dump) => restoreDump(dump, null, async () => {}))
      return { path: pathOf(isi), fileKey, about }
    }
    try {
      const kunci = await write('kunci')
      const data = await write('data')
      for (const { path } of [kunci, data]) await rename(path + DRAFT, path)
      return { per: moment.about.per, data, kunci, ukuran: (await stat(data.path)).size }
    } finally {
      for (const path of [pathOf('kunci'), pathOf('data')]) await rm(path + DRAFT, { force: true })
    }
  })
}

/** The bytes that each file of a backup would hold now. It reads the whole register, and writes nothing. */
export function measureCadangan(register: Register): Promise<Record<keyof BackupFolders, number>> {
  return holdMoment(register, async (moment) => {
    const sizes = { kunci: 0, data: 0 }
    for (const isi of ['kunci', 'data'] as const) {
      const about = await describeRegister(moment, isi, register.keyDir)
      for await (const entry of ENTRIES[isi](register, about, moment.dumps(isi)))
        sizes[isi] += entry.isi.length
    }
    return sizes
  })
}

/** `setara-2026-12-23T193000Z.data`: sorts by time, and no system refuses a colon. */
export function nameCadangan(per: string, isi: keyof BackupFolders): string {
  return `setara-${per.slice(0, 19).replaceAll(':', '')}Z.${isi}`
}

async function describeRegister(
  moment: Moment,
  isi: keyof BackupFolders,
  keyDir: string,
): Promise<Keterangan> {
  return {
    ...moment.about,
    isi,
    sidik_kunci: listLastingFingerprints(keyDir),
    jumlah: await moment.count(isi),
  }
}

export function listLastingFingerprints(keyDir: string): Record<string, string> {
  // Keys with a number are replaced from time to time.
  const lasting = [...openKeystore(keyDir).fingerprints()].filter(([name]) => !/-\d+$/.test(name))
  return Object.fromEntries(lasting.map(([name, sidik]) => [name, sidik.toString('hex')]))
}

/** Fails as a full disk does, before the register's own disk is full. */
async function* whileRoom(entries: AsyncIterable<Entry>, dir: string, home: string): AsyncGenerator<Entry> {
  for await (const entry of entries) {
    if (entry.isi.length > readFreeRoom(dir, home))
      throw Object.assign(new Error('no room'), { code: 'ENOSPC' })
    yield entry
  }
}

async function* keyEntries(
  { keyDir, settings = '', comingSettings = '' }: Register,
  about: Keterangan,
  dumps: readonly Dump[],
): AsyncGenerator<Entry> {
  yield packKeterangan(about)
  const stored = existsSync(settings) ? readFileSync(settings, 'utf8') : ''
  yield { nama: SETTINGS_FILE, isi: Buffer.from(`${stored}\n${comingSettings}`) }
  yield { nama: KEY_FILE, isi: readFileSync(join(keyDir, 'induk')) }
  yield* mergeDumps(dumps.map(dumpEntries))
}

async function* dataEntries(
  { program }: Register,
  about: Keterangan,
  dumps: readonly Dump[],
): AsyncGenerator<Entry> {
  yield packKeterangan(about)
  for (const file of existsSync(program) ? readdirSync(program, { withFileTypes: true }) : [])
    if (file.isFile()) yield { nama: `${PROGRAM}${file.name}`, isi: readFileSync(join(program, file.name)) }
  yield* mergeDumps(dumps.map(dumpEntries))
}

async function* dumpEntries({ url, args, folder }: Dump): AsyncGenerator<Entry> {
  const { child, ended } = await startTool('pg_dump', url, ['--format=custom', '--compress=1', ...args])
  ended.catch(() => {}) // awaited below
  let n = 0
  for await (const isi of cutChunks(child.stdout, PART_BYTES))
    yield { nama: `${DUMP}${folder}${String(n++).padStart(6, '0')}`, isi }
  await ended
}
