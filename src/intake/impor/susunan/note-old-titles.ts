import { findMonth, readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Waiting } from '../account/survey-file.ts'
import { listsGone } from '../read/doubt-rows.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { type Impor, mayRedate } from '../store/impor-store.ts'

/** The sheet's field for the day of a file's data. */
export const DATA_DAY = 'data_per'

/** Last year's list is still the newest in the first months of a year. */
const FRESH_MONTHS = 3
/** A smaller number is rather a village's code. */
const MOST_YEARS = 10
/** The year of a decree or a letter does not date the data. */
const REFERENCE = /\bno(?:mor)?\b\W{0,20}\S{0,60}\d\S*(?:\s+\p{L}+\s+\d{4})?/giu
const YEAR = /^(?:(\p{L}+)\W?|20\d\d\W)?(20\d\d)$/u

/** Says that the titles name a time long before the day with which the data will be stored. It holds nothing. */
export function noteOldTitles(
  impor: Pick<Impor, 'tujuan' | 'tanggal' | 'tahap'>,
  { layout, susunan }: Waiting,
): SheetCheck[] {
  // proposals are of today, and an event has its own day
  if (impor.tujuan === 'usulan' || susunan.jenis === 'pergi' || listsGone(susunan)) return []
  const read = layout.sheets.filter((_, n) => susunan.lembar?.includes(n))
  const titles = read.map((one) => `${one.sheet.nama}; ${titleOf(one)}`).join('; ')
  const [year = 0, month = 0] = impor.tanggal.split('-').map(Number)
  if (new RegExp(`(?<!\\d)${year}(?!\\d)`).test(titles)) return []
  const last = Math.max(0, ...listMonths(titles.replace(REFERENCE, ' ')))
  const age = 12 * year + month - 1 - last
  if (age <= FRESH_MONTHS || age > 12 * MOST_YEARS) return []
  const told = { tahun: String(Math.floor(last / 12)), tanggal: formatTanggal(impor.tanggal) }
  const text = say('isi_lembar.lama', { ...told, hal: mayRedate(impor) ? 'isi' : 'tarik' })
  const teks = say('isi_lembar.lama.tanggal')
  const field = askQuestion({ tentang: 'baris', parameter: DATA_DAY, teks, pilihan: [], bawaan: '' }, {})
  return [
    { state: 'perhatikan', isAbove: true, text, fields: mayRedate(impor) ? [{ ...field, label: teks }] : [] },
  ]
}

/** The months that a text names, counted from the year 0. A year alone stands for its last month. */
function listMonths(text: string): number[] {
  const words = text.split(/[\s;:,()_]+/).map((word) => word.replace(/\.$/, ''))
  return words.flatMap((word, n) => {
    const [, before = words[n - 1] ?? '', year] = YEAR.exec(word) ?? []
    if (year) return 12 * Number(year) + (findMonth(before.toLowerCase()) || 12) - 1
    const day = /^\d+\D\w+\D\d+$/.test(word) && /20\d\d/.test(word) && readDateCell(word, 'hari')
    return day ? 12 * Number(day.slice(0, 4)) + Number(day.slice(5, 7)) - 1 : []
  })
}
