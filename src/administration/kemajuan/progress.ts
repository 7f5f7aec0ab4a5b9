import { floorTens, SMALLEST } from '../../core/disclosure/small-cells.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { sumBy } from '../../platform/lib/sum.ts'

/** The open cases of one kind in one status, in one place. */
export interface Station {
  /** The place: a village or a larger region. */
  kode: string
  jenis: string
  status: string
  jumlah: number
  /** How many of them are past their due date. */
  terlambat: number
  /** The same two as rows of the queue, where a family is one. Only below a province, and not from earlier versions. */
  baris?: number | null
  baris_terlambat?: number | null
  /** When the longest waiting one came into this status. */
  sejak: Date | string
}

/** The stations with the same key as one: sums, and the longest wait. */
export function addUp(list: readonly Station[], keyOf: (one: Station) => string): Station[] {
  return [...Map.groupBy(list, keyOf).values()].flatMap((same) => {
    const [first] = same
    if (!first) return []
    const sum = (name: 'jumlah' | 'terlambat') => sumBy(same, (one) => one[name])
    const sejak = new Date(Math.min(...same.map((one) => new Date(one.sejak).getTime())))
    const baris = sumBy(same, (one) => inRows(one).jumlah)
    const baris_terlambat = sumBy(same, (one) => inRows(one).terlambat)
    return [{ ...first, jumlah: sum('jumlah'), terlambat: sum('terlambat'), baris, baris_terlambat, sejak }]
  })
}

/** A station that counts what its link opens. */
export function inRows(one: Station): Station {
  return { ...one, jumlah: one.baris ?? one.jumlah, terlambat: one.baris_terlambat ?? one.terlambat }
}

/** A station as a page or file shows it. Null: too few to tell, because it could be about somebody. */
export interface Shown extends Pick<Station, 'kode' | 'jenis' | 'status'> {
  jumlah: number | null
  terlambat: number | null
  /** Days since the longest waiting case came here. */
  hari: number | null
}

/**
 * What may be shown. An office that has the cases sees them exactly. For provinces and the nation, counts are rounded
 * down to tens, as everywhere where they change daily: two copies then tell nothing about a single person.
 */
export function showStation(one: Station, now: Date, isPublicRule: boolean): Shown {
  const { kode, jenis, status, jumlah, terlambat } = one
  const hari = Math.floor((now.getTime() - new Date(one.sejak).getTime()) / DAY_MS)
  if (!isPublicRule) return { kode, jenis, status, jumlah, terlambat, hari }
  const tens = (count: number) => (count > 0 && count < SMALLEST ? null : floorTens(count))
  const isFew = jumlah < SMALLEST
  return {
    kode,
    jenis,
    status,
    jumlah: tens(jumlah),
    terlambat: isFew ? null : tens(terlambat),
    hari: isFew ? null : hari,
  }
}

/** The stations where help counts most: the most late cases first, then the longest wait. */
export function findWorst(list: readonly Station[], most: number): Station[] {
  return list
    .filter(({ terlambat }) => terlambat > 0)
    .toSorted(
      (a, b) => b.terlambat - a.terlambat || new Date(a.sejak).getTime() - new Date(b.sejak).getTime(),
    )
    .slice(0, most)
}
