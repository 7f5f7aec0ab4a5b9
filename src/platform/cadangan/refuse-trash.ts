import { text } from 'node:stream/consumers'
import { LaunchProblem } from '../db/launch-problem.ts'
import { isLocalDestination, runRclone } from './rclone.ts'

/** By rclone's documents, these put deleted files into a trash, and no option bypasses it. */
const ALWAYS_TRASH = ['pcloud', 'kdrive', 'mailru', 'ulozto']
/** rclone 1.67 is the first that bypasses OneDrive's trash. */
const ONEDRIVE_FIRST_MINOR = 67

/**
 * Throws LaunchProblem if keys that are deleted at this destination would stay in its trash, and so undo an erasure. It
 * connects to nothing, and does not look through a remote that wraps another, such as `crypt`.
 */
export async function refuseTrashingDestination(home: string, destination: string): Promise<void> {
  if (isLocalDestination(destination)) return
  const backend = await findBackend(home, destination)
  const isOldOneDrive = backend === 'onedrive' && (await readMinorVersion(home)) < ONEDRIVE_FIRST_MINOR
  if (!isOldOneDrive && !ALWAYS_TRASH.includes(backend ?? '')) return
  throw new LaunchProblem(
    `Tujuan kunci ini (${backend}) menyimpan kunci lama di tempat sampah, sehingga data orang yang dihapus masih bisa dibuka.`,
    isOldOneDrive
      ? `Pasang rclone 1.${ONEDRIVE_FIRST_MINOR} atau yang lebih baru, atau pilih tujuan lain untuk kunci. Untuk data, tujuan ini boleh dipakai.`
      : 'Pilih tujuan lain untuk kunci. Untuk data, tujuan ini boleh dipakai.',
  )
}

/** A destination starts with a remote's name, or with a colon and its backend. */
async function findBackend(home: string, destination: string): Promise<string | undefined> {
  const [, colon, name] = /^(:?)([^:,]*)/.exec(destination) ?? []
  if (colon) return name
  const listed = await runRclone(home, ['listremotes', '--long'], [], text)
  return listed.matchAll(/^([^:\n]+): +(\S+)/gm).find(([, remote]) => remote === name)?.[2]
}

/** NaN for any version but 1.x. */
async function readMinorVersion(home: string): Promise<number> {
  return Number(/^rclone v1\.(\d+)/.exec(await runRclone(home, ['version'], [], text))?.[1])
}
