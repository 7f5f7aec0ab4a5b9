import { say } from '../../../platform/lib/language.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { type Reader, UNKNOWN } from '../conditions.ts'
import { type Filter, VILLAGE_DIGITS } from '../filter.ts'
import { type Level, LEVELS, listLevels, type PlaceCount } from '../totals.ts'
import { sayHamlet } from '../words.ts'

/** A third level would be a table of thousands of rows. */
const MOST_LEVELS = 2

/** The levels by which this officer can split a filter's place, the usual one first. */
export function listOwnLevels(filter: Filter, { tugas }: Reader): Level[] {
  const widest = Math.min(...tugas.map((kode) => kode.length))
  const levels = listLevels(filter).filter((level) => LEVELS[level].digits >= widest)
  const isInHamlet = filter.conditions.dusun ?? filter.conditions.rw ?? filter.conditions.rt
  return isInHamlet ? levels.toReversed() : levels.slice(0, MOST_LEVELS)
}

export function isOwnPlace(kode: string, { tugas }: Reader): boolean {
  return tugas.some((own) => kode.startsWith(own))
}

/** The officer's places that hold this one, the widest first. '' is all of them, for who has several. */
export function listAbove(wilayah: string, reader: Reader): string[] {
  const above = new Set(['', ...Object.values(LEVELS).map(({ digits }) => wilayah.slice(0, digits))])
  above.delete(wilayah)
  return [...above].filter((kode) => isOwnPlace(kode, reader) || (kode === '' && reader.tugas.length > 1))
}

/** What the form offers: the way down to the chosen place, and the places in it or, for a village, beside it. */
export function listPlaceChoices(wilayah: string, reader: Reader): string[] {
  const parent = wilayah.length === VILLAGE_DIGITS ? wilayah.slice(0, LEVELS.kecamatan.digits) : wilayah
  const inside = loadWilayah().children(parent || null)
  const own = inside.map(({ kode }) => kode).filter((kode) => isOwnPlace(kode, reader))
  return [...new Set([...listAbove(wilayah, reader), wilayah, ...reader.tugas, ...own])].toSorted()
}

/** Every region of a level in the officer's part of a place, also those in which nobody was counted. */
export function listRegions(wilayah: string, level: Level, reader: Reader): string[] {
  const { digits } = LEVELS[level]
  const descend = (kode: string): string[] => {
    if (kode.length >= digits) return [kode.slice(0, digits)]
    const inside = loadWilayah().children(kode || null)
    return inside.flatMap((one) => descend(one.kode))
  }
  const roots = isOwnPlace(wilayah, reader)
    ? [wilayah]
    : reader.tugas.filter((own) => own.startsWith(wilayah))
  return [...new Set(roots.flatMap(descend))]
}

/** A filter's place. Where the officer has only a part of it, the name must not promise the whole. */
export function sayPlace(wilayah: string, reader: Reader): string {
  if (!isOwnPlace(wilayah, reader)) return say('bnba.wilayah_anda')
  return wilayah === '' ? say('bnba.indonesia') : loadWilayah().nama(wilayah)
}

/** The name of a row of totals: a region, or a hamlet with its RW and RT. */
export function sayCounted({ kode, parts: { dusun, rw, rt } }: PlaceCount): string {
  if (dusun === undefined) return loadWilayah().nama(kode)
  const isKnown = (part: string | undefined): part is string => part !== undefined && part !== UNKNOWN
  const known = [
    ...(isKnown(dusun) ? [sayHamlet(dusun)] : []),
    ...(isKnown(rw) ? [`RW ${rw}`] : []),
    ...(isKnown(rt) ? [`RT ${rt}`] : []),
  ]
  if (known.length === 0) return say('bnba.nilai.tidak_diketahui')
  return [...known, ...(rt === UNKNOWN ? [say('bnba.tanpa_rt')] : [])].join(', ')
}
