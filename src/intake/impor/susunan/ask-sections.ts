import type { TableChoice, Question } from '../../../platform/lib/formats/table/table-question.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { villageFinder } from '../../../core/wilayah/village-by-name.ts'
import { findPlaceKind, suggestKind, withoutCounter } from '../../../core/table/table-titles.ts'
import { tellMeaning, tellSection } from '../account/tell-account.ts'
import { doorOf, KINDS } from '../list-kinds.ts'
import { AID_COLUMNS, isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { cellOfMeaning, DAFTAR, type Section } from '../read/layout/sections.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { hasPlace, villageOf } from '../read/layout/susunan.ts'
import { isGone, readTitle, type Subject, GONE } from '../read/layout/titles.ts'
import type { Asking } from './ask-impor.ts'
import { readGoneCell } from '../../../core/table/vocabulary/gone-remarks.ts'
import { listUnreadTitles } from './unread-titles.ts'

const MOST_ASKED = 40
/** More titles of unknown meaning are groups, such as families, and hold no file. */
const MOST_UNKNOWN = 8
export const PLAIN = { usulan: 'usulan', register: 'penduduk', desil: 'desil' } as const

/**
 * What the list is. On a page it must be answered when the file suggests something else than its door, or the sender has
 * named only a kind. A program's file goes on without an answer: it notes no aid, and people who may be gone wait.
 */
export function askDaftar(asking: Asking): Question[] {
  const { tujuan, susunan, isProgram } = asking
  if (!susunan.pintu) return []
  const { subject, title } = suggest(asking)
  const own = { usulan: AID_COLUMNS, register: [...AID_COLUMNS, ...GONE], desil: [] }[tujuan]
  const others = KINDS.filter(
    ({ nilai }) => nilai === PLAIN[tujuan] || (!isProgram && doorOf(nilai) !== tujuan),
  )
  const all: TableChoice[] = [
    ...others.map(({ nilai, label }) => ({ nilai, label })),
    ...own.map((nilai) => ({ nilai, label: tellMeaning(nilai, tujuan) })),
  ]
  const general = isGone(subject) ? 'pergi' : isAid(subject) ? 'penerima' : subject
  const kind = tujuan === 'register' ? subject : general
  const suggested = all.find(({ nilai }) => nilai === kind && nilai !== PLAIN[tujuan])
  const hint = suggested
    ? ` Tampaknya: ${suggested.label}. Benarkah itu berlaku bagi semua orang di dalamnya?`
    : ''
  const isOpen =
    suggested !== undefined ||
    subject === 'lewati' ||
    susunan.jenis !== undefined ||
    (subject === null && isRetitled(asking))
  return [
    {
      tentang: 'lembar',
      parameter: DAFTAR,
      teks: `Daftar apa ini?${hint}`,
      ...(title && { contoh: [`Judulnya: "${title}"`] }),
      pilihan: all.toSorted((a, b) => Number(b === suggested) - Number(a === suggested)),
      bawaan: isOpen && !isProgram ? null : isGone(subject) ? '' : PLAIN[tujuan],
    },
  ]
}

/** By the title that all its sheets agree on, or else by its columns. */
export function suggest({ layout, susunan, tujuan, columns }: Asking): {
  subject: Subject | null
  title: string
} {
  const read = layout.sheets.filter((_, n) => susunan.lembar?.includes(n))
  const subjects = new Set(read.map((one) => readTitle(titleOf(one)) ?? readTitle(one.sheet.nama)))
  const [titled = null] = subjects.size === 1 ? subjects : []
  const title = read[0] && subjects.size === 1 ? titleOf(read[0]).slice(0, 200) : ''
  const says = (fate: string): boolean =>
    columns.some(({ judul, words }) => words.some(({ text }) => readGoneCell(text, judul) === fate))
  if (susunan.jenis === 'pergi' && says('meninggal') && says('pindah')) return { subject: 'pergi', title }
  const names: readonly string[] = [...layout.names, ...susunan.kolom]
  if (tujuan === 'desil' && names.includes('desil')) return { subject: null, title }
  // proposals are for a programme too
  if (tujuan === 'usulan' && isAid(titled) && !/penerima|peserta|kpm/i.test(title))
    return { subject: null, title }
  // a column says it for each row
  if (titled !== null)
    return { subject: tujuan === 'register' && names.includes(titled) ? null : titled, title }
  // a list of deciles often says what its families are paid
  const kind = suggestKind(title, tujuan === 'desil' ? [] : layout.headings)
  if (kind !== null) return { subject: kind, title }
  return { subject: names.includes('desil') && !names.includes('nama_lengkap') ? 'desil' : null, title }
}

/** Proposals have no approver, and an office writes its other lists in the same columns. Sections have their own questions. */
function isRetitled(asking: Asking): boolean {
  const { tujuan, susunan, account } = asking
  if (tujuan !== 'usulan' || !susunan.dipastikan?.length || account.doubts?.sections?.[1]) return false
  return listUnreadTitles(asking).some((text) => findPlaceKind(text) === null)
}

/** For each title that splits the list: what its people are, and where they live if nothing says so. */
export function askSections(asking: Asking): Question[] {
  const all = asking.account.doubts?.sections ?? []
  const sections = all.length > 1 ? all : all.filter(({ baris }) => baris > 0)
  const { wilayah, kode_wilayah, susunan } = asking
  const findDesa = villageFinder(wilayah, kode_wilayah)
  const isPlaced = hasPlace(susunan.kolom) || villageOf(kode_wilayah) !== '' || all.length < 2
  const unplaced = sections.filter((one) => !isPlaced && !one.isPlaced).slice(0, MOST_ASKED)
  const found = unplaced.map(({ baris, text, lembar }) =>
    findDesa({ desa: withoutCounter(baris > 0 ? text : lembar), kecamatan: '', kabkota: '' }),
  )
  // one name may be a hamlet's
  const areVillages = !asking.isProgram && found.filter(Boolean).length > Math.max(1, found.length / 2)
  const villages = unplaced.map(
    (section, n): Question => ({
      tentang: 'desa',
      parameter: `${section.parameter}.desa`,
      ...describe(section, asking, 'Desanya, bila lain dari desa seluruh berkas'),
      pilihan: [],
      bawaan: areVillages ? found[n] || null : '',
    }),
  )
  const mayHold = !areVillages && sections.filter(({ subject }) => subject === null).length <= MOST_UNKNOWN
  const meanings = sections
    .toSorted((a, b) => Number(b.subject !== null) - Number(a.subject !== null))
    .slice(0, MOST_ASKED)
    .map((section) => askMeaning(section, asking, mayHold && section.baris > 0 && section !== all[0]))
  return [...meanings, ...villages]
}

function askMeaning(section: Section, asking: Asking, mustBeKnown: boolean): Question {
  const { tujuan, isProgram, susunan, account } = asking
  const { parameter, subject, baris, meaning } = section
  const values = ['ikut', 'biasa', 'tunggu', 'lewati', ...(tujuan === 'register' ? GONE : []), ...AID_COLUMNS]
  const all = account.doubts?.sections ?? []
  // `askDaftar` has asked about a title that all sheets share
  const isOfFile =
    baris === 0 && all.every((one) => one.subject === subject || (one.baris > 0 && !one.subject))
  const isOut = !isOfFile && (subject === 'lewati' || (isGone(subject) && tujuan === 'usulan'))
  const isMarked = !isOfFile && (subject === null ? mustBeKnown : cellOfMeaning(subject, susunan) !== null)
  // recipients and the dead are often one sheet of a workbook about everybody
  const isOneOfMany =
    baris === 0 &&
    susunan.jenis !== undefined &&
    subject === null &&
    account.sheets.filter((one) => one.rows > 0).length > 1
  const hasOwnTitle = !isOfFile && subject !== null && tujuan === 'register'
  const unmarked = hasOwnTitle || (meaning === 'biasa' && all[0]?.meaning === 'tunggu') ? 'biasa' : 'ikut'
  const onPage = isOut ? 'tunggu' : isMarked || isOneOfMany ? null : unmarked
  return {
    tentang: 'baris',
    parameter,
    ...describe(section, asking, 'Siapa mereka?'),
    pilihan: values.map((nilai) => ({ nilai, label: tellMeaning(nilai, tujuan) })),
    bawaan: isProgram ? meaning : onPage,
  }
}

function describe(
  section: Section,
  { account }: Asking,
  question: string,
): Pick<Question, 'teks' | 'contoh'> {
  return {
    teks: `${formatAngka('id', section.jumlah)} orang ${tellSection(account, section)}. ${question}`,
    ...(section.text && { contoh: [`"${section.text}"`] }),
  }
}
