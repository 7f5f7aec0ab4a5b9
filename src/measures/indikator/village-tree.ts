import { spanOfTree } from '../../core/disclosure/floor-tree.ts'
import { ROUNDING, type Span } from '../../core/disclosure/share.ts'

const KECAMATAN = 6

/** Stands for the village of those whom no village lists. It is a leaf of every regency's tree, and is never published. */
export function unlistedIn(kode_kabkota: string): string {
  return `${kode_kabkota}------`
}

export function isUnlisted(kode: string | null): boolean {
  return kode?.endsWith('-') === true
}

/** A regency's count as the top of its tree of villages, so that it never says more about them than the tables by village do. */
export function spanOfVillages(known: ReadonlyMap<string, number>, desa: readonly string[]): Span {
  const kecamatan = Map.groupBy(new Set([...desa, ...known.keys()]), (kode) => kode.slice(0, KECAMATAN))
  const parts = [...kecamatan].map(([kode, own]) => ({
    kode,
    parts: own.map((one) => ({ kode: one, jumlah: known.get(one) ?? 0 })),
  }))
  return spanOfTree({ kode: '', parts })
}

/** With more subdistricts, a count loses more than nine only if nearly all of them end in 9: less than once in 10,000 times. */
const FEW_KECAMATAN = 6

/** The most that a count lost whose villages are not known. The worst case has nine in each. */
export function findLost(desa: readonly string[], few = FEW_KECAMATAN): number {
  if (new Set(desa.map((kode) => kode.slice(0, KECAMATAN))).size > few) return ROUNDING
  const [least] = spanOfVillages(new Map(desa.map((kode) => [kode, ROUNDING])), desa)
  return Math.max(ROUNDING, ROUNDING * desa.length - least)
}

/** The most that a count can be which shows nothing. Only over one or two subdistricts is that more than nine. */
export function findUnseen(desa: readonly string[]): number {
  return findLost(desa, 2)
}
