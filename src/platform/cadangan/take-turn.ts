import type pg from 'pg'
import { requestKeepalive } from '../db/session-lock.ts'
import { withClient } from '../db/prepare-database.ts'

const BACKUP_LOCK = 5_374_175

/** Runs one backup or trial of a register at a time, so whatever is unfinished at its start was left by a killed one. */
export function takeTurn<T>(ownerUrl: string, fn: (owner: pg.Client) => Promise<T>): Promise<T> {
  return withClient(ownerUrl, async (owner) => {
    await owner.query('set lock_timeout = 0; set statement_timeout = 0; set idle_session_timeout = 0')
    await requestKeepalive(owner)
    await owner.query('select pg_advisory_lock($1)', [BACKUP_LOCK])
    return fn(owner)
  })
}
