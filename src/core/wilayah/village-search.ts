import { fold } from '../../platform/lib/text/everyday.ts'
import { osaDistance } from '../../platform/lib/text/similar-text.ts'
import { foldPlace, placeWords } from './place-name.ts'
import { type NamedAlike, type VillageIndex, villageIndexOf } from './village-index.ts'
import type { Wilayah, WilayahList } from './wilayah.ts'
import { readKode } from './wilayah.ts'

/** A village with the names of the regions that contain it: "Sukamaju, Jonggol, Kabupaten Bogor, Jawa Barat". */
export interface FoundVillage {
  kode: string
  nama: string
  tempat: string
}

/**
 * Result of a search: some villages (`jumlah` is the total, which may be more than are returned), or a code that no
 * longer exists. `mirip`: no village has the typed name. These are spelled alike, so a human must choose.
 */
export type VillageSearch =
  | { hasil: 'desa' | 'mirip'; desa: readonly FoundVillage[]; jumlah: number }
  | { hasil: 'kode_mati'; nama: string; desa: readonly FoundVillage[] }

interface Match {
  wilayah: Wilayah
  /** Wrong letters in its name; 1 when only the beginning of its name was typed. */
  edits: number
}

const MAX_SHOWN = 20
/** No place is described with more words. */
const MOST_WORDS = 8
/** "RT 02/RW 05", "rt.2/5", "no. 12", a postal code: no part of a village's name. */
const NEIGHBOURHOOD = /\b(?:r[tw](?:\s*\/\s*rw)?|no)[\s.:]*\d+(?:\s*\/\s*\d+)?|\b\d{5}\b/gi
/** Words that say what the name after them is. */
const LABELS: ReadonlyMap<string, string> = new Map([
  ...['desa', 'ds', 'kelurahan', 'kel'].map((word) => [word, 'village'] as const),
  ...['kecamatan', 'kec', 'kabupaten', 'kab', 'provinsi', 'prov'].map((word) => [word, 'region'] as const),
])
/** What other provinces call a village. Some villages have the word in their name. */
const REGIONAL =
  /(?<!\p{L})(?:nagari|kenagarian|gampong|pekon|kalurahan|tiyuh|lembang|negeri|ohoi|des)(?!\p{L})/iu
/** Words before the name of a village's part, or of a street. */
const PARTS = new Set([
  'kampung',
  'dusun',
  'dsn',
  'dukuh',
  'dk',
  'blok',
  'banjar',
  'lingkungan',
  'jalan',
  'jl',
  'jln',
  'gang',
  'gg',
])
/** Such a name has at most so many words. */
const PART_WORDS = 3
const PROVINCE_DIGITS = 2
/** A region's name of this length may have one wrong letter. */
const SURE_LETTERS = 5

/**
 * Finds villages by what a person types: a code (with or without dots; for an abolished code also its successor), or
 * a name, with or without the district or regency beside it ("Sukamaju Jonggol", "kec jonggol ds sukamaju"). Forgives
 * spaces, short forms, and a wrong letter or two. A search takes about a millisecond.
 */
export class CariDesa {
  readonly #list: WilayahList

  constructor(list: WilayahList) {
    this.#list = list
  }

  /** `near` is the code of a region that is known already, or '': villages in it come first. */
  find(typed: string, near = ''): VillageSearch {
    const kode = readKode(typed)
    if (kode !== null) return this.#findKode(kode)
    const words = this.#wordsOf(typed)
    if (words.length === 0) return { hasil: 'desa', desa: [], jumlah: 0 }
    const named = this.#findNamed(words)
    const isNear = ({ wilayah }: Match) => wilayah.kode.startsWith(near)
    const alike = named.some(isNear) ? [] : this.#findAlike(words)
    const sorted = [...named, ...(named.length === 0 ? alike : alike.filter(isNear))]
      .map((match) => ({ ...match, far: match.edits + distanceOf(near, match.wilayah.kode) }))
      .toSorted((a, b) => a.far - b.far || a.edits - b.edits || (a.wilayah.kode < b.wilayah.kode ? -1 : 1))
    const isGuess = named.length === 0 && sorted.length > 0
    const matches = isGuess ? sorted.filter(({ far }) => far <= (sorted[0]?.far ?? 0)) : sorted
    const desa = matches.slice(0, MAX_SHOWN).map(({ wilayah }) => this.describe(wilayah))
    return { hasil: isGuess ? 'mirip' : 'desa', desa, jumlah: matches.length }
  }

  /** The village that somebody certainly means; null when none has the typed name, or several do. */
  findOnly(typed: string): FoundVillage | null {
    const { hasil, desa } = this.find(typed)
    return hasil !== 'mirip' && desa.length === 1 ? (desa[0] ?? null) : null
  }

  /** Is this village among those with the typed name, and not only spelled alike? */
  isNamed(typed: string, kode: string): boolean {
    return this.#findNamed(this.#wordsOf(typed)).some(({ wilayah }) => wilayah.kode === kode)
  }

  /** Codes of the villages in a regency whose own name, or whose district's name, begins with the typed text, or is it. */
  findWithin(kode_kabkota: string, typed: string, isWhole = false): string[] {
    const begins = foldPlace(typed)
    if (begins === '') return []
    const isMeant = ({ nama }: Wilayah) =>
      isWhole ? foldPlace(nama) === begins : foldPlace(nama).startsWith(begins)
    return this.#list.children(kode_kabkota).flatMap((kecamatan) => {
      const desa = this.#list.children(kecamatan.kode)
      return (isMeant(kecamatan) ? desa : desa.filter(isMeant)).map(({ kode }) => kode)
    })
  }

  describe(wilayah: Wilayah): FoundVillage {
    const path = this.#list.path(wilayah.kode)
    return { kode: wilayah.kode, nama: wilayah.nama, tempat: path.slice(0, -1).toReversed().join(', ') }
  }

  #findKode(kode: string): VillageSearch {
    const read = this.#list.read(kode)
    if (read.arti === 'berlaku' && read.wilayah.tingkat === 4)
      return { hasil: 'desa', desa: [this.describe(read.wilayah)], jumlah: 1 }
    if (read.arti === 'riwayat') {
      const { pengganti, riwayat } = read
      const desa = pengganti?.tingkat === 4 ? [this.describe(pengganti)] : []
      return { hasil: 'kode_mati', nama: riwayat.nama, desa }
    }
    return { hasil: 'desa', desa: [], jumlah: 0 }
  }

  /** The words to search. Where `ds` or `kel` says which of them name the village, its hamlet and street are left out. */
  #wordsOf(typed: string): string[] {
    const plain = typed.replace(NEIGHBOURHOOD, ' ')
    const all = wordsOf(plain)
    const isRegional = REGIONAL.test(plain) && this.#findNamed(all).length === 0
    const labelled = readLabelled(plain).map(wordsOf)
    if (isRegional && labelled.length === 0)
      labelled.push(...readLabelled(plain.replace(REGIONAL, 'desa')).map(wordsOf))
    if (labelled.every((words) => words.join() === all.join())) return all
    const isNamed = (words: readonly string[]) => this.#findNamed(words).length > 0
    return [...labelled, all].find(isNamed) ?? labelled.at(-1) ?? all
  }

  /** Villages that are spelled alike. In `kp urug kiarapandak` the last word may be a village or a district: a guess too. */
  #findAlike(words: readonly string[]): Match[] {
    const alike = this.#match(words, (index, name) => index.alike(name))
    if (alike.length > 0 || !PARTS.has(words[0] ?? '')) return alike
    const index = villageIndexOf(this.#list)
    const ends = words.slice(2).map((_, at) => index.named(words.slice(at + 2).join('')))
    return (ends.find((villages) => villages.length > 0) ?? []).map((wilayah) => ({ wilayah, edits: 1 }))
  }

  /** Villages that have exactly the typed name, then those whose name begins with it. */
  #findNamed(words: readonly string[]): Match[] {
    const index = villageIndexOf(this.#list)
    const exact = this.#match(words, (_, name) => [{ villages: index.named(name), edits: 0 }])
    const longer = index
      .beginning(words.join(''))
      .filter((wilayah) => !exact.some((one) => one.wilayah === wilayah))
    return [...exact, ...longer.map((wilayah) => ({ wilayah, edits: 1 }))]
  }

  /**
   * Reads the first words, as many as possible, as a village's name, and the others as regions around it; then the
   * last words.
   */
  #match(
    words: readonly string[],
    look: (index: VillageIndex, name: string) => readonly NamedAlike[],
  ): Match[] {
    const index = villageIndexOf(this.#list)
    for (const { name, around } of splitWords(words)) {
      const found = look(index, name.join('')).flatMap(({ villages, edits }) =>
        villages.filter(({ kode }) => this.#isAround(kode, around)).map((wilayah) => ({ wilayah, edits })),
      )
      if (found.length > 0) return found
    }
    return []
  }

  #isAround(kode: string, typed: readonly string[]): boolean {
    if (typed.length === 0) return true
    const names = this.#list
      .path(kode)
      .slice(0, -1)
      .flatMap((nama) => placeWords(nama))
    const together = names.join('')
    return typed.every((word) => together.includes(word) || names.some((name) => isSlip(word, name)))
  }
}

function wordsOf(typed: string): string[] {
  return placeWords(typed).slice(0, MOST_WORDS)
}

/**
 * An address in which a label names the village, as that village and the labelled regions: first with the words before any label,
 * which may be a region, then without them. Empty when no label names a village.
 */
function readLabelled(typed: string): string[] {
  const parts: { kind: string; words: string[] }[] = [{ kind: 'none', words: [] }]
  for (const word of splitWordsAsTyped(typed)) {
    const last = parts.at(-1)
    const kind = LABELS.get(word) ?? (PARTS.has(placeWords(word)[0] ?? '') ? 'part' : null)
    // in `desa Kampung Sawah` the second word is a name
    if (kind !== null && (last?.kind === 'none' || last?.words.length)) parts.push({ kind, words: [] })
    else last?.words.push(word)
  }
  const of = (kind: string) => parts.flatMap((part) => (part.kind === kind ? part.words : [])).join(' ')
  if (of('village') === '') return []
  const named = `${of('village')} ${of('region')}`
  return [`${named} ${of('none')}`, named]
}

function splitWordsAsTyped(typed: string): string[] {
  return (
    fold(typed)
      .replace(/['’`]/g, '')
      .match(/[a-z0-9]+/g) ?? []
  )
}

interface Split {
  name: readonly string[]
  around: readonly string[]
}

/** The ways to read the words, the most probable first. */
function splitWords(words: readonly string[]): Split[] {
  const lengths = words.map((_, at) => words.length - at)
  return [
    ...lengths.map((n) => ({ name: words.slice(0, n), around: words.slice(n) })),
    ...lengths.slice(1).map((n) => ({ name: words.slice(-n), around: words.slice(0, -n) })),
    ...splitAfterPart(words),
  ].filter(({ around }) => !around.includes('kampung'))
}

/**
 * A kampung often has the name of its village. Otherwise its own name comes first, and the village follows with a region
 * around it: one word alone may be the district.
 */
function splitAfterPart([first = '', ...rest]: readonly string[]): Split[] {
  if (!PARTS.has(first)) return []
  const after = rest.slice(0, PART_WORDS).flatMap((_, n) => splitWords(rest.slice(n + 1)))
  return [...splitWords(rest), ...after.filter(({ around }) => around.length > 0)]
}

/** 0 in the known region, 1 in its province, 2 elsewhere: as far away as so many wrong letters. */
function distanceOf(near: string, kode: string): number {
  if (kode.startsWith(near)) return 0
  return kode.startsWith(near.slice(0, PROVINCE_DIGITS)) ? 1 : 2
}

function isSlip(typed: string, name: string): boolean {
  if (typed.length < SURE_LETTERS) return false
  const [a, b] = [Buffer.from(typed, 'latin1'), Buffer.from(name, 'latin1')]
  return osaDistance(a, 0, a.length, b, 0, b.length, 1) <= 1
}
