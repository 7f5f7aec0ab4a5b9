import { type IsolationLevel, type RawBuilder, sql, type Transaction } from 'kysely'
import { narrowNation } from './citus.ts'
import { noteReach, outageOf, WorkerDown } from './outage.ts'
import { inSpan } from '../lib/span.ts'
import { nameConstraint } from './constraint.ts'
import type { Pihak } from './installation/pihak.ts'
import type { Database } from './pool.ts'
import type { DB } from './schema/tables.ts'
import { followProtection } from './follow-protection.ts'
import { levelOf } from './protection.ts'
import { enterValues } from './session.ts'
import { writeMarks } from './stale/write-marks.ts'
import { PLAN_ONCE } from './statements/plan-once.ts'
import { transact } from './transact.ts'

/** Functions that write take this type, so that a connection pool is not accepted. */
export type Tx = Transaction<DB>

/** On whose behalf a transaction runs, and which rows it may see. */
export interface Actor {
  /** Null for a citizen or the system. */
  petugas_id: string | null
  peran: string
  /** All roles that a signed-in officer may use. */
  roles?: readonly string[]
  /** Codes of the regions where the officer has this role, of any length; '' is the whole nation. */
  tugas: readonly string[]
  /** Regencies in scope: `*` for all, or comma-separated 4-digit codes. */
  kabkota: string
  /** For a job while a Citus worker is down: `*` means only these regencies. */
  reach?: readonly string[]
  /** '' or a multirange of village codes, for officers who see only a part of a regency. */
  desa: string
  /** The programmes that a pemilik_program answers for, or that another system may know of. */
  program?: readonly string[]
  /** Another system, and what it may see of a person. */
  mitra?: { mitra_id: string; kolom: readonly string[] }
  /** The decree that authorises an act of `sistem`, or how to find it for the act's time. Read it with `dasarOf`. */
  dasar?: string | ((now: Date) => string)
  /** For citizens and companions: the cases (their root ids) and people that the session may see. */
  perkara?: readonly string[]
  individu?: readonly string[]
  pendamping?: string
  /** The organisation whose coordinator she is. */
  lembaga?: string
  /** A companion types for the citizen. The database is not told. */
  isPendamping?: true
  /** Nobody has confirmed whose key or token this is, so it does not count as another human. */
  isUnconfirmed?: true
  /** Shows protected people to an outside role. Only for work whose answer that role never gets. */
  seesProtected?: true
  /** Another officer made this key or token, and it is not confirmed yet. To the database the session is nobody. */
  isWaiting?: true
  /** A reviewer from outside the office sees no region, only one appeal and the rows with these ids. */
  ditelaah?: { perkara_id: string; ids: readonly string[] }
}

/** The decree that an act of this actor cites at this time. */
export function dasarOf({ dasar }: Pick<Actor, 'dasar'>, now: Date): string | null {
  return typeof dasar === 'function' ? dasar(now) : (dasar ?? null)
}

/** Roles of the ministry. They use their own database role, the only one whose scope may be the whole nation. */
export const NATIONAL_ROLES: readonly string[] = ['pemilik_program', 'pusdatin', 'menteri']

/**
 * Runs `fn` in one transaction with the actor's scope. The scope is set for this transaction only, so a pooled
 * connection keeps nothing of it. `now` is the database's clock `jam()`, the same for the act, its window and its
 * rows. `luar`: the parties that are not on this installation; `layanan`: the regencies that it serves;
 * `unstaffed`: those of the actor's regencies that have no officers.
 */
export async function runTx<T>(
  db: Database,
  actor: Actor,
  fn: (
    tx: Tx,
    now: Date,
    luar: readonly Pihak[],
    layanan: readonly string[],
    unstaffed: readonly string[],
  ) => Promise<T>,
  isolation: IsolationLevel = 'read committed',
): Promise<T> {
  const outage = outageOf(db.publik)
  // At once, so that these officers don't hold the connections that other regencies need.
  if (actor.petugas_id !== null && outage.isAway(actor.kabkota)) throw new WorkerDown()
  try {
    return await inSpan(`transaksi ${actor.peran}`, () =>
      transact(
        actor.isWaiting ? db.petugas : poolOf(db, actor.peran),
        async (tx) => {
          noteReach(tx, actor.reach ?? outage.reachable)
          if (actor.reach) narrowNation(tx, actor.reach)
          enterValues(tx, sessionSettings(actor))
          const { now, luar, layanan, unstaffed } = await readBeginning(tx, actor)
          const result = await fn(tx, now, luar, layanan, unstaffed)
          await followProtection(tx)
          await writeMarks(tx, now)
          return result
        },
        isolation,
      ),
    )
  } catch (error) {
    throw nameConstraint(error)
  }
}

interface Beginning {
  now: Date
  luar: Pihak[]
  layanan: string[]
  unstaffed: string[]
}

async function readBeginning(tx: Tx, actor: Actor): Promise<Beginning> {
  const { rows } = await sql<Beginning>`${PLAN_ONCE} select jam() as now,
    array(select pihak from pihak_luar) as luar, array(select kode_wilayah from layanan) as layanan,
    ${unstaffedSql(actor)} as unstaffed`.execute(tx)
  if (!rows[0]) throw new Error('the clock gave no row')
  return rows[0]
}

/** The system goes on with what is stored anywhere. */
function unstaffedSql({ peran, kabkota }: Actor): RawBuilder<unknown> {
  const codes = kabkota.split(',').filter((kode) => /^[0-9]{4}$/.test(kode))
  if (peran === 'sistem' || (kabkota !== '*' && codes.length === 0)) return sql`'{}'::text[]`
  return sql`tanpa_petugas(${sql.lit(kabkota === '*' ? null : `{${codes.join()}}`)})`
}

function poolOf(db: Database, peran: string) {
  if (peran === 'sistem' || peran === 'mitra') return db.pekerja
  if (peran === 'pembuat' || peran === 'subjek') return db.pembuat
  return NATIONAL_ROLES.includes(peran) ? db.nasional : db.petugas
}

/** Not '': the installation's own key is stored under that. */
const NO_REGION = '-'

/** No policy gives anything to this session: it has no officer, no role that a policy names, and no region. */
const WAITING: Actor = {
  petugas_id: null,
  peran: 'belum_diakui',
  tugas: [],
  kabkota: NO_REGION,
  desa: '',
  isUnconfirmed: true,
}

/** The session settings that row-level security policies compare rows with. */
export function sessionSettings(actor: Actor): Readonly<Record<`app.${string}`, string>> {
  if (actor.isWaiting) return sessionSettings(WAITING)
  const { program = [], perkara = [], individu = [], pendamping = '', mitra } = actor
  return {
    'app.petugas': actor.petugas_id ?? '',
    'app.peran': actor.peran,
    // Kemendagri reads figures only. With '*', a function that has its owner's rights would serve it the nation.
    'app.kabkota': actor.ditelaah || actor.peran === 'kemendagri' ? NO_REGION : actor.kabkota,
    'app.desa': actor.desa,
    'app.segel': levelOf(actor),
    'app.program': program.join(),
    'app.perkara': perkara.join(),
    'app.individu': individu.join(),
    'app.pendamping': pendamping,
    // the policies hide from a release without the ledger what it would misread
    'app.susulan': 'ya',
    'app.kabar_aduan': 'ya',
    'app.kabar_anggaran': 'ya',
    'app.utang_ubahan': 'ya',
    ...(actor.lembaga && { 'app.lembaga': actor.lembaga }),
    ...(actor.isUnconfirmed && { 'app.belum_diakui': 'ya' }),
    ...(actor.ditelaah && { 'app.ditelaah': actor.ditelaah.ids.join() }),
    ...(mitra && { 'app.mitra': mitra.mitra_id, 'app.kolom': mitra.kolom.join() }),
  }
}
