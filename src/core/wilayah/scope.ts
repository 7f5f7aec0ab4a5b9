import type { Act } from '../../platform/audit/act.ts'
import { takesCases } from '../../platform/db/installation/layanan.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import type { Wilayah, WilayahList } from './wilayah.ts'

/**
 * Returns a function that tells whether a village (10 digits) is in an officer's region. The same rule as row-level
 * security.
 */
export function scopeOf(actor: Actor): (kode_desa: string) => boolean {
  const regencies = actor.kabkota === '*' ? null : new Set(actor.kabkota.split(','))
  const ranges = actor.desa === '' ? null : [...actor.desa.matchAll(/\[(\d+),(\d+)\]/g)]
  return (kode_desa) => {
    if (regencies && !regencies.has(kode_desa.slice(0, 4))) return false
    return !ranges || ranges.some(([, low = '', high = '']) => kode_desa >= low && kode_desa <= high)
  }
}

/** The same for new rows of a file: the village must also be served. A file of proposals passes `unstaffed` too. */
export function servedScopeOf(
  act: Pick<Act, 'actor' | 'layanan'> & Partial<Pick<Act, 'unstaffed'>>,
): (kode_desa: string) => boolean {
  const isInScope = scopeOf(act.actor)
  return (kode_desa) => isInScope(kode_desa) && takesCases(act, kode_desa)
}

/** The regencies in an officer's region, sorted by code. */
export function listKabkota({ kabkota }: Pick<Actor, 'kabkota'>, wilayah: WilayahList): Wilayah[] {
  if (kabkota === '*') return wilayah.children(null).flatMap(({ kode }) => wilayah.children(kode))
  return kabkota
    .split(',')
    .toSorted()
    .flatMap((kode) => wilayah.find(kode) ?? [])
    .filter(({ tingkat }) => tingkat === 2)
}

/** The village codes of an officer who sees only a part of a regency; empty for one who sees the whole regency. */
export function listDesa(actor: Actor, kode_kabkota: string, wilayah: WilayahList): string[] {
  if (actor.desa === '') return []
  const isInScope = scopeOf(actor)
  return wilayah
    .children(kode_kabkota)
    .flatMap(({ kode }) => wilayah.children(kode))
    .flatMap(({ kode }) => (isInScope(kode) ? [kode] : []))
}
