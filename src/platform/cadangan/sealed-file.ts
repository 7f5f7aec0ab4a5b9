import type { KeyObject } from 'node:crypto'
import { createReadStream, createWriteStream } from 'node:fs'
import { open } from 'node:fs/promises'
import type { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { LaunchProblem } from '../db/launch-problem.ts'
import { createHeader, decryptChunks, encryptChunks, type FileKey, HEAD_BYTES, openHeader } from './age.ts'
import { type Entry, packEntries, unpackEntries } from './bundle.ts'
import { DUMP, type Keterangan } from './keterangan.ts'
import { startTool } from './pg-tool.ts'

/** A file of a backup, with the key that opens it and what it says about itself. */
export interface Opened {
  path: string
  fileKey: FileKey
  about: Keterangan
}

/** Both files of a backup. */
export interface Pair {
  data: Opened
  kunci: Opened
}

/** Writes entries to a new file that only the owner of `recipient` can open. Returns the key to check this file. */
export async function writeSealed(
  path: string,
  recipient: KeyObject,
  entries: AsyncIterable<Entry>,
): Promise<FileKey> {
  const { bytes, fileKey } = sealEntries(recipient, entries)
  await pipeline(bytes, createWriteStream(path, { flags: 'wx', mode: 0o600, flush: true }))
  return fileKey
}

/** The bytes of such a file. */
export function sealEntries(
  recipient: KeyObject,
  entries: AsyncIterable<Entry>,
): { bytes: AsyncGenerator<Buffer>; fileKey: FileKey } {
  const { head, fileKey } = createHeader(recipient)
  async function* bytes(): AsyncGenerator<Buffer> {
    yield head
    yield* encryptChunks(fileKey, packEntries(entries))
  }
  return { bytes: bytes(), fileKey }
}

/** Null when the file can't be opened with this private key. */
export async function openSealed(path: string, identity: KeyObject): Promise<FileKey | null> {
  const file = await open(path)
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0)
    return openHeader(buffer.subarray(0, bytesRead), identity)
  } finally {
    await file.close()
  }
}

/** The entries of a file. Throws when a byte was changed or the end is missing, and calls the file `name`. */
export async function* readSealed(path: string, fileKey: FileKey, name = path): AsyncGenerator<Entry> {
  const entries = unpackEntries(decryptChunks(fileKey, createReadStream(path, { start: fileKey.start })))
  try {
    yield* entries
  } catch (error) {
    // What the disk refuses has a message of its own.
    if (error instanceof Error && 'syscall' in error) throw error
    throw new LaunchProblem(
      `Berkas cadangan ${name} tidak utuh: terpotong saat disalin, atau rusak.`,
      'Bandingkan ukurannya dengan aslinya dan salin lagi, atau pakai cadangan hari sebelumnya. Tidak ada data yang diubah.',
      error,
    )
  }
}

/** The first entry of a file with this name, if it stands before the dump; '' when there is none. */
export async function readText(
  { path, fileKey }: Pick<Opened, 'path' | 'fileKey'>,
  nama: string,
): Promise<string> {
  for await (const entry of readSealed(path, fileKey)) {
    if (entry.nama === nama) return entry.isi.toString('utf8')
    if (entry.nama.startsWith(DUMP)) break
  }
  return ''
}

/**
 * Gives the dump in these entries to pg_restore, and all others to `onOther`. Without `ownerUrl` the dump is only read
 * from its first to its last row.
 */
export async function restoreDump(
  entries: AsyncIterable<Entry>,
  ownerUrl: string | null,
  onOther: (entry: Entry) => Promise<void>,
): Promise<void> {
  const target = ownerUrl === null ? ['--file=-'] : ['--no-owner', '--exit-on-error', '--single-transaction']
  const { child, ended } = await startTool('pg_restore', ownerUrl, target)
  child.stdout.resume()
  async function* dump() {
    for await (const entry of entries)
      if (entry.nama.startsWith(DUMP)) yield entry.isi
      else await onOther(entry)
  }
  await feedTool(dump(), child.stdin, ended)
}

/**
 * Gives a tool its input, and waits for its end. pg_restore may end as soon as it has its last row. The input is still
 * read to its end, because only that shows that a file is whole.
 */
export async function feedTool(
  input: AsyncIterable<Buffer | string>,
  stdin: Writable,
  ended: Promise<void>,
): Promise<void> {
  let hasFailed = false
  const over = ended.catch(() => {
    hasFailed = true
  })
  try {
    for await (const chunk of input) {
      if (hasFailed) break
      // A closed pipe is no error here: the tool's exit code says why it has ended.
      await new Promise((resolve) => stdin.write(chunk, resolve))
    }
  } finally {
    stdin.end()
    await over
  }
  await ended
}
