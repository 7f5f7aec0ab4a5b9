import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatValues } from '../../../core/table/sheet-values.ts'
import { tellColumn } from '../../../core/table/table-choose.ts'
import { findPlaceKind, suggestKind } from '../../../core/table/table-titles.ts'
import { RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import { readGoneCell } from '../../../core/table/vocabulary/gone-remarks.ts'
import { AID_COLUMNS, isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { tellMeaning } from '../account/tell-account.ts'
import { doorOf, KINDS, PLAIN } from '../list-kinds.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { isDayOnly } from '../read/layout/susunan.ts'
import { GONE, isGone, listTitleAid, readTitle, type Subject } from '../read/layout/titles.ts'
import { answerDoubt, type Asking, type Doubt, labelField } from './doubt.ts'
import {
  findColumnAid,
  findSharedAid,
  listProgramColumns,
  listSheetAid,
  mayGuessProgram,
  proposesByRow,
} from './fill-program.ts'
import { listUnreadTitles } from './unread-titles.ts'

/** What the list is. It must be answered when the file suggests something else than its door, and no guess is safe. */
export function doubtList(asking: Asking): Doubt[] {
  const { tujuan, susunan } = asking
  if (!susunan.pintu) return []
  const { subject, title } = suggest(asking)
  const all = offerKinds(asking)
  const general = isGone(subject) ? 'pergi' : isAid(subject) ? 'penerima' : subject
  const kind = tujuan === 'register' ? subject : general
  const suggested = all.find(({ nilai }) => nilai === kind && nilai !== PLAIN[tujuan])
  const hint = suggested
    ? ` Tampaknya: ${suggested.label}. Benarkah itu berlaku bagi semua orang di dalamnya?`
    : ''
  const isDoubted =
    suggested !== undefined ||
    subject === 'lewati' ||
    susunan.jenis !== undefined ||
    (subject === null && isRetitled(asking))
  const columns = listProgramColumns(asking)
  const likely = isDoubted ? guessDaftar(asking) : isGone(subject) ? '' : PLAIN[tujuan]
  const named =
    likely === PLAIN.usulan && mayGuessProgram(asking) ? findSharedAid(listSheetAid(asking)) : null
  const bawaan = columns.length > 0 ? null : (named ?? likely)
  const contoh = [...(title ? [`Judulnya: "${title}"`] : []), ...columns.map(formatProgramColumn)]
  const doubt: Doubt = {
    tentang: 'lembar',
    parameter: DAFTAR,
    teks: `Daftar apa ini?${hint}`,
    ...(contoh.length > 0 && { contoh }),
    pilihan: [...new Set([...(suggested ? [suggested] : []), ...all, ...columns.map(offerProgramColumn)])],
    bawaan,
    // each further answer costs a pass over the file
    guess: bawaan !== PLAIN[tujuan] || susunan.jawaban?.[DAFTAR] === '' ? bawaan : null,
    line: suggested && bawaan !== null ? noteKind(suggested, asking) : undefined,
  }
  // while it is open, it keeps the sentence that says why
  const isOpen = bawaan === null && answerDoubt(doubt, asking).jawaban === null
  return [isOpen ? doubt : { ...withByRow(doubt, asking), label: labelField(DAFTAR) }]
}

function offerKinds({ tujuan, susunan }: Asking): TableChoice[] {
  const own = { usulan: AID_COLUMNS, register: [...AID_COLUMNS, ...GONE], desil: [] }[tujuan]
  const proposed = say('isi_lembar.usulan', { hal: proposesByRow(susunan) ? 'baris' : 'daftar' })
  return [
    ...KINDS.filter(({ nilai }) => nilai === PLAIN[tujuan] || doorOf(nilai) !== tujuan).map(
      ({ nilai, label }) => ({
        nilai,
        label: tujuan === 'usulan' && nilai === PLAIN.usulan ? proposed : label,
      }),
    ),
    ...own.map((nilai) => ({ nilai, label: tellMeaning(nilai, tujuan) })),
  ]
}

function offerProgramColumn(column: ChosenColumn): TableChoice {
  return {
    nilai: `kolom.${column.place}`,
    label: say('isi_lembar.program_kolom', { judul: tellColumn(column) }),
  }
}

function formatProgramColumn(column: ChosenColumn): string {
  return say('isi_lembar.program_ragu', { judul: tellColumn(column), kata: formatValues(column) })
}

/** Sent empty, a list of recipients can't pass for "residents" once the column of its programme is read otherwise. */
function withByRow(doubt: Doubt, { susunan }: Asking): Doubt {
  if (susunan.jenis !== 'penerima' || doubt.bawaan !== PLAIN.register) return doubt
  const byRow = { nilai: '', label: say('isi_lembar.per_baris') }
  return {
    ...doubt,
    pilihan: doubt.pilihan.map((one) => (one.nilai === PLAIN.register ? byRow : one)),
    bawaan: '',
  }
}

/** A list is read as one of residents, though it looks like another kind. */
function noteKind({ label }: TableChoice, { tujuan, susunan }: Asking): SheetCheck | undefined {
  const isPlain = (susunan.jawaban?.[DAFTAR] || PLAIN.register) === PLAIN.register
  if (tujuan !== 'register' || susunan.jenis || !isPlain) return undefined
  return { state: 'perhatikan', text: say('isi_lembar.jenis', { jenis: label }) }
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

/** Null when no row could be stored rightly: nothing names the programme or event, or the title contradicts the sender. */
function guessDaftar(asking: Asking): string | null {
  const { susunan, tujuan, account } = asking
  const { subject, title } = suggest(asking)
  const { kolom, jenis, bernomor = [] } = susunan
  const subjects = account.doubts?.sections?.map((one) => one.subject) ?? []
  if (tujuan !== 'register') return subject === null && !jenis ? PLAIN[tujuan] : null
  if (jenis === 'pergi') {
    const isByRow = kolom.includes('status_dasar') || kolom.includes('tanggal_meninggal')
    if (isGone(subject)) return subject
    const dated = /\b(datang|masuk)\b/i.test(title) ? null : findDatedEvent(asking)
    if (dated) return dated
    return isByRow || account.doubts?.remarked.length || subjects.some(isGone) ? 'pergi' : null
  }
  if (jenis !== 'penerima') return subject === 'usulan' || subject === 'pembayaran' ? PLAIN.register : null
  if (isGone(subject) || subject === 'lewati' || subject === 'usulan') return null
  const named =
    listTitleAid(title).length > 1
      ? null
      : isAid(subject)
        ? subject
        : (readTitle(title) ?? findSharedAid(listSheetAid(asking)))
  const isMarked = kolom.some((one, at) => one === RECEIVED || (one === named && !bernomor.includes(at)))
  if (isAid(named) && !isMarked) return named
  const isByPart = subjects.length > 1 && subjects.some(isAid)
  if (isMarked || kolom.some(isAid) || isByPart) return PLAIN.register
  return listTitleAid(title).length === 0 ? findColumnAid(asking) : null
}

/** Every row has a day under a heading that speaks of a death or a move, and nothing else says what happened. */
function findDatedEvent({ susunan, columns, guess }: Asking): string | null {
  const at = susunan.kolom.indexOf('tanggal_meninggal')
  const days = guess.columns[at]
  if (!days || !isDayOnly(susunan) || susunan.kolom.includes('status_dasar')) return null
  const isWhole = days.filled.length === columns[at]?.rows && !columns[at]?.isSample
  const event = readGoneCell(days.filled[0], days.judul) === 'pindah' ? 'pindah' : readTitle(days.judul)
  return isWhole && !guess.isOthers[at] && (event === 'meninggal' || event === 'pindah') ? event : null
}
