import { type Isian, isTitik } from './check-answers.ts'
import type { Blok, Jawaban, Nilai, Soal } from './instrumen.ts'

export type Typed = Readonly<Record<string, unknown>>

/** Ticked among the options of a question of the kind `banyak`, it says "none", which differs from not asked. */
export const NONE = '-'
const PLACE =
  /^(-?\d{1,2}(?:\.\d+)?)(?:\s*[,;]|[^\S ]* )\s*(-?\d{1,3}(?:\.\d+)?)(?:\s*\(?±\s*(\d{1,7})\s*m\)?)?$/

/**
 * The answers of the plain page. What can't be read stays text, so that the check names it. `rows`: the row of the
 * page that each member was typed into, because empty rows are left out.
 */
export function readForm(blocks: readonly Blok[], typed: Typed): Isian & { rows: number[] } {
  const questions = (isMember: boolean) =>
    blocks.filter(({ tiap_anggota = false }) => tiap_anggota === isMember).flatMap(({ soal }) => soal)
  const members = rowsOf(typed).flatMap((row) => {
    const answers = readAnswers(questions(true), typed, `anggota.${row}.`)
    const individu_id = typed[`anggota.${row}.individu_id`]
    if (typeof individu_id === 'string') return [{ row, answers: { ...answers, individu_id } }]
    return Object.keys(answers).some((nama) => nama !== 'keberadaan') ? [{ row, answers }] : []
  })
  return {
    jawaban: readAnswers(questions(false), typed, ''),
    anggota: members.map(({ answers }): Jawaban => answers),
    rows: members.map(({ row }) => row),
  }
}

/** Answers as the plain page has them typed: the reverse of `readForm`. */
export function typeAnswers({ jawaban, anggota }: Isian): Typed {
  const typeAll = (answers: Jawaban, at: string) =>
    Object.entries(answers).map(([nama, nilai]) => [at + nama, typeAnswer(nilai)] as const)
  return Object.fromEntries([
    ...typeAll(jawaban, ''),
    ...anggota.flatMap((one, n) => typeAll(one, `anggota.${n}.`)),
  ])
}

function typeAnswer(nilai: Nilai): string | readonly string[] {
  if (Array.isArray(nilai)) return nilai.length === 0 ? NONE : nilai.map(String)
  if (!isTitik(nilai)) return typeof nilai === 'object' ? '' : String(nilai)
  const accuracy = nilai.akurasi_m === undefined ? '' : ` ±${Math.round(nilai.akurasi_m)} m`
  return `${nilai.lintang}, ${nilai.bujur}${accuracy}`
}

/** The numbers of the members' rows that a form has. */
export function rowsOf(typed: Typed): number[] {
  const numbers = Object.keys(typed).flatMap((name) => /^anggota\.(\d{1,2})\./.exec(name)?.[1] ?? [])
  return [...new Set(numbers.map(Number))].toSorted((a, b) => a - b)
}

export function typedTexts(typed: Typed, name: string): string[] {
  return [typed[name]]
    .flat()
    .flatMap((one) => (typeof one === 'string' && one.trim() !== '' ? [one.trim()] : []))
}

function readAnswers(questions: readonly Soal[], typed: Typed, at: string): Jawaban {
  return Object.fromEntries(
    questions.flatMap((soal) => {
      const texts = typedTexts(typed, at + soal.nama)
      return texts.length === 0 ? [] : [[soal.nama, readAnswer(soal, texts)]]
    }),
  )
}

export function readAnswer({ jenis, pilihan = [] }: Soal, texts: readonly string[]): Nilai {
  const [text = ''] = texts
  if (jenis === 'banyak') return texts.filter((one) => one !== NONE)
  if (jenis === 'ya_tidak' && ['true', 'false'].includes(text)) return text === 'true'
  if (jenis === 'angka' && /^\d{1,9}$/.test(text)) return Number(text)
  const place = jenis === 'titik' && PLACE.exec(text)
  if (place)
    return {
      lintang: Number(place[1]),
      bujur: Number(place[2]),
      ...(place[3] && { akurasi_m: Number(place[3]) }),
    }
  // a long list is typed, by code or in words
  const chosen =
    pilihan.find(([nilai]) => String(nilai) === text) ??
    pilihan.find(([, teks]) => teks.toLowerCase() === text.toLowerCase())
  return chosen?.[0] ?? text
}
