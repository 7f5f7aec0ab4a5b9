import EN from './en.json' with { type: 'json' }
import ID from './id.json' with { type: 'json' }
import JV from './jv.json' with { type: 'json' }
import { formatMessage, type Values } from './message.ts'
import SU from './su.json' with { type: 'json' }

export const BAHASA = ['id', 'en', 'jv', 'su'] as const
export type Bahasa = (typeof BAHASA)[number]

/** The name of any text. Indonesian has them all; those of officers and operators have no Javanese or Sundanese. */
export type TextKey = keyof typeof ID

/** The name of a text that the public reads, which every language has: `kasus.statusKata.diajukan.nama`. */
export type WordKey = keyof typeof JV

type Catalogue = Readonly<Record<WordKey, string> & Record<string, string>>

/** One JSON file per language. When a public text is missing in one of them, the code does not compile. */
const CATALOGUES: Record<Bahasa, Catalogue> = { id: ID, en: EN, jv: JV, su: SU }

type Head<K extends string> = K extends `${infer H}.${string}` ? H : K
type Below<K extends string, H extends string> = K extends `${H}.${infer Rest}` ? Rest : never
type Node<K extends string> = [K] extends [never] ? string : Tree<K>
/** The texts as a tree by the parts of their names; parts numbered from 0 are a list. */
type Tree<K extends string> =
  '0' extends Head<K> ? readonly Node<Below<K, Head<K>>>[] : { readonly [H in Head<K>]: Node<Below<K, H>> }

/** The public texts of one language: `kata.kasus.statusKata.diajukan.nama`. */
export type Words = Tree<WordKey>

const trees: Partial<Record<Bahasa, Words>> = {}

interface Branch {
  [part: string]: Branch | string
}

function growTree(bahasa: Bahasa): Words {
  const root: Branch = {}
  for (const key of listWordKeys()) {
    const parts = key.split('.')
    const last = parts.pop() ?? ''
    let at = root
    for (const part of parts) {
      const next = (at[part] ??= {})
      if (typeof next === 'string') throw new Error(`${key}: ${part} is a text itself`)
      at = next
    }
    at[last] = textOf(bahasa, key)
  }
  return listNumbered(root) as Words
}

/** Turns a branch whose parts are numbered from 0 into a list. */
function listNumbered(branch: Branch | string): unknown {
  if (typeof branch === 'string') return branch
  const entries = Object.entries(branch).map(([part, inner]) => [part, listNumbered(inner)] as const)
  if (entries.every(([part], at) => part === String(at))) return entries.map(([, inner]) => inner)
  return Object.fromEntries(entries)
}

export function wordsIn(bahasa: Bahasa): Words {
  return (trees[bahasa] ??= growTree(bahasa))
}

/** Changes texts for the rest of this process, which serves one register. Call it before anything is shown. */
export function rewordCatalogues(reword: (bahasa: Bahasa, key: string, text: string) => string): void {
  for (const bahasa of BAHASA) {
    const texts = Object.entries(CATALOGUES[bahasa]).map(([key, text]) => [key, reword(bahasa, key, text)])
    CATALOGUES[bahasa] = Object.fromEntries(texts)
    delete trees[bahasa]
  }
}

export function listTextKeys(): TextKey[] {
  return Object.keys(ID) as TextKey[]
}

export function listWordKeys(): WordKey[] {
  return Object.keys(JV) as WordKey[]
}

/** One text by its name, not yet formatted. Indonesian when the language lacks it. */
export function textOf(bahasa: Bahasa, key: TextKey): string {
  return findText(bahasa, key) ?? key
}

/** The same for a name that is made at run time: undefined when there is no such text. */
export function findText(bahasa: Bahasa, key: string): string | undefined {
  return hasText('id', key) ? (CATALOGUES[bahasa][key] ?? CATALOGUES.id[key]) : undefined
}

/** True when the language's own file has the text. */
export function hasText(bahasa: Bahasa, key: string): key is TextKey {
  return Object.hasOwn(CATALOGUES[bahasa], key)
}

/** One text by its name, with its values filled in. Throws when a value is missing. */
export function formatText(bahasa: Bahasa, key: TextKey, values?: Values): string {
  return formatMessage(hasText(bahasa, key) ? bahasa : 'id', textOf(bahasa, key), values)
}

/** The language of each text that counts or formats a number. The others read the same by any language's rules. */
const COUNTING = new Map(
  BAHASA.toReversed().flatMap((bahasa) =>
    listWordKeys()
      .map((key) => textOf(bahasa, key))
      .filter((text) => /\{\w+,/.test(text))
      .map((text) => [text, bahasa] as const),
  ),
)

/** Formats a public text, which is an ICU message: `{nama}`, `{umur, plural, one {# year} other {# years}}`. */
export function fill(text: string, values: Values): string {
  return formatMessage(COUNTING.get(text) ?? 'id', text, values)
}

/** The path of a page in a language: Indonesian has no prefix, the others have /en, /jv, /su. */
export function addressOf(bahasa: Bahasa, path: string): string {
  if (bahasa === 'id') return path
  return path === '/' ? `/${bahasa}` : `/${bahasa}${path}`
}

/** The address that chooses a language. Officers' pages keep the choice, so there Indonesian needs a prefix too. */
export function choiceAddress(bahasa: Bahasa, path: string): string {
  return path.startsWith('/petugas') ? `/${bahasa}${path}` : addressOf(bahasa, path)
}

/** The language of a path. */
export function bahasaOf(path: string): Bahasa {
  const first = path.split(/[/?]/)[1]
  return BAHASA.find((bahasa) => bahasa !== 'id' && bahasa === first) ?? 'id'
}
