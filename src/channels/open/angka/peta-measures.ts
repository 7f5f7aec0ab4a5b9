import type { Share } from '../../../core/disclosure/share.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { pickNilai, rangeOf } from '../../../measures/indikator/find-indikator.ts'
import type { KodeIndikator } from '../../../measures/indikator/indikator.ts'
import { sayIndikator, sayLabel } from '../../../measures/indikator/indikator-words.ts'
import { sayNilai } from '../../../measures/indikator/pages/say-nilai.ts'
import {
  isCorrectedHal,
  isPercent,
  listHal,
  type Names,
  nameHal,
  sayHal,
  valueOfHal,
  withRounding,
} from './angka-words.ts'
import { MAPPED, type Peta, type Region } from './read-peta.ts'

/** What a map can be shaded by. `key` names it in addresses and files. */
export interface Measure {
  key: string
  nama: string
  isPercent: boolean
  read(region: Region): Reading
}

/** Where only a `range` is sure, `value` is its middle: it chooses a colour, and is no figure. */
interface Reading {
  value: number | null
  text: string
  range?: Share
  isCorrected?: boolean
}

function readingOf(found: number | Share | null, text: string): Reading {
  if (found === null || typeof found === 'number') return { value: found, text }
  if (found.nilai !== null) return { value: found.nilai, text }
  return { value: Math.round((found.bawah + found.atas) / 2), text, range: found }
}

/** A region's number as the columns of a file: a range leaves it empty, and stands in two more. A correction is marked. */
export function columnsOf(name: string, { value, range, isCorrected }: Reading) {
  const columns: [string, number | boolean | null][] = [[name, range ? null : value]]
  if (range) columns.push([`${name}_bawah`, range.bawah], [`${name}_atas`, range.atas])
  if (isCorrected) columns.push([`${name}_diralat`, true])
  return columns
}

const PREFIX = 'indikator.'
const KABKOTA = 4

export function keyOfIndikator(kode: KodeIndikator): string {
  return PREFIX + kode
}

/** The indicators among these keys. */
export function indikatorIn(keys: readonly (string | undefined)[]): KodeIndikator[] {
  return MAPPED.filter((kode) => keys.includes(keyOfIndikator(kode)))
}

/** The numbers that these regions have; from the regency up also the five T, and then the other indicators. */
export function listMeasures(bahasa: Bahasa, periode: string, peta: Peta, names: Names): Measure[] {
  const uncounted = { value: null, text: wordsIn(bahasa).peta.tidakDihitung }
  const counts = listHal([{ terdaftar: 0 }, ...peta.regions.map(({ figures }) => figures ?? {})]).map(
    (hal): Measure => ({
      key: hal,
      nama: nameHal(bahasa, hal, names),
      isPercent: isPercent(hal),
      read({ kode, figures, nilai }) {
        if (!figures) return uncounted
        const own = withRounding(figures, { periode, kode_wilayah: kode }, nilai)
        const reading = readingOf(valueOfHal(own, hal), sayHal(bahasa, own, hal))
        return { ...reading, isCorrected: isCorrectedHal(own, hal) }
      },
    }),
  )
  const tepatOf = new Map(peta.five.map(({ tepat, nilai }) => [nilai.kode, `${sayLabel(bahasa, tepat)}: `]))
  const codes = peta.digits > KABKOTA ? [] : [...new Set([...tepatOf.keys(), ...MAPPED])]
  const shares = codes.map(
    (kode): Measure => ({
      key: keyOfIndikator(kode),
      nama: (tepatOf.get(kode) ?? '') + sayIndikator(bahasa, kode).nama,
      isPercent: true,
      read(region) {
        if (!region.figures) return uncounted
        const nilai = pickNilai(region.nilai, { kode, periode })
        const share = nilai.keadaan === 'di_bawah' ? null : rangeOf(nilai)
        const reading = readingOf(share, sayNilai(bahasa, nilai))
        return { ...reading, isCorrected: nilai.terbit?.isCorrected ?? false }
      },
    }),
  )
  return [
    ...counts.slice(0, 1),
    ...shares.slice(0, tepatOf.size),
    ...counts.slice(1),
    ...shares.slice(tepatOf.size),
  ]
}
