import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { requireAllWorkers } from '../../../platform/db/outage.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { noteAbout } from '../../../platform/db/follow-protection.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { eraseSubject } from '../../../platform/keys/keys-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { ERASURE } from './columns.ts'
import { type Keyed, ofPerson, toAssignments } from './declare.ts'
import { replaceEndedComplaints } from './erase-in-complaints.ts'
import { findElsewhere } from './find-records.ts'
import { isServed } from './find-losses.ts'
import { findTraces, type Traces } from './find-traces.ts'
import { passMoves } from './leave-all.ts'
import { blankMarks } from './marks.ts'
import { eraseMentions } from './mentions.ts'
import { eraseFiles } from '../files/erase-files.ts'
import type { ErasedFiles } from '../../../core/table/erase/erased-files.ts'
import { findRecord, type Person } from '../open-person.ts'
import { dasarOf } from '../../../platform/db/transaction.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'
import { lockDerived } from '../../../platform/db/stale/lock-derived.ts'

/** What an erasure did, and what it could not. */
export interface Erased {
  /** Keys that were destroyed. */
  kunci: number
  /** Records in other regencies that were erased too, and those that stay because the person is served there. */
  elsewhere: { erased: number; served: number }
  /** A case that hangs on one of theirs is open. Its key goes in the night after it has ended. */
  isWaiting: boolean
  /** Whether texts about other things were searched for their name: not if it is unknown by now, or a namesake's too. */
  nameSearch: 'done' | 'unknown' | 'shared'
  files: ErasedFiles
}

/**
 * Erases a person (UU 27/2022 articles 43 and 44), as `ERASURE` declares for each column. Ids and decisions stay. It can
 * be repeated. Only the system may do this, under a decree. Problems: individu.tidak_ada; individu.masih_dilayani while
 * the person is listed, receives aid or has an open case.
 */
export async function eraseIndividu(act: Act, individu_id: string): Promise<Erased> {
  const person = await findRecord(act, individu_id)
  if (await isServed(act, person)) throw new Problem('individu.masih_dilayani')
  const others = await findElsewhere(act, person)
  const free: Person[] = []
  for (const other of others) if (!(await isServed(act, other))) free.push(other)
  const erased = await eraseRecords(act, person, free)
  return { ...erased, elsewhere: { erased: free.length, served: others.length - free.length } }
}

/**
 * Job: goes over the people whom an earlier version erased, and those whose erasure waited for a case. It erases no
 * record that nobody decided about, so it does not follow them to other regencies.
 */
export async function finishErasures(deps: ActDeps, sistem: Actor): Promise<void> {
  await runAct(deps, sistem, replaceEndedComplaints)
  const { rows } = await runAct(deps, sistem, ({ tx }) =>
    sql<{ individu_id: string }>`
      select individu_id from individu i
      where nama_norm is null and tanggal_lahir is null and dihapus_pada is null and digabung_ke is null
        and not exists (select from keys.subject_key k
          where k.subject_id = i.individu_id and k.kode_kabkota = i.kode_kabkota)`.execute(tx),
  )
  for (const { individu_id } of rows)
    await runAct(deps, sistem, async (act) => {
      const person = await findRecord(act, individu_id)
      if (!(await isServed(act, person))) await eraseRecords(act, person, [])
    })
}

async function eraseRecords(
  asked: Act,
  person: Person,
  others: readonly Person[],
): Promise<Omit<Erased, 'elsewhere'>> {
  requireAllWorkers(asked.tx)
  const people = [person, ...others]
  // a fill that has read her already would store her name again
  for (const kode of new Set(people.map(({ kode_kabkota }) => kode_kabkota).toSorted()))
    await lockDerived(asked.tx, kode)
  const { act, erased } = await withScope(asked, SCOPE.erasure, () => eraseTraces(asked, people))
  for (const { individu_id, kode_kabkota } of people)
    await recordAudit(act, {
      jenis: 'individu.erase',
      kode_kabkota,
      subject_id: null,
      isi: { individu_id, kunci: erased.kunci },
    })
  return erased
}

/** Returns the act too, with a decree that no longer names them. */
async function eraseTraces(
  asked: Act,
  people: readonly Person[],
): Promise<{ act: Act; erased: Omit<Erased, 'elsewhere'> }> {
  for (const one of people) await passMoves(asked, one)
  const traces = await findTraces(asked, people)
  const { marks, isWaiting } = traces
  // the decree stands in the audit without a key, and its title may name the person
  const dasar = dasarOf(asked.actor, asked.now)
  const act = { ...asked, actor: { ...asked.actor, ...(dasar && { dasar: blankMarks(dasar, marks) }) } }
  const files = await eraseFiles(act, traces)
  await rewriteColumns(act, traces)
  for (const { records, kode_kabkota } of people)
    for (const id of records) noteAbout(act.tx, 'diubah', id, kode_kabkota)
  const kunci = await destroyKeys(act, traces)
  if (!isWaiting)
    await changeRows(
      act.tx,
      'individu',
      sql`update individu set dihapus_pada = ${act.now} where ${ofPerson(traces)} and dihapus_pada is null`,
    )
  const searched = marks.hasNamesake ? 'shared' : 'done'
  const nameSearch = marks.names === null ? 'unknown' : searched
  return { act, erased: { kunci, files, isWaiting, nameSearch } }
}

async function rewriteColumns(act: Act, traces: Traces): Promise<void> {
  const tables = Object.entries(ERASURE)
  for (const [, { custom }] of tables) await custom?.erase?.(act, traces)
  for (const [table, { mentions, rewritten }] of tables) {
    if (mentions) await eraseMentions(act, traces, table, mentions)
    if (rewritten)
      await sql`update ${sql.table(table)} set ${toAssignments(rewritten.to)}
        where ${rewritten.rows(traces)}`.execute(act.tx)
  }
}

async function destroyKeys(act: Act, traces: Traces): Promise<number> {
  const kinds = Object.values(ERASURE).flatMap(({ keyed = {} }) => Object.keys(keyed) as Keyed[])
  let kunci = 0
  for (const id of new Set(kinds.flatMap((kind) => traces[kind]))) if (await eraseSubject(act, id)) kunci += 1
  return kunci
}
