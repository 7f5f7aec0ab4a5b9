import { pino } from 'pino'
import { CADANGAN_JOB, createBackupJobs, TRIAL_JOB } from '../../../src/main/assembly/backup-jobs.ts'
import type { Setara } from '../../../src/main/assembly/setara.ts'
import { withClient } from '../../../src/platform/db/prepare-database.ts'

/** Runs the backup job, and the trial if it asks for one. Returns what they recorded: a kind, and its fault if any. */
export function runNight(setara: Pick<Setara, 'config' | 'urls'>, isi: object = {}): Promise<string[]> {
  const jobs = createBackupJobs({ log: pino({ enabled: false }), ...setara })
  return withClient(setara.urls.setara_migrasi, async (owner) => {
    const earlier = await owner.query('select cadangan_id from cadangan')
    await jobs[CADANGAN_JOB].run(isi, '')
    const asked = await owner.query(
      'delete from graphile_worker._private_jobs where key = $1 returning payload',
      [TRIAL_JOB],
    )
    for (const { payload } of asked.rows) await jobs[TRIAL_JOB].run(payload, '')
    const { rows } = await owner.query(
      `select concat_ws(' ', jenis, galat) as line from cadangan where cadangan_id <> all ($1) order by jenis`,
      [earlier.rows.map((row) => row.cadangan_id)],
    )
    return rows.map((row) => row.line)
  })
}
