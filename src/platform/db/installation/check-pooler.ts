import pg from 'pg'
import { LaunchProblem } from '../launch-problem.ts'

/** PostgreSQL gives this code to a breach of its protocol; PgBouncer gives it to all that it refuses. */
const POOLER_REFUSES = '08P01'
const OR_DIRECT = 'Atau arahkan DATABASE_URL langsung ke server PostgreSQL. Data tidak diubah.'

/**
 * Refuses a pooler that lends one session to several connections: locks, temporary tables and prepared statements
 * would pass from one to another. Two connections that take turns then meet the same server process, or change theirs.
 */
export async function requireOwnSessions(one: pg.Client, other: pg.Client): Promise<void> {
  const pids: (number | undefined)[] = []
  for (const client of [one, other, other, one])
    pids.push((await client.query<{ pid: number }>('select pg_backend_pid() as pid')).rows[0]?.pid)
  if (pids[0] !== pids[1] && pids[0] === pids[3] && pids[1] === pids[2]) return
  throw new LaunchProblem(
    'DATABASE_URL menuju pembagi sambungan (PgBouncer) yang tidak berjalan dalam mode session.',
    `Atur pool_mode = session untuk basis data ini. ${OR_DIRECT}`,
  )
}

/** What a pooler said when it refused a connection; null for any other error. */
export function explainPooler(error: unknown): LaunchProblem | null {
  if (!(error instanceof pg.DatabaseError) || error.code !== POOLER_REFUSES) return null
  return new LaunchProblem(
    `Pembagi sambungan (PgBouncer) menolak: ${error.message}`,
    `Ia harus mengenal basis data ini dan semua peran Setara: atur auth_user. ${OR_DIRECT}`,
    error,
  )
}
