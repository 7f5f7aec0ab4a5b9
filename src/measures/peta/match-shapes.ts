import { LIMITS } from '../../platform/lib/limits.ts'
import { placeWords } from '../../core/wilayah/place-name.ts'
import { readKode, type WilayahList } from '../../core/wilayah/wilayah.ts'
import { BatasProblem, nameSome } from './batas-problem.ts'
import { type Bentuk, type Box, boxOf } from './bentuk.ts'
import type { Layer, Shape } from './read-layers.ts'

/** A shape as the file names it, and what is to be said about it. */
export type Remark = readonly [shape: string, said: string]

/** The regions of a file. Several shapes with one code are parts of one region. */
export interface Matched {
  shapes: ReadonlyMap<string, Bentuk>
  /** The columns that the codes were read from. */
  columns: readonly string[]
  skipped: readonly Remark[]
  /** Taken, but under another name than ours. */
  renamed: readonly Remark[]
}

interface Named extends Pick<Shape, 'bentuk'> {
  kode: string
  nama: string
  label: string
}

const INDONESIA: Box = { west: 94, south: -12, east: 142, north: 7 }
const PLACE_FAULTS = {
  swapped: 'lintang dan bujurnya tertukar',
  projected: 'koordinatnya bukan derajat',
  abroad: 'letaknya di luar Indonesia',
} as const
const NAME_COLUMN = /nam|^nm|wadm|desa|kelurahan|kecamatan|kab|prov/i
/** Columns with about as many different codes as the fullest one are of its level. */
const SAME_LEVEL = 0.8

/**
 * Finds each shape's region. A fault of single shapes is reported by their names; one of most shapes refuses the file.
 * `column`: where the codes stand, when somebody said so. Problems: batas.sumbu_tertukar, batas.proyeksi_lain, batas.kode_asing.
 */
export function matchShapes(layers: readonly Layer[], wilayah: WilayahList, column?: string): Matched {
  const read = layers.map((layer) => nameShapes(layer, wilayah, column))
  const all = read.flatMap(({ named }) => named)
  requirePlaced(all)
  if (!read.some(({ isCoded }) => isCoded) && all.some(({ bentuk }) => bentuk)) {
    const unknown = all.filter(({ kode }) => !wilayah.find(kode)).map(({ label }) => label)
    const columns = [...new Set(layers.flatMap(columnsOf))]
    throw new BatasProblem(
      'batas.kode_asing',
      `Tidak dikenal: ${nameSome(unknown)} Kolomnya: ${nameSome(columns)}`,
    )
  }
  const parts: { kode: string; bentuk: Bentuk | null }[] = []
  const skipped: Remark[] = []
  const renamed: Remark[] = []
  for (const { named, isCoded } of read)
    for (const one of named) {
      const { kode, nama, label, bentuk } = one
      const fault = findFault(one, wilayah) ?? (isCoded ? null : 'lapisannya tidak memakai kode Kemendagri')
      if (fault !== null) skipped.push([label, fault])
      else parts.push({ kode, bentuk })
      if (fault === null && nama !== '' && !isSameName(nama, wilayah.nama(kode)))
        renamed.push([label, wilayah.nama(kode)])
    }
  const shapes = new Map<string, Bentuk>()
  for (const [kode, own] of Map.groupBy(parts, (one) => one.kode))
    shapes.set(
      kode,
      own.flatMap(({ bentuk }) => bentuk ?? []),
    )
  return {
    shapes,
    skipped,
    renamed,
    columns: [...new Set(read.flatMap((one) => (one.isCoded ? one.column : [])))],
  }
}

/** `isCoded`: most of its codes are ours. Row numbers, too, look like the codes of some provinces. */
function nameShapes(layer: Layer, wilayah: WilayahList, said: string | undefined) {
  const column = said === undefined ? findCodeColumn(layer, wilayah) : findColumn(layer, said)
  const kodeOf = ({ fields }: Shape) => readKode(fields.get(column) ?? '') ?? ''
  const matches = (name: string) =>
    layer.filter((one) => isSameName(one.fields.get(name) ?? '', wilayah.find(kodeOf(one))?.nama)).length
  const hasWords = (name: string) => layer.some(({ fields }) => /\p{L}{3}/u.test(fields.get(name) ?? ''))
  const texts = columnsOf(layer).filter(hasWords)
  const distinct = (name: string) => new Set(layer.map(({ fields }) => fields.get(name))).size
  const names =
    best(texts, matches) ??
    best(
      texts.filter((name) => NAME_COLUMN.test(name)),
      distinct,
    ) ??
    ''
  const named = layer.map((one, n): Named => {
    const [written, nama = ''] = [one.fields.get(column), one.fields.get(names)]
    const label = [written, nama].filter(Boolean).join(' ') || `bentuk ke-${n + 1}`
    return { kode: kodeOf(one), nama, label, bentuk: one.bentuk }
  })
  const known = named.filter(({ kode }) => wilayah.find(kode))
  return { column, named, isCoded: known.length * 2 >= layer.length && known.length > 0 }
}

/** Official files have a column for each level, often in two systems: the finest level counts, and of it the one we know best. */
function findCodeColumn(layer: Layer, wilayah: WilayahList): string {
  const codesIn = (name: string) => layer.flatMap(({ fields }) => readKode(fields.get(name) ?? '') ?? [])
  const filled = columnsOf(layer).filter((name) => codesIn(name).length * 2 >= layer.length)
  const distinct = new Map(filled.map((name) => [name, [...new Set(codesIn(name))]]))
  const most = Math.max(...[...distinct.values()].map((codes) => codes.length))
  const finest = filled.filter((name) => (distinct.get(name)?.length ?? 0) >= most * SAME_LEVEL)
  const digitsKnown = (name: string) =>
    (distinct.get(name) ?? []).filter((kode) => wilayah.find(kode)).join('').length
  return best(finest, digitsKnown) ?? finest[0] ?? ''
}

function findColumn(layer: Layer, said: string): string {
  return columnsOf(layer).find((name) => name.toLowerCase() === said.toLowerCase()) ?? ''
}

function columnsOf(layer: Layer): string[] {
  return [...new Set(layer.flatMap(({ fields }) => [...fields.keys()]))].slice(0, LIMITS.columns)
}

/** The one with the highest score above 0. */
function best(names: readonly string[], scoreOf: (name: string) => number): string | undefined {
  const scored = names.map((name) => ({ name, score: scoreOf(name) })).filter(({ score }) => score > 0)
  return scored.toSorted((a, b) => b.score - a.score)[0]?.name
}

function requirePlaced(all: readonly Named[]): void {
  const drawn = all.flatMap(({ bentuk, label }) => (bentuk ? [{ label, fault: findPlaceFault(bentuk) }] : []))
  const wrong = drawn.filter(({ fault }) => fault !== null)
  if (wrong.length * 2 <= drawn.length) return
  const isSwapped = wrong.filter(({ fault }) => fault === 'swapped').length * 2 > wrong.length
  const found = `Misalnya: ${nameSome(wrong.map(({ label }) => label))}`
  throw new BatasProblem(isSwapped ? 'batas.sumbu_tertukar' : 'batas.proyeksi_lain', found)
}

function findPlaceFault(bentuk: Bentuk): keyof typeof PLACE_FAULTS | null {
  const { west, south, east, north } = boxOf(bentuk)
  if (isInIndonesia({ west, south, east, north })) return null
  if (isInIndonesia({ west: south, south: west, east: north, north: east })) return 'swapped'
  return [west, south, east, north].some((one) => Math.abs(one) > 180) ? 'projected' : 'abroad'
}

function isInIndonesia({ west, south, east, north }: Box): boolean {
  return (
    west >= INDONESIA.west && east <= INDONESIA.east && south >= INDONESIA.south && north <= INDONESIA.north
  )
}

function findFault({ kode, nama, bentuk }: Named, wilayah: WilayahList): string | null {
  if (bentuk === null) return 'bukan poligon, atau koordinatnya rusak'
  const place = findPlaceFault(bentuk)
  if (place !== null) return PLACE_FAULTS[place]
  const meaning = wilayah.read(kode)
  if (meaning.arti === 'tidak_dikenal') return 'kodenya tidak dikenal'
  if (meaning.arti === 'riwayat')
    return `kodenya sudah tidak berlaku${meaning.pengganti ? `; sekarang ${meaning.pengganti.kode}` : ''}`
  if (isSameName(nama, meaning.wilayah.nama)) return null
  // BPS gives many of the same numbers to the neighbours
  const meant = wilayah.children(meaning.wilayah.kode_induk).find((one) => isSameName(nama, one.nama))
  return meant ? `kode ini milik ${meaning.wilayah.nama}; kode ${meant.nama} adalah ${meant.kode}` : null
}

function isSameName(written: string, ours: string | undefined): boolean {
  const fold = (text: string) => placeWords(text).join('')
  if (ours === undefined || written === '') return false
  return [ours, ours.replace(/^Kota (Administrasi )?|^Kabupaten Administrasi /, '')].some(
    (one) => fold(one) === fold(written),
  )
}
