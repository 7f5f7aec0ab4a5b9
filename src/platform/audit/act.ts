import type { X509Certificate } from 'node:crypto'
import type { IsolationLevel } from 'kysely'
import { enqueue, type NewJob } from '../db/jobs/enqueue.ts'
import { outageOf } from '../db/outage.ts'
import { isVillageRegister, type Pihak } from '../db/installation/pihak.ts'
import { enterScope, SCOPE } from '../db/scopes.ts'
import type { Database } from '../db/pool.ts'
import { type Actor, runTx, type Tx } from '../db/transaction.ts'
import { isStalePlan } from '../db/statements/prepared-statements.ts'
import { withPlan } from '../db/plans.ts'
import type { FileStore } from '../keys/file-store.ts'
import type { Keystore } from '../keys/keys.ts'
import type { PasskeyOrigin } from '../keys/passkey.ts'
import { Problem } from '../lib/problem.ts'
import { dutyKey, noteDuty, notedDuty } from './duty.ts'

/** What an act works with: its transaction, the actor, the current time (the database's clock), the keystore. */
export interface Act {
  tx: Tx
  actor: Actor
  now: Date
  keystore: Keystore
  /** The parties that are not on this installation. */
  luar: readonly Pihak[]
  /** The regencies that it serves (db/installation/layanan.ts). */
  layanan: readonly string[]
  /** The regencies in the actor's scope that have no officers, so that they take no case. */
  unstaffed: readonly string[]
  /** The confirmed record whose party's steps this act takes (perkara/recorded/pencatatan.ts); `untuk`: the one step that it is for. */
  pencatatan?: { pencatatan_id: string; pihak: Pihak; untuk?: string }
  /** Two people have decided what this act changes, so no list waits for another. */
  isSeconded?: true
  /** The people whose facts it changes saw a visitor write them down, so no letter tells them. */
  isWitnessed?: boolean
  /** It comes through a door for many cases, which shows none of them whole. */
  isBulk?: true
  /** A program sends it. What has to wait for a person is kept, where a page would ask its officer. */
  mayWait?: boolean
  /** Who really sends this act, when it applies the actor's held work. Audit entries are theirs, and steps name both. */
  applier?: Actor
  /** Days of duty that are already recorded (duty.ts). */
  duty: ReadonlySet<string>
  /** Asks for a job that is enqueued also when the act is refused and rolled back. */
  enqueueAnyway(job: NewJob): void
  /** Files stored outside the database: see `getFileStore`. */
  berkas?: FileStore
  /** Certificate authorities whose electronic signatures are accepted. */
  roots?: readonly X509Certificate[]
  /** The site's address, for links and passkeys. */
  asal?: PasskeyOrigin
}

/** What `runAct` needs to run an act. */
export interface ActDeps {
  db: Database
  keystore: Keystore
  berkas?: FileStore
  roots?: readonly X509Certificate[]
  asal?: PasskeyOrigin
}

/**
 * Runs an act in one transaction. It is committed when the promise resolves; when it throws, nothing was changed.
 * Acts are idempotent for the same ids, so `runAct` retries after a collision with another transaction, and after it
 * had to record the officer's day of duty in a regency first.
 */
export async function runAct<T>(
  deps: ActDeps,
  actor: Actor,
  fn: (act: Act) => Promise<T>,
  isolation?: IsolationLevel,
): Promise<T> {
  const jobs: NewJob[] = []
  try {
    return await runRetried({ ...deps, enqueueAnyway: (job) => void jobs.push(job) }, actor, fn, isolation)
  } finally {
    for (const job of jobs) await runTx(deps.db, actor, (tx) => enqueue(tx, job))
  }
}

/** The same for an officer's act on a file or a whole region, whose statements are planned for their values. */
export function runBulkAct<T>(deps: ActDeps, actor: Actor, fn: (act: Act) => Promise<T>): Promise<T> {
  return runAct(deps, actor, (act) => withPlan(act, 'bulk', () => fn(act)))
}

/**
 * To a regency's administrator a sealed person's row is somebody new. A village's administrator has sealed her herself,
 * and each import would bring her name back as a second person.
 */
async function widenVillageAdmin(act: Act): Promise<Act> {
  if (act.actor.peran !== 'admin_kabkota' || !isVillageRegister(act)) return act
  enterScope(act, SCOPE.protected)
  return { ...act, actor: { ...act.actor, seesProtected: true } }
}

async function runRetried<T>(
  { db, keystore, ...more }: ActDeps & Pick<Act, 'enqueueAnyway'>,
  actor: Actor,
  fn: (act: Act) => Promise<T>,
  isolation?: IsolationLevel,
): Promise<T> {
  const duty = notedDuty(db)
  const once = () =>
    runTx(
      db,
      actor,
      async (tx, now, luar, layanan, unstaffed) =>
        fn(await widenVillageAdmin({ ...more, tx, actor, now, luar, layanan, unstaffed, keystore, duty })),
      isolation,
    )
  let tries = MOST_TRIES
  const outage = outageOf(db.publik)
  for (;;) {
    const { down } = outage
    try {
      return await once()
    } catch (error) {
      tries -= 1
      if (tries === 0) throw error
      if (error instanceof NotOnDuty) {
        if (!(await noteDuty(db, error.actor, error))) throw new Problem('sesi.peran_salah')
      } else if (!isCollision(error) && !isStalePlan(error)) {
        // Once a lost worker is known, the act may do without it.
        const isNewlyLost = (await outage.explains(error)) && outage.down > down
        if (!isNewlyLost || actor.kabkota.split(',').every((kode) => outage.isAway(kode))) throw error
      }
    }
  }
}

const MOST_TRIES = 4
const COLLISIONS = ['23505', '40001', '40P01']

/** Two transactions did the same at the same time: a key already exists, or there was a deadlock. */
function isCollision(error: unknown): boolean {
  return error instanceof Error && 'code' in error && COLLISIONS.includes(String(error.code))
}

/** Thrown when an officer's rows would refer to a day of duty that is not recorded yet. `runAct` catches it. */
class NotOnDuty extends Error {
  readonly kode_kabkota: string
  readonly now: Date
  /** Not always who began the transaction: held field work runs in its sender's name. */
  readonly actor: Actor

  constructor(actor: Actor, kode_kabkota: string, now: Date) {
    super('duty is not noted yet')
    this.actor = actor
    this.kode_kabkota = kode_kabkota
    this.now = now
  }
}

/**
 * Call this before writing an officer's rows in a regency: they have a foreign key to the day on which the officer
 * had the role there. If the officer no longer has the role, the act fails with sesi.peran_salah.
 */
export function requireDuty({ actor, now, duty }: Pick<Act, 'actor' | 'now' | 'duty'>, kode_kabkota: string) {
  if (actor.petugas_id !== null && !duty.has(dutyKey(actor, kode_kabkota, now)))
    throw new NotOnDuty(actor, kode_kabkota, now)
}

/**
 * For an officer's rows about a place: returns the appointment that covers the place (one of the officer's `tugas`),
 * and makes sure that the day of duty is recorded. Null for the system and citizens. Throws sesi.di_luar_wilayah when
 * no appointment covers the place.
 */
export function requireTugas(act: Pick<Act, 'actor' | 'now' | 'duty'>, kode_wilayah: string): string | null {
  if (act.actor.petugas_id === null) return null
  const tugas = act.actor.tugas.find((kode) => kode_wilayah.startsWith(kode))
  if (tugas === undefined) throw new Problem('sesi.di_luar_wilayah')
  requireDuty(act, kode_wilayah.slice(0, 4))
  return tugas
}

/** The file store, for acts that read uploaded files (`FileField`) or store what they print. */
export function getFileStore({ berkas, actor }: Pick<Act, 'berkas'> & { actor?: Actor }): FileStore {
  if (!berkas) throw new Error('this act was run without a file store')
  return actor ? berkas.within(actor.kabkota) : berkas
}

export type RunAct = <T>(fn: (act: Act) => Promise<T>) => Promise<T>
