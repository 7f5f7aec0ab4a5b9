import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Random } from '../../../src/demo/simulasi/random.ts'
import { csvLine } from '../../../src/platform/lib/formats/csv/csv-write.ts'

/** Generated linkage sets that are unlike the register: names in two columns, no NIK, no households. */
type Columns = readonly (readonly [name: string, kind: string])[]

const SPARSE: Columns = [
  ['given_name', 'nama'],
  ['surname', 'nama'],
  ['born', 'tanggal'],
  ['town', 'tempat'],
  ['email', 'teks'],
]
const WIDE: Columns = [
  ['given_name', 'nama'],
  ['surname', 'nama'],
  ['house', 'nomor'],
  ['street', 'alamat'],
  ['estate', 'alamat'],
  ['town', 'tempat'],
  ['postcode', 'kode'],
  ['region', 'kategori'],
  ['born', 'tanggal'],
  ['member', 'nomor'],
]

/** Shares of the cells that are left empty, mistyped, and taken from a stranger. */
interface Noise {
  empty: number
  typo: number
  other: number
}

/** One to seven records a person, with five columns and errors in each. Returns the path of the set. */
export function writeSparseSet(folder: string, records: number): string {
  const random = new Random(1, 'sparse')
  const given = vocabulary(random, 250)
  const surname = vocabulary(random, 300)
  const town = vocabulary(random, 50)
  const host = vocabulary(random, 200)
  const person = (): string[] => {
    const name = [given(), surname()]
    return [...name, birthDate(random), town(), `${random.pick(name)}${random.int(99)}@${host()}.example`]
  }
  const rows: string[][] = []
  for (let id = 0; rows.length < records; id += 1) {
    const cells = person()
    for (let left = random.range(1, 7); left > 0; left -= 1) {
      const copy = corrupt(random, cells, person(), { empty: 0.17, typo: 0.2, other: 0.02 })
      if (random.chance(0.08)) swap(copy, 0)
      rows.push([String(id), ...copy])
    }
  }
  return writeSet(folder, 'sparse', SPARSE, [shuffle(random, rows.slice(0, records))])
}

/** Two files of the same people; the second has errors, swapped names and swapped address lines. */
export function writeWideLinks(folder: string, people: number): string {
  const random = new Random(1, 'wide')
  const given = vocabulary(random, 400)
  const surname = vocabulary(random, 800)
  const place = vocabulary(random, 2_000)
  const region = vocabulary(random, 8)
  const person = (): string[] => [
    given(),
    surname(),
    String(random.range(1, 150)),
    `${place()} ${random.pick(['street', 'road', 'lane'])}`,
    place(),
    place(),
    String(random.range(2_000, 7_999)),
    region(),
    birthDate(random).replaceAll('-', ''),
    String(random.range(1_000_000, 9_999_999)),
  ]
  const first = Array.from({ length: people }, (_, id) => [String(id), ...person()])
  const second = first.map(([id = '', ...cells]) => {
    const copy = corrupt(random, cells, person(), { empty: 0.05, typo: 0.17, other: 0.05 })
    if (random.chance(0.06)) swap(copy, 0)
    if (random.chance(0.06)) swap(copy, 3)
    return [id, ...copy]
  })
  return writeSet(folder, 'wide', WIDE, [first, shuffle(random, second)])
}

/** Draws from `size` invented words, of which a few are common and most are rare. */
function vocabulary(random: Random, size: number): () => string {
  const syllable = (): string => random.pick('bdghjklmnprstw'.split('')) + random.pick('aeiou'.split(''))
  const words = Array.from({ length: size }, () =>
    Array.from({ length: random.range(2, 4) }, syllable).join(''),
  )
  return () => words[Math.floor(size * random.next() * random.next())] ?? ''
}

function birthDate(random: Random): string {
  const day = new Date(Date.UTC(1950, 0, random.int(20_000)))
  return day.toISOString().slice(0, 10)
}

function corrupt(
  random: Random,
  cells: readonly string[],
  stranger: readonly string[],
  noise: Noise,
): string[] {
  return cells.map((cell, at) => {
    if (random.chance(noise.empty)) return ''
    if (random.chance(noise.other)) return stranger[at] ?? ''
    return random.chance(noise.typo) ? mistype(random, cell) : cell
  })
}

function mistype(random: Random, cell: string): string {
  const at = random.int(cell.length)
  const [before, sign, after] = [cell.slice(0, at), cell.charAt(at), cell.slice(at + 1)]
  if (sign === '-') return mistype(random, cell)
  if (/\d/.test(sign)) return before + String(random.int(10)) + after
  const letter = String.fromCodePoint(random.range(97, 122))
  return (
    before +
    random.pick([after, letter + after, sign + letter + after, after.charAt(0) + sign + after.slice(1)])
  )
}

function swap(cells: string[], at: number): void {
  cells.splice(at, 2, ...cells.slice(at, at + 2).toReversed())
}

function shuffle(random: Random, rows: readonly string[][]): string[][] {
  const drawn = rows.map((row) => ({ row, place: random.next() }))
  return drawn.toSorted((a, b) => a.place - b.place).map(({ row }) => row)
}

function writeSet(folder: string, nama: string, columns: Columns, files: readonly string[][][]): string {
  const header = ['person', ...columns.map(([name]) => name)]
  const berkas = files.map((rows, at) => {
    const file = `${nama}-${at}.csv`
    writeFileSync(join(folder, file), [header, ...rows].map((row) => csvLine(row)).join(''))
    return file
  })
  const path = join(folder, `${nama}.set.json`)
  const jenis = files.length === 1 ? 'duplikat' : 'tautan'
  const kolom = columns.map(([name, kind]) => ({ kolom: name, jenis: kind }))
  writeFileSync(path, JSON.stringify({ nama, jenis, berkas, kebenaran: { kolom: 'person' }, kolom }))
  return path
}
