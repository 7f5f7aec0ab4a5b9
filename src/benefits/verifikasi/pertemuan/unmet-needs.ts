import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem, type ProblemCode } from '../../../platform/lib/problem.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { combineEntries, type Entry, takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { isDead } from '../../../core/penduduk/kematian/record-kematian.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { findPertemuan } from '../../../intake/usulan/public.ts'
import { isSearchedEnough, type Kunjungan } from '../verifikasi.ts'
import { listReadable } from '../../../core/penduduk/akomodasi/instructions.ts'

export type NeedsCase = Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'individu_id'>

/** A village meeting's reasons that rest on what she said, or on not having reached her. */
export const FROM_HER: readonly string[] = ['tidak_ditemukan', 'menolak', 'data_tidak_benar']

/**
 * Nobody is refused or removed before a meeting on that case has met her needs. Every step that does either has this as its
 * `waitsFor`. The village's code names no need.
 */
export async function whyUnheard(
  act: Act,
  perkara: NeedsCase,
  alasan?: unknown,
): Promise<ProblemCode | null> {
  // this reason has a guard of its own
  if (alasan === 'meninggal') return null
  if ((await findUnmet(act, [perkara])).size === 0 || (await isDead(act, perkara.individu_id))) return null
  return NEIGHBOURS.includes(act.actor.peran) ? 'akomodasi.perlu_kunjungan' : 'akomodasi.belum_terpenuhi'
}

/** The same for an act whose only outcome with a reason is the refusal. */
export async function whyRefusalWaits(
  act: Act,
  { perkara, input }: { perkara: NeedsCase; input: object },
): Promise<ProblemCode | null> {
  return 'alasan' in input ? whyUnheard(act, perkara, input.alasan) : null
}

/** The needs that no meeting on the case has met, for the cases that have any. */
export async function findUnmet(act: Act, cases: readonly NeedsCase[]): Promise<Map<string, Need[]>> {
  const binding = await findBinding(act, cases)
  const read = (): ReturnType<typeof findPertemuan<'hasil'>> =>
    findPertemuan(act, 'hasil', [...binding.keys()])
  // the village reads no meeting, and learns only whether the needs that it may know were met
  const isVillage = binding.size > 0 && NEIGHBOURS.includes(act.actor.peran)
  const meetings = await (isVillage ? withScope(act, SCOPE.allCases, read) : read())
  const unmet = [...binding].map(([perkara_id, needs]): [string, Need[]] => {
    const met = new Set(meetings.get(perkara_id)?.flatMap((one) => one.met ?? []))
    return [perkara_id, needs.filter((need) => !met.has(need))]
  })
  return new Map(unmet.filter(([, needs]) => needs.length > 0))
}

/**
 * Problems: usulan.kunjungan_kurang; akomodasi.telepon_bukan_usaha when it lacks only an attempt that could reach her.
 * A program's search is stored without one: it meets no need, so a refusal waits.
 */
export async function requireSearched(
  act: Act,
  perkara: NeedsCase,
  visits: readonly Kunjungan[],
  isian: string,
): Promise<void> {
  if (!isSearchedEnough(visits)) throw new Problem('usulan.kunjungan_kurang', { isian })
  if (act.mayWait) return
  const needs = (await findBinding(act, [perkara])).get(perkara.perkara_id) ?? []
  if (!isSearchedEnough(visits, takesNoCalls({ needs })))
    throw new Problem('akomodasi.telepon_bukan_usaha', { isian })
}

/** The statuses of a proposal that no officer has checked with the person. */
const UNCHECKED: readonly string[] = [
  'diajukan',
  'perlu_dilengkapi',
  'daftar_awal',
  'daftar_akhir',
  'tidak_disepakati',
  'ditarik',
  'duplikat',
]

/**
 * By case, for those with any. Anybody can send a proposal, so an unchecked one holds up no removal. A refused step would
 * betray a need, so the village is bound only by those that it may read; the office makes up for the others (`listUnmet`).
 */
async function findBinding(act: Act, cases: readonly NeedsCase[]): Promise<Map<string, readonly Need[]>> {
  const known = await findNeeds(
    act,
    cases.flatMap(({ individu_id }) => individu_id ?? []),
  )
  const entriesOf = ({ individu_id }: NeedsCase): readonly Entry[] => known.entries(individu_id ?? '')
  const removals = cases.filter(({ jenis }) => jenis !== 'usulan')
  const unchecked = await findUnchecked(act, removals.flatMap(entriesOf))
  const binding = cases.map((one): [string, readonly Need[]] => {
    const entries = entriesOf(one).filter((entry) => one.jenis === 'usulan' || !unchecked.has(entry))
    return [one.perkara_id, listReadable(act, combineEntries(entries, [one.perkara_id]))]
  })
  return new Map(binding.filter(([, needs]) => needs.length > 0))
}

async function findUnchecked({ tx }: Act, entries: readonly Entry[]): Promise<ReadonlySet<Entry>> {
  const added = entries.filter(({ taraf, confirmedOn }) => taraf === 'tambah' && confirmedOn === null)
  const ids = added.flatMap(({ perkara_id }) => perkara_id ?? [])
  if (ids.length === 0) return new Set()
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where perkara_id = any (${ids}::uuid[]) and ${inRegency(tx)}
      and jenis = 'usulan' and status = any (${UNCHECKED}::text[])`.execute(tx)
  return new Set(added.filter((entry) => rows.some(({ perkara_id }) => perkara_id === entry.perkara_id)))
}
