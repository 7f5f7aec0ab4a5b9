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
  moveCursor,
  type Stored,
} from './store/impor-store.ts'
import { Lanes, splitTaken } from './store/lanes.ts'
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
/** Errors when another process stores the same import: an existing row, a deadlock, a serialization failure. */
const CONTENDED = new Set(['23505', '40P01', '40001'])

/** Another process has moved the cursor, so this batch does not start there any more. */
class CursorMoved extends Error {}

/** What becomes of a file's records. */
const STORES = { usulan: storeBatch, register: storePeople, desil: storeDesil } as const

/**
 * Second pass: stores the records after the cursor in batches. Each batch stores its records and moves the cursor in
 * one transaction. Batches run in parallel and commit in order. Rows that share a person or a family with a running
 * batch wait for it.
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
      // beside a second importer of the same people there are many collisions, and each round gets further
      tries = now.kursor > from.kursor ? TRIES : tries - 1
      from = now
    }
}

function isContended(error: unknown): boolean {
  if (error instanceof CursorMoved) return true
  return error instanceof Error && 'code' in error && CONTENDED.has(String(error.code))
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
      await run.act(async (act) => {
        const masks = await findMasks(act, impor, first + 1, last)
        reset(list, written, masks)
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
          await before
          return counts
        })
        if (lanes.hasFailed || (await lockImpor(act, impor)).kursor !== first) throw new CursorMoved()
        // Only now are the records of earlier batches visible.
        const rest = await store(act, await named(act, waiting, impor), context)
        const paired = new Set(context.earlier.values())
        const left = made.filter((one) => !paired.has(one))
        await settleLeft(act, impor, list, left)
        await replaceGone(act, impor, [...due, ...list.filter(isGone)])
        await noteGone(act, withFacts(list.filter(isGone), file), context)
        await noteReplaced(act, list, file)
        await moveCursor(act, impor, last, addUp(stored, rest))
      })
      onProgress(last, impor.jumlah)
    })
  }
  await lanes.end()
  // totals and signatures stand after the last person
  await run.act(async (act) =>
    settleLeft(act, impor, [], await findEarlier(act, impor, kursor + 1, MOST_ROWS)),
  )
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
