import { sql } from 'kysely'
import { limitLockWaits } from '../../platform/db/plans.ts'
import type { FileSource } from '../../platform/lib/formats/csv/csv-file.ts'
import { BIT, NOT_STORED } from './read/values/codes.ts'
import { findEarlier, pairRows } from './mend/find-earlier.ts'
import { isGone, settleLeft } from './mend/settle-left.ts'
import { MOST_ROWS } from './store/row-ids.ts'
import { findMended } from './store/findings-store.ts'
import type { ImporRun } from './store/impor-run.ts'
import {
  findMasks,
  findUpdated,
  getImpor,
  type Impor,
  lockImpor,
  markStuck,
  moveCursor,
  type Stored,
} from './store/impor-store.ts'
import { Lanes, splitTaken, type Turn } from './store/lanes.ts'
import { nameRows } from './store/name-rows.ts'
import { readBatches, type Unmasked, withFacts } from './store/read-batches.ts'
import type { Progress } from './run-impor.ts'
import { storeDesil } from './register/store-desil.ts'
import { storePeople } from './register/store-people.ts'
import { type BatchContext, storeBatch } from './store/store-batch.ts'
import { isNameless } from './read/row.ts'
import { deferJobs } from '../../platform/db/jobs/enqueue.ts'
import { replaceGone } from './compare/beda-store.ts'
import { noteReplaced } from './compare/compare-replaced.ts'
import { noteGone } from './compare/note-work.ts'
import { findHeldReadings } from './store/held-files.ts'
import type { Act } from '../../platform/audit/act.ts'

const LANES = 2
const TRIES = 5
/** A batch that waits so long for a lock gives up its own, and the import says that it is stalled. */
const LOCK_WAIT = '60s'
const LOCK_TIMEOUT = '55P03'
/** Errors when another process needs the same rows: an existing row, a deadlock, a serialization failure, a long wait. */
const CONTENDED = new Set(['23505', '40P01', '40001', LOCK_TIMEOUT])

/** The batch does not start at the cursor: another process has moved it, or the batch before was rolled back. */
class CursorMoved extends Error {}

/** What becomes of a file's records. */
const STORES = { usulan: storeBatch, register: storePeople, desil: storeDesil } as const

/**
 * Second pass: stores the records after the cursor in batches. Each batch stores its records and moves the cursor in
 * one transaction. Batches run in parallel and commit in order. Rows that share a person or a family with a running
 * batch wait for it.
 *
 * Within a transaction a batch waits only in PostgreSQL, which breaks a circle of locks by rolling one member back.
 * A batch that has lost its turn waits for the earlier one with no transaction open, and runs again.
 *
 * Two processes with the same import are safe: the slower one continues after the faster one.
 */
export async function storeRecords(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  onProgress: Progress = () => {},
): Promise<void> {
  let from = impor
  let tries = TRIES
  while (from.tahap === 'disimpan')
    try {
      return await storeAfter(run, from, source, onProgress)
    } catch (error) {
      if (tries === 1 || !isContended(error)) throw error
      const now = await run.act((act) => getImpor(act, impor.impor_id))
      if (codeOf(error) === LOCK_TIMEOUT) await tellStalled(run, now, onProgress)
      // beside a second importer of the same people there are many collisions, and each round gets further
      tries = now.kursor > from.kursor ? TRIES : tries - 1
      from = now
    }
}

function isContended(error: unknown): boolean {
  return error instanceof CursorMoved || CONTENDED.has(codeOf(error))
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}

async function tellStalled(run: ImporRun, impor: Impor, onProgress: Progress): Promise<void> {
  onProgress(impor.kursor, impor.jumlah, true)
  // the lock may be on the import's own row
  await run
    .act(async (act) => {
      limitLockWaits(act, LOCK_WAIT)
      await markStuck(act, impor)
    })
    .catch(() => {})
}

/** A batch holds the lock of its last row until its transaction ends. The next batch waits by asking for it. */
async function lockRow({ tx }: Act, { impor_id }: Impor, baris: number): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtextextended(${`impor ${impor_id} ${baris}`}, 0))`.execute(tx)
}

async function storeAfter(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  onProgress: Progress,
): Promise<void> {
  const lanes = new Lanes(LANES)
  const store = STORES[impor.tujuan]
  // a row of ranks is about a family, and needs no name
  const named: typeof nameRows = impor.tujuan === 'desil' ? async (_, rows) => rows : nameRows
  // a second row about a person proposes nobody, but in a register it may say more, such as another aid
  const skipped = impor.tujuan === 'usulan' ? NOT_STORED | BIT.GANDA : NOT_STORED
  const known = await run.act((act) => findBefore(act, impor))
  let kursor = impor.kursor
  for await (const { list, ...columns } of readBatches(run, impor, source)) {
    const [first, last] = [kursor, list.at(-1)?.baris ?? kursor]
    kursor = last
    const written = list.map(({ read }) => read)
    await lanes.add(new Set(list.flatMap(keysOf)), async ({ before, isTaken }) => {
      const storeOne = async (act: Act): Promise<void> => {
        limitLockWaits(act, LOCK_WAIT)
        await lockRow(act, impor, last)
        reset(list, written, await findMasks(act, impor, first + 1, last))
        const file = { impor, ...columns }
        const due = withFacts(
          list.filter((row) => !(row.mask & skipped)),
          file,
        )
        const made = await findEarlier(act, impor, first + 1, last)
        // a row without a name means its NIK's holder, and never the nameless record that it once became
        const earlier = pairRows(
          due.filter((row) => !isNameless(row.read.nama_lengkap)),
          made,
        )
        const context = { ...file, ...known, earlier }
        const { free, taken: waiting } = splitTaken(due, keysOf, isTaken)
        const stored = await deferJobs(act.tx, async () => {
          const counts = await store(act, await named(act, free, impor), context)
          await lockRow(act, impor, first)
          return counts
        })
        if ((await lockImpor(act, impor)).kursor !== first) throw new CursorMoved()
        // Only now are the records of earlier batches visible.
        const rest = await store(act, await named(act, waiting, impor), context)
        await settleLeft(act, impor, list, [...new Set(made).difference(new Set(earlier.values()))])
        await replaceGone(act, impor, [...due, ...list.filter(isGone)])
        await noteGone(act, withFacts(list.filter(isGone), file), context)
        await noteReplaced(act, list, file)
        await moveCursor(act, impor, last, addUp(stored, rest))
      }
      await runInTurn(lanes, before, () => run.act(storeOne))
      onProgress(last, impor.jumlah)
    })
  }
  await lanes.end()
  // totals and signatures stand after the last person
  await run.act(async (act) =>
    settleLeft(act, impor, [], await findEarlier(act, impor, kursor + 1, MOST_ROWS)),
  )
}

/** A batch that has lost a collision runs once more, after the one before it. */
async function runInTurn(lanes: Lanes, before: Turn['before'], store: () => Promise<void>): Promise<void> {
  try {
    await store()
  } catch (error) {
    if (!before || !isContended(error)) throw error
    await before
    if (lanes.hasFailed) throw error
    await store()
  }
}

/** A transaction may run again, after `nameRows` has changed its rows. */
function reset(
  list: readonly Unmasked[],
  written: readonly Unmasked['read'][],
  masks: ReadonlyMap<number, number>,
): void {
  list.forEach((row, n) => {
    row.read = written[n] ?? row.read
    row.mask = masks.get(row.baris) ?? 0
  })
}

async function findBefore(
  act: Act,
  impor: Impor,
): Promise<Pick<BatchContext, 'taken' | 'mended' | 'heldReadings'>> {
  return {
    taken: await findUpdated(act, impor),
    mended: await findMended(act, impor),
    heldReadings: await findHeldReadings(act, impor),
  }
}

function addUp(a: Stored, b: Stored): Stored {
  return {
    tersimpan: a.tersimpan + b.tersimpan,
    diperbarui: a.diperbarui + b.diperbarui,
    ditolak: (a.ditolak ?? 0) + (b.ditolak ?? 0),
  }
}

/** Keys that connect rows: NIK for a person, card or family number for a family. */
function keysOf({ read, numbered }: Pick<Unmasked, 'read' | 'numbered'>): string[] {
  return [
    ...(numbered ? [`keluarga/${numbered.members[0]?.baris}`] : []),
    ...(read.nik_well_formed ? [`nik/${read.nik}`] : []),
    ...(read.no_kk_well_formed ? [`no_kk/${read.no_kk}`] : []),
  ]
}
