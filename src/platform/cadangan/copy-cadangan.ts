import { createHash } from 'node:crypto'
import { createReadStream, existsSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { basename } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { findUpgradeMoment } from '../db/installation/rilis.ts'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'
import { type BackupFolders, listLastingFingerprints } from './create-cadangan.ts'
import { isSameDisk } from './free-room.ts'
import { isLocalDestination, joinRemote, listRemoteFiles, runRclone } from './rclone.ts'
import { findNewestOutcomes } from './read-outcomes.ts'
import { recordFailure, recordOutcome } from './record-outcome.ts'
import type { BackupPlan } from './run-cadangan.ts'
import { DRAFT, listStored, readStoredName, type StoredFile } from './stored-files.ts'
import { findSurplusData, KEEP_ALL_MS } from './thin-out.ts'

/** Not the lock of backups, which a slow destination must not hold up. */
const COPY_LOCK = 5_374_176
const ID_CHARACTERS = 12
/** From 1.63 on, rclone adds this to a name while it writes, and a killed one leaves the file. */
const PARTIAL = /\.\w+\.partial$/

/**
 * Copies the newest backup to both destinations, reads it back, and records what came of it. Returns where the files
 * are; null when there is nothing new to copy, or another copy is under way. Throws LaunchProblem.
 */
export function copyCadangan(plan: BackupPlan, destinations: BackupFolders): Promise<string[] | null> {
  return withClient(plan.ownerUrl, async (owner) => {
    await owner.query('set idle_session_timeout = 0')
    const { rows } = await owner.query<{ isFree: boolean }>('select pg_try_advisory_lock($1) as "isFree"', [
      COPY_LOCK,
    ])
    const pair = findNewestPair(plan.folders)
    if (!rows[0]?.isFree || !pair) return null
    const last = (await findNewestOutcomes(owner)).find(({ jenis }) => jenis === 'disalin')
    if (last?.per?.getTime() === Date.parse(pair.data.per)) return null
    try {
      const copied = await copyPair(plan, destinations, pair)
      await recordOutcome(plan.ownerUrl, { jenis: 'disalin', per: pair.data.per, ukuran: pair.data.ukuran })
      return copied
    } catch (error) {
      // it is tried each hour, and the list of backups should stay readable
      await owner.query(`delete from cadangan where jenis = 'disalin' and galat is not null`)
      await recordFailure(plan.ownerUrl, 'disalin', error)
      throw error
    }
  })
}

type StoredPair = Record<keyof BackupFolders, StoredFile>

/** One that a wrong clock dated ahead is passed over. */
function findNewestPair(folders: BackupFolders): StoredPair | null {
  const data = listStored(folders.data, 'data').findLast(({ per }) => Date.parse(per) <= Date.now())
  const kunci = listStored(folders.kunci, 'kunci').find(({ per }) => per === data?.per)
  return data && kunci ? { data, kunci } : null
}

async function copyPair(plan: BackupPlan, destinations: BackupFolders, pair: StoredPair): Promise<string[]> {
  const { home } = plan
  requireUsable(destinations, home)
  const own = nameOwnFolder(plan.keyDir)
  const folders = { data: joinRemote(destinations.data, own), kunci: joinRemote(destinations.kunci, own) }
  // what a copy to a full destination has left would keep it full
  for (const isi of ['data', 'kunci'] as const) await deleteOld(home, folders[isi], isi, () => [])
  // the keys first, since no data can be read without keys that are as new
  const kunci = await copyFile(home, pair.kunci.path, folders.kunci)
  const data = await copyFile(home, pair.data.path, folders.data)
  const copiedAt = new Date(pair.data.per)
  await deleteOld(home, folders.kunci, 'kunci', (moments) =>
    moments.filter((per) => copiedAt.getTime() - Date.parse(per) > KEEP_ALL_MS),
  )
  const upgraded = await withClient(plan.ownerUrl, findUpgradeMoment)
  await deleteOld(home, folders.data, 'data', (moments) => findSurplusData(moments, copiedAt, upgraded))
  return [data, kunci]
}

function requireUsable({ data, kunci }: BackupFolders, home: string): void {
  const [one, other] = [joinRemote(data, ''), joinRemote(kunci, '')]
  if (data === '' || kunci === '' || one.startsWith(other) || other.startsWith(one))
    throw new LaunchProblem(
      'Data dan kunci memerlukan dua tujuan yang berbeda.',
      'Isi SETARA_CADANGAN_JAUH dan SETARA_CADANGAN_KUNCI_JAUH dengan dua tempat yang terpisah.',
    )
  // rclone would make the folder of an unplugged stick on this machine's disk, and report success
  for (const path of [data, kunci].filter(isLocalDestination))
    if (!existsSync(path) || isSameDisk(path, home))
      throw new LaunchProblem(
        `Folder ${path} tidak ada, atau ada di disk register ini sendiri.`,
        'Tancapkan diska lepasnya, dan buat folder itu di sana. Penyalinan dicoba lagi tiap jam.',
      )
}

/** Registers that share a destination each have a folder there. A restored register has its old one. */
function nameOwnFolder(keyDir: string): string {
  const lasting = Object.values(listLastingFingerprints(keyDir)).toSorted().join(' ')
  return `setara-${createHash('sha256').update(lasting).digest('hex').slice(0, ID_CHARACTERS)}`
}

/** The file gets its name only once it has been read back, so a restore never takes half of one. */
async function copyFile(home: string, path: string, folder: string): Promise<string> {
  const copy = joinRemote(folder, basename(path))
  await runRclone(home, ['copyto', '--ignore-times'], [path, copy + DRAFT], text)
  const [sent, stored] = [
    await hashOf(createReadStream(path)),
    await runRclone(home, ['cat'], [copy + DRAFT], hashOf),
  ]
  if (sent !== stored)
    throw new LaunchProblem('Salinan cadangan tidak sama dengan aslinya.', 'Periksa tujuannya, lalu ulangi.')
  await runRclone(home, ['moveto', '--ignore-times'], [copy + DRAFT, copy], text)
  if (isLocalDestination(folder)) for (const written of [copy, folder]) await flushToDisk(written)
  return copy
}

/** rclone leaves a file in the cache, and a stick is pulled out as soon as the command ends. */
async function flushToDisk(path: string): Promise<void> {
  const file = await open(path)
  try {
    await file.sync()
  } finally {
    await file.close()
  }
}

async function hashOf(bytes: Readable): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of bytes) hash.update(chunk)
  return hash.digest('hex')
}

/** Also deletes what interrupted copies have left. Files with other names are not ours. */
async function deleteOld(
  home: string,
  folder: string,
  isi: keyof BackupFolders,
  selectOld: (moments: string[]) => string[],
): Promise<void> {
  const files = (await listRemoteFiles(home, folder, 1)).flatMap((name) => {
    const finished = name.replace(PARTIAL, '').replace(DRAFT, '')
    const read = readStoredName(finished)
    return read?.isi === isi ? { name, isDraft: name !== finished, per: read.per } : []
  })
  const old = selectOld(files.filter(({ isDraft }) => !isDraft).map(({ per }) => per))
  for (const { name, isDraft, per } of files)
    if (isDraft || old.includes(per)) await runRclone(home, ['deletefile'], [joinRemote(folder, name)], text)
}
