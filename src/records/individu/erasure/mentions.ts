import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { SubjectKey } from '../../../platform/keys/keys.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { inRegencies, type Mentions, toAssignments } from './declare.ts'
import type { Traces } from './find-traces.ts'
import { blankMarks } from './marks.ts'

interface Row {
  id: string[]
  subject_id: string
  stored: string | Buffer
  isNear: boolean
}

/** Replaces the person's name and numbers in a column of texts that are about something else. */
export async function eraseMentions(act: Act, traces: Traces, table: string, of: Mentions): Promise<void> {
  if (traces.marks.names === null && traces.marks.numbers === null) return
  const { column } = of
  const ids = of.id.split(' ').map((name) => sql.ref(name))
  const scope = (of.rows ?? inRegencies)(traces)
  const { rows } = await sql<Row>`
    select array[${sql.join(ids.map((id) => sql`${id}::text`))}] as id, ${sql.ref(column)} as stored,
      ${of.near?.(traces) ?? sql`true`} as "isNear", ${typeof of.key === 'string' ? sql.ref(of.key) : sql`''`} as subject_id
    from ${sql.table(table)} where ${sql.ref(column)} is not null and ${scope}`.execute(act.tx)
  const keyOf = await openKeys(act, traces, of, rows)
  for (const { id, subject_id, stored, isNear } of rows) {
    const cell = { table, column, id: id[0] ?? '' }
    const key = keyOf(subject_id)
    const text = typeof stored === 'string' ? stored : key && act.keystore.decryptField(key, cell, stored)
    const blanked = text && blankMarks(text, traces.marks, isNear)
    if (!blanked || blanked === text) continue
    const to = { ...of.also, [column]: key ? act.keystore.encryptField(key, cell, blanked) : blanked }
    await sql`update ${sql.table(table)} set ${toAssignments(to)}
      where (${sql.join(ids)}) = (${sql.join(id)}) and ${scope}`.execute(act.tx)
  }
}

async function openKeys(
  act: Act,
  { relatives, relativesCases }: Traces,
  { key }: Mentions,
  rows: readonly Row[],
): Promise<(subject_id: string) => SubjectKey | undefined> {
  if (typeof key !== 'string') return () => key && act.keystore.sharedKey(...key)
  const keys = await openSubjectKeys(act, [...relatives, ...rows.map((row) => row.subject_id)])
  return (id) => keys.get(id) ?? keys.get(relativesCases.get(id) ?? '')
}
