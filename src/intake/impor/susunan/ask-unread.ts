import type { ChosenColumn, Word } from '../../../platform/lib/formats/table/table-reading.ts'
import { findLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { askMeaning, askPlace } from '../../../core/table/table-choose.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { isAddress, isPrivate, splitHeading } from '../../../core/table/table-relatives.ts'
import { holdsNames } from '../../../core/table/table-likeness.ts'
import { askRival } from '../../../core/table/table-rivals.ts'
import {
  ADDED_UP,
  columnLabel,
  findKolom,
  type Kolom,
  kolomOf,
  PLACES,
} from '../../../core/table/vocabulary/column-names.ts'
import { hasPlace } from '../read/layout/susunan.ts'
import { isWordColumn } from '../read/values/word-columns.ts'
import type { Asking } from './doubt.ts'
import { findLikeness } from './guess-likeness.ts'

const NEWER =
  /^((ter)?baru|sekarang|terkini|perbaikan|perubahan|revisi|koreksi|benar|seharusnya|menjadi|sesudah)$/

/** By a column's counted cells: one request asks about each of hundreds of columns several times. */
const likenesses = new WeakMap<readonly Word[], Kolom[]>()

/** Asks about each unread column that looks like one of ours, and each read one that may be somebody else's. */
export function askAlike(asking: Asking): Question[] {
  const { jawaban = {}, dipastikan = [] } = asking.susunan
  return asking.columns.flatMap((column, n): Question | [] => {
    if (`kolom.${n}` in jawaban || dipastikan.includes(`isi.${n}`)) return []
    const choices = findMeanings(column, asking).map((nilai) => ({ nilai, label: columnLabel(nilai) }))
    const other = { nilai: '', label: 'Hal lain, atau tentang orang lain: jangan dibaca' }
    return choices.length > 0 ? askMeaning(column, [...choices, other]) : []
  })
}

/** Without a name no new person is stored. */
export function askNames({ columns, susunan, tujuan }: Asking): Question[] {
  if (tujuan === 'desil' || susunan.kolom.includes('nama_lengkap')) return []
  const texts = columns.filter((one) =>
    one.sebagai === ''
      ? one.words.some(({ text }) => /\p{L}{3}/u.test(text))
      : one.sebagai === 'nama_ibu_kandung' || (isWordColumn(one.sebagai) && holdsNames(one)),
  )
  if (texts.length === 0) return []
  const question = askPlace('nama_lengkap', 'nama', texts)
  const none = { nilai: UNREAD, label: 'Tidak ada', akibat: 'Orang baru tidak bisa disimpan tanpa nama.' }
  return [{ ...question, pilihan: [...question.pilihan, none] }]
}

/** What an unread column may be; or what a column is read as, though it may be a relative's or out of date. */
export function findMeanings(
  { judul, place, sebagai, words }: ChosenColumn<Kolom>,
  { columns, susunan: { kolom }, guess, layout, tujuan }: Asking,
): Kolom[] {
  const { clues, isOthers } = guess
  // of "No KK Lama" and "No KK Baru" only one can be read, so both are asked
  for (const other of sebagai === '' ? columns.slice(place, place + 1) : columns) {
    const heading =
      other.sebagai || isOthers[other.place] || clues[other.place] === 'layout'
        ? []
        : splitHeading(other.judul)
    const bare = heading.filter((word) => !NEWER.test(word))
    const newer = bare.length < heading.length && other.filled > 0 && findKolom(bare.join(''))
    // a number that only some rows have replaces the old one in those
    if (newer && other.filled < other.rows && askRival(other, columns, false)) continue
    if (newer && (sebagai ? sebagai === newer : kolom.includes(newer))) return [newer]
  }
  if (sebagai !== '') {
    const followsName = /^nama\W*(ayah|bapak|suami|iste?ri|wali|orang ?tua|ortu)/i.test(
      layout.headings[place - 1] ?? '',
    )
    const isDoubted = isOthers[place] || (followsName && /^(pekerjaan|pendidikan|nik)$/.test(sebagai))
    const isOnParent = layout.sheets.some(({ sheet }) => sheet.join?.parent.sample[0]?.cells.includes(judul))
    const isOfFamily = isOnParent || /kepala|krt/i.test(judul)
    const mayDiffer = isPrivate(sebagai) || ((isAddress(sebagai) || hasPlace([sebagai])) && !isOfFamily)
    return isDoubted && mayDiffer && !findLayout(tujuan, layout.headings)?.columns[place] ? [sebagai] : []
  }
  // a register has no proposed programme, but such a column may name who receives one
  if (clues[place] === 'layout' || !['', 'program_usulan'].includes(layout.names[place] ?? '')) return []
  const isWanted = (one: Kolom): boolean =>
    (ADDED_UP.includes(one) || !kolom.includes(one)) &&
    !(PLACES.includes(one) && kolom.includes('kode_desa')) &&
    !(isOthers[place] && isPrivate(one)) &&
    one !== 'nama_lengkap'
  const filled = words.flatMap(({ text }) => readOptionalCell(text) || [])
  const alike =
    likenesses.get(words) ?? findLikeness({ judul, filled }, kolomOf(tujuan)).map((one) => one.kolom)
  likenesses.set(words, alike)
  return alike.filter(isWanted)
}
