import {
  askQuestion,
  isOpenQuestion,
  type Question,
  type TableAnswers,
  type TableQuestion,
} from '../../../platform/lib/formats/table/table-question.ts'
import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { askChecks } from '../../../core/table/checks/ask-checks.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import { askNote } from '../../../core/table/table-row-notes.ts'
import { READ } from '../../../core/table/table-sheets.ts'
import { askValues, BY_VALUE } from '../../../core/table/table-splits.ts'
import { isReadable } from '../../../core/table/vocabulary/column-names.ts'
import { tellRows } from '../account/tell-account.ts'
import { countRows } from '../check/guard.ts'
import { doorOf } from '../list-kinds.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import type { AnsweredDoubt, Asking } from './doubt.ts'
import { isAboutAid, listDoubtedColumns } from './fill-columns.ts'
import { offerMeanings } from './fill-values.ts'
import { askAgain, columnChoices } from './judge-answers.ts'
import { offerRanges } from './offer-ranges.ts'
import { listSheetFields } from './sheet-fields.ts'

/** The parameter with which a program confirms what an officer confirms by the page's button. */
export const ACCEPTS = 'kolom_benar'

/** A sheet's fields and failed checks as questions. A program sees no guess, so it is asked where a wrong one could harm. */
export function askProgram(asking: Asking, checks: readonly SheetCheck[]): TableQuestion[] {
  const said = withPlaces((asking.proposed ?? asking).susunan.jawaban ?? {})
  const fields = [
    ...listSheetFields(asking).map((one) => askField(one, asking, said)),
    ...offerRanges(asking).given.map(toQuestion),
  ]
  const more = [...askUnsureColumns(asking), ...askOneByOne(asking, said)].map((one) =>
    askQuestion(one, said),
  )
  const again = askAgain(asking, said, [...more, ...fields])
  // until the columns are settled, the checks may be about another reading than was meant
  const isSettled = again.length === 0 && !more.some(isOpenQuestion) && isReadable(asking.susunan.kolom)
  const failed = isSettled ? askChecks(checks, said) : []
  const all = [...again, ...askAcceptance(asking), ...more.map(toQuestion), ...failed, ...fields]
  const refused = all.some(isOpenQuestion) ? [] : askChecks(checkRefusals(asking), said)
  return [
    ...refused,
    ...all.filter((one, n) => all.findIndex(({ parameter }) => parameter === one.parameter) === n),
  ]
}

function askField(field: AnsweredDoubt, { tujuan }: Asking, said: TableAnswers): TableQuestion {
  const { parameter, certainty } = field
  // only a page leads a file to another door
  const pilihan = field.pilihan.filter(
    ({ nilai }) => parameter !== DAFTAR || (doorOf(nilai) ?? tujuan) === tujuan,
  )
  const question = toQuestion({ ...field, pilihan })
  return certainty === 'unsure' ? askQuestion({ ...question, bawaan: null }, said) : question
}

/** Without its place on the sheet, which may quote a cell. */
function toQuestion({
  tentang,
  parameter,
  teks,
  contoh,
  pilihan,
  bawaan,
  jawaban,
}: TableQuestion): TableQuestion {
  return { tentang, parameter, teks, ...(contoh && { contoh }), pilihan, bawaan, jawaban }
}

/** A sheet marks a proposal that waits for its own words, also where no check fails. A program would not see that. */
function checkRefusals({ account, tujuan }: Asking): SheetCheck[] {
  const { baris = [], answers = [] } = account.refusals ?? {}
  if (tujuan !== 'usulan' || baris.length === 0) return []
  const text = say('berkas_ditahan.baris', {
    jumlah: baris.length,
    baris: tellRows(account, countRows(baris)),
  })
  const sets = Object.fromEntries(new URLSearchParams(answers.join('&')))
  return [{ state: 'gagal', text, buttons: [{ label: say('tabel.kaki.ikut'), sets }] }]
}

/** The check of values asks about a status of the aid. */
function askUnsureColumns(asking: Asking): Question[] {
  return listDoubtedColumns(asking).flatMap(({ column, doubt }) =>
    doubt.certainty === 'unsure' && !isAboutAid(column, asking) ? doubt : [],
  )
}

/** The values and the noted people about whom the program wants a question each. */
function askOneByOne({ columns, account, tujuan }: Asking, said: TableAnswers): Question[] {
  const divided = columns.filter(({ sebagai, place }) => !sebagai && said[`saring.${place}`] === BY_VALUE)
  return [
    ...divided.flatMap((column) => askValues(column, offerMeanings(tujuan))),
    ...(account.doubts?.footnotes ?? []).flatMap((note) => askNote(note, READ, []).slice(1)),
  ]
}

function askAcceptance({ susunan, tujuan }: Asking): TableQuestion[] {
  const open = { tentang: 'kolom', bawaan: null, jawaban: null } as const
  if (!isReadable(susunan.kolom)) {
    const teks =
      'Tidak ada kolom nama atau NIK yang dikenali. Sebut arti kolomnya; N nomor kolom, mulai dari 0.'
    return [{ ...open, parameter: 'kolom.N', teks, pilihan: columnChoices(tujuan) }]
  }
  if (susunan.ragu === false) return []
  const teks =
    'Apakah kolom dan tanggal berkas ini sudah dibaca dengan benar? Ubah yang keliru dengan kolom.N.'
  return [{ ...open, parameter: ACCEPTS, teks, pilihan: [{ nilai: 'ya', label: 'sudah benar' }] }]
}
