import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { askMeaning } from '../../../core/table/table-choose.ts'
import { isAddress, isPrivate, splitHeading } from '../../../core/table/table-relatives.ts'
import {
  columnLabel,
  findKolom,
  isReadable,
  type Kolom,
  RECEIVED,
} from '../../../core/table/vocabulary/column-names.ts'
import { doubtColumns } from './doubt-columns.ts'
import type { Asking, Doubt } from './doubt.ts'
import { askAlike } from './ask-unread.ts'
import { contradictsTitle } from './fill-program.ts'
import { listsDisabilities } from './guess-likeness.ts'
import { isGoneRemark } from '../../../core/table/vocabulary/gone-remarks.ts'
import { readPresence } from '../../../core/table/vocabulary/mark-words.ts'

/** A column whose guess is in doubt, and what the sheet fills in for it. */
export interface DoubtedColumn {
  /** As it was guessed. */
  column: ChosenColumn<Kolom>
  doubt: Doubt
  filled: Kolom | ''
}

/** Judged by how the file was proposed, whatever its sender has chosen since. */
export function listDoubtedColumns(asking: Asking): DoubtedColumn[] {
  const { susunan, kamus } = asking.proposed ?? asking
  const columns = asking.columns.map((one) => ({ ...one, sebagai: susunan.kolom[one.place] ?? '' }))
  const first = { ...asking, susunan, kamus, columns }
  const [alike, harmful] = [askAlike(first), doubtColumns(first)]
  return columns.flatMap((column): DoubtedColumn | [] => {
    if (column.sebagai === 'program_usulan' && !susunan.per_baris && contradictsTitle(column, first)) {
      const choice = { nilai: column.sebagai, label: columnLabel(column.sebagai) }
      return { column, doubt: askMeaning(column, [choice]), filled: '' }
    }
    const isOwn = ({ parameter }: Question): boolean => parameter === `kolom.${column.place}`
    const doubt: Doubt | undefined = harmful.find(isOwn) ?? alike.find(isOwn)
    if (!doubt) return []
    if (column.sebagai === '') return { column, doubt, filled: fillUnread(column, doubt, first) }
    const isWrong =
      isAboutAid(column, first) ||
      (alike.some(isOwn) && mayBeOthers(column, first)) ||
      (doubt.certainty === 'unsure' && mayWait(column, first))
    return { column, doubt, filled: isWrong ? '' : column.sebagai }
  })
}

/** In a list of recipients or proposals, a status that speaks of nobody's life or move is that of the aid. */
export function isAboutAid({ sebagai, words }: ChosenColumn, { susunan, tujuan }: Asking): boolean {
  if (sebagai !== 'status_dasar' || (susunan.jenis !== 'penerima' && tujuan !== 'usulan')) return false
  return !words.some(
    ({ text }) => /hidup|^\d+$/i.test(text) || readPresence(text) === false || isGoneRemark(text),
  )
}

/** Only cells that say by themselves what they are, and the address on the family's card. */
function fillUnread({ judul, words }: ChosenColumn, { pilihan }: Question, { susunan }: Asking): Kolom | '' {
  const likely = pilihan[0]?.nilai
  const [first = '', ...rest] = splitHeading(judul)
  const own = findKolom(first)
  if (own === likely && isAddress(own) && findKolom(`no ${rest.join(' ')}`) === 'no_kk') return own
  if (own === likely && own === 'alamat' && isAddress(findKolom(rest.join(' ')))) return own
  if (likely === RECEIVED) return susunan.jenis === 'penerima' ? likely : ''
  return likely === 'disabilitas' &&
    listsDisabilities(
      judul,
      words.map(({ text }) => text),
    )
    ? likely
    : ''
}

/** A missing fact harms less than somebody else's. The checks guard names and NIKs. */
function mayBeOthers({ sebagai, place }: ChosenColumn<Kolom>, { guess, susunan }: Asking): boolean {
  if (
    isReadable([sebagai]) ||
    (/^(status_dasar|tanggal_meninggal)$/.test(sebagai) && susunan.jenis === 'pergi')
  )
    return false
  return isPrivate(sebagai) || (isAddress(sebagai) && guess.isOthers[place] === true)
}

/** Unread, a word for dead or gone still holds its row, but a code would not. */
function mayWait({ sebagai, words }: ChosenColumn, { tujuan, susunan }: Asking): boolean {
  if (sebagai === 'desil') return tujuan !== 'desil'
  if (sebagai === 'disabilitas') return true
  const gone = words.filter(({ text }) => readPresence(text) === false)
  return (
    sebagai === 'status_dasar' && susunan.jenis !== 'pergi' && gone.every(({ text }) => isGoneRemark(text))
  )
}
