import type { Act } from '../../platform/audit/act.ts'
import type { OfficerName, Team } from '../simulasi/month/officers.ts'
import type { Resident } from '../simulasi/month/stage.ts'

/** A made-up person whose case is prepared for one exercise of one officer. */
export interface Scene {
  /** The officers who do everything that comes before the exercise. They use the API, like everybody. */
  team: Team
  address: string
  /** Makes all ids: the same exercise is prepared once. */
  latihan_id: string
  resident: Resident
  /** Names for a mother and a grandmother. */
  women: readonly [string, string]
  /** Has the learner's name, by which they find their own among the requests that wait. */
  label: string
  kode_desa: string
  /** YYYY-MM-DD */
  today: string
  /** What the visitor writes. */
  bukti?: string | undefined
  /** For what has no endpoint. */
  runAs: <T>(who: OfficerName | 'sistem', work: (act: Act) => Promise<T>) => Promise<T>
  /** An officer looks up too many people; returns the hour to examine. */
  raiseAlarm: () => Promise<string>
  /** The month that the ministry decides next, YYYY-MM. */
  bulan: string
}

/** Returns the id of what it has prepared, or a patient's NIK. */
export type Prepare = (scene: Scene) => Promise<string>
