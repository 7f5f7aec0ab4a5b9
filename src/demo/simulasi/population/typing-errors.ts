import type { Random } from '../random.ts'

/**
 * How a name or a date changes when somebody else writes it: at a counter, by ear, on an old typewriter. This does
 * not use the name normaliser on purpose, because these errors are test data for it.
 */
export type ChangeName = (random: Random, nama: string) => string

const OLD_SPELLING: readonly (readonly [RegExp, string])[] = [
  [/u/g, 'oe'],
  [/U/g, 'Oe'],
  [/j/g, 'dj'],
  [/J/g, 'Dj'],
  [/c(?!h)/g, 'tj'],
  [/C(?!h)/g, 'Tj'],
]

/** Soeharto, Tjipto, Djoko: the spelling before 1947 and 1972. A name that already uses it does not change. */
export function toOldSpelling(nama: string): string {
  if (/oe|tj|dj/i.test(nama)) return nama
  return OLD_SPELLING.reduce((text, [from, to]) => text.replace(from, to), nama)
}

/** The inverse: the name as a clerk types it today. */
export function fromOldSpelling(nama: string): string {
  return nama
    .replaceAll('oe', 'u')
    .replaceAll('Oe', 'U')
    .replaceAll('tj', 'c')
    .replaceAll('Tj', 'C')
    .replaceAll('dj', 'j')
    .replaceAll('Dj', 'J')
}

const SHORTENINGS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/\b(Muhammad|Mohammad|Muhamad|Mohamad)\b/, ['Muh.', 'Moh.', 'M.', 'Muhamad', 'Mohammad', 'Mochamad']],
  [/\b(Moh\.|Moch\.|Muh\.|M\.)(?= )/, ['Mohammad', 'Muhammad', 'Muhamad', 'Moch.']],
  [/\bAbdul\b/, ['Abd.', 'Abd', 'Abdoel']],
  [/\bAbd\.(?= )/, ['Abdul']],
  [/\b(Achmad|Akhmad|Ahmad)\b/, ['Ahmad', 'Achmad', 'Akhmad', 'Ach.']],
  [/\b(Siti|Sitti)\b/, ['St.', 'Sitti', 'Siti']],
  [/\bNur(?=[a-z ])/, ['Noer', 'Nor', 'Noor']],
  [/\b(Daeng)\b/, ['Dg.']],
  [/\bNi Wayan\b/, ['Ni Wy']],
  [/\bI Nyoman\b/, ['I Nym']],
]

/** Muhammad to Moh., Siti to St.; a name without such a part does not change. */
export const abbreviate: ChangeName = (random, nama) => {
  const fits = SHORTENINGS.filter(([from]) => from.test(nama))
  if (fits.length === 0) return nama
  const [from, to] = random.pick(fits)
  return nama.replace(from, random.pick(to))
}

const SOUNDS: readonly (readonly [RegExp, string])[] = [
  [/f/, 'p'],
  [/v/, 'p'],
  [/z/, 'j'],
  [/sy/, 's'],
  [/y(?=$| )/, 'i'],
  [/i(?=$| )/, 'y'],
  [/kh/, 'h'],
  [/q/, 'k'],
  [/ks/, 'x'],
  [/dh/, 'd'],
  [/ia/, 'iya'],
  [/ua/, 'uwa'],
  [/ai/, 'ae'],
  [/h(?=$| )/, ''],
  [/ll|nn|mm|tt|ss/, 'l'],
  [/o/, 'u'],
]

/** Fitri to Pitri, Rizky to Rizki: written by ear. */
export const hear: ChangeName = (random, nama) => {
  const fits = SOUNDS.filter(([from]) => from.test(nama))
  if (fits.length === 0) return double(random, nama)
  const [from, to] = random.pick(fits)
  return nama.replace(from, (found) => (/^(.)\1$/.test(found) ? (found[0] ?? '') : to))
}

const double: ChangeName = (random, nama) => {
  const at = 1 + random.int(Math.max(1, nama.length - 1))
  return /[a-z]/.test(nama[at] ?? '') ? `${nama.slice(0, at)}${nama[at]}${nama.slice(at)}` : `${nama}h`
}

/** One letter added, removed, or two letters swapped. */
export const mistype: ChangeName = (random, nama) => {
  const at = 1 + random.int(Math.max(1, nama.length - 2))
  const [a = '', b = ''] = [nama[at], nama[at + 1]]
  if (!/[a-z]/.test(a) || !/[a-z]/.test(b)) return double(random, nama)
  const kind = random.int(3)
  if (kind === 0) return nama.slice(0, at) + nama.slice(at + 1)
  if (kind === 1) return `${nama.slice(0, at)}${b}${a}${nama.slice(at + 2)}`
  return double(random, nama)
}

/** A word is left out, joined, moved, or cut to an initial. A single name only gets a typing error. */
export const rearrange: ChangeName = (random, nama) => {
  const words = nama.split(' ')
  if (words.length < 2) return mistype(random, nama)
  const kind = random.int(words.length > 2 ? 4 : 3)
  if (kind === 0) return words.slice(0, -1).join(' ')
  if (kind === 1) return [`${words[0]}${(words[1] ?? '').toLowerCase()}`, ...words.slice(2)].join(' ')
  if (kind === 2) return [...words.slice(0, -1), `${(words.at(-1) ?? '').slice(0, 1)}.`].join(' ')
  return [words[0], ...words.slice(2)].join(' ')
}

const VARIANTS: readonly (readonly [ChangeName, number])[] = [
  [abbreviate, 0.26],
  [hear, 0.3],
  [mistype, 0.24],
  [rearrange, 0.2],
]

/** The same name as another clerk would write it; nearly always a different text. */
export function misspell(random: Random, nama: string): string {
  for (let n = 0; n < 3; n += 1) {
    const other = random.weighted(VARIANTS)(random, nama)
    if (other !== nama && other.length > 1) return other
  }
  return mistype(random, nama)
}

/** What a card contains when nobody asked for the mother's name, or only a part of it. */
export function blurIbu(random: Random, ibu: string): string {
  const kind = random.int(5)
  if (kind === 0) return 'IBU'
  if (kind === 1) return '-'
  if (kind === 2) return `ALM ${ibu}`
  if (kind === 3) return ibu.split(' ').at(-1) ?? ibu
  return misspell(random, ibu)
}

/** A wrong birth date on a card: day and month swapped, 1 January, another year, another day. */
export function blurTanggal(random: Random, tanggal: string): string {
  const [year = '', month = '', day = ''] = tanggal.split('-')
  const kind = random.int(10)
  if (kind < 4 && Number(day) <= 12 && day !== month) return `${year}-${day}-${month}`
  if (kind < 7) return `${year}-01-01`
  if (kind < 9) return `${Number(year) + (random.chance(0.5) ? 1 : -1)}-${month}-${day === '29' ? '28' : day}`
  return `${year}-${month}-${String((Number(day) % 28) + 1).padStart(2, '0')}`
}
