import type {
  RowResult,
  SheetButton,
  SheetCheck,
  SheetField,
} from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion, type TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { tellColumn } from '../table-choose.ts'
import { listReplacements } from '../table-replace.ts'
import { askRival } from '../table-rivals.ts'
import { hashWord } from '../table-words.ts'
import { offerReadingAs } from './offer-reading.ts'
import { holdsNikList, isNoCard, mayBeCard } from './pair-columns.ts'
import { CHECK, type Checked, DISMISSED, type Hold, isDismissed } from './row-checks.ts'

interface Read {
  columns: readonly ChosenColumn[]
  answers: TableAnswers
  /** Its door has a column for family cards. */
  takesCards: boolean
}

/** The lines for what `RowChecks` has found. An answered line stays, so that its answer can be changed. */
export function listRowChecks(checked: Checked, read: Read): SheetCheck[] {
  return [
    ...checkCount(checked, read),
    ...checkColumns(checked, read),
    ...checkOutside(checked, read),
    ...checkMixed(checked, read),
  ]
}

/** What stands beside a row that a check holds. */
export function resultOfHold({ check, columns }: Hold): RowResult {
  return { kind: 'dilihat', text: say('periksa_lembar.sebab', { check }), columns }
}

/** The field that lets a check's rows go on. */
export function offerDismissal(
  parameter: string,
  label: string,
  answers: TableAnswers,
  nilai = DISMISSED,
): SheetField {
  const pilihan = [
    { nilai: '', label: say('periksa_lembar.belum') },
    { nilai, label },
  ]
  const teks = say('periksa_lembar.jawaban')
  return { ...askQuestion({ tentang: 'baris', parameter, teks, pilihan, bawaan: '' }, answers), label: teks }
}

function checkCount(checked: Checked, { columns, answers }: Read): SheetCheck[] {
  const { read, cards = 0, copies = 0, leftOut = 0, unread, outside } = checked
  const jumlah = read + copies + leftOut + sumBy(unread, (one) => one.jumlah) + (outside?.jumlah ?? 0)
  if (jumlah === 0) return []
  if (jumlah === read) return [{ state: 'lulus', text: say('periksa_lembar.nomor.semua', { jumlah, cards }) }]
  const known = unread.filter(({ isKnown }) => isKnown).map(({ place }) => nameColumn(place, columns))
  // each column's own line says it all
  if (read === 0 && known.length === 0) return []
  const sentences = [
    say('periksa_lembar.nomor.sebagian', { read, jumlah, cards }),
    copies > 0 && say('periksa_lembar.nomor.salinan', { jumlah: copies }),
    leftOut > 0 && say('periksa_lembar.nomor.tidak_ikut', { jumlah: leftOut }),
    known.length > 0 && say('tabel.nomor.dilewati', { kolom: known.join(', ') }),
  ]
  const isSettled =
    unread.every(({ place }) => isDismissed(place, answers)) &&
    (!outside || offerOutside(outside, answers).jawaban)
  return [{ state: isSettled ? 'lulus' : 'catatan', text: sentences.filter(Boolean).join(' ') }]
}

function checkColumns({ unread }: Checked, read: Read): SheetCheck[] {
  const { columns, answers } = read
  const open = unread
    .filter(({ isKnown }) => !isKnown)
    .map(({ place, jumlah, row }): SheetCheck => {
      const state = isDismissed(place, answers) ? 'lulus' : 'gagal'
      const text = say('periksa_lembar.nomor.kolom', { jumlah, judul: nameColumn(place, columns), state })
      const buttons = state === 'gagal' ? [...offerAsNik(place, columns), ...offerAsCard(place, read)] : []
      return { state, text, row, column: place, fields: [offerNumbers(place, read)], buttons }
    })
  const replacing = listReplacements(answers)
    .filter(({ from }) => columns.some(({ place, sebagai }) => place === from && sebagai === ''))
    .filter(({ from }) => unread.every(({ place }) => place !== from))
    .map(({ from }): SheetCheck => {
      const text = say('periksa_lembar.nomor.ganti', { judul: nameColumn(from, columns) })
      return { state: 'lulus', text, column: from, fields: [offerNumbers(from, read)] }
    })
  return [...open, ...replacing]
}

/** Without any NIKs, leaving these unread must not be the only answer. */
function offerAsNik(place: number, columns: readonly ChosenColumn[]): SheetButton[] {
  const column = columns.find((one) => one.place === place)
  if (!column || !holdsNikList(column) || columns.some(({ sebagai }) => sebagai === 'nik')) return []
  // "NIK KK" is often the card
  if (/kk\b/i.test(column.judul) && !column.words.some(({ text }) => isNoCard(text))) return []
  return [offerReadingAs(column, 'nik', 'NIK')]
}

/** OpenSID's list of recipients has their cards under "No. Peserta". */
function offerAsCard(place: number, { columns, takesCards }: Read): SheetButton[] {
  const column = columns.find((one) => one.place === place)
  if (!column || !takesCards || columns.some(({ sebagai }) => sebagai === 'no_kk')) return []
  const isOfCards = column.words.every(({ text }) => text === '' || mayBeCard(text))
  return isOfCards ? [offerReadingAs(column, 'no_kk', say('tabel.kolom.no_kk'))] : []
}

/** A column of nothing but numbers may also be read in place of the one that is. */
function offerNumbers(place: number, { columns, answers }: Read): SheetField {
  const field = offerDismissal(CHECK.numbers(place), say('periksa_lembar.nomor.lewati'), answers)
  const column = columns.find((one) => one.place === place)
  const isPlain = column?.words.some(({ text }) => /\d{4}/.test(text) && !/\p{L}/u.test(text))
  const rival = column && isPlain && !field.jawaban && askRival(column, columns, true)
  if (!rival) return field
  const pilihan = [...field.pilihan.slice(0, 1), ...rival.pilihan]
  return {
    ...askQuestion({ ...rival, pilihan, bawaan: '' }, answers),
    label: say('periksa_lembar.nomor.berlaku'),
  }
}

function checkOutside({ outside }: Checked, { answers }: Read): SheetCheck[] {
  if (!outside) return []
  const field = offerOutside(outside, answers)
  const text = say('periksa_lembar.nomor.luar', { jumlah: outside.jumlah })
  // it holds no row, so it stands where it is not overlooked
  const state = field.jawaban ? 'lulus' : 'perhatikan'
  return [{ state, text, row: outside.row, fields: [field], isAbove: true }]
}

/** The answer names the count and the sheets that were shown, so it lapses with them. A program's bare answer holds for any. */
function offerOutside(
  { jumlah, sheets = [] }: NonNullable<Checked['outside']>,
  answers: TableAnswers,
): SheetField {
  const shown = `${DISMISSED}.${jumlah}.${hashWord(sheets.join('x'))}`
  const said = answers[CHECK.outside] === DISMISSED ? { [CHECK.outside]: shown } : answers
  return offerDismissal(CHECK.outside, say('periksa_lembar.nomor.lewati'), said, shown)
}

function checkMixed({ mixed }: Checked, { columns, answers }: Read): SheetCheck[] {
  if (!mixed) return []
  const field = offerDismissal(CHECK.people, say('periksa_lembar.orang.satu'), answers)
  const state = field.jawaban ? 'lulus' : 'gagal'
  const [nik = '', lain = ''] = mixed.columns.map((place) => nameColumn(place, columns))
  const text = say('periksa_lembar.orang', { jumlah: mixed.jumlah, nik, lain, state })
  return [{ state, text, row: mixed.row, column: mixed.columns[0] ?? 0, fields: [field] }]
}

function nameColumn(place: number, columns: readonly ChosenColumn[]): string {
  const column = columns.find((one) => one.place === place)
  return column ? tellColumn(column) : say('tabel.kolom_ke', { nomor: place + 1 })
}
