import { catalogueOf, pagesOf } from './compare-revisions.ts'
import { type Box, boxOf, pairsOf } from './find-ink.ts'
import type { Revision } from './read-revisions.ts'
import {
  type Dictionary,
  dictionaryOf,
  listOf,
  numberOf,
  type Objects,
  Reference,
  resolve,
  type Value,
} from './value.ts'

/** A signature field's widget (ISO 32000-1, section 12.7.4.5). */
export interface Field {
  reference: Reference
  /** Where it is drawn; null when it is invisible. */
  box: Box | null
  /** The pages that list it, by their position. */
  pages: string
  /** The signature dictionary; null while the field is empty. */
  signature: Dictionary | null
}

const FORM_KEYS = new Set(['Fields', 'SigFlags', 'DA', 'DR', 'Q', 'NeedAppearances'])
const ACTIONS = ['A', 'AA']
/** The flags NoZoom and NoRotate, with which a viewer draws an annotation outside its rectangle. */
const UNBOUND = 0b11000
const MOST_FIELDS = 32

/** The signature fields of a revision, or null when it has any other field, annotation or kind of form. */
export function readFields(letter: Revision, revision: Revision): Field[] | null {
  const { objects } = revision
  const form = dictionaryOf(objects, catalogueOf(revision).get('AcroForm'))
  if (![...form.keys()].every((key) => FORM_KEYS.has(key))) return null
  const onPages = pagesOf(letter).map((page) => listOf(objects, dictionaryOf(objects, page).get('Annots')))
  const widgets = new Map<number, Reference>()
  // some viewers draw a field that no page lists
  const waiting = [...onPages.flat(), ...listOf(objects, form.get('Fields'))]
  const fields: Field[] = []
  for (const reference of waiting) {
    if (!(reference instanceof Reference) || widgets.size > MOST_FIELDS) return null
    if (widgets.has(reference.id)) continue
    widgets.set(reference.id, reference)
    const own = dictionaryOf(objects, reference)
    const lists = (list: Value[]) => list.some((one) => one instanceof Reference && one.id === reference.id)
    const pages = onPages.flatMap((list, n) => (lists(list) ? [n] : [])).join()
    for (const kid of listOf(objects, own.get('Kids'))) waiting.push(kid)
    if (ACTIONS.some((key) => own.has(key))) return null
    if (own.has('Kids') && !own.has('Rect') && pages === '') continue
    const field = readWidget(objects, own)
    if (!field) return null
    fields.push({ ...field, reference, pages })
  }
  return fields
}

function readWidget(objects: Objects, own: Dictionary): Pick<Field, 'box' | 'signature'> | null {
  const parent = dictionaryOf(objects, own.get('Parent'))
  const get = (key: string) => resolve(objects, own.get(key) ?? parent.get(key))
  const kind = resolve(objects, own.get('Subtype'))
  const isWidget = kind === 'Widget' || (kind === null && !own.has('Rect'))
  if (!isWidget || get('FT') !== 'Sig' || ACTIONS.some((key) => parent.has(key))) return null
  const corners = listOf(objects, own.get('Rect')).map((one) => numberOf(resolve(objects, one)))
  if (corners.length !== (kind === null ? 0 : 4)) return null
  const box = boxOf(pairsOf(corners))
  const isVisible = box.left < box.right && box.bottom < box.top
  if (isVisible && numberOf(get('F') ?? 0) & UNBOUND) return null
  return {
    box: isVisible ? box : null,
    signature: get('V') === null ? null : dictionaryOf(objects, get('V')),
  }
}
