import type { Revision } from './read-revisions.ts'
import {
  type Dictionary,
  dictionaryOf,
  listOf,
  type Objects,
  Reference,
  resolve,
  Stream,
  Text,
  type Value,
} from './value.ts'

/** What signing may add to the catalogue and to a page. read-fields.ts checks `AcroForm` and `Annots`. */
const SIGNING_IN_CATALOGUE = ['AcroForm', 'DSS', 'Perms', 'Extensions', 'Version', 'Metadata']
const SIGNING_IN_PAGE = ['Annots', 'Tabs']
/** Some programs round the size of a page that they write again. As a part of the number. */
const ROUNDING = 0.00001

export function catalogueOf({ objects, trailer }: Revision): Dictionary {
  return dictionaryOf(objects, trailer.get('Root'))
}

/** The references to the pages of our own letter, whose page tree has one level. */
export function pagesOf(letter: Revision): Value[] {
  const { objects } = letter
  return listOf(objects, dictionaryOf(objects, catalogueOf(letter).get('Pages')).get('Kids'))
}

/** True when the catalogue, the pages and all that they lead to are unchanged, apart from what signing adds. */
export function isSameLetter(letter: Revision, later: Revision): boolean {
  const [root, laterRoot] = [letter, later].map(({ trailer }) => trailer.get('Root'))
  if (
    !(root instanceof Reference && laterRoot instanceof Reference) ||
    root.id !== laterRoot.id ||
    root.generation !== laterRoot.generation
  )
    return false
  const isSame = createComparison(letter, letter, later)
  const isSameBut = (object: Value, keys: readonly string[]) => {
    const without = (objects: Objects) =>
      new Map([...dictionaryOf(objects, object)].filter(([key]) => !keys.includes(key)))
    return isSame(without(letter.objects), without(later.objects))
  }
  return (
    isSameBut(root, SIGNING_IN_CATALOGUE) && pagesOf(letter).every((page) => isSameBut(page, SIGNING_IN_PAGE))
  )
}

/**
 * Compares a value of one revision with a value of a later one, through all references. It stops at the letter's
 * catalogue and pages, which `isSameLetter` compares. Use it no further once it has found a difference.
 */
export function createComparison(letter: Revision, before: Revision, after: Revision) {
  const ends = [letter.trailer.get('Root'), ...pagesOf(letter)]
  const seen = new Set(ends.flatMap((end) => (end instanceof Reference ? [end.id] : [])))
  const met = new Map<Value, Set<Value>>()
  const isSame = (first: Value | undefined, second: Value | undefined): boolean => {
    if (first instanceof Reference && second instanceof Reference) {
      if (first.id !== second.id || first.generation !== second.generation) return false
      if (seen.has(first.id)) return true
      seen.add(first.id)
    }
    const one = resolve(before.objects, first)
    const other = resolve(after.objects, second)
    if (typeof one === 'number' && typeof other === 'number') return isSameNumber(one, other)
    if (typeof one !== 'object' || one === null) return one === other
    if (met.get(one)?.has(other)) return true
    met.set(one, (met.get(one) ?? new Set<Value>()).add(other))
    if (one instanceof Text) return other instanceof Text && one.bytes.equals(other.bytes)
    if (one instanceof Stream)
      return other instanceof Stream && one.data.equals(other.data) && isSame(one.head, other.head)
    if (Array.isArray(one))
      return (
        Array.isArray(other) && one.length === other.length && one.every((item, n) => isSame(item, other[n]))
      )
    if (!(one instanceof Map && other instanceof Map)) return false
    return [...new Set([...one.keys(), ...other.keys()])].every((key) => isSame(one.get(key), other.get(key)))
  }
  return isSame
}

function isSameNumber(one: number, other: number): boolean {
  return Math.abs(one - other) <= Math.abs(one) * ROUNDING
}
