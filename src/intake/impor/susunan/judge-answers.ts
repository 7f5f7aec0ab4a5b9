import {
  askQuestion,
  type TableAnswers,
  type TableChoice,
  type TableQuestion,
} from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { ALL_ROWS, BY_VALUE, listValues } from '../../../core/table/table-splits.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { columnWords, kolomOf, REPEATABLE } from '../../../core/table/vocabulary/column-names.ts'
import { listReadSheets } from '../read/layout/twin-columns.ts'
import { ALL_HEADS } from '../read/list-steps.ts'
import { isWordColumn } from '../read/values/word-columns.ts'
import { findSheets } from './apply-answers.ts'
import type { Asking } from './doubt.ts'

const YES_OR_NO = ['ya', 'tidak'].map((nilai) => ({ nilai, label: nilai }))

/** A program sees no chooser. So an answer that can't be used is asked again, and never replaced by a guess. */
export function askAgain(
  asking: Asking,
  said: TableAnswers,
  questions: readonly TableQuestion[],
): TableQuestion[] {
  return Object.entries(said).flatMap(([parameter, nilai]) => {
    const asked = questions.find((one) => one.parameter === parameter)
    const wrong = judgeAnswer(asking, parameter, nilai, asked && askQuestion(asked, said))
    if (!wrong) return []
    const teks = `Jawaban "${nilai}" untuk ${parameter} tidak bisa dipakai. ${wrong.teks}`
    return [{ ...wrong, parameter, teks, bawaan: null, jawaban: null }]
  })
}

type Wrong = Pick<TableQuestion, 'tentang' | 'teks' | 'pilihan'>

/** Null for an answer that is used, or that is about nothing in this file and so changes nothing. */
function judgeAnswer(asking: Asking, parameter: string, nilai: string, asked?: TableQuestion): Wrong | null {
  const { layout, susunan, wilayah, kode_wilayah } = asking
  const unless = (isRight: boolean, wrong: Wrong) => (isRight ? null : wrong)
  const [about, part = ''] = parameter.split('.')
  if (about === 'kolom' && /^\d+$/.test(part)) return judgeColumn(asking, Number(part), nilai)
  if (/^saring\.\d+$/.test(parameter)) return judgeFilter(asking, Number(part), nilai)
  if (about === 'lembar' && susunan.lembar?.length === 0)
    return { tentang: 'lembar', teks: 'Paling sedikit satu lembar harus dibaca.', pilihan: YES_OR_NO }
  if (parameter === 'lembar') {
    const names = layout.sheets.flatMap(({ sheet, head }) => (head ? [sheet.nama] : []))
    return unless(!findSheets(layout, nilai).includes(-1), {
      tentang: 'lembar',
      teks: 'Sebut lembar yang berisi daftar orang; beberapa dipisah titik koma.',
      pilihan: names.map((nama) => ({ nilai: nama, label: nama })),
    })
  }
  if (
    parameter === 'kode_desa' ||
    /^bagian.*desa$/.test(parameter) ||
    (about === 'kata' && part === 'desa')
  ) {
    const isOwn = nilai === '' || (wilayah.isDesa(nilai) && nilai.startsWith(kode_wilayah))
    return unless(isOwn, { tentang: 'desa', teks: 'Isi kode desa di wilayah Anda, 10 angka.', pilihan: [] })
  }
  if (
    /^(lembar\.\d+|tersembunyi|kk_turun|bulan_dulu|saring\.\d+\.nomor)$/.test(parameter) ||
    parameter.startsWith(ALL_HEADS)
  ) {
    const wrong: Wrong = {
      tentang: asked?.tentang ?? 'baris',
      teks: 'Isi ya atau tidak.',
      pilihan: YES_OR_NO,
    }
    return unless(['ya', 'tidak', ''].includes(nilai), wrong)
  }
  if (about === 'kata' && !isWordColumn(part))
    return { tentang: 'kata', teks: 'Kolom itu tidak berisi kata yang berkode.', pilihan: [] }
  return asked && asked.jawaban === null && nilai !== '' ? asked : null
}

/** "Only a value that the file lacks" would leave out everybody. */
function judgeFilter({ columns }: Asking, n: number, nilai: string): Wrong | null {
  const [how = '', ...hashes] = nilai.split('.')
  const column = columns[n]
  if (!column || ['', ALL_ROWS, BY_VALUE].includes(nilai)) return null
  const isKnown = column.isSample || listValues(column).some(({ text }) => hashes.includes(hashWord(text)))
  if (hashes.length > 0 && (how === 'tanpa' || how === 'ambil' || (how === 'hanya' && isKnown))) return null
  const pilihan = [ALL_ROWS, BY_VALUE].map((one) => ({ nilai: one, label: say(`tabel.saring.${one}`) }))
  return { tentang: 'baris', teks: 'Pilih baris yang dibaca.', pilihan }
}

function judgeColumn({ layout, susunan, tujuan }: Asking, n: number, nilai: string): Wrong | null {
  const { kolom } = susunan
  const wrong = (teks: string): Wrong => ({ tentang: 'kolom', teks, pilihan: columnChoices(tujuan) })
  if (n >= kolom.length) return wrong(`Kolom berkas ini bernomor 0 sampai ${kolom.length - 1}.`)
  if (nilai === '' || nilai === UNREAD) return null
  const said = kolomOf(tujuan).find((one) => one === nilai)
  if (!said) return wrong('Pilih salah satu artinya.')
  const beside = listReadSheets(layout, susunan).flatMap(({ places }) => (places.includes(n) ? places : []))
  const other = kolom.findIndex((one, at) => one === said && at !== n && beside.includes(at))
  if (other < 0 || REPEATABLE.includes(said)) return null
  return wrong(`kolom.${other} juga dibaca begitu; tambahkan kolom.${other}=${UNREAD}.`)
}

export function columnChoices(tujuan: Asking['tujuan']): TableChoice[] {
  const meanings = kolomOf(tujuan).map((nilai) => ({ nilai, label: columnWords(nilai) }))
  return [{ nilai: UNREAD, label: 'tidak dibaca' }, ...meanings]
}
