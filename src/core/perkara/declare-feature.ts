import type { FastifyInstance } from 'fastify'
import type { ActDeps } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import type { FileStore } from '../../platform/keys/file-store.ts'
import type { Export } from '../export/define-export.ts'
import type { OfficeSection } from '../petugas/home.ts'
import type { WilayahList } from '../wilayah/wilayah.ts'
import type { Work } from '../work/work.ts'
import type { ActsOf, AnyAct, CaseAct } from './act.ts'
import type { FindChoices, LookCase, LookLines, LookNoun } from './look.ts'
import type { Kind } from './steps.ts'
import { deriveTakeBack } from './undo/take-back.ts'
import { deriveWithdrawParaf } from './approval/withdraw-paraf.ts'

/**
 * All that a folder adds to the program (docs/manual/adding-a-feature.md). `ForJobs` and `ForRoutes` name what its jobs
 * and routes need from src/main besides the usual. src/main/assembly/order.ts orders the entries of all features.
 */
export interface Feature<ForJobs = unknown, ForRoutes = unknown> {
  kinds?: readonly KindWithActs[]
  /** Acts that are not about a case. */
  acts?: readonly AnyAct[]
  /** The content of the page of a noun that is not a case. */
  nouns?: Readonly<Record<string, LookNoun>>
  /** The options of a field, by its name. A field without options here or in the case is typed. */
  choices?: Readonly<Record<string, FindChoices>>
  /** What the queue of a kind tells about each case; without it, the person. */
  lines?: Readonly<Record<string, LookLines>>
  /** Officers' pages other than those of cases. */
  menu?: readonly OfficeSection[]
  /** Files that officers download. */
  exports?: readonly Export[]
  /** What waits for officers, other than cases. */
  work?: readonly Work[]
  /** By their name in the queue. `sistem` is the actor of jobs. */
  jobs?: (deps: ActDeps & ForJobs, sistem: Actor) => Readonly<Record<string, Job>>
  routes?: LoadRoutes<RouteDeps & ForRoutes>
  /** Routes that are shown in the officers' frame, and only to those who are signed in. */
  officePages?: LoadRoutes<RouteDeps & ForRoutes>
}

/** A kind of case: its step table, an act for each of its steps, and the content of its page. */
export interface KindWithActs {
  kind: Kind
  acts: readonly CaseAct[]
  look: LookCase
}

/** Does not compile while an act of the step table is missing. Adds the acts that correct the others. */
export function withActs<K extends Kind>(kind: K, acts: ActsOf<K>, look: LookCase): KindWithActs {
  const declared = Object.values<CaseAct>(acts)
  const stepping = [...declared, ...deriveTakeBack(kind, declared)]
  return { kind, acts: [...stepping, ...deriveWithdrawParaf(kind, stepping)], look }
}

/** One kind of job. Jobs are idempotent: they may be retried at any point, and skip finished work. */
export interface Job {
  /** What it does, in one English line for docs/reference/jobs.md. */
  about: string
  /** The schedule: minute, hour, day, month, weekday, in UTC (a day in WIB begins at 17:00). */
  cron?: string
  /** Also run when a worker starts, to continue interrupted work. */
  atStart?: true
  /** `isi` is the payload from the queue; `nomor` is the id of the job, which stays the same for retries. */
  run(isi: unknown, nomor: string): Promise<void>
}

/** What the routes of every feature get. */
export interface RouteDeps extends Pick<ActDeps, 'db' | 'keystore'> {
  berkas: FileStore
  wilayah: WilayahList
}

export type Routes = (app: FastifyInstance) => void

/** Imports the files of the routes. Only the web server calls it. */
type LoadRoutes<Deps> = () => Promise<(deps: Deps) => readonly Routes[]>
