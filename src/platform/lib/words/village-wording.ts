import VILLAGE from './desa.json' with { type: 'json' }
import LAPTOP from './laptop.json' with { type: 'json' }
import { type Bahasa, rewordCatalogues } from './words.ts'

/** Whole texts that differ in a village's own register, or on its laptop, by key and language. */
type OwnTexts = Readonly<Record<string, Partial<Record<Bahasa, string>>>>

/** What the holders of a role are called there. The longer name of a pair stands first. */
const TITLES: Partial<Record<Bahasa, Readonly<Record<string, string>>>> = {
  id: {
    'verifikator atau kepala dinas': 'petugas desa',
    'camat atau verifikator': 'kepala desa',
    'admin atau petugas pusdatin lain': 'kepala desa',
    'admin atau kepala dinas': 'kepala desa',
    'kepala dinas atau admin': 'kepala desa',
    'kepala dinas sosial': 'kepala desa',
    'kepala dinas': 'kepala desa',
    'admin kabupaten/kota': 'operator desa',
    'admin kabupaten atau kota': 'operator desa',
    'admin kabupaten': 'operator desa',
    'admin kabkota': 'operator desa',
    'admin dinas': 'operator desa',
    administrator: 'operator desa',
    admin: 'operator desa',
    verifikator: 'petugas desa',
  },
  en: {
    'head of the social office': 'village head',
    'head of the office': 'village head',
    'head of office': 'village head',
    verifier: 'village officer',
  },
}

const OFFICERS_TEXT = /^(kantor|masalah)\./

let isInUse = false

/** For an Indonesian sentence that is not in the catalogue: its officers as this register calls them. */
export function withOwnTitles(sentence: string): string {
  return isInUse ? retitle(sentence, TITLES.id ?? {}) : sentence
}

/** Gives every text the words of a village's own register. */
export function useVillageWording({ isLaptop = false } = {}): void {
  isInUse = true
  const ownTexts: OwnTexts = isLaptop ? { ...VILLAGE, ...LAPTOP } : VILLAGE
  rewordCatalogues((bahasa, key, text) => {
    const own = ownTexts[key]?.[bahasa]
    return own ?? (OFFICERS_TEXT.test(key) ? retitle(text, TITLES[bahasa] ?? {}) : text)
  })
}

function retitle(text: string, titles: Readonly<Record<string, string>>): string {
  const names = Object.keys(titles).join('|')
  if (names === '') return text
  // neither the name of an ICU argument, nor that of a choice
  const title = new RegExp(`(?<!\\{(?=\\w+[,}]))(?<!(?:select,|\\}) *(?=\\w+ *\\{))\\b(?:${names})\\b`, 'gi')
  return text.replace(title, (found) => {
    const said = titles[found.toLowerCase()] ?? found
    return /^\p{Lu}/u.test(found) ? said.charAt(0).toUpperCase() + said.slice(1) : said
  })
}
