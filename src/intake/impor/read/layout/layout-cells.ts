import { codeReader } from '../../../../platform/lib/formats/table/named-layout.ts'
import { oncePerCell } from '../../../../platform/lib/formats/table/cell-values.ts'
import { readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { JOINED } from '../../../../core/table/vocabulary/column-names.ts'
import { readDisabilitas } from '../values/disability-words.ts'
import {
  type AidColumn,
  isAid,
  readAidMark,
  saysEnded,
} from '../../../../core/table/vocabulary/mark-words.ts'
import type { Susunan } from './susunan.ts'
import { isWordColumn } from '../values/word-columns.ts'
import { NO_ASSETS, readAssets } from '../../../../core/table/vocabulary/dwelling-words.ts'

export type Step = (cells: string[]) => void

/** Changes the filled cells of each column that has a reader, in place. Null when none has. */
export function columnStep(readers: readonly (((cell: string) => string) | false)[]): Step | null {
  const places = readers.flatMap((read, at) => (read ? { at, read } : []))
  if (places.length === 0) return null
  return (cells) => {
    for (const { at, read } of places) if (cells[at]) cells[at] = read(cells[at])
  }
}

/** Puts our words in place of a layout's codes. */
export function codeStep({ kolom, kode = {} }: Susunan): Step | null {
  return columnStep(kolom.map((one, at) => kode[at]?.kolom === one && codeReader(kode[at].daftar)))
}

const WITH_POINT = /^(\d{1,4})[.,]00?$/
const LONGEST_CODE = 7

/** Programs for statistics write the code 2 as `2.0`. Three zeros may be a thousand, and stay. */
export function dropPoint(cell: string): string {
  return cell.length > 2 && cell.length <= LONGEST_CODE ? (WITH_POINT.exec(cell)?.[1] ?? cell) : cell
}

/** Does that to the columns of codes. A file that was checked without the guards keeps its reading. */
export function wholeNumberStep({ kolom, dijaga = false }: Susunan): Step | null {
  const isCoded = (one: string) => isWordColumn(one) || ['rt', 'rw', 'laki_laki', 'perempuan'].includes(one)
  return columnStep(kolom.map((one) => dijaga && isCoded(one) && dropPoint))
}

/**
 * Writes what several columns say about one thing into the first of them. Null when no column stands twice. `isOneEach`: no sheet has two
 * columns of family numbers, so they are no parts of one.
 */
export function joinStep(kolom: Susunan['kolom'], isOneEach = false): Step | null {
  const groups = JOINED.flatMap((one) => {
    const places = kolom.flatMap((other, at) => (other === one ? at : []))
    const join = oncePerCell((key) => {
      const said = key.split('\0').map(readOptionalCell).filter(Boolean)
      if (one === 'aset') return joinAssets(said, places.length)
      return one === 'id_keluarga' && isOneEach ? (said[0] ?? '') : joinCells(one, said)
    })
    return places.length > 1 ? { first: kolom.indexOf(one), places, join } : []
  })
  if (groups.length === 0) return null
  return (cells) => {
    for (const { first, places, join } of groups)
      if (first < cells.length) cells[first] = join(places.map((at) => cells[at]).join('\0'))
  }
}

/** A family's number within its household has at most so many digits. */
const LONGEST_PART = 2

function joinCells(kolom: string, said: readonly string[]): string {
  if (isAid(kolom)) return joinAid(kolom, said)
  if (kolom === 'disabilitas') return joinDisability(said)
  // a part alone is no family's number: it would join the first families of all households
  return said.length > 1 || (said[0]?.length ?? 0) > LONGEST_PART ? said.join('-') : ''
}

/** The list is whole only when every column has an answer. */
function joinAssets(said: readonly string[], columns: number): string {
  if (said.length < columns) return ''
  return (
    said.find((cell) => readAssets(cell) === null) ??
    (said.filter((cell) => cell !== NO_ASSETS).join(', ') || NO_ASSETS)
  )
}

/** One yes is enough, unless the aid has ended too. That, and a word that is not understood, stay, so that they are asked. */
function joinAid(kolom: AidColumn, said: readonly string[]): string {
  const find = (mark: boolean | null) => said.find((cell) => readAidMark(kolom, cell) === mark)
  const [yes, ended] = [find(true), said.find(saysEnded)]
  if (yes !== undefined && ended !== undefined) return `${yes}, tetapi ${ended}`
  return yes ?? find(null) ?? said[0] ?? ''
}

/** A bare "ya" beside a column with the kind adds nothing to it. */
function joinDisability(said: readonly string[]): string {
  const unknown = said.find((cell) => readDisabilitas(cell) === null)
  if (unknown !== undefined) return unknown
  const all = [...new Set(said.flatMap((cell) => readDisabilitas(cell) ?? []))]
  const kinds = all.length > 1 ? all.filter((kode) => kode !== 'lainnya') : all
  return kinds.length > 0 ? kinds.join(', ').replaceAll('_', ' ') : (said[0] ?? '')
}
