import type { TableAnswers, Question } from '../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn, SeenColumn, Word } from '../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'

const SAMPLES = 4
const LONGEST_SAMPLE = 40

/** `kolom.nik=3` as `kolom.3=nik`, which it replaces. */
export function withPlaces(answers: TableAnswers): TableAnswers {
  const placed = { ...answers }
  for (const [name, place] of Object.entries(answers)) {
    const [, column] = /^kolom\.(\D.*)$/.exec(name) ?? []
    if (column === undefined || !/^\d+$/.test(place)) continue
    placed[`kolom.${place}`] = column
    delete placed[name]
  }
  return placed
}

/** What each column is read as: what the sender has answered, else its guess. An answer that is none of the choices reads nothing. */
export function chooseColumns<C extends string>(
  guessed: readonly (C | '')[],
  choices: readonly C[],
  sent: TableAnswers,
): (C | '')[] {
  const answers = withPlaces(sent)
  return guessed.map((guess, n) => {
    const said = answers[`kolom.${n}`]
    return said === undefined ? guess : (choices.find((one) => one === said) ?? '')
  })
}

/** Asks which of these columns has what the file needs. */
export function askPlace(column: string, label: string, among: readonly ChosenColumn[]): Question {
  return {
    tentang: 'kolom',
    parameter: `kolom.${column}`,
    teks: say('tabel.tanya.letak', { kolom: label }),
    pilihan: among.map((one) => ({
      nilai: String(one.place),
      label: tellColumn(one),
      contoh: quoteColumn(one),
    })),
    bawaan: null,
  }
}

/** Asks what an unread column holds. */
export function askMeaning(column: ChosenColumn, pilihan: Question['pilihan']): Question {
  return {
    tentang: 'kolom',
    parameter: `kolom.${column.place}`,
    teks: say('tabel.tanya.kolom', { judul: tellColumn(column) }),
    contoh: quoteColumn(column),
    pilihan,
    bawaan: null,
  }
}

export function tellColumn({ judul, place }: ChosenColumn): string {
  return judul || say('tabel.kolom_ke', { nomor: place + 1 })
}

export function quoteColumn({ words }: ChosenColumn): string[] {
  const first = words.slice(0, SAMPLES).map(({ text }) => text.slice(0, LONGEST_SAMPLE))
  return [first.join(' · ')]
}

/** The commonest of these cells, in quotes. */
export function quoteWords(words: readonly Word[], most = SAMPLES, longest = LONGEST_SAMPLE): string {
  const quoted = words.map(({ text }) => (text ? `"${text.slice(0, longest)}"` : say('pratinjau.kosong')))
  return quoted.slice(0, most).join(', ') + (words.length > most ? ', …' : '')
}

export function sumRows(words: readonly { rows: number }[]): number {
  return sumBy(words, ({ rows }) => rows)
}

/** Adds to a count from a long file that only its beginning was looked at. */
export function noteSample(text: string, { isSample, rows }: SeenColumn): string {
  return text !== '' && isSample ? `${text} ${say('tabel.sebagian', { jumlah: rows })}` : text
}
