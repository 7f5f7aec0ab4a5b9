import type { Random } from '../random.ts'
import type { JenisKelamin } from './age-pyramid.ts'
import { HAJJ_CULTURES, type DaftarNama, CULTURES, type Culture } from './name-cultures.ts'

export interface NamaInput {
  culture: Culture
  jenis_kelamin: JenisKelamin
  tahun_lahir: number
  /** The father's clan name, '' when there is none. */
  marga: string
  /** 0 for the first child, 1 for the second ... */
  urutan: number
  nama_ayah: string | null
}

/** Words that can't be a name on their own: a short form, a noble or birth title, half of a double name. */
const PREFIXES = new Set(
  `M. Moh. Moch. Muh. Abd. Abdul Al Cut Nyak Ti Po Lalu L. Baiq B. Lale La Wa I We Daeng Dg. Mat Siti Sitti St. Nur Nor
Andi A. Besse Amaq Inaq Loq Ambo Indo Ambe Umbu Rambu Ama Ina Encik Cik Gusti Mbok Neng Ne Ai Dayang Bujang Nyimas
Muhammad Muhamad Mohamad Mohammad Ahmad Achmad Akhmad Sri Dwi Tri Eka Nurul Galuh Datu`.split(/\s+/),
)

interface NameWords {
  depan: readonly (readonly string[])[]
  kedua: readonly string[]
}

type CultureNames = Record<JenisKelamin, NameWords> & { marga: readonly string[] }

const WORDS = new Map<Culture, CultureNames>()

function wordsIn(culture: Culture): CultureNames {
  const known = WORDS.get(culture)
  if (known) return known
  const daftar: DaftarNama = CULTURES[culture]
  const kata: CultureNames = {
    L: { depan: generations(daftar.laki), kedua: words(daftar.male2) },
    P: { depan: generations(daftar.perempuan), kedua: words(daftar.female2) },
    marga: words(daftar.marga ?? ''),
  }
  WORDS.set(culture, kata)
  return kata
}

function generations({ tua, tengah, young }: DaftarNama['laki']): string[][] {
  return [words(tua), words(tengah), words(young)]
}

function words(text: string): string[] {
  return text.replaceAll('’', "'").split(' ').filter(Boolean)
}

/** A clan name of this ethnic group; '' when it has none or this family does not use one. */
export function drawClan(random: Random, culture: Culture): string {
  const { marga } = wordsIn(culture)
  return marga.length > 0 && random.chance(0.95) ? random.pick(marga) : ''
}

/** A full name that was usual for this ethnic group in that year, without titles. */
export function createNama(random: Random, input: NamaInput): string {
  const daftar: DaftarNama = CULTURES[input.culture]
  const generation = input.tahun_lahir < 1960 ? 0 : input.tahun_lahir < 1990 ? 1 : 2
  const base =
    daftar.gaya === 'bali'
      ? baliName(random, input, generation)
      : plainName(random, input, generation, daftar)
  if (input.marga !== '') return `${base} ${input.marga}`
  const bin = (daftar.bin ?? 0) * (2 - generation * 0.7)
  if (input.nama_ayah === null || !random.chance(bin)) return base
  const ayah = input.nama_ayah.split(/ bin | /)[0] ?? ''
  return PREFIXES.has(ayah) ? base : `${base} ${input.jenis_kelamin === 'L' ? 'bin' : 'binti'} ${ayah}`
}

function plainName(random: Random, input: NamaInput, generation: number, daftar: DaftarNama): string {
  const { depan, kedua } = wordsIn(input.culture)[input.jenis_kelamin]
  const list = depan[generation] ?? []
  const first = random.pick(list)
  if (input.culture === 'tionghoa' && generation === 0)
    return `${random.pick(SHE)} ${first} ${pickOther(random, list, first)}`
  const single = random.chance(daftar.single[generation] ?? 0)
  if (PREFIXES.has(first)) {
    const next = pickWhole(random, single || generation < 2 ? list : kedua)
    return single || random.chance(0.6)
      ? `${first} ${next}`
      : `${first} ${next} ${pickOther(random, kedua, next)}`
  }
  if (single) return first
  const second = pickOther(random, kedua, first)
  if (!random.chance([0.02, 0.08, 0.34][generation] ?? 0)) return `${first} ${second}`
  return `${first} ${pickOther(random, list, first)} ${second}`
}

/** Family names, which older people put first. */
const SHE = ['Tan', 'Lim', 'Lie', 'Ong', 'Oei', 'Kwee', 'Thio', 'Tjia']

function pickWhole(random: Random, list: readonly string[]): string {
  for (let n = 0; n < 8; n += 1) {
    const word = random.pick(list)
    if (!PREFIXES.has(word)) return word
  }
  return list.find((word) => !PREFIXES.has(word)) ?? ''
}

function pickOther(random: Random, list: readonly string[], not: string): string {
  const word = pickWhole(random, list)
  return word === not ? (list.find((other) => other !== not && !PREFIXES.has(other)) ?? word) : word
}

const BALI_BIRTH_ORDER = {
  L: ['Wayan Putu Gede', 'Made Kadek Nengah', 'Nyoman Komang', 'Ketut'].map(words),
  P: ['Wayan Putu Luh', 'Made Kadek Nengah', 'Nyoman Komang', 'Ketut'].map(words),
}
const NOBILITY = {
  L: ['Ida Bagus', 'Anak Agung', 'I Gusti Ngurah', 'I Gusti Agung', 'Cokorda', 'I Dewa'],
  P: ['Ida Ayu', 'Anak Agung Ayu', 'I Gusti Ayu', 'Cokorda Istri', 'I Dewa Ayu', 'Desak'],
}

/** I or Ni, the name for the birth order (it starts again after the fourth child), then the own name. */
function baliName(random: Random, { culture, jenis_kelamin, urutan }: NamaInput, generation: number): string {
  const { depan, kedua } = wordsIn(culture)[jenis_kelamin]
  const own = random.pick(depan[generation] ?? [])
  const name = random.chance(CULTURES.bali.single[generation] ?? 0)
    ? own
    : `${own} ${pickOther(random, kedua, own)}`
  if (random.chance(0.09)) return `${random.pick(NOBILITY[jenis_kelamin])} ${name}`
  const order = random.pick(BALI_BIRTH_ORDER[jenis_kelamin][urutan % 4] ?? [])
  if (generation === 2 && random.chance(0.45)) return `${order} ${name}`
  return `${jenis_kelamin === 'L' ? 'I' : 'Ni'} ${order} ${name}`
}

const DEGREES = ['S.Pd', 'S.E.', 'S.H.', 'S.Sos', 'S.T.', 'S.Kom']
const MADRASAH_DEGREES = [...DEGREES, 'S.Ag', 'S.Pd.I']
const DIPLOMA = { L: ['A.Md', 'A.Md.Kep'], P: ['A.Md', 'A.Md.Keb', 'A.Md.Kep'] }

/** Adds titles that fit age and education; most people have none. `pendidikan` is a SIAK code. */
export function addTitle(
  random: Random,
  nama: string,
  orang: { culture: Culture; jenis_kelamin: JenisKelamin; umur: number; pendidikan: number },
): string {
  const { culture, jenis_kelamin, umur, pendidikan } = orang
  let name = nama
  if (pendidikan >= 9 && random.chance(0.5)) name = `${name}, ${random.pick(['M.Pd', 'M.M.', 'M.Si'])}`
  else if (pendidikan === 8 && umur > 57 && random.chance(0.4))
    name = `${jenis_kelamin === 'L' ? 'Drs.' : 'Dra.'} ${name}`
  else if (pendidikan === 8 && random.chance(0.4))
    name = `${name}, ${random.pick(HAJJ_CULTURES.has(culture) ? MADRASAH_DEGREES : DEGREES)}`
  else if (pendidikan === 7 && random.chance(0.2)) name = `${name}, ${random.pick(DIPLOMA[jenis_kelamin])}`
  const haji = HAJJ_CULTURES.has(culture)
    ? ['bugis', 'banjar', 'madura'].includes(culture)
      ? 0.11
      : 0.055
    : 0
  if (umur < 42 || !random.chance(haji)) return name
  return `${jenis_kelamin === 'L' ? 'H.' : 'Hj.'} ${name}`
}

/** The everyday name of a person: the first word, when it can be used alone. */
export function shortNama(nama: string, culture: Culture): string {
  const [first = nama] = nama.split(' ')
  return culture === 'bali' || culture === 'tionghoa' || PREFIXES.has(first) ? nama : first
}
