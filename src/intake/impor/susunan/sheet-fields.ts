import type { SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion, type Question } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import { offerTakingPart } from '../../../core/table/sheet-values.ts'
import { askNote, EACH, offerTrimming } from '../../../core/table/table-row-notes.ts'
import { READ, SKIP } from '../../../core/table/table-sheets.ts'
import { tellDesa } from '../account/tell-account.ts'
import { hasHomes, hasPlace, MOVES, villageOf } from '../read/layout/susunan.ts'
import { ALL_HEADS, areAllHeads, hasTwinNames, LEFT_OUT, listLeftOutWords } from '../read/list-steps.ts'
import { notesRefusal } from '../../../core/table/vocabulary/refused-remarks.ts'
import { findCodeMeaning, isWordColumn } from '../read/values/word-columns.ts'
import { askReading, askVillage, askWord, askWords } from './ask-reading.ts'
import { askReceived } from './ask-received.ts'
import { askNames } from './ask-unread.ts'
import { answerDoubt, type AnsweredDoubt, type Asking, type Doubt, labelField, placeBeside } from './doubt.ts'
import { doubtFamilies } from './doubt-families.ts'
import { doubtGone } from './doubt-gone.ts'
import { doubtList } from './doubt-list.ts'
import { doubtRelations } from './doubt-relations.ts'
import { doubtSections } from './doubt-sections.ts'
import { askHeads, listHeadsFields } from './fill-twins.ts'
import { fillNumbered, fillValues, withEmptyDefault } from './fill-values.ts'

const DOUBTS = [
  doubtList,
  doubtSections,
  doubtNames,
  doubtHeads,
  doubtRelations,
  doubtFamilies,
  doubtGone,
  askReading,
]

export function listDoubts(asking: Asking): Doubt[] {
  return DOUBTS.flatMap((doubt) => doubt(asking))
}

/** What the sender can say on a sheet that `fillSheet` has read. Only the kind of list, the village and the names may lack a default. */
export function listSheetFields(asking: Asking): AnsweredDoubt[] {
  const doubts = listDoubts(asking).map((one) => answerDoubt(one, asking))
  return [
    ...doubts.toSpliced(1, 0, ...listVillageFields(asking)),
    ...listHeadsFields(asking),
    ...fillNumbered(asking),
    ...listWordFields(asking),
    ...listProgramFields(asking),
    ...[...fillValues(asking), ...listNoteFields(asking)].map(withEmptyDefault),
  ]
}

function doubtNames(asking: Asking): Doubt[] {
  return askNames(asking).map((one) => ({
    ...(asking.susunan.jawaban?.[one.parameter] ? withoutEffects(one) : one),
    label: labelField('kolom'),
  }))
}

/** Once it is answered, each row says what follows for it. */
function withoutEffects(question: Question): Question {
  return { ...question, pilihan: question.pilihan.map(({ akibat: _effect, ...choice }) => choice) }
}

function doubtHeads(asking: Asking): Doubt[] {
  const { susunan, tujuan } = asking
  const { kolom, jenis } = susunan
  if (tujuan === 'desil' || kolom.includes('hubungan_keluarga') || hasTwinNames(kolom)) return []
  const isGuessed = areAllHeads({ ...susunan, jawaban: {} })
  const field = { ...askHeads(ALL_HEADS, isGuessed), ...placeBeside(asking, 'semua', 'nama_lengkap', 'nik') }
  return isGuessed || (!jenis && kolom.includes('no_kk')) ? [field] : []
}

/** Also where titles have named the village, so that the sender sees which. The page adds the villages to choose from. */
function listVillageFields(asking: Asking): SheetField[] {
  const { susunan, account, tujuan, kode_wilayah, wilayah } = asking
  const areAllPlaced = sumBy(account.villages, ({ jumlah }) => jumlah) === account.rows.isi
  const isForNew = hasHomes(susunan) && (susunan.kode_desa ? !susunan.jawaban?.[MOVES] : !areAllPlaced)
  const label = isForNew ? say('isi_lembar.desa_baru') : labelField('kode_desa')
  const [asked] = askVillage(asking)
  if (asked) return [{ ...askQuestion({ ...asked, bawaan: asked.bawaan || null }, susunan.jawaban), label }]
  if (tujuan === 'desil' || hasPlace(susunan.kolom) || villageOf(kode_wilayah) !== '') return []
  const [first, second] = account.villages
  const isOne = first && !second && areAllPlaced
  const found = isOne ? tellDesa(first.kode_desa, wilayah) : say('isi_lembar.desa_baris')
  const pilihan = isForNew
    ? []
    : [{ nilai: '', label: hasHomes(susunan) ? say('isi_lembar.desa_tercatat') : found }]
  return [{ tentang: 'desa', parameter: 'kode_desa', teks: label, label, pilihan, bawaan: '', jawaban: null }]
}

/** The words that are not understood in the columns that are read. */
function listWordFields(asking: Asking): SheetField[] {
  const { susunan, columns, account } = asking
  const leftOut = listLeftOutWords(susunan).map(({ kolom, kata }) => askWord(kolom, kata, ''))
  const leaving = offerTakingPart().flatMap((one) => (one.nilai === SKIP ? { ...one, nilai: LEFT_OUT } : []))
  const asked = [...askWords(asking), ...leftOut]
  const codes = askCodes(asking).filter((code) =>
    asked.every(({ parameter }) => parameter !== code.parameter),
  )
  return [...asked, ...codes].map((one) => {
    const [, kolom, coded = ''] = one.parameter.split('.')
    const text = Buffer.from(coded, 'base64url').toString()
    const isSame = (word: { text: string }): boolean => wordKey(word.text) === wordKey(text)
    const own = columns.filter(({ sebagai }) => sebagai === (kolom === 'desa' ? 'nama_desa' : kolom))
    const column = own.find(({ words }) => words.some(isSame)) ?? own[0]
    const written = column?.words.find(isSame)
    const pilihan = written && kolom !== 'desa' ? [...one.pilihan, ...leaving] : one.pilihan
    const field = askQuestion({ ...one, pilihan }, susunan.jawaban)
    const counted = kolom === 'desa' ? account.places : account.words.filter((word) => word.kolom === kolom)
    const rows = counted.find(({ kata }) => kata === text)?.jumlah ?? written?.rows
    return column
      ? { ...field, column: column.place, label: text, ...(rows && { word: { text, rows } }) }
      : field
  })
}

/** The numbers in a column that the sender has named herself, with what they are read as: they may count something instead. */
function askCodes({ columns, kamus, susunan, proposed }: Asking): Question[] {
  return columns.flatMap(({ place, sebagai, words }) => {
    if (!isWordColumn(sebagai) || (proposed?.susunan ?? susunan).kolom[place] === sebagai) return []
    return words.flatMap(({ text }) => {
      const label = findCodeMeaning(sebagai, kamus, text)
      if (label === undefined) return []
      const question = askWord(sebagai, text, '')
      const others = question.pilihan.filter(({ nilai }) => nilai !== '' && nilai !== label)
      return { ...question, pilihan: [{ nilai: '', label }, ...others] }
    })
  })
}

/** The names in a column of programmes that are none of ours. */
export function listProgramFields(asking: Asking): SheetField[] {
  return askReceived(asking).map((one) => ({
    ...askQuestion(one, asking.susunan.jawaban),
    label: one.contoh?.[0] ?? '',
    column: Number(one.parameter.split('.')[1]),
  }))
}

/** Footnotes, notes and remarks beside names. A range leaves out some of their people. */
export function listNoteFields({ account, susunan: { jawaban }, tujuan }: Asking): SheetField[] {
  return (account.doubts?.footnotes ?? []).flatMap((note) => {
    const { kind = 'kaki', jumlah, baris, sheet, people = [] } = note
    const mayHold = people.some(({ nama }) => notesRefusal(note, nama, tujuan === 'usulan'))
    const [asked] = askNote(note, mayHold ? '' : READ, offerTrimming(note))
    if (!asked) return []
    const pilihan = asked.pilihan.filter(({ nilai }) => nilai !== EACH || jawaban?.[note.parameter] === EACH)
    const field = askQuestion({ ...asked, pilihan }, jawaban)
    const label = say('isi_lembar.kaki', { hal: kind, jumlah })
    return pilihan.length < 2
      ? []
      : {
          ...field,
          ...(sheet !== undefined && { label, row: { sheet, baris } }),
        }
  })
}
