import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'

/** Every process that uses the server holds this advisory lock in the database `postgres`, in shared mode. */
const USE_LOCK = 5_374_101
const FIRST_WAIT_MS = 100
const LONGEST_WAIT_MS = 5_000

export interface Hold {
  /** From now on a server that ends is not revived. */
  unwatch(): Promise<void>
  /** Tells whether nobody else uses the server. */
  letGo(): Promise<boolean>
}

/**
 * Shows the others that this process uses the server. When the connection breaks, `revive` has to see to it that the
 * server runs, and the process holds it again; `revive` returns false when there is nothing left to hold. `isAsked`:
 * somebody ended the server or the connection on purpose. Rejects when the server refuses us.
 */
export async function holdServer(
  adminUrl: string,
  revive: (isAsked: boolean) => Promise<boolean>,
): Promise<Hold> {
  let holder = await connect(adminUrl)
  const state = { isOver: false }
  let again = Promise.resolve()
  const watch = () => {
    let isAsked = false
    holder.on('error', ({ message }) => {
      isAsked ||= message.includes('administrator command')
    })
    holder.once('end', () => {
      if (!state.isOver) again = comeBack(isAsked)
    })
  }
  const comeBack = async (isAsked: boolean) => {
    for (let wait = FIRST_WAIT_MS; !state.isOver; wait = Math.min(2 * wait, LONGEST_WAIT_MS))
      try {
        if (!(await revive(isAsked))) return
        holder = await connect(adminUrl)
        return watch()
      } catch {
        // It still stops, starts or recovers.
        await sleep(wait)
      }
  }
  watch()
  const unwatch = async () => {
    state.isOver = true
    await again
  }
  return { unwatch, letGo: () => letGo(holder) }
}

async function connect(connectionString: string): Promise<pg.Client> {
  const holder = new pg.Client({ connectionString, application_name: 'setara-pemegang' })
  holder.on('error', () => {})
  try {
    await holder.connect()
    await holder.query('select pg_advisory_lock_shared($1)', [USE_LOCK])
    return holder
  } catch (error) {
    await holder.end().catch(() => {})
    throw error
  }
}

async function letGo(holder: pg.Client): Promise<boolean> {
  try {
    await holder.query('select pg_advisory_unlock_shared($1)', [USE_LOCK])
    const { rows } = await holder.query<{ last: boolean }>('select pg_try_advisory_lock($1) as last', [
      USE_LOCK,
    ])
    return rows[0]?.last === true
  } catch {
    return false
  } finally {
    await holder.end().catch(() => {})
  }
}
