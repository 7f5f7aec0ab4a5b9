import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { recordDesilBulk } from '../../../core/penduduk/hunian/hunian-store.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFamilyChanges, type FamilyChange } from '../keluarga/family-changes.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { enqueueComparison } from '../../../core/penduduk/ubahan/ubahan.ts'
import { carryUpload } from '../../../core/penduduk/ubahan/uploads.ts'

/** Job: a family that came out of another one gets its rank. Only the system may write ranks. */
export const DESIL_JOB = 'keluarga.peringkat'

const Split = Type.Object({
  asal_id: Type.String(),
  keluarga_id: Type.String(),
  kode_kabkota: Type.String(),
  // the jobs of earlier releases have none
  individu_id: Type.Optional(Type.String()),
})

/** Who has lived in a family for so long shares its rank, though it was ranked without them. */
const SETTLED_DAYS = 365

type Rank = Pick<NewDesil, 'sumber' | 'versi' | 'tanggal' | 'desil' | 'desil_sampai' | 'ubahan_id'>

/** A new family has its founder's welfare rank until it gets its own, so that no programme passes it by. */
export function followDesil({ tx }: Pick<Act, 'tx'>, split: Static<typeof Split>): Promise<void> {
  return enqueue(tx, { nama: DESIL_JOB, isi: split, key: split.keluarga_id })
}

export async function runDesil(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Split, isi)) return
  const { asal_id, individu_id = asal_id, keluarga_id, kode_kabkota } = isi
  const from = { keluarga_id: asal_id, kode_kabkota }
  await runAct(deps, { ...sistem, kabkota: kode_kabkota }, async (act) => {
    await copyDesil(act, [individu_id], from, { keluarga_id, kode_kabkota })
    await enqueueComparison(act, kode_kabkota, 'recent')
  })
}

type Home = Record<'keluarga_id' | 'kode_kabkota', string>

/**
 * Gives the new family of these people the rank that they bring. That is the rank of the family that they leave only if it
 * was ranked with one of them: who has merely passed through it has the rank of before, or none.
 */
export async function copyDesil(
  act: Act,
  individuIds: readonly string[],
  from: Home,
  to: Home,
): Promise<void> {
  const changes = await findFamilyChanges(act, [from.kode_kabkota], individuIds)
  const families = [from.keluarga_id, ...changes.map(({ asal_id }) => asal_id)]
  const { rows } = await sql<Rank & { keluarga_id: string }>`
    select keluarga_id, sumber, versi, tanggal, desil, desil_sampai, ubahan_id from desil
    where kode_kabkota = ${from.kode_kabkota} and keluarga_id = any (${families}::uuid[])`.execute(act.tx)
  const ranks = Map.groupBy(rows, ({ keluarga_id }) => keluarga_id)
  const sources = individuIds.map((id) => {
    const own = changes.filter(({ individu_id }) => individu_id === id)
    return traceRank(from.keluarga_id, own, ranks, act.now)
  })
  const source = sources.find(({ keluarga_id }) => keluarga_id === from.keluarga_id) ?? sources[0]
  if (!source) return
  const brought = (ranks.get(source.keluarga_id) ?? []).filter(
    ({ tanggal }) => source.keluarga_id === from.keluarga_id || tanggal <= dateOf(source.left),
  )
  const copies = brought.map((row) => ({ ...row, ...to }))
  if (from.kode_kabkota !== to.kode_kabkota)
    for (const copy of copies) copy.ubahan_id = await carryUpload(act, from.kode_kabkota, copy)
  await recordDesilBulk(act, copies)
}

/** The last family whose rank was this person's own, and when they left it. */
function traceRank(
  keluarga_id: string,
  changes: readonly FamilyChange[],
  ranks: ReadonlyMap<string, readonly Rank[]>,
  left: Date,
): { keluarga_id: string; left: Date } {
  const at = changes.findLastIndex(({ tujuan_id }) => tujuan_id === keluarga_id)
  const entry = changes[at]
  if (!entry) return { keluarga_id, left }
  const belongs = entry.pendiri || left.getTime() - entry.waktu.getTime() >= SETTLED_DAYS * DAY_MS
  const isOwn = ({ tanggal }: Rank): boolean =>
    belongs || (tanggal > dateOf(entry.waktu) && tanggal <= dateOf(left))
  if (ranks.get(keluarga_id)?.some(isOwn)) return { keluarga_id, left }
  return traceRank(entry.asal_id, changes.slice(0, at), ranks, entry.waktu)
}
