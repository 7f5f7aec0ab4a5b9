import { randomUUID } from 'node:crypto'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'
import { describeError } from '../lib/describe-error.ts'
import { HOUR_MS } from '../lib/duration.ts'

/** One missed night is no reason to worry. */
export const BACKUP_LATE_MS = 50 * HOUR_MS

/** A backup was made, copied off the machine, downloaded, restored as a trial, or restored in earnest. */
export type Jenis = 'dibuat' | 'disalin' | 'diunduh' | 'dicoba' | 'dipulihkan'

interface Outcome {
  jenis: Jenis
  /** The moment that the backup shows. */
  per: string
  ukuran?: number
  satu_disk?: boolean
}

/** Stores what administrators read on their page. */
export async function recordOutcome(ownerUrl: string, outcome: Outcome): Promise<void> {
  await insert(ownerUrl, { ...outcome, galat: null })
}

export async function recordFailure(ownerUrl: string, jenis: Jenis, error: unknown): Promise<void> {
  const galat = error instanceof LaunchProblem ? error.message : describeError(error).kode || 'program'
  await insert(ownerUrl, { jenis, per: null, galat })
}

type Row = Partial<Omit<Outcome, 'per'>> & { per: string | null; galat: string | null }

async function insert(ownerUrl: string, { jenis, per, ukuran, satu_disk, galat }: Row): Promise<void> {
  await withClient(ownerUrl, (owner) =>
    owner.query(
      'insert into cadangan (cadangan_id, jenis, per, ukuran, satu_disk, galat) values ($1, $2, $3, $4, $5, $6)',
      [randomUUID(), jenis, per, ukuran ?? null, satu_disk ?? null, galat],
    ),
  )
}
