import type pg from 'pg'

const IDLE_MS = 120_000

/**
 * Lets processes that start at the same time take turns. The server ends a holder that has gone silent: it would
 * notice a lost machine only after hours, and no other process could start until then.
 */
export async function withStartLock<T>(
  client: pg.Client,
  key: number,
  run: () => Promise<T>,
  idle_ms: number = IDLE_MS,
): Promise<T> {
  await client.query(`select pg_advisory_lock(${key});
    set idle_session_timeout = ${idle_ms}; set idle_in_transaction_session_timeout = ${idle_ms}`)
  try {
    return await run()
  } finally {
    const unlock = `select pg_advisory_unlock(${key});
      reset idle_session_timeout; reset idle_in_transaction_session_timeout`
    // the lock ends with a broken connection, whose error would hide the first one
    await client.query(unlock).catch(() => {})
  }
}

/** For a holder that may rightly be silent: the server probes its machine, and frees the locks of a lost one. */
export async function requestKeepalive(client: pg.Client): Promise<void> {
  await client.query('set tcp_keepalives_idle = 60; set tcp_keepalives_interval = 10')
}
