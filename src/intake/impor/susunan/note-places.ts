import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { listShapeHolds } from '../../../core/table/checks/shape-holds.ts'
import { quoteWords } from '../../../core/table/table-choose.ts'
import { findPlaceKind, textOf } from '../../../core/table/table-titles.ts'
import { PLACES } from '../../../core/table/vocabulary/column-names.ts'
import { placeWords } from '../../../core/wilayah/place-name.ts'
import type { NamedPlace } from '../../../core/wilayah/village-by-name.ts'
import { tellDesa } from '../account/tell-account.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import { listNamedPlaces } from '../read/layout/titles.ts'
import { wordField } from './apply-answers.ts'
import type { Asking } from './doubt.ts'
import { leadingFinder } from './fill-village.ts'
import { placeKinds } from './guess-unnamed.ts'

const MOST_NAMED = 3
/** An office's own address says nothing about its list. */
const OFFICE_ADDRESS = /^(alamat|jl|jalan)\b/i

/** One line when a title or an unread column names a village of the regency that no row is given. */
export function noteOtherVillage(asking: Asking): SheetCheck[] {
  const { account, wilayah, kode_wilayah, tujuan } = asking
  const used = account.villages.map(({ kode_desa }) => kode_desa).filter((kode) => wilayah.nama(kode))
  if (
    tujuan === 'desil' ||
    asking.susunan.jawaban?.[DAFTAR] === 'pindah' ||
    !used[0] ||
    (!account.isWhole && used.length > 1)
  )
    return []
  const region = kode_wilayah.length < 4 ? used[0].slice(0, 4) : kode_wilayah
  const [findDesa, kindOf] = [leadingFinder({ ...asking, kode_wilayah: region }), placeKinds(wilayah, region)]
  const usedNames = used.map((kode) => placeWords(wilayah.nama(kode)).join(''))
  const others = listSaidVillages(asking).flatMap((place) => {
    const kode = findDesa(place)
    if (kode !== '') return used.includes(kode) ? [] : wilayah.nama(kode)
    // several villages may have this name
    const isVillage = ['desa', 'both'].includes(kindOf(place.desa))
    return isVillage && !usedNames.includes(placeWords(place.desa).join('')) ? place.desa : []
  })
  if (others.length === 0) return []
  const named = [...Map.groupBy(others, (nama) => nama.toLowerCase()).values()]
  const lain = quote(named.map(([nama = '']) => nama))
  const desa = quote(used.map((kode) => tellDesa(kode, wilayah)))
  return [{ state: 'perhatikan', isAbove: true, text: say('isi_lembar.desa_disebut', { lain, desa }) }]
}

function listSaidVillages({ layout, susunan, columns, guess }: Asking): NamedPlace[] {
  const titles = layout.sheets
    .filter((_, n) => susunan.lembar?.includes(n))
    .flatMap(({ sample, head }) => sample.filter(({ baris }) => baris < (head?.baris ?? 0)).map(textOf))
    .filter((text) => !OFFICE_ADDRESS.test(text))
  const cells = columns
    .filter(({ place, sebagai }) => !sebagai && layout.names[place] === 'nama_desa' && !guess.isOthers[place])
    .flatMap(({ words }) => words.map(({ text }) => ({ desa: text, kecamatan: '', kabkota: '' })))
  return [...titles.flatMap(listNamedPlaces), ...cells]
}

/** Rows wait whose village is none that we know. In a list of moves it may be where they went. */
export function checkUnknownVillages({ account, susunan }: Asking): SheetCheck[] {
  const column = susunan.kolom.indexOf('nama_desa')
  // another check asks whether the column holds villages at all
  const isAsked = listShapeHolds(susunan.jawaban ?? {}).some(
    (one) => one.check === 'kolom' && one.place === column,
  )
  if (column < 0 || account.places.length === 0 || isAsked) return []
  const unread = susunan.kolom.flatMap((one, n) => (PLACES.includes(one) ? [[`kolom.${n}`, '']] : []))
  const buttons = [{ label: say('isi_lembar.desa_asing.bukan'), sets: Object.fromEntries(unread) }]
  const text = say('isi_lembar.desa_asing', { kata: quote(account.places.map(({ kata }) => kata)) })
  const parameters = account.places.slice(0, MOST_NAMED).map(({ kata }) => wordField('desa', kata))
  return [{ state: 'gagal', text, column, buttons, parameters }]
}

/** A hamlet above its rows goes into no address, unless it is part of a family's block. */
export function noteHamletTitles({ layout, susunan, tujuan }: Asking): SheetCheck[] {
  if (tujuan === 'desil' || susunan.blok || susunan.kolom.includes('dusun')) return []
  const titles = layout.sheets
    .filter((_, n) => susunan.lembar?.includes(n))
    .flatMap(({ sample }) => sample.filter(({ cells }) => new Set(cells.filter(Boolean)).size <= 2))
    .map(textOf)
    .filter((text) => /^(dusun|kampung|lingkungan|dukuh)$/.test(findPlaceKind(text) ?? ''))
  if (titles.length === 0) return []
  return [{ state: 'catatan', isAbove: true, text: say('isi_lembar.judul_dusun', { kata: quote(titles) }) }]
}

function quote(texts: readonly string[]): string {
  return quoteWords(
    [...new Set(texts)].map((text) => ({ text, rows: 1 })),
    MOST_NAMED,
  )
}
