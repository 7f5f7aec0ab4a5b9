import pg from 'pg'
import { RoundTrip } from '../../../src/platform/db/statements/round-trip.ts'

/** What the database did. These counts do not depend on the machine or its load. */
export interface Work {
  /** Round trips from the program. */
  trips: number
  statements: number
  /** Plans that were made, also inside functions. */
  plans: number
  /** Pages of tables and indexes that were looked at. */
  buffers: number
}

/** A kept plan is used from a statement's sixth run at the latest. */
const WARM_UP = 7

/** Analyses the tables and ends autovacuum, which would add reads and replace plans at a time of its own. */
export async function settle(owner: pg.Client): Promise<void> {
  await owner.query(`do $$ declare t regclass; begin
    for t in select relid from pg_stat_user_tables join pg_class on oid = relid
      where relkind = 'r' and relowner = current_user::regrole
    loop execute format('alter table %s set (autovacuum_enabled = false); analyze %1$s', t); end loop; end $$`)
}

/** Calls `run` several times, with the number of the call, and counts the work of one when plans have settled. */
export async function countWork(
  owner: pg.Client,
  run: (call: number) => Promise<unknown>,
  warmUp = WARM_UP,
): Promise<Work> {
  const warm = await watchClients(async () => {
    for (let call = 0; call < warmUp; call += 1) await run(call)
  })
  const clients = [...new Set(warm.clients)]
  // What happens beside a call only adds: the server drops all plans once for a change in another database, an idle
  // connection reports its earlier reads late, or the pool opens a new one.
  const first = await countOnce(owner, clients, () => run(warmUp))
  const second = await countOnce(owner, clients, () => run(warmUp + 1))
  const least = (name: keyof Work) => Math.min(first[name], second[name])
  return {
    trips: least('trips'),
    statements: least('statements'),
    plans: least('plans'),
    buffers: least('buffers'),
  }
}

async function countOnce(
  owner: pg.Client,
  clients: readonly pg.Client[],
  run: () => Promise<unknown>,
): Promise<Work> {
  let plans = 0
  const hear = ({ message }: { message: string | undefined }) => {
    if (message === 'plan:') plans += 1
  }
  for (const client of clients) client.on('notice', hear)
  const before = await readBuffers(owner, clients)
  await tellOpen(clients, 'set debug_print_plan = on; set client_min_messages = log')
  const { clients: used, statements } = await watchClients(run)
  await tellOpen(clients, 'reset debug_print_plan; reset client_min_messages')
  for (const client of clients) client.off('notice', hear)
  return { trips: used.length, statements, plans, buffers: (await readBuffers(owner, clients)) - before }
}

/** Returns a function that counts the buffers of one call. Nothing else may use the database between its calls. */
export async function openBufferCounter(
  owner: pg.Client,
): Promise<(run: () => Promise<unknown>) => Promise<number>> {
  let total = await readBuffers(owner, [])
  return async (run) => {
    const before = total
    total = await readBuffers(owner, [...new Set((await watchClients(run)).clients)])
    return total - before
  }
}

/** During a slow call the pool closes idle connections. One that closes reports its reads by itself. */
async function tellOpen(clients: readonly pg.Client[], text: string): Promise<void> {
  for (const client of clients)
    await client.query(text).catch((error: unknown) => {
      if (!/Client was closed|Connection terminated$/.test(String(error))) throw error
    })
}

/** What a Citus cluster did for the program. */
export interface Trips {
  /** Round trips from the program to the coordinator. */
  statements: number
  /** Commands from the coordinator to workers, those that begin and end transactions too. */
  toWorkers: number
  /** Statements that asked more than one part of a table. */
  multiShard: number
  /** Commits that were prepared first. */
  twoPhase: number
}

const TELL = `set citus.log_remote_commands = on; set citus.multi_task_query_log_level = 'notice'`
const QUIET = 'reset citus.log_remote_commands; reset citus.multi_task_query_log_level'

/** Calls `run` twice, and counts what the coordinator of a cluster says about the second call. */
export async function countTrips(run: () => Promise<unknown>): Promise<Trips> {
  await run()
  const said: string[] = []
  const hear = ({ message }: { message: string | undefined }) => void said.push(message ?? '')
  const told = new Set<pg.Client>()
  const used = await watchClients(run, (client, send) => {
    if (told.has(client)) return
    told.add(client.on('notice', hear))
    send(TELL)
  })
  for (const client of told) await tellOpen([client.off('notice', hear)], QUIET)
  // The names of one commit differ in the number of the connection, which is their last part.
  const prepared = said.flatMap((text) => /^issuing PREPARE TRANSACTION '(.+)_\d+'/.exec(text)?.[1] ?? [])
  return {
    statements: used.statements,
    toWorkers: said.filter((text) => text.startsWith('issuing ')).length,
    multiShard: said.filter((text) => text.startsWith('multi-task query')).length,
    twoPhase: new Set(prepared).size,
  }
}

/** The connection of each round trip while `run` runs. What `before` sends is not counted. */
async function watchClients(
  run: () => Promise<unknown>,
  before?: (client: pg.Client, send: (text: string) => void) => void,
): Promise<{ clients: pg.Client[]; statements: number }> {
  const used = { clients: [] as pg.Client[], statements: 0 }
  const { prototype } = pg.Client
  const query: (...given: unknown[]) => unknown = Reflect.get(prototype, 'query')
  Reflect.set(prototype, 'query', function (this: pg.Client, ...given: unknown[]) {
    used.clients.push(this)
    used.statements += given[0] instanceof RoundTrip ? given[0].statements.length : 1
    before?.(this, (text) => query.call(this, text))
    return query.apply(this, given)
  })
  try {
    await run()
    return used
  } finally {
    Reflect.set(prototype, 'query', query)
  }
}

async function readBuffers(owner: pg.Client, clients: readonly pg.Client[]): Promise<number> {
  await tellOpen([owner, ...clients], 'select pg_stat_force_next_flush()')
  const { rows } = await owner.query<{ buffers: string }>(
    `select sum(pg_stat_get_blocks_fetched(oid)) as buffers from pg_class
     where relkind in ('r', 'i') and relnamespace <> all ('{pg_catalog,pg_toast,information_schema}'::regnamespace[])`,
  )
  return Number(rows[0]?.buffers)
}
