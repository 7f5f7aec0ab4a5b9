import type { Question, TableAnswers, TableChoice } from '../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import { quoteColumn, tellColumn } from './table-choose.ts'
import { findRelatives, splitHeading } from './table-relatives.ts'
import {
  findReplaced,
  FIRST,
  isName,
  isOfPerson,
  listReplacements,
  ownerParameter,
  SECOND,
} from './table-replace.ts'
import { ALL_ROWS } from './table-splits.ts'
import { hasNik } from './table-tally.ts'
import {
  findNumberKind,
  OF_ACCOUNT,
  OF_PARENT,
  pairColumns,
  roleOf,
  type SampledColumn,
} from './checks/pair-columns.ts'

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
  const owner = findRelatives(columns.map(({ judul }) => judul))[columns.indexOf(column)] ?? ''
  const kind = findNumberKind(column.judul)
  if (isNoRival(column, owner) || !(isAboutAid || (kind && !owner))) return null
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

/** The unread columns whose numbers need no answer: a parent's, an account's, or a card that the door has no use for. */
export function listBystanders(columns: readonly SampledColumn[], isAboutAid: boolean): number[] {
  const owners = findRelatives(columns.map(({ judul }) => judul))
  const [nik, card] = ['nik', 'no_kk'].map((name) => columns.find(({ sebagai }) => sebagai === name))
  return columns
    .filter((column, n) => {
      if (column.sebagai !== '') return false
      if (isNoRival(column, owners[n] ?? '') || (owners[n] && !isAboutAid)) return true
      return nik && ((!card && findNumberKind(column.judul) === 'no_kk') || isOfHeads(column, nik))
    })
    .map(({ place }) => place)
}

function isNoRival({ judul }: SampledColumn, owner: string): boolean {
  const heading = [...splitHeading(judul), owner].join(' ')
  return OF_PARENT.test(heading) || OF_ACCOUNT.test(heading)
}

/** A copy of the column that is read, or the NIK of each family's head beside all its members. */
function repeats(column: ChosenColumn, read: ChosenColumn): boolean {
  return JSON.stringify(column.words) === JSON.stringify(read.words) || isOfHeads(column, read)
}

function isOfHeads({ words, filled, rows }: SampledColumn, read: SampledColumn): boolean {
  const own = new Set(read.words.flatMap((one) => (one.rows === 1 ? one.text : [])))
  return read.sebagai === 'nik' && filled === rows && words.some((one) => one.rows > 1 && own.has(one.text))
}

/** A NIK with a name of its own is another person's, who must not get the first one's birth date or card. */
function offerSwap(column: ChosenColumn, read: ChosenColumn, columns: readonly ChosenColumn[]): TableChoice {
  const name = read.sebagai === 'nik' ? findName(column, columns) : undefined
  const dropped = name
    ? columns.filter((one) => isOfPerson(one.sebagai) && !mayBeEithers(one, column.place))
    : [read]
  return {
    nilai: `ambil.${read.place}${name ? `.${name.place}` : ''}`,
    label: (name ? [column, name] : [column]).map(tellColumn).join(', '),
    akibat: tellReplaced(...dropped),
  }
}

/** What the chooser says of a column that is read in place of another. */
export function noteReplacing(
  place: number,
  columns: readonly ChosenColumn[],
  answers?: TableAnswers,
): Pick<ChosenColumn, 'note' | 'isReplacing'> {
  const replaced = findReplaced(place, columns, answers)
  return replaced ? { note: tellReplaced(replaced), isReplacing: true } : {}
}

function tellReplaced(...columns: readonly ChosenColumn[]): string {
  return say('tabel.nomor.diganti', { kolom: columns.map(tellColumn).join(', ') })
}

/** A death may be the reason for the replacement, or the subject of the list. */
function mayBeEithers({ sebagai, place }: ChosenColumn, from: number): boolean {
  if (sebagai === 'status_dasar' || sebagai === 'tanggal_meninggal') return true
  return place > from && isOfPerson(sebagai) && sebagai !== 'nik' && !isName(sebagai)
}

/**
 * Once another person is chosen: asks whose each column is that may be either's. `remarked`: those that say dead or gone.
 * `ofFamily`: more columns to ask about. Only imports pass it, where a verifier checks the replaced person.
 */
export function askOwners(
  columns: readonly ChosenColumn[],
  answers: TableAnswers = {},
  remarked: readonly number[] = [],
  ofFamily?: readonly string[],
): Question[] {
  const chosen = listReplacements(answers).find(({ name }) => name !== undefined)
  const [first, second] = [chosen?.to, chosen?.from].map((at) => columns.find(({ place }) => place === at))
  if (!first || second?.sebagai !== '') return []
  const labelOf = (one: ChosenColumn): string => say('tabel.nomor.orang', { judul: tellColumn(one) })
  const pilihan = [
    {
      nilai: FIRST,
      label: labelOf(first),
      akibat: say(ofFamily ? 'tabel.nomor.milik_diganti' : 'tabel.nomor.milik_lama'),
    },
    { nilai: SECOND, label: labelOf(second) },
  ]
  return columns.flatMap((column): Question | [] => {
    const parameter = ownerParameter(column.place)
    const isRemark =
      ['', 'alasan'].includes(column.sebagai) && (remarked.includes(column.place) || parameter in answers)
    if (
      column.filled === 0 ||
      !(isRemark || ofFamily?.includes(column.sebagai) || mayBeEithers(column, second.place))
    )
      return []
    const teks = say('tabel.nomor.milik', { judul: tellColumn(column) })
    return { tentang: 'kolom', parameter, teks, contoh: quoteColumn(column), pilihan, bawaan: null }
  })
}

/** The name that stands with it, or else "Nama Pengganti" or "Pengganti" for "NIK Pengganti". */
function findName(numbers: ChosenColumn, columns: readonly ChosenColumn[]): ChosenColumn | undefined {
  const pair = pairColumns(columns).find(({ nik }) => nik === numbers.place)
  return columns.find(
    (one) =>
      one !== numbers &&
      one.sebagai === '' &&
      (pair ? one.place === pair.name : roleOf(one.judul) === roleOf(numbers.judul)) &&
      one.words.some(({ text }) => /\p{L}{3}/u.test(text)),
  )
}
