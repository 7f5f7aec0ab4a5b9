import type { ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { dropOwner, splitHeading } from './table-relatives.ts'
import { isAboutList, listValues } from './table-splits.ts'
import { findPlaceKind, speaksAgainst } from './table-titles.ts'
import { findKolom } from './vocabulary/column-names.ts'
import { isAid } from './vocabulary/mark-words.ts'

const MAY_DECIDE = ['alasan', 'status_dasar', 'tanggal_meninggal', 'program_usulan', 'nama_lengkap']
/** A gap in these says nothing about the list, and other words may stand beside their names. */
const BACKGROUND = ['pekerjaan', 'pendidikan']
const MEASURE = /^[<>±\s]*(rp\W*)?\d[\d.,\s-]*(?![\d.,\s-])(.*)$/i

/** Its heading names a plain fact, as "Pekerjaan Ayah" does; or its values only number one, as "Ketua RT 004" does. */
export function statesFact(column: ChosenColumn): boolean {
  const texts = listValues(column).map(({ text }) => text)
  if (isAboutList(column) || texts.some(speaksAgainst)) return false
  if (BACKGROUND.includes(findKolom(splitHeading(column.judul)[0] ?? ''))) return true
  if (texts.includes('')) return false
  if (isMeasure(column) || texts.every((text) => findPlaceKind(text) !== null)) return true
  const isFact = (name: string): boolean => {
    const kolom = findKolom(name)
    return kolom !== '' && !isAid(kolom) && !MAY_DECIDE.includes(kolom)
  }
  const [stem = '', other] = new Set(texts.map((text) => text.replace(/\P{L}+/gu, ' ').trim()))
  if (other === undefined && texts.length > 1) return isFact(stem.split(' ').at(-1) ?? '')
  return isFact(dropOwner(column.judul))
}

/** Numbers with one unit, or amounts. A small bare number may be a verdict's code, and a long one a card. */
export function isMeasure({ words }: ChosenColumn): boolean {
  const units = words.map(({ text }) => {
    const [, money, unit = ''] = MEASURE.exec(text) ?? []
    if (money || /^[1-9]\d{1,4}[.,]?000$|^\d{1,3}([.,]\d{3}){1,2}$/.test(text)) return 'rp'
    // a day has its year behind the month
    return /^\p{L}/u.test(unit) && !/\d\d/.test(unit) ? unit.toLowerCase() : ''
  })
  return new Set(units).size === 1 && units[0] !== ''
}
