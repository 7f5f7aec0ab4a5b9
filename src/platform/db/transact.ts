// Kysely's own transaction runs one statement at a time, and begins with a round trip of its own.
import { type IsolationLevel, type Kysely, PostgresDialect, Transaction } from 'kysely'
import { isCitus } from './citus.ts'
import type { DB } from './schema/tables.ts'
import { beginSession } from './session.ts'
import { SessionConnection } from './session-connection.ts'
import type { Tx } from './transaction.ts'

/** Its driver begins and ends a transaction, and discards a connection whose rollback has failed or was never sent. */
const dialect = new PostgresDialect({
  pool: () => Promise.reject(new Error('a transaction has its connection')),
})
const driver = dialect.createDriver()

/** Runs `fn` in one transaction that has a session (session.ts), on a pool from `openKysely`. */
export async function transact<T>(
  db: Kysely<DB>,
  fn: (tx: Tx) => Promise<T>,
  isolationLevel: IsolationLevel = 'read committed',
): Promise<T> {
  await isCitus(db)
  const pool = db.getExecutor()
  return pool.provideConnection(async (connection) => {
    const executor = pool.withConnectionProvider({ provideConnection: (use) => use(inSession) })
    const tx = new Transaction<DB>({ config: { dialect }, dialect, driver, executor })
    beginSession(tx)
    const inSession: SessionConnection = new SessionConnection(tx, connection)
    try {
      const [, result] = await Promise.all([driver.beginTransaction(connection, { isolationLevel }), fn(tx)])
      // deferred constraints read the session's values too
      const committing = driver.commitTransaction(inSession)
      inSession.close()
      await committing
      return result
    } catch (error) {
      inSession.close()
      // A lost connection fails here too, and its first error is the one to tell.
      await driver.rollbackTransaction(connection).catch(() => undefined)
      throw error
    }
  })
}
