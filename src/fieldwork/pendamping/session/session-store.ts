import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import type { Database } from '../../../platform/db/pool.ts'
import type { Tx } from '../../../platform/db/transaction.ts'
import { takeRandom } from '../../../platform/keys/random.ts'
import { isSessionAlive, type Pendamping } from '../pendamping.ts'

export const PENDAMPING_COOKIE = 'pendamping'

const TOKEN_BYTES = 32
const SHAPE = /^[A-Za-z0-9_-]{43}$/
/** The last activity of a session is saved at most this often. */
const TOUCH_MS = 60_000

/** Creates a session. Returns the token once; only its hash is stored. */
export async function createSesi(tx: Tx, pendamping_id: string): Promise<string> {
  const token = takeRandom(TOKEN_BYTES).toString('base64url')
  await sql`insert into pendamping_sesi (token_hash, pendamping_id) values (${hashOf(token)}, ${pendamping_id})`.execute(
    tx,
  )
  return token
}

/** The companion of a token, looked up on every request; null when the token is unknown, expired, idle or revoked. */
export async function findSesi(db: Database, token: string): Promise<Pendamping | null> {
  const row = await findRow(db, token)
  if (!row || !isSessionAlive(row, row.now)) return null
  const { mulai: _, terakhir, now, ...pendamping } = row
  if (now.getTime() - terakhir.getTime() >= TOUCH_MS)
    await sql`update pendamping_sesi set terakhir = jam() where token_hash = ${hashOf(token)}`.execute(
      db.petugas,
    )
  return pendamping
}

async function findRow(db: Database, token: string) {
  if (!SHAPE.test(token)) return undefined
  const { rows } = await sql<Pendamping & { mulai: Date; terakhir: Date; now: Date }>`
    select p.*, s.mulai, s.terakhir, jam() as now
    from pendamping_sesi s join pendamping_kini p on p.pendamping_id = s.pendamping_id
    where s.token_hash = ${hashOf(token)} and s.dicabut is null`.execute(db.petugas)
  return rows[0]
}

/** Ends a session. Idempotent. */
export async function endSesi(db: Database, token: string): Promise<void> {
  if (!SHAPE.test(token)) return
  await sql`update pendamping_sesi set dicabut = jam() where token_hash = ${hashOf(token)} and dicabut is null`.execute(
    db.petugas,
  )
}

function hashOf(token: string): Buffer {
  return createHash('sha256').update(token).digest()
}
