import type { Question, TableChoice } from '../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import { quoteColumn, tellColumn } from './table-choose.ts'
import { findRelatives, isPersonal, splitHeading } from './table-relatives.ts'
import { ALL_ROWS } from './table-splits.ts'
import { hasNik } from './table-tally.ts'

/** Numbers of a parent, and those that only look like a NIK. */
const NO_RIVAL = /\b(nik)?(ayah|bapak|ibu)\b|\b((no)?rek(ening)?|kks|account|ref(erensi)?|transaksi)\b/
const LABELS = /\b(no|nomor|nik|ktp|nama|lengkap)\b| /g

/**
 * For an unread column with other NIKs or card numbers than the one that is read: asks which is meant. Null for any other column.
 * Unless the list `isAboutAid`, only one that is headed as the person's own number is asked.
 */
export function askRival(
  column: ChosenColumn,
  columns: readonly ChosenColumn[],
  isAboutAid: boolean,
): Question | null {
  const { sebagai, words, place } = column
  const figures = words.filter(({ text }) => /\d{4}/.test(text))
  if (sebagai !== '' || figures.filter(({ text }) => hasNik(text)).length * 2 <= figures.length) return null
  const heading = headingOf(column)
  const owner = findRelatives(columns.map(({ judul }) => judul))[columns.indexOf(column)] ?? ''
  const kind = /nik|ktp/.test(heading) ? 'nik' : /kk\b|kartu keluarga/.test(heading) ? 'no_kk' : null
  if (NO_RIVAL.test(`${heading} ${owner}`) || !(isAboutAid || (kind && !owner))) return null
  const rivals = columns.filter((one) => (kind ? [kind] : ['nik', 'no_kk']).includes(one.sebagai))
  if (rivals.length === 0 || rivals.some((read) => repeats(column, read))) return null
  const kept = {
    nilai: ALL_ROWS,
    label: rivals.map(tellColumn).join(', '),
    akibat: say('tabel.nomor.dilewati', { kolom: tellColumn(column) }),
  }
  return {
    tentang: 'kolom',
    parameter: `saring.${place}`,
    teks: say('tabel.nomor.tanya', { judul: tellColumn(column) }),
    contoh: quoteColumn(column),
    pilihan: [kept, ...rivals.map((read) => offerSwap(column, read, columns))],
    bawaan: null,
  }
}

/** A copy of the column that is read, or the NIK of each family's head beside all its members. */
function repeats({ words, filled, rows }: ChosenColumn, read: ChosenColumn): boolean {
  if (JSON.stringify(words) === JSON.stringify(read.words)) return true
  const own = new Set(read.words.flatMap((one) => (one.rows === 1 ? one.text : [])))
  return read.sebagai === 'nik' && filled === rows && words.some((one) => one.rows > 1 && own.has(one.text))
}

/** A NIK with a name of its own is another person's, who must not get the first one's birth date or card. */
function offerSwap(column: ChosenColumn, read: ChosenColumn, columns: readonly ChosenColumn[]): TableChoice {
  const nameAs = columns.find(({ sebagai }) => /^nama(_lengkap)?$/.test(sebagai))?.sebagai
  const name = read.sebagai === 'nik' ? findName(column, columns) : undefined
  const dropped = name
    ? columns.filter(
        ({ sebagai }) =>
          isPersonal(sebagai) || /^(no_kk|hubungan|nama_ibu|nomor_rek|nama_bank)/.test(sebagai),
      )
    : [read]
  const taken = name && nameAs ? [column, name] : [column]
  const jumlah = column.rows - column.filled
  return {
    nilai: [
      'ganti',
      ...new Set([read, ...dropped].map(({ place }) => place)),
      ...taken.map((one) => `${one.place}-${one === name ? nameAs : read.sebagai}`),
    ].join('.'),
    label: taken.map(tellColumn).join(', '),
    akibat: [
      say('tabel.nomor.dilewati', { kolom: dropped.map(tellColumn).join(', ') }),
      ...(jumlah > 0 ? [say('tabel.nomor.kosong', { jumlah })] : []),
    ].join(' '),
  }
}

/** "Nama Pengganti" or "Pengganti", for "NIK Pengganti". */
function findName(numbers: ChosenColumn, columns: readonly ChosenColumn[]): ChosenColumn | undefined {
  const roleOf = (one: ChosenColumn): string => headingOf(one).replace(LABELS, '')
  return columns.find(
    (one) =>
      one !== numbers &&
      one.sebagai === '' &&
      roleOf(one) === roleOf(numbers) &&
      one.words.some(({ text }) => /\p{L}{3}/u.test(text)),
  )
}

function headingOf({ judul }: ChosenColumn): string {
  return splitHeading(judul).join(' ')
}
