import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { NewKepesertaan } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { noteKepesertaan } from '../../../core/kepesertaan/note-kepesertaan.ts'
import { listUnsettled } from '../compare/unsettled.ts'
import type { Impor } from '../store/impor-store.ts'
import { findHeldFiles } from '../store/held-files.ts'

/**
 * What a file says about aid waits for the head. In a file that two officers of the ministry stored, who receives counts at once,
 * unless the person or the reading is in doubt; an end of aid waits there too, because the regency must tell the person.
 */
export async function noteAid(act: Act, impor: Impor, facts: readonly NewKepesertaan[]): Promise<void> {
  const { impor_id } = impor
  const asal = { jenis: 'impor', bundel_id: impor_id } as const
  const pemutus_id = facts.length > 0 ? await findSecond(act, impor) : undefined
  const unsettled = await findUnsettled(act, impor, facts)
  const isAgreed = (fact: NewKepesertaan): boolean =>
    pemutus_id !== undefined && fact.status === 'ikut' && !unsettled.has(holderOf(fact))
  const waiting = facts.filter((fact) => !isAgreed(fact))
  // an unsettled family or person gets a note of its own, so that the others need not wait for it
  const notes = Map.groupBy(waiting, (fact) => unsettled.has(holderOf(fact)) && holderOf(fact))
  for (const own of notes.values()) await noteKepesertaan(act, asal, own)
  const agreed = await noteKepesertaan(act, asal, facts.filter(isAgreed))
  const rows = agreed.map((note) => ({
    ...note,
    diterima: true,
    putusan_id: impor_id,
    pencatat_id: act.actor.petugas_id,
    peran_pencatat: act.actor.peran,
    pemutus_id,
    peran_pemutus: 'pusdatin',
    impor_id,
    waktu: act.now,
  }))
  await insertGuarded(act, 'catatan_putusan', rows)
}

function holderOf(fact: NewKepesertaan): string | null {
  return fact.individu_id ?? fact.keluarga_id
}

async function findUnsettled(
  { tx }: Act,
  { impor_id }: Impor,
  facts: readonly NewKepesertaan[],
): Promise<Set<string | null>> {
  if (facts.length === 0) return new Set()
  const queries = listUnsettled(impor_id).map(({ holder, rows }) => {
    const id = sql.ref(`a.${holder}`)
    return sql`select ${id} as id ${rows} and ${inRegency(tx, 'a')} and ${id} = any (${facts.flatMap((one) => one[holder] ?? [])}::uuid[])`
  })
  const { rows } = await withScope({ tx }, SCOPE.protected, () =>
    sql<{ id: string | null }>`${sql.join(queries, sql` union all `)}`.execute(tx),
  )
  return new Set(rows.map(({ id }) => id))
}

async function findSecond(act: Act, { impor_id, kode_kabkota }: Impor): Promise<string | undefined> {
  const { tx, actor } = act
  if (actor.peran !== 'pusdatin' || (await findHeldFiles(act, kode_kabkota)).has(impor_id)) return undefined
  const { rows } = await sql<{ penyetuju_id: string }>`
    select penyetuju_id from impor_berdua where impor_id = ${impor_id} and pengirim_id = ${actor.petugas_id}`.execute(
    tx,
  )
  return rows[0]?.penyetuju_id
}
