import type { KeyObject } from 'node:crypto'
import { basename, dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { LaunchProblem } from '../db/launch-problem.ts'
import { joinRemote, listRemoteFiles, runRclone } from './rclone.ts'
import { openSealed } from './sealed-file.ts'
import { readStoredName } from './stored-files.ts'

interface RemoteFile {
  /** With its destination. */
  path: string
  /** The register's folder within the destination. */
  folder: string
  isi: string
  per: string
}

/**
 * Downloads, into `dir`, the newest backup in these two destinations that this recovery key opens. Returns the paths of
 * its data and its keys. Throws LaunchProblem.
 */
export async function fetchCadangan(
  home: string,
  destinations: readonly string[],
  identity: KeyObject,
  dir: string,
): Promise<[string, string]> {
  const files: RemoteFile[] = []
  for (const destination of destinations) files.push(...(await listBackups(home, destination)))
  // one that a wrong clock dated ahead comes last
  const isAhead = ({ per }: RemoteFile): number => Number(Date.parse(per) > Date.now())
  const newestFirst = files.toSorted((a, b) => isAhead(a) - isAhead(b) || b.per.localeCompare(a.per))
  const download = async ({ path }: RemoteFile): Promise<string> => {
    const own = join(dir, basename(path))
    await runRclone(home, ['copyto', '--ignore-times'], [path, own], text)
    return own
  }
  // keys are small, and tell which of the registers there is meant
  for (const kunci of newestFirst.filter(({ isi }) => isi === 'kunci')) {
    const data = newestFirst.find(
      ({ isi, folder, per }) => isi === 'data' && folder === kunci.folder && per <= kunci.per,
    )
    const own = data && (await download(kunci))
    if (data && own && (await openSealed(own, identity))) return [await download(data), own]
  }
  throw new LaunchProblem(
    files.length === 0
      ? 'Di kedua tempat itu tidak ada cadangan.'
      : 'Di sana tidak ada pasangan data dan kunci yang terbuka dengan kunci pemulihan ini.',
    'Sebut dua berkas, atau dua tujuan persis seperti di SETARA_CADANGAN_JAUH dan SETARA_CADANGAN_KUNCI_JAUH. Belum ada yang diubah.',
  )
}

async function listBackups(home: string, destination: string): Promise<RemoteFile[]> {
  return (await listRemoteFiles(home, destination, 2)).flatMap((name) => {
    const read = readStoredName(basename(name))
    return read ? { ...read, path: joinRemote(destination, name), folder: dirname(name) } : []
  })
}
