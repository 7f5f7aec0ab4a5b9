import type { SheetButton, SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers, TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn, Word } from '../../../platform/lib/formats/table/table-reading.ts'
import { readDigits } from '../../../platform/lib/fields/nik.ts'
import { say } from '../../../platform/lib/language.ts'
import { quoteWords, tellColumn } from '../table-choose.ts'
import type { Refusals } from '../table-columns.ts'
import { isName } from '../table-replace.ts'
import { READ, SKIP } from '../table-sheets.ts'
import { listValues } from '../table-splits.ts'
import { speaksAgainst } from '../table-titles.ts'
import { hashWord } from '../table-words.ts'
import { isAgreeing, isDesil, isGap } from './doubt-shapes.ts'
import { offerReadingAs } from './offer-reading.ts'
import { isNoCard } from './pair-columns.ts'
import { CHECK, type Checked, DISMISSED } from './row-checks.ts'
import {
  isUndecided,
  isUnknownStatus,
  listShapeHolds,
  SHAPE_ANSWER,
  type ShapeCheck,
  type ShapeHold,
} from './shape-holds.ts'

/** A sheet with its holds among its answers. */
export interface HeldSheet {
  columns: readonly ChosenColumn[]
  answers: TableAnswers
  /** The door's word for a column. */
  label(name: string): string
  /** What the rows that take part become, such as "Penerima PKH". */
  effect?: string
  /** A proposal that is not approved yet is a proposal all the same. */
  isOfProposals?: boolean
  /** What a value that speaks against its rows gives them, where they are stored all the same. */
  failure?: TableChoice | undefined
  /** What else the door takes to speak against a row, such as "Belum" under "Diambil". */
  refusals?: Refusals | undefined
}

type Held = ShapeHold & { column: ChosenColumn }
type Value = { column: ChosenColumn; word: Word }

const MOST_SUGGESTED = 10
const MOST_TOGGLES = 30
const LONGEST_VALUE = 60
const EXAMPLES = 2

/** The lines about the cells' shape, each with its answers as buttons. */
export function listShapeChecks(checked: Checked, sheet: HeldSheet): SheetCheck[] {
  const { columns, answers } = sheet
  // the count of a long file may be older than its holds
  const isSample = columns.some((one) => one.isSample)
  const holds = listShapeHolds(answers).flatMap((one): Held | [] => {
    const column = columns.find(({ place }) => place === one.place)
    return column && (isSample || checked.shaped?.includes(one.check)) ? { ...one, column } : []
  })
  const of = (check: ShapeCheck): Held[] => holds.filter((one) => one.check === check)
  const lacking = Map.groupBy(of('kolom'), ({ about }) => about[0])
  return [
    ...checkTwice(checked, sheet),
    // one line at a time: the check for two people of one row asks the same
    ...checkPair(checked.mixed && answers[CHECK.people] !== DISMISSED ? [] : of('pasangan'), sheet),
    ...[...lacking.values()].map((same) => checkLacking(same, sheet)),
    ...checkValues(
      of('isi').filter((one) => !isUnknownStatus(one)),
      checked,
      sheet,
    ),
  ]
}

function checkTwice({ twice }: Checked, { columns, answers }: HeldSheet): SheetCheck[] {
  const nik = columns.find(({ sebagai }) => sebagai === 'nik')
  if (!twice || !nik) return []
  const meanings = ['no_kk', 'nik']
  const said = meanings.find((hal) => hal === answers[SHAPE_ANSWER.twice]) ?? 'belum'
  const buttons = meanings
    .filter((hal) => hal !== said)
    .map((hal) => ({ label: say('periksa_lembar.sama.jawab', { hal }), sets: { [SHAPE_ANSWER.twice]: hal } }))
  const text = say('periksa_lembar.sama', { jumlah: twice.jumlah, hal: said })
  return [{ state: said === 'belum' ? 'gagal' : 'lulus', text, row: twice.row, column: nik.place, buttons }]
}

function checkPair(holds: readonly Held[], { columns }: HeldSheet): SheetCheck[] {
  const nik = columns.find(({ sebagai }) => sebagai === 'nik')
  const name = columns.find(({ sebagai }) => isName(sebagai))
  const [first] = holds
  if (!first || !nik || !name) return []
  const dismissed = { [SHAPE_ANSWER.pair]: DISMISSED }
  const swaps = holds.map(({ column, about: [as = ''] }): SheetButton => {
    const read = as === 'nik' ? nik : name
    const [one, other] = as === 'nik' ? [name, column] : [column, nik]
    return {
      label: say('periksa_lembar.pasangan.lain', { nama: tellColumn(one), nik: tellColumn(other) }),
      sets: {
        ...dismissed,
        [`kolom.${column.place}`]: as,
        [`kolom.${read.place}`]: '',
        ...(as === 'nik' && { [CHECK.numbers(nik.place)]: DISMISSED }),
      },
    }
  })
  const named = { nama: tellColumn(name), nik: tellColumn(nik) }
  const lain = holds.map(({ column }) => `"${tellColumn(column)}"`).join(', ')
  return [
    {
      state: 'gagal',
      text: say('periksa_lembar.pasangan', { ...named, lain }),
      column: first.place,
      buttons: [{ label: say('periksa_lembar.pasangan.lain', named), sets: dismissed }, ...swaps],
    },
  ]
}

/** A column of NIKs in which the register has found cards. Where it has NIKs too, no reading of it is right. */
function checkCards({ column, place }: Held, sheet: HeldSheet): SheetCheck {
  const [judul, kolom] = [tellColumn(column), sheet.label('no_kk')]
  const hasCards = sheet.columns.some(({ sebagai }) => sebagai === 'no_kk')
  const isMixed = hasCards || column.words.some(({ text }) => isNoCard(readDigits(text)))
  const read = offerReadingAs(column, 'no_kk', kolom)
  const kept = {
    label: say('periksa_lembar.kolom.bukan', { kolom }),
    sets: { [SHAPE_ANSWER.column(place)]: DISMISSED },
  }
  const text = say('periksa_lembar.kartu', { judul, hal: isMixed ? 'campur' : 'semua' })
  return { state: 'gagal', text, column: place, buttons: isMixed ? [kept] : [read, kept] }
}

function checkLacking(holds: readonly Held[], sheet: HeldSheet): SheetCheck {
  if (holds[0]?.column.sebagai === 'nik') return checkCards(holds[0], sheet)
  const kolom = (holds[0]?.about ?? []).map((name) => sheet.label(name)).join(', ')
  const quoted = holds.map(({ column }) => `"${tellColumn(column)}" (${quoteWords(column.words, EXAMPLES)})`)
  const readings = holds.map(({ column, place, about }) => ({
    label: say('periksa_lembar.kolom.baca', { judul: tellColumn(column), kolom }),
    sets: Object.fromEntries(about.map((name, n) => [`kolom.${place + n}`, name])),
  }))
  const [only, other] = readings
  const sets = Object.fromEntries(holds.map(({ place }) => [SHAPE_ANSWER.column(place), DISMISSED]))
  return {
    state: 'gagal',
    text: say('periksa_lembar.kolom', { kolom, judul: quoted.join(', ') }),
    column: holds[0]?.place ?? 0,
    buttons: [...readings, { label: say('periksa_lembar.kolom.bukan', { kolom }), sets }],
    ...(only && !other && { likely: only }),
  }
}

function checkValues(holds: readonly Held[], checked: Checked, sheet: HeldSheet): SheetCheck[] {
  const { rows, sifted = 0, undecided = 0 } = checked
  // a long file is not counted again at each press
  const result = sheet.columns.some((one) => one.isSample)
    ? say('periksa_lembar.isi.hasil_panjang')
    : say('periksa_lembar.isi.hasil', {
        rows: rows - undecided,
        sifted: sifted + undecided,
        arti: sheet.effect ?? 'tanpa',
      })
  if (holds.length === 0)
    return sheet.answers[SHAPE_ANSWER.values] === DISMISSED ? [{ state: 'lulus', text: result }] : []
  const byColumn = Map.groupBy(holds, ({ column }) => column)
  const [refused, open] = [
    listHeld(holds.filter(isUndecided)),
    listHeld(holds.filter((one) => !isUndecided(one))),
  ]
  const against = open.filter(
    ({ column, word }) => speaksAgainst(word.text) || sheet.refusals?.inColumn(column.judul)(word.text),
  )
  const isFew = against.length > 0 && against.length <= MOST_SUGGESTED
  const suggested = isFew ? [offerLeavingOut([...refused, ...against], sheet)] : []
  const wider = offerWider(open, [...refused, ...against], sheet)
  const kata = quoteWords(against.map(({ word }) => word))
  const kept = against.length > 0 ? say('periksa_lembar.isi.juga', { kata }) : ''
  const label = say('periksa_lembar.isi.benar', { hasil: `${kept} ${result}`.trim() })
  // beside a column of statuses, the others seldom decide
  const isAside = sheet.failure !== undefined && refused.length + against.length === 0
  const judul = quoteWords([...byColumn.keys()].map((one) => ({ text: tellColumn(one), rows: 1 })))
  const likely = { ...offerLeavingOut([], sheet), label: say('periksa_lembar.isi.samping', { judul }) }
  return [
    {
      ...(isAside && { likely }),
      state: 'gagal',
      text: say('periksa_lembar.isi', { jumlah: byColumn.size }),
      column: (against[0] ?? holds[0])?.column.place ?? 0,
      toggles: [...byColumn.keys()].map((column) => ({
        label: tellColumn(column),
        column: column.place,
        buttons: listToggles(column, byColumn.get(column) ?? [], sheet.answers),
      })),
      buttons: [...suggested, { ...offerLeavingOut(refused, sheet), label }].toSpliced(1, 0, ...wider),
    },
  ]
}

function listHeld(holds: readonly Held[]): Value[] {
  return holds.flatMap(({ column, about: [hash] }) =>
    column.words.flatMap((word) => (hashWord(word.text) === hash ? { column, word } : [])),
  )
}

/** Where one column has a verdict in every row, both yes and no, its other values may say no too. Never the first button. */
function offerWider(open: readonly Value[], out: readonly Value[], sheet: HeldSheet): SheetButton[] {
  const column = out.find(
    ({ column: { words, filled, rows } }) => filled === rows && !words.some(isGap) && words.some(isAgreeing),
  )?.column
  const others = open.filter((one) => one.column === column && !out.includes(one))
  const isOffered = !sheet.isOfProposals && others.length > 0 && out.length + others.length <= MOST_SUGGESTED
  return isOffered ? [offerLeavingOut([...out, ...others], sheet)] : []
}

/** Confirms all other values. */
function offerLeavingOut(values: readonly Value[], { failure }: HeldSheet): SheetButton {
  const { nilai, label } = failure ?? { nilai: SKIP, label: say('tabel.nilai.ikut', { nilai: SKIP }) }
  const words = values.map(({ word }) => word)
  const out = Object.fromEntries(values.map(({ column, word }) => [parameterOf(column, word), nilai]))
  return {
    label: say('periksa_lembar.isi.kecuali', { kata: quoteWords(words, MOST_SUGGESTED), label }),
    sets: { [SHAPE_ANSWER.values]: DISMISSED, ...out },
  }
}

/** Of a column with many values, only those that are held. */
function listToggles(column: ChosenColumn, holds: readonly Held[], answers: TableAnswers): SheetButton[] {
  const all = listValues(column).filter((word) => !isDesil(word))
  const findHold = ({ text }: Word): Held | undefined =>
    holds.find(({ about }) => about[0] === hashWord(text))
  return (all.length > MOST_TOGGLES ? all.filter(findHold) : all).map((word) => {
    const [parameter, hold] = [parameterOf(column, word), findHold(word)]
    const isOn = answers[parameter] !== SKIP && !(hold && isUndecided(hold))
    const text = word.text.slice(0, LONGEST_VALUE) || say('pratinjau.kosong')
    return { label: `${text} (${word.rows})`, sets: { [parameter]: isOn ? SKIP : READ }, isOn }
  })
}

function parameterOf({ place }: ChosenColumn, { text }: Word): string {
  return `saring.${place}.${hashWord(text)}`
}

/** Names what is left out because it was in an earlier file, so that nobody is dropped unseen. */
export function noteRecalled(recalled: TableAnswers, { columns, answers }: HeldSheet): SheetCheck[] {
  const told = columns.flatMap((column) => {
    const out = listValues(column).filter((word) =>
      [recalled, answers].every((said) => said[parameterOf(column, word)] === SKIP),
    )
    return out.length > 0 ? `${tellColumn(column)} ${quoteWords(out)}` : []
  })
  const text = say('periksa_lembar.isi.dulu', { kata: told.join('; ') })
  return told.length > 0 ? [{ state: 'lulus', isAbove: true, text }] : []
}
