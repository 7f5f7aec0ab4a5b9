import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { type Actor, sessionSettings } from '../../platform/db/transaction.ts'
import { INHERITED } from '../wilayah/former-villages.ts'
import { hadUnconfirmedWaySql } from './pengakuan-store.ts'
import { actorOf, type Tugas } from './petugas.ts'
import { inForce, REGENCIES } from './petugas-store.ts'

/** Runs `fn` as the sender's work, or without one as the actor's own. */
export function runFor<T>(act: Act, sender: Actor | null, fn: (own: Act) => Promise<T>): Promise<T> {
  if (sender === null) return fn(act)
  const scope = SCOPE.sender(sessionSettings(sender), sessionSettings(act.actor))
  return withScope(act, scope, () => fn({ ...act, actor: sender, applier: act.actor }))
}

/** Who sent held work at `waktu`, in that role today; null once they have left it. A key of theirs that nobody has confirmed may be the actor's own. */
export async function findSenderToday(
  { tx }: Act,
  { petugas_id, waktu }: { petugas_id: string; waktu: Date },
  peran: string,
): Promise<Actor | null> {
  const { rows } = await sql<Tugas & { isUnconfirmed: boolean }>`
    select g.peran, g.kode_wilayah, g.program, ${REGENCIES} as kabkota, ${INHERITED} as inherited, ${hadUnconfirmedWaySql(waktu)} as "isUnconfirmed"
    from penugasan g where g.petugas_id = ${petugas_id} and g.peran = ${peran} and ${inForce('g')}`.execute(
    tx,
  )
  const actor = actorOf(petugas_id, peran, rows)
  if (!actor) return null
  return rows.some(({ isUnconfirmed }) => isUnconfirmed) ? { ...actor, isUnconfirmed: true } : actor
}
