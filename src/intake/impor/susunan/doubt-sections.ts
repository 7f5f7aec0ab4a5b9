import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { withoutCounter } from '../../../core/table/table-titles.ts'
import { AID_COLUMNS, isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { villageFinder } from '../../../core/wilayah/village-by-name.ts'
import { tellMeaning, tellSection } from '../account/tell-account.ts'
import { cellOfMeaning, type Section } from '../read/layout/sections.ts'
import { hasPlace, villageOf } from '../read/layout/susunan.ts'
import { GONE, isGone, listTitleAid } from '../read/layout/titles.ts'
import type { Asking, Doubt } from './doubt.ts'
import { findSharedAid, listNamedAid, listSheetAid, mayGuessProgram } from './fill-program.ts'

const MOST_ASKED = 40
/** More titles of unknown meaning are groups, such as families, and need no warning. */
const MOST_UNKNOWN = 8

/** For each title that splits the list: what its people are, and where they live if nothing says so. */
export function doubtSections(asking: Asking): Doubt[] {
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
  const areVillages = found.filter(Boolean).length > Math.max(1, found.length / 2)
  const villages = unplaced.map((section, n): Doubt => {
    const guess = (areVillages && found[n]) || ''
    return {
      ...describe(section, asking, 'desa', 'Desanya, bila lain dari desa seluruh berkas'),
      parameter: `${section.parameter}.desa`,
      pilihan: [],
      bawaan: guess,
      guess,
    }
  })
  const mayHold = !areVillages && sections.filter(({ subject }) => subject === null).length <= MOST_UNKNOWN
  const meanings = sections
    .toSorted((a, b) => Number(b.subject !== null) - Number(a.subject !== null))
    .slice(0, MOST_ASKED)
    .map((section) => doubtMeaning(section, asking, mayHold && section.baris > 0 && section !== all[0]))
  return [...meanings, ...villages]
}

function doubtMeaning(section: Section, asking: Asking, mustBeKnown: boolean): Doubt {
  const { tujuan, susunan, account } = asking
  const { parameter, subject, baris, meaning } = section
  const values = ['ikut', 'biasa', 'tunggu', 'lewati', ...(tujuan === 'register' ? GONE : []), ...AID_COLUMNS]
  const all = account.doubts?.sections ?? []
  const [isOfFile, isOut] = [isTitleOfFile(section, all), takesOut(section, asking)]
  const isMarked = !isOfFile && (subject === null ? mustBeKnown : cellOfMeaning(subject, susunan) !== null)
  // recipients and the dead are often one sheet of a workbook about everybody
  const isOneOfMany =
    baris === 0 &&
    susunan.jenis !== undefined &&
    subject === null &&
    account.sheets.filter((one) => one.rows > 0).length > 1
  const hasOwnTitle = !isOfFile && subject !== null && tujuan === 'register'
  const followsWaiting = all[0] !== undefined && (all[0].meaning === 'tunggu' || takesOut(all[0], asking))
  const unmarked = hasOwnTitle || (meaning === 'biasa' && followsWaiting) ? 'biasa' : 'ikut'
  const isDoubted = isMarked || isOneOfMany
  const named = subject === 'usulan' && mayGuessProgram(asking) ? guessProposed(section, asking) : null
  const guess = named ?? (isOut ? 'tunggu' : isDoubted ? guessSection(section, asking) : unmarked)
  const waits = susunan.jawaban?.[parameter] === 'tunggu' && section.jumlah > 0
  // one that the sender has released needs no warning
  const state = waits ? 'gagal' : guess === 'tunggu' ? 'lulus' : 'perhatikan'
  return {
    ...describe(section, asking, 'baris', 'Siapa mereka?'),
    parameter,
    pilihan: values.map((nilai) => ({ nilai, label: tellMeaning(nilai, tujuan) })),
    bawaan: guess,
    guess,
    line: waits || isOut || isDoubted ? noteSection(section, asking, state) : undefined,
  }
}

/** `doubtList` asks about a title that all sheets share. */
function isTitleOfFile({ baris, subject }: Section, all: readonly Section[]): boolean {
  return baris === 0 && all.every((one) => one.subject === subject || (one.baris > 0 && !one.subject))
}

function takesOut(section: Section, { tujuan, account }: Asking): boolean {
  const isAgainst = section.subject === 'lewati' || (isGone(section.subject) && tujuan === 'usulan')
  return isAgainst && !isTitleOfFile(section, account.doubts?.sections ?? [])
}

/** The programme of a section's own title, where that is not the whole list's. */
function guessProposed({ text, baris, lembar }: Section, asking: Asking): string | null {
  const named = findSharedAid([listNamedAid(baris > 0 ? text : `${text} ${lembar}`)])
  return named === findSharedAid(listSheetAid(asking)) ? null : named
}

function guessSection({ subject, text, baris }: Section, { susunan, account }: Asking): string {
  if (subject !== null) return isAid(subject) && listTitleAid(text).length > 1 ? 'tunggu' : subject
  // a book of changes has births too, and a workbook a sheet of all residents
  const hasNamed = account.doubts?.sections?.some(
    (one) => one.baris === 0 && (isAid(one.subject) || isGone(one.subject)),
  )
  if (baris === 0 && hasNamed) return 'tunggu'
  return baris > 0 && susunan.jenis === 'pergi' ? 'tunggu' : 'ikut'
}

function noteSection(section: Section, asking: Asking, state: SheetCheck['state']): SheetCheck {
  const { parameter, subject, baris, jumlah, meaning } = section
  const { account, tujuan } = asking
  const tempat = tellSection(account, section) + (baris > 0 ? ` ("${section.text}")` : '')
  const text = say('isi_lembar.bagian.dibaca', { jumlah, tempat, arti: tellMeaning(meaning, tujuan) })
  const row = { sheet: findSheet(section, asking), baris: baris || 1 }
  if (state !== 'gagal') return { state, text, row }
  const titled = tujuan === 'register' && isGone(subject) ? [subject] : []
  const buttons = [...titled, 'lewati', 'ikut'].map((nilai) => ({
    label: tellMeaning(nilai, tujuan),
    sets: { [parameter]: nilai },
  }))
  return { state, text, row, buttons }
}

/** Its field stands at the title, or under the head of its sheet. */
function describe(
  section: Section,
  asking: Asking,
  tentang: 'baris' | 'desa',
  question: string,
): Pick<Doubt, 'tentang' | 'teks' | 'contoh' | 'label' | 'row'> {
  const { jumlah, text } = section
  const sheet = findSheet(section, asking)
  const baris = section.baris || asking.layout.sheets[sheet]?.head?.last
  return {
    tentang,
    teks: `${formatAngka('id', jumlah)} orang ${tellSection(asking.account, section)}. ${question}`,
    ...(text && { contoh: [`"${text}"`] }),
    ...(baris && { label: say('isi_lembar.bagian', { hal: tentang, jumlah }), row: { sheet, baris } }),
  }
}

function findSheet({ lembar }: Section, { layout }: Asking): number {
  return layout.sheets.findIndex(({ sheet }) => sheet.nama === lembar)
}
