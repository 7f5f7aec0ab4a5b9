import type { Act } from '../../../platform/audit/act.ts'
import { HUBUNGAN, type NewAnggota } from '../../../core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import type { Beda } from '../compare/beda.ts'
import type { Placement } from '../compare/compare-families.ts'
import { toFamilyChange } from '../compare/find-changes.ts'
import { findParents, type Parent } from '../compare/find-parents.ts'
import type { About } from '../mend/mend-people.ts'
import { hubunganOf, type RowToStore } from '../read/facts.ts'
import type { Fresh } from '../store/match-rows.ts'
import { type BatchContext, kabkotaOf, placeFamilies } from '../store/store-batch.ts'
import { recordJejak } from './jejak-store.ts'

/**
 * Puts people without a family into that of their row, and a child into its parents'. Whose family is still to be founded or
 * found lives alone until then, and that is work.
 */
export async function housePeople(
  act: Act,
  homeless: readonly Fresh[],
  { old, placements }: { old: readonly About[]; placements: ReadonlyMap<RowToStore, Placement> },
  context: BatchContext,
): Promise<{ members: ReadonlyMap<RowToStore, NewAnggota>; work: Beda[] }> {
  const { impor } = context
  const members = new Map<RowToStore, NewAnggota>()
  const work: Beda[] = []
  if (homeless.length === 0) return { members, work }
  const parents = await findParents(
    act,
    homeless.filter(({ isNew }) => isNew).map(({ simpan }) => simpan),
    context,
  )
  const fresh = homeless
    .filter(({ simpan }) => !parents.get(simpan)?.isSure)
    .map((one) => (placements.has(one.simpan) ? withoutFamily(one) : one))
  const keluargaOf = await placeFamilies(act, { fresh, again: [] }, context, old)
  for (const { simpan, individu_id, keluarga_id: own } of homeless) {
    const parent = parents.get(simpan)
    const keluarga_id = (parent?.isSure ? parent.person.keluarga_id : keluargaOf.get(simpan)) ?? own
    const hubungan_keluarga = parent?.isSure ? relationOf(parent) : hubunganOf(simpan.read)
    members.set(simpan, {
      individu_id,
      keluarga_id,
      hubungan_keluarga,
      dari: impor.tanggal,
      kode_kabkota: kabkotaOf(simpan),
    })
    const person = { individu_id, keluarga_id, kode_desa: simpan.kode_desa }
    const placement = parent?.isSure === false ? suggest(parent) : placements.get(simpan)
    if (placement) work.push(toFamilyChange(simpan, person, placement, context))
    else if (parent === null && hubungan_keluarga === null)
      work.push({ baris: simpan.baris, hal: 'sendiri', person, semula: {}, menjadi: { status: 'sendiri' } })
  }
  await addAnggotaBulk(act, [...members.values()])
  const placed = homeless.filter(({ isNew }) => !isNew)
  await recordJejak(
    act,
    impor.impor_id,
    'anggota',
    placed.map(({ individu_id, simpan }) => ({ individu_id, kode_kabkota: kabkotaOf(simpan) })),
  )
  return { members, work }
}

function withoutFamily(one: Fresh): Fresh {
  const { numbered: _, read, ...row } = one.simpan
  return { ...one, simpan: { ...row, read: { ...read, no_kk: '', no_kk_well_formed: false } } }
}

function relationOf({ person: { hubungan_keluarga } }: Parent): number | null {
  if (hubungan_keluarga === null) return null
  if (hubungan_keluarga < HUBUNGAN.anak) return HUBUNGAN.anak
  return hubungan_keluarga < HUBUNGAN.cucu ? HUBUNGAN.cucu : HUBUNGAN.famili_lain
}

function suggest(parent: Parent): Placement {
  const bersama = { individu_id: parent.person.individu_id, isFounder: false }
  return {
    bersama,
    isElsewhere: true,
    semula: { status: 'sendiri' },
    menjadi: { hubungan_keluarga: relationOf(parent) },
  }
}
