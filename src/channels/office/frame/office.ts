import type { Readable } from 'node:stream'
import type { Actor } from '../../../platform/db/transaction.ts'
import type { LookCase, LookLines, Tone } from '../../../core/perkara/look.ts'
import type { OpenModel } from '../../../records/linkage/score-online.ts'
import type { RegistryDoor } from '../../../records/padan/public.ts'
import type { Coach } from './frame.tsx'
import type { Export } from '../../../core/export/define-export.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import type { OfficeFrame } from './frame-store.ts'

/** Everything that the officers' pages and API are derived from, put together by src/main. */
export interface OfficeDeps extends PageDeps<OfficeFrame> {
  cases: Readonly<Record<string, LookCase>>
  /** What the queue of a kind tells about each case; without it only the code. */
  lines: Readonly<Record<string, LookLines>>
  exports: readonly Export[]
  /** The linkage model. */
  padan: () => OpenModel
  /** The civil registry, if this installation has one. */
  registry?: RegistryDoor
  /** Routes for other systems, as paths of the OpenAPI document. */
  others?: Readonly<Record<string, object>>
  /** Only in a practice register: the exercise that this officer is doing. */
  findCoach?: (actor: Actor) => Promise<Coach | null>
  lookMachine?: () => Promise<MachineLine[]>
  /** Only in a village's register. */
  makeBackup?: () => Promise<BackupDownload>
}

/** A new backup as one sealed file. */
export interface BackupDownload {
  body: Readable
  /** Call it once the last byte has left. */
  recordSent(): Promise<void>
}

/** A check of backups, disks, jobs or an outside service, as `setara status` tells it. */
export interface MachineLine {
  title: string
  tag: string
  tone: Tone | ''
  text: string
}
