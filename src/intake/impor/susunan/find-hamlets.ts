import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { sampleColumns } from '../../../core/table/checks/pair-columns.ts'
import { namesTime } from '../../../core/table/sheet-values.ts'
import { isAddress } from '../../../core/table/table-relatives.ts'
import { findPlaceKind } from '../../../core/table/table-titles.ts'
import type { Asking } from './doubt.ts'

/** The columns that may hold the hamlets which a list lacks. Many hamlets are named like a village elsewhere in the regency. */
export function findHamletColumns(asking: Asking): ChosenColumn[] {
  const { layout, susunan, columns, guess } = asking
  if (susunan.kolom.includes('dusun')) return []
  return columns.filter((column) => {
    const { place, sebagai, judul, words } = column
    if (sebagai === 'nama_desa') return guess.clues[place] === 'isi' && !areVillagesBorneOut(asking)
    const isOpen = sebagai === '' && !layout.names[place] && !guess.isOthers[place]
    const isText = words.length > 1 && words.every(({ text }) => mayBeHamlet(text))
    if (!isOpen || !isText || guess.clues[place] === 'layout' || /^alamat|status/i.test(judul)) return false
    return namesHamlets(column) || isSharedBesideAddress(column, asking)
  })
}

/** A form's key, such as `uuid:3f2a…` or `submitted_via_web`, is no name. */
function mayBeHamlet(text: string): boolean {
  return /\p{L}{3}/u.test(text) && !/\d\p{L}+\d|\p{L}_\p{L}|^uuid|:\/\//u.test(text) && !namesTime(text)
}

/** Every name is a village's, in a district that issued some of the list's NIKs. */
function areVillagesBorneOut({ account, guess, susunan }: Asking): boolean {
  const districts = new Set(guess.columns[susunan.kolom.indexOf('nik')]?.filled.map((nik) => nik.slice(0, 6)))
  return (
    account.places.length === 0 &&
    account.villages.every(({ kode_desa }) => districts.has(kode_desa.slice(0, 6)))
  )
}

/** "Dusun Krajan", or its own heading with a number, as "Jaga 2" under "Jaga". */
function namesHamlets({ judul, words }: ChosenColumn): boolean {
  const isHamlet = (text: string): boolean => !/^(desa|kecamatan|r[tw]|)$/.test(findPlaceKind(text) ?? '')
  const isNumbered = (text: string): boolean =>
    text.replace(/ (\d{1,2}|[ivx]{1,4})$/i, '').toLowerCase() === judul.trim().toLowerCase()
  return words.every(({ text }) => isHamlet(text)) || words.every(({ text }) => isNumbered(text))
}

/** Each family has one value, and it stands next to a part of their address. */
function isSharedBesideAddress({ place }: ChosenColumn, { layout, susunan: { kolom } }: Asking): boolean {
  if (![place - 1, place + 1].some((n) => isAddress(kolom[n] ?? ''))) return false
  const sample = sampleColumns(layout, kolom)
  const cards = sample.find(({ sebagai }) => sebagai === 'no_kk')?.cells ?? []
  const homes = new Set(sample[place]?.cells?.map((cell, n) => `${cards[n]} ${cell}`))
  return new Set(cards).size < cards.length && homes.size === new Set(cards).size
}
