import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Cast } from '../cast.ts'
import type { Example } from '../contoh.ts'
import type { Habits } from '../other-regencies.ts'
import type { DemoPendamping } from './companion.ts'
import type { Fate } from './fate.ts'
import type { Team } from './officers.ts'
import type { Receipt } from './visitor.ts'

/** Generated people of the demo regency who propose themselves. */
export interface Resident {
  nama_lengkap: string
  tanggal_lahir: string
  jenis_kelamin: 'L' | 'P'
  kode_desa: string
  nik: string | null
}

/** Somebody to try the pages with: their ticket, and the status of their case. */
export interface TryOut extends Resident, Receipt {
  status: string
  /** The same on the English page. Missing in a demo that an earlier version played. */
  status_en?: string
}

/** What happens to somebody in the demo. */
export type StoryName =
  | 'perubahan'
  | 'kelahiran'
  | 'janda'
  | 'perkawinan'
  | 'perceraian'
  | 'kepergian'
  | 'kunjungan'
  | 'register'
  | 'pindah'
  | 'tetap'
  | 'mampu'
  | 'jaminan'
  | 'pengganti'
  | 'kejadian'
  | 'rujukan'
  | 'kelompok'

/** Somebody whose story the demo tells: the officers' page about them, and their own ticket. */
export interface Story extends Receipt {
  nama: string
  /** The address of the officers' page. */
  halaman: string
}

/** What all scenes of the demo work with. */
export interface Stage {
  address: string
  kode_kabkota: string
  /** The month and the day that are being played. */
  periode: string
  hari: string
  team: Team
  habits: Habits
  /** Those who were in the register when the demo began. */
  families: Example['terdaftar']
  /** Files with proposals that the villages upload. */
  files: readonly string[]
  residents: readonly Resident[]
  /** The data in people's own papers, by NIK: the village uses them to correct a difference. */
  truth: ReadonlyMap<string, Pick<Resident, 'nama_lengkap' | 'tanggal_lahir'>>
  /** What happens to each case; filled after the files are imported. */
  fates: Map<string, Fate>
  /** People who proposed themselves, with their tickets. */
  receipts: [Resident, Receipt][]
  /** Resolves when the worker has done what the acts so far have left to it. */
  waitForJobs?(): Promise<void>
}

/** What a recipient says about their aid. */
export interface Rating {
  /** The case of their ticket. */
  perkara_id: string
  program: string
  keluarga_id: string | null
  answers: Readonly<Record<'sampai' | 'utuh' | 'tepat_waktu' | 'berguna', boolean>>
  kanal: 'web'
}

/** What a demo of several months has besides. */
export interface Saga extends Stage {
  cast: Cast
  /** The smaller regencies beside this one. */
  others: readonly Stage[]
  /** People who propose themselves besides the residents; the first has no NIK yet. */
  newcomers: readonly Resident[]
  /** Women who head a poor family, and whom nobody has proposed. */
  passedOver: readonly Resident[]
  /** Other families whom nobody has proposed, and whom a companion finds. */
  clients: readonly Resident[]
  /** A companion signs in. Returns the session. */
  signInPendamping(this: void, who: DemoPendamping): Promise<string>
  /** The files of proposals of the last days. */
  kemudian: Example['kemudian']
  /** What has happened to whom. */
  stories: Partial<Record<StoryName, Story>>
  /** Recipients answer the scorecard. */
  rate: (kode_kabkota: string, ratings: readonly Rating[]) => Promise<void>
  /** Somebody opens the letter about their case at home: it has the ticket and the first PIN. */
  readLetter(perkara_id: string): Promise<Receipt>
}

export function fateOf({ fates }: Pick<Stage, 'fates'>, perkara_id: string): Fate {
  return fates.get(perkara_id) ?? 'plain'
}

/** True for about this percentage of all ids, and always for the same ones. Each `question` picks others. */
export function isAmong(percent: number, question: string, id: string): boolean {
  return Number.parseInt(uuidFrom(question, id).slice(-6), 16) % 100 < percent
}
