import { readMonthFirst } from '../../../platform/lib/formats/table/cell-values.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import { READ, SKIP, askReadOrSkip, askRows } from '../../../core/table/table-sheets.ts'
import { splitBirth } from '../read/values/birth-cell.ts'
import { columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import { DAY_COLUMNS, hasPlace, villageOf } from '../read/layout/susunan.ts'
import { isWordColumn } from '../read/values/word-columns.ts'
import { choicesOf } from '../read/values/words.ts'
import { wordField } from './apply-answers.ts'
import { type Asking, type Doubt, placeBeside } from './doubt.ts'
import { lacksVillage } from './fill-village.ts'

/** More would not fit on a page; after these are answered, the next ones are asked. */
const MOST_ASKED = 40

/** The answer is a village's code. A page offers the officer's villages. */
export function askVillage(asking: Asking): Question[] {
  const { susunan, tujuan, kode_wilayah } = asking
  const isChosen = susunan.kode_desa !== (hasPlace(susunan.kolom) ? '' : villageOf(kode_wilayah))
  if (tujuan === 'desil' || !(lacksVillage(asking) || isChosen)) return []
  return [
    {
      tentang: 'desa',
      parameter: 'kode_desa',
      teks: hasPlace(susunan.kolom)
        ? 'Desa untuk baris yang tidak menyebut desanya'
        : 'Berkas ini tidak menyebut desanya. Di desa atau kelurahan mana orang-orang ini tinggal?',
      pilihan: [],
      bawaan: susunan.kode_desa || (tujuan === 'register' ? null : ''),
    },
  ]
}

/** One question for each word and each name of a village that is not understood, whatever the number of its rows. */
export function askWords({ account, susunan }: Asking): Question[] {
  const answered = Object.entries(susunan.kata ?? {}).flatMap(([kolom, words]) =>
    Object.entries(words).map(([kata, arti]) => askWord(kolom, kata, arti)),
  )
  const open = account.words
    .toSorted((a, b) => b.jumlah - a.jumlah)
    .map(({ kolom, kata, jumlah, akibat }) => ({
      ...askWord(kolom, kata, ''),
      contoh: [`${formatAngka('id', jumlah)} baris. Bila dibiarkan: ${akibat}`],
    }))
    .filter(({ parameter }) => !answered.some((one) => one.parameter === parameter))
  const missed = account.places.slice(0, MOST_ASKED).map(({ kata }) => [kata, ''] as const)
  const places = [...new Map([...missed, ...Object.entries(susunan.desa ?? {})])].map(
    ([kata, kode_desa]): Question => ({
      tentang: 'desa',
      parameter: wordField('desa', kata),
      teks: `Desa mana yang dimaksud "${kata}"?`,
      pilihan: [],
      bawaan: kode_desa,
    }),
  )
  return [...answered, ...open.slice(0, MOST_ASKED), ...places]
}

export function askWord(kolom: string, kata: string, arti: string): Question {
  const meanings = isWordColumn(kolom) ? choicesOf(kolom) : []
  return {
    tentang: 'kata',
    parameter: wordField(kolom, kata),
    teks: `${columnLabel(kolom)}: apa arti "${kata}"?`,
    pilihan: [
      { nilai: '', label: 'belum tahu, biarkan' },
      ...meanings.map(({ value, label }) => ({ nilai: value, label })),
    ],
    bawaan: arti,
  }
}

/** Sheets, hidden and struck rows, card numbers and the order of dates, where the file has such. */
export function askReading(asking: Asking): Doubt[] {
  const { layout, guess, susunan, account } = asking
  const lists = layout.sheets.flatMap(({ sheet, head }, n) => (head ? [{ ...sheet, n }] : []))
  const sheets = (lists.length > 1 ? lists : []).map(({ nama, isHidden, n }) => {
    const teks = `Lembar ${isHidden ? 'tersembunyi ' : ''}"${nama}"`
    const bawaan = susunan.lembar?.includes(n) ? READ : SKIP
    return askReadOrSkip({ tentang: 'lembar', parameter: `lembar.${n}`, teks, bawaan })
  })
  const { rows, hidden, struck = 0 } = account
  const dates = placeBeside(asking, 'bulan_dulu', 'tanggal_lahir', 'tempat_tanggal_lahir', ...DAY_COLUMNS)
  const others: (Doubt | false)[] = [
    ...askRows('tersembunyi', (rows.tersembunyi ?? 0) + hidden, susunan.tersembunyi ? READ : SKIP),
    ...askRows('dicoret', (rows.dicoret ?? 0) + struck, SKIP),
    (guess.hasCardGaps || susunan.kk_turun === true) && {
      tentang: 'keluarga',
      parameter: 'kk_turun',
      teks: 'Orang yang nomor KK-nya kosong',
      ...placeBeside(asking, 'kk_turun', 'no_kk'),
      ...noOrYes('tidak punya KK', 'ikut KK di atasnya', susunan.kk_turun),
    },
    dates.column !== undefined &&
      hasTurnableDates(asking) && {
        tentang: 'tanggal',
        parameter: 'bulan_dulu',
        teks: 'Tanggal di berkas ini ditulis',
        ...dates,
        ...noOrYes('hari dulu: 31/12/1980', 'bulan dulu: 12/31/1980', susunan.bulan_dulu),
      },
  ]
  return [...sheets, ...others.filter((one) => one !== false)]
}

function noOrYes(no: string, yes: string, isYes = false): Pick<Question, 'pilihan' | 'bawaan'> {
  const pilihan = [
    { nilai: 'tidak', label: no },
    { nilai: 'ya', label: yes },
  ]
  return { pilihan, bawaan: isYes ? 'ya' : 'tidak' }
}

/** In any column, because the officer may still choose it for the birth. */
function hasTurnableDates({ guess, susunan }: Asking): boolean {
  const isTurnable = (text: string) => readMonthFirst(text) !== text
  const isBirth = (cell: string) => isTurnable(cell) || isTurnable(splitBirth(cell).tanggal)
  const both = guess.columns[susunan.kolom.indexOf('tempat_tanggal_lahir')]
  return (
    susunan.bulan_dulu ||
    guess.columns.some((column) => column.distinct.some(column === both ? isBirth : isTurnable))
  )
}
