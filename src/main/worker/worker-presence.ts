import pg from 'pg'
import { requestKeepalive } from '../../platform/db/session-lock.ts'

/** Advisory locks: this number, and a hash of the name under which a process takes jobs. */
export const WORK_LOCK = 5_374_106
/** After a start, jobs that a killed process left behind are found soon. */
const FIRST_MS = 2_000
const EVERY_MS = 30_000
/** After the connection broke, others must see soon that this process is alive. */
const AGAIN_MS = 500
/** A server that is silent for so long is away. */
const PATIENCE_MS = 10_000

/**
 * Shows the other workers that this process is alive, by an advisory lock in its name, and releases the jobs of those
 * that are not: the queue itself would keep them for four hours. A process counts as dead when it was missing twice,
 * because after a restart of the database all need a moment to come back.
 */
export class Presence {
  readonly #connectionString: string
  readonly #name: string
  #client: pg.Client | null = null
  #missing: readonly string[] = []
  #timer: NodeJS.Timeout | undefined
  #round: Promise<void>
  #isOver = false

  constructor(connectionString: string, name: string) {
    this.#connectionString = connectionString
    this.#name = name
    this.#round = this.#look(FIRST_MS)
  }

  async stop(): Promise<void> {
    this.#isOver = true
    clearTimeout(this.#timer)
    await this.#round
    await this.#client?.end()
  }

  async #look(next_ms: number): Promise<void> {
    let wait_ms = next_ms
    try {
      this.#client ??= await this.#connect()
      await keepOwn(this.#client, this.#name)
      this.#missing = await releaseDead(this.#client, this.#missing)
    } catch {
      wait_ms = AGAIN_MS // the database is away; the jobs report that
    }
    this.#plan(wait_ms)
  }

  #plan(wait_ms: number): void {
    if (this.#isOver) return
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#round = this.#look(EVERY_MS)
    }, wait_ms)
  }

  async #connect(): Promise<pg.Client> {
    const client = new pg.Client({
      connectionString: this.#connectionString,
      application_name: 'setara-pekerja',
      connectionTimeoutMillis: PATIENCE_MS,
    })
    client.on('error', () => {})
    await client.connect()
    client.once('end', () => {
      this.#client = null
      this.#missing = []
      this.#plan(AGAIN_MS)
    })
    await requestKeepalive(client)
    await client.query('select pg_advisory_lock($1, hashtext($2))', [WORK_LOCK, this.#name])
    return client
  }
}

/** After four hours the queue would start a job a second time, and the backup of a nation takes longer. */
async function keepOwn(client: pg.Client, name: string): Promise<void> {
  await client.query(
    `update graphile_worker._private_jobs set locked_at = now()
     where locked_by = $1 and locked_at < now() - interval '1 hour'`,
    [name],
  )
}

/** Releases the jobs of processes that are missing, and were in `before`. Returns the others that are missing. */
async function releaseDead(client: pg.Client, before: readonly string[]): Promise<readonly string[]> {
  const { rows } = await client.query<{ nama: string }>(
    `select nama from (
       select distinct locked_by as nama from graphile_worker._private_jobs where locked_by is not null) as pemegang
     where not exists (
       select from pg_locks where locktype = 'advisory' and database = (
           select oid from pg_database where datname = current_database())
         and classid = $1 and objid = hashtext(nama)::bigint & 4294967295 and objsubid = 2)`,
    [WORK_LOCK],
  )
  const missing = rows.map(({ nama }) => nama)
  const dead = missing.filter((nama) => before.includes(nama))
  if (dead.length > 0) await client.query('select graphile_worker.force_unlock_workers($1)', [dead])
  return missing.filter((nama) => !dead.includes(nama))
}
