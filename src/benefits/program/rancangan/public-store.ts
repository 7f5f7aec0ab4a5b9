import type pg from 'pg'
import { outageOf } from '../../../platform/db/outage.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { roundEarlier } from '../publish/look-simulation.ts'
import { type Consultation, readConsultations } from './outcome.ts'
import type { Source } from './rancangan-store.ts'

export interface WholeDraft extends Consultation {
  dampak: readonly Section[]
}

export interface Drafts {
  whole: readonly WholeDraft[]
  listed: readonly Consultation[]
  /** The page is about one draft. */
  isOne: boolean
}

/** One draft; or the open ones, the first to close on top, and a list of the others. Problem halaman.tidak_ada. */
export async function readPublicDrafts(publik: pg.Pool, rancangan_id?: string): Promise<Drafts> {
  const source: Source = {
    query: (text, values) => publik.query(text, values),
    isInReach: (kode) => !outageOf(publik).isAway(kode),
  }
  const [clock] = (await publik.query<{ now: Date }>('select jam() as now')).rows
  if (!clock) throw new Error('the database gave no time')
  const all = await readConsultations(source, clock.now)
  const isOne = rancangan_id !== undefined
  const shown = all.filter((one) => (isOne ? one.rancangan_id === rancangan_id.toLowerCase() : one.isOpen))
  if (isOne && shown.length === 0) throw new Problem('halaman.tidak_ada')
  const { rows } = await publik.query<Pick<WholeDraft, 'rancangan_id' | 'dampak'>>(
    'select rancangan_id, dampak from rancangan where rancangan_id = any ($1)',
    [shown.map((one) => one.rancangan_id)],
  )
  const dampakOf = new Map(rows.map((row) => [row.rancangan_id, roundEarlier(row.dampak)]))
  const whole = shown
    .map((one) => ({ ...one, dampak: dampakOf.get(one.rancangan_id) ?? [] }))
    .toSorted((a, b) => a.sampai.localeCompare(b.sampai))
  return { whole, listed: isOne ? [] : all.filter(({ isOpen }) => !isOpen), isOne }
}
