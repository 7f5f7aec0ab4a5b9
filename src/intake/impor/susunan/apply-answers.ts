import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import { withButtons } from '../../../core/table/checks/ask-checks.ts'
import { keepPeopleWhole } from '../../../core/table/checks/pair-columns.ts'
import { chooseColumns } from '../../../core/table/table-choose.ts'
import { KOLOM } from '../../../core/table/vocabulary/column-names.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { hasPlace, type Susunan } from '../read/layout/susunan.ts'
import { isWordColumn } from '../read/values/word-columns.ts'
import { choicesOf, type WordMap } from '../read/values/words.ts'
import type { Confirmed } from './susunan-store.ts'

/** The parameters of all questions. A request's others are ignored, so they never make a file another import. */
const PARAMETER =
  /^(?:(?:jawab|kolom|periksa|saring|kata|lembar|baris|keterangan|bagian|pengisi)\.[\w.-]{1,600}|lembar|tersembunyi|kk_turun|bulan_dulu|kode_desa|kamus|dicoret|tanpa_kk|dua_suami|arsip|daftar|rentang\.\d{1,4}(?:\.\d{1,9}){2}\.[a-z_]{1,20}|semua\.kepala(?:\.\d{1,4})?|kepala_kolom\.\d{1,4}|nik_lain)$/

export function isAnswer(parameter: string): boolean {
  return PARAMETER.test(parameter)
}

/** The answers among the fields of a form or the parameters of a request. */
export function pickAnswers(fields: Readonly<Record<string, unknown>>): TableAnswers {
  const answers = Object.entries(withButtons(fields)).flatMap(([name, value]) =>
    isAnswer(name) && typeof value === 'string' ? [[name, value.replaceAll('\0', '')]] : [],
  )
  return Object.fromEntries(answers)
}

/** The parameter for what a word means. `kolom` is 'desa' for the name of a village. */
export function wordField(kolom: string, kata: string): string {
  return `kata.${kolom}.${Buffer.from(kata).toString('base64url')}`
}

/** How the sender wants the file read. What is not answered stays as it was proposed. */
export function applyAnswers(
  answers: TableAnswers,
  { susunan, kamus }: Confirmed,
  layout: Layout,
): Confirmed {
  const isYes = (name: string, proposed = false) =>
    answers[name] === undefined ? proposed : answers[name] === 'ya'
  const kolom = keepPeopleWhole(layout, chooseColumns(susunan.kolom, KOLOM, answers), {
    ...susunan.jawaban,
    ...answers,
  })
  const named = answers['lembar'] ? findSheets(layout, answers['lembar']) : []
  const proposed = named.length > 0 && !named.includes(-1) ? named : susunan.lembar
  const lembar = layout.sheets.flatMap(({ head }, n) =>
    head && isYes(`lembar.${n}`, proposed?.includes(n)) ? [n] : [],
  )
  const isPlaceNew = hasPlace(kolom) && !hasPlace(susunan.kolom)
  return {
    kamus: (['siak', 'dtks'] as const).find((one) => one === answers['kamus']) ?? kamus,
    susunan: {
      ...susunan,
      ...applyWords(answers, susunan),
      kolom,
      lembar,
      kode_desa: isPlaceNew ? '' : answers['kode_desa'] || susunan.kode_desa,
      bulan_dulu: isYes('bulan_dulu', susunan.bulan_dulu),
      tersembunyi: isYes('tersembunyi', susunan.tersembunyi),
      kk_turun: isYes('kk_turun', susunan.kk_turun),
      jawaban: { ...susunan.jawaban, ...answers },
    },
  }
}

/** The numbers of the lists of people with these names, which semicolons separate; -1 for a name that none has. */
export function findSheets({ sheets }: Layout, names: string): number[] {
  const keyOf = (nama: string) => wordKey(nama.trim())
  return names
    .split(';')
    .map((nama) => sheets.findIndex(({ sheet, head }) => head !== null && keyOf(sheet.nama) === keyOf(nama)))
}

/** An empty answer takes back what was said about a word. */
function applyWords(answers: TableAnswers, susunan: Susunan): Pick<Susunan, 'kata' | 'desa'> {
  const kata: WordMap = { ...susunan.kata }
  let { desa = {} } = susunan
  for (const [name, arti] of Object.entries(answers)) {
    const [field, kolom = '', coded = ''] = name.split('.')
    if (field !== 'kata') continue
    const word = Buffer.from(coded, 'base64url').toString().replaceAll('\0', '')
    const set = (words: Readonly<Record<string, string>> = {}) =>
      Object.fromEntries(Object.entries({ ...words, [word]: arti }).filter(([, value]) => value !== ''))
    if (kolom === 'desa' && /^(\d{10})?$/.test(arti)) desa = set(desa)
    if (isWordColumn(kolom) && (arti === '' || choicesOf(kolom).some(({ value }) => value === arti)))
      kata[kolom] = set(kata[kolom])
  }
  return { kata, desa }
}
