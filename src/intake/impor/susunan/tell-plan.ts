import {
  formatQuestion,
  isOpenQuestion,
  type TableQuestion,
} from '../../../platform/lib/formats/table/table-question.ts'
import { isCheckQuestion } from '../../../core/table/checks/ask-checks.ts'
import { isUsual } from '../../../core/table/table-splits.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Account } from '../account/account.ts'
import { type Family, tellFamily, tellPerson } from '../account/preview-families.ts'
import { tellImpor } from '../account/tell-account.ts'
import type { Asked } from './answer-program.ts'
import { ACCEPTS } from './ask-program.ts'

interface Told {
  tujuan: string
  wilayah: WilayahList
  /** Somebody reads the output as it comes. Anywhere else it may end in a log, so it names no person. */
  isTerminal?: boolean | undefined
}

/** For the command line: how a file would be read, and what must be said before it is. */
export function tellQuestion(asked: Asked, told: Told): string[] {
  const { layout, guess, susunan, account, families } = asked.waiting
  const rivals = layout.headings.filter((_, n) => guess.clues[n] === 'dua')
  return [
    guess.named
      ? `Berkas ini tampak seperti ${guess.named.layout.name}. Begini kolomnya dikenali:`
      : 'Berkas ini memakai nama kolom sendiri. Begini kolomnya dikenali:',
    ...layout.headings.map(
      (judul, n) => `  ${judul} = ${susunan.kolom[n] || '(tidak dipakai)'}  [kolom.${n}]`,
    ),
    ...(rivals.length > 0
      ? [`Kolom ini bisa berarti sama, tetapi isinya berbeda: ${rivals.join(', ')}.`]
      : []),
    ...tellImpor(account, { ...told, susunan }),
    ...tellWarnings(asked, told),
    ...tellFamilies(families, told),
    ...tellWays(account),
    ...tellOpen(asked, told),
    'Belum ada yang disimpan. Ulangi perintahnya dengan jawaban di atas, atau kirim berkasnya lewat halaman Impor.',
  ]
}

/** The questions that hold the file, each choice with its option. */
export function tellOpen(asked: Asked, told: Pick<Told, 'isTerminal'>): string[] {
  return withoutPeople(asked, told)
    .filter(isOpenQuestion)
    .flatMap((question) => formatQuestion(question, formatOption))
}

export function tellWarnings(asked: Asked | null, { isTerminal }: Pick<Told, 'isTerminal'>): string[] {
  return asked?.warnings.map((text) => (isTerminal ? text : withoutCells(text, asked))) ?? []
}

/** A question names people only in its samples, and in the cells that it quotes. */
export function withoutPeople(
  asked: Asked,
  { isTerminal }: Pick<Told, 'isTerminal'>,
): readonly TableQuestion[] {
  if (isTerminal) return asked.questions
  return asked.questions.map(({ contoh: _cells, pilihan, ...question }) => {
    const quotes = question.parameter.startsWith('saring.') || isCheckQuestion(question.parameter)
    const mask = (text: string): string => (quotes ? withoutCells(text, asked) : text)
    return {
      ...question,
      teks: mask(question.teks),
      pilihan: pilihan.map(({ contoh: _family, ...choice }) => ({ ...choice, label: mask(choice.label) })),
    }
  })
}

/** Keeps the quotes of headings, and of words such as "Tidak Aktif". A cell may itself hold quotes, so all between two others goes. */
function withoutCells(text: string, { waiting }: Asked): string {
  const isPlain = (quoted: string): boolean =>
    waiting.layout.headings.includes(quoted) ||
    (/^[\p{L} ]+$/u.test(quoted) && isUsual({ text: quoted.replace(/^(tidak|tdk|non|belum)/i, ''), rows: 1 }))
  const marked = text.replace(/"([^"]*)"/g, (all, quoted: string) => (isPlain(quoted) ? `“${quoted}”` : all))
  return marked.replace(/".*"/s, '…').replace(/[“”]/g, '"')
}

function formatOption(parameter: string, nilai: string): string {
  if (parameter === ACCEPTS) return '--kolom-benar'
  if (isCheckQuestion(parameter))
    return `--jawab "${[...new URLSearchParams(nilai)].map((pair) => pair.join('=')).join(';')}"`
  if (parameter === 'kode_desa') return '--desa KODE'
  return parameter === 'kamus' ? `--kamus ${nilai}` : `--jawab "${parameter}=${nilai}"`
}

export function tellFamilies(
  families: readonly Family[],
  { isTerminal }: Pick<Told, 'isTerminal'>,
): string[] {
  return (isTerminal ? families : []).flatMap((family, n) => [
    `${tellFamily(family, n)}:`,
    ...family.people.map((person) => {
      const facts = person.facts.flatMap(([name, value]) => (value ? [`${name} ${value}`] : []))
      return `  ${tellPerson(person)}: ${facts.join('; ')}`
    }),
  ])
}

/** The options that change what the account names. */
export function tellWays({ rows, words: [word], places: [place], villages }: Account): string[] {
  return [
    word && `Beri tahu arti kata itu dengan --kata "${word.kolom}:${word.kata}=ARTI".`,
    place && `Beri tahu desanya dengan --kata "desa:${place.kata}=KODE".`,
    rows.tersembunyi && 'Dengan --tersembunyi, baris yang tersembunyi ikut dibaca.',
    rows.lembar_lain && 'Dengan --lembar "NAMA;NAMA", Anda memilih lembar yang dibaca.',
    rows.isi && !place && villages.length === 0 && 'Dengan --desa, Anda menyebut desa orang-orang ini.',
  ].filter((line) => typeof line === 'string')
}
