import type { Act } from '../../../platform/audit/act.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { isWellFormed } from '../../../platform/lib/nik.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { BIT } from '../read/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor } from './impor-store.ts'
import {
  type Named,
  findKnown,
  findNamesakes,
  findOpenUsulan,
  type Known,
  type OpenUsulan,
} from './known-store.ts'
import { idsOf, type RowIds } from './row-ids.ts'
import { type Ciri, isSamePerson } from './same-person.ts'
import { isSecretRow } from '../read/wish.ts'

/** A record that becomes a new proposal, for a new person or for a known one. */
export interface Fresh extends RowIds {
  simpan: RowToStore
  isNew: boolean
}

/** A record about a person with an open proposal, which it updates. */
export interface Again {
  simpan: RowToStore
  open: OpenUsulan
}

export interface Matched {
  fresh: Fresh[]
  again: Again[]
  /** Records about people who are already in this list: they are matched again after those are stored. */
  later: RowToStore[]
  /** Which person has claimed which NIK. */
  holders: ReadonlyMap<string, Known>
}

export interface MatchContext {
  impor: Impor
  /**
   * Proposals of other imports that were already updated, with the record that did it: each proposal is updated by
   * one record only.
   */
  taken: Map<string, number>
  /** For a corrected row: the proposal of the original row, whatever was corrected. */
  mended: OpenUsulan | null
}

/**
 * Finds the person that each record means. A person in the register is recognised by NIK and strict name, or as in
 * `isSamePerson`.
 */
export async function matchRows(
  act: Act,
  list: readonly RowToStore[],
  { impor, taken, mended }: MatchContext,
): Promise<Matched> {
  const holders = await findKnown(
    act,
    list.filter(hasNik).map(({ read }) => read.nik),
  )
  const near = new Map(
    list.flatMap((simpan) => {
      const holder = hasNik(simpan) ? holders.get(simpan.read.nik) : undefined
      return holder?.kode_kabkota === simpan.kode_desa.slice(0, 4) ? [[simpan, holder]] : []
    }),
  )
  const openOf = await findOpenUsulan(
    act,
    [...near.values()].map((holder) => holder.individu_id),
  )
  const unsure = list.filter((simpan) => !isNamedLike(simpan, near.get(simpan)))
  const likely = await findLikely(act, unsure, { impor, near })
  const seen = new Set<string>()
  const matched: Matched = { fresh: [], again: [], later: [], holders }
  for (const simpan of list) {
    const ids = idsOf(impor.sidik_bi, simpan.baris)
    const holder = near.get(simpan)
    const own = isNamedLike(simpan, holder) ? holder?.individu_id : undefined
    const isFree = ({ perkara_id }: OpenUsulan) => [undefined, simpan.baris].includes(taken.get(perkara_id))
    const found = mended ?? (own === undefined ? likely.get(simpan)?.find(isFree) : openOf.get(own))
    // the village reads an open proposal and its person, so a secret row updates neither
    const open = isSecretRow(simpan) ? undefined : found
    const person = open?.individu_id ?? own ?? personKey(simpan) ?? ids.individu_id
    if (seen.has(person)) matched.later.push(simpan)
    else if (open) matched.again.push({ simpan, open })
    else matched.fresh.push({ ...ids, simpan, individu_id: own ?? ids.individu_id, isNew: own === undefined })
    seen.add(person)
    if (open && own === undefined) taken.set(open.perkara_id, simpan.baris)
  }
  return matched
}

export function hasNik({ read, mask }: RowToStore): boolean {
  return read.nik_well_formed && !(mask & BIT.A13)
}

export function isNamedLike({ read }: Pick<RowToStore, 'read'>, holder: Known | undefined): boolean {
  return !!holder?.nama_lengkap && strictNama(holder.nama_lengkap) === strictNama(read.nama_lengkap)
}

/** The key that connects the records of one person in a list. A NIK with two names (A04) connects nobody. */
function personKey(simpan: RowToStore): string | undefined {
  if (!hasNik(simpan) || simpan.mask & BIT.A04) return undefined
  return `${simpan.read.nik}/${strictNama(simpan.read.nama_lengkap)}/${simpan.kode_desa.slice(0, 4)}`
}

/**
 * For each record, the open proposals that may be about the same person: with the same NIK, or with the same name in
 * the same village.
 */
async function findLikely(
  act: Act,
  list: readonly RowToStore[],
  { impor, near }: { impor: Impor; near: ReadonlyMap<RowToStore, Known> },
): Promise<ReadonlyMap<RowToStore, OpenUsulan[]>> {
  const namesakes = await findByName(act, list, impor)
  const candidates = new Map(
    list.flatMap((simpan) => {
      const holder = near.get(simpan)?.individu_id
      const ids = [...(holder ? [holder] : []), ...(namesakes.get(simpan) ?? [])]
      return ids.length > 0 ? [[simpan, ids]] : []
    }),
  )
  const ids = [...new Set([...candidates.values()].flat())]
  const openOf = await findOpenUsulan(act, ids)
  const ciri = await findCiri(act, [...openOf.keys()])
  return new Map(
    [...candidates].map(([simpan, found]) => {
      const said = ciriOf(simpan.fakta, simpan.read.no_kk)
      const same = found.filter((id) => {
        const stored = ciri.get(id)
        return stored !== undefined && isSamePerson(stored, said)
      })
      const open = same.flatMap((id) => openOf.get(id) ?? [])
      return [simpan, open.filter(({ impor_id }) => impor_id !== impor.impor_id)]
    }),
  )
}

/** People with the same name in the same village, not of this file. */
export async function findByName(
  act: Act,
  list: readonly RowToStore[],
  { sidik_bi }: Impor,
): Promise<ReadonlyMap<RowToStore, string[]>> {
  const keyOf = ({ kode_desa, nama_norm }: Named) => `${kode_desa}/${nama_norm}`
  const called = new Map(
    list.map((simpan) => {
      const nama_norm = normalizeNama(simpan.read.nama_lengkap).norm
      return [simpan, { kode_desa: simpan.kode_desa, nama_norm }]
    }),
  )
  const distinct = new Map([...called.values()].map((one) => [keyOf(one), one]))
  const found = Map.groupBy(await findNamesakes(act, [...distinct.values()], sidik_bi), keyOf)
  return new Map(
    [...called].map(([simpan, one]) => [simpan, (found.get(keyOf(one)) ?? []).map((row) => row.individu_id)]),
  )
}

/** What the register knows of these people, to tell them from others with the same name. */
export async function findCiri(
  act: Act,
  individu_ids: readonly string[],
): Promise<ReadonlyMap<string, Ciri>> {
  if (individu_ids.length === 0) return new Map()
  const fakta = await findFaktaBulk(act, individu_ids)
  const cards = await findNoKkBulk(act, individu_ids)
  return new Map([...fakta].map(([id, row]) => [id, ciriOf(row, cards.get(id))]))
}

/** Numbers that are not well formed can't be used for comparison. */
export function ciriOf(fakta: IndividuFakta, no_kk = ''): Ciri {
  return {
    ...fakta,
    nik: fakta.nik !== null && isWellFormed(fakta.nik) ? fakta.nik : null,
    no_kk: isWellFormed(no_kk) ? no_kk : null,
  }
}
