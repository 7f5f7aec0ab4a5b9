import { sql } from 'kysely'
import { type Cut, type Entry, findEntries, lineIn } from '../../../core/kepesertaan/hak/entries.ts'
import { previousPeriode } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Sent } from './sent-rounds.ts'

/**
 * A receiver of changes holds what its own downloads said: each village's last of the month before, and any of this month.
 * Returns the holders whom one of those may have otherwise than `list`, each with its line there, if it has one.
 */
export async function findStale(
  act: Act,
  list: Required<Cut>,
  urutan_lalu: number,
  own: readonly Sent[],
): Promise<Map<string, Entry | undefined>> {
  const before = { periode: previousPeriode(list.periode), urutan: urutan_lalu }
  const copies = own.filter(({ periode }) => periode === list.periode || periode === before.periode)
  const stale = new Map<string, Entry | undefined>()
  for (const [holder, histories] of await findTouched(act, list, copies, before)) {
    const lineOf = (cut: typeof before): Entry | undefined =>
      histories.map((history) => lineIn(history, cut)).find((line) => line?.keluarga_id === holder)
    const today = lineOf(list)
    const covering = copies.filter((one) => (lineOf(one) ?? today)?.kode_desa.startsWith(one.wilayah))
    const held = [
      covering.findLast(({ periode }) => periode === before.periode) ?? before,
      ...covering.filter(({ periode }) => periode === list.periode),
    ].map(lineOf)
    const differing = held.filter(
      (line) => line?.individu_id !== today?.individu_id || line?.kode_desa !== today?.kode_desa,
    )
    if (differing.length > 0) stale.set(holder, differing[0])
  }
  return stale
}

/** By holder, the entries of each of its places. Only holders who have an entry that one of the copies has missed. */
async function findTouched(
  act: Act,
  { kode_kabkota, program, periode }: Cut,
  copies: readonly Sent[],
  before: Pick<Sent, 'periode' | 'urutan'>,
): Promise<Map<string, Entry[][]>> {
  const [first] = copies.filter((one) => one.periode === periode || one.urutan !== before.urutan)
  if (!first) return new Map()
  const { rows } = await sql<Pick<Entry, 'keluarga_id'>>`
    select distinct keluarga_id from hak
    where kode_kabkota = ${kode_kabkota} and program = ${program} and urutan > ${first.urutan}`.execute(
    act.tx,
  )
  const families = rows.map(({ keluarga_id }) => keluarga_id)
  const entries = (await findEntries(act, kode_kabkota, families)).filter((one) => one.program === program)
  const places = Map.groupBy(entries, ({ tempat_id }) => tempat_id)
  const byHolder = Map.groupBy(entries, ({ keluarga_id }) => keluarga_id)
  return new Map(
    [...byHolder].map(([holder, own]) => [holder, own.map(({ tempat_id }) => places.get(tempat_id) ?? [])]),
  )
}
