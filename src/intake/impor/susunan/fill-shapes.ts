import { sql } from 'kysely'
import { findLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import {
  doubtLacking,
  doubtPairs,
  doubtValues,
  type LackingColumn,
  type ShapedSheet,
} from '../../../core/table/checks/doubt-shapes.ts'
import { listShapeChecks, noteRecalled } from '../../../core/table/checks/list-shape-checks.ts'
import { mayBeCard } from '../../../core/table/checks/pair-columns.ts'
import { isRecalled, markAnswers, recallLeftOut } from '../../../core/table/checks/remember-checks.ts'
import { DISMISSED } from '../../../core/table/checks/row-checks.ts'
import {
  formatShapeHolds,
  listShapeHolds,
  SHAPE_ANSWER,
  type ShapeHold,
  UNDECIDED,
  UNKNOWN,
} from '../../../core/table/checks/shape-holds.ts'
import { columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import { isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { refusalReader } from '../../../core/table/vocabulary/refused-remarks.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { surveyFile, type Waiting } from '../account/survey-file.ts'
import { tellDesa, tellMeaning } from '../account/tell-account.ts'
import { listsGone } from '../read/doubt-rows.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Sender } from './guess-susunan.ts'
import { type Asking, toAsking } from './doubt.ts'
import { PLAIN } from '../list-kinds.ts'
import { listDividingColumns } from './dividing-columns.ts'
import { isCounted } from './fill-sheet.ts'
import { findHamletColumns } from './find-hamlets.ts'
import { hasSeenCard } from './find-homes.ts'
import { recallAnswers } from './recall-answers.ts'
import { fillValues, listColumns } from './fill-values.ts'
import { isUsual } from '../../../core/table/table-splits.ts'
import { speaksPlainlyAgainst, suggestKind } from '../../../core/table/table-titles.ts'

/** A meeting may well propose so many. */
const MOST_UNDOUBTED = 20
/** So many proposals are most of a village of which the register knows too few. */
const SMALL_VILLAGE = 300
/** A rarer word is a slip, which gets a finding. */
const SHARE_OF_A_HABIT = 0.05
const BOTH_WARDS = /^(rt\W*)?\d{1,3}\W{1,3}rw\W*\d{1,3}$|^0\d{1,2} ?\/ ?0\d{1,2}$/i
const WARD = /^(r[tw]\W*\d{1,3}|0\d{1,2})$/i
const IN_ADDRESS = /\p{L}.{0,200}\brt\W{0,3}\d{1,3}\D{1,6}\d/iu

/** Reads a sheet with holds on the rows that its shape doubts. Without a `run`, the register is not asked. */
export async function fillShapes(run: ImporRun | null, sender: Sender, said: Waiting): Promise<Waiting> {
  const asking = toAsking(said, sender)
  const registered = run ? [...(await doubtVillage(run, asking)), ...(await doubtCards(run, asking))] : []
  const holds = [...registered, ...doubtShapes(asking)]
  if (holds.length === 0) return said
  const jawaban = { ...said.susunan.jawaban, ...formatShapeHolds(holds) }
  const held = { ...said, susunan: { ...said.susunan, jawaban } }
  return isCounted(held) ? held : surveyFile(held, sender)
}

function doubtShapes(asking: Asking): ShapeHold[] {
  const { layout, susunan, tujuan } = asking
  const named = findLayout(tujuan, layout.headings)
  const explained = layout.headings.flatMap((_, at) => (named?.columns[at] ? at : []))
  const isListOfAid = susunan.jenis ? susunan.jenis === 'penerima' : isAid(susunan.jawaban?.[DAFTAR] ?? '')
  const [columns, recalled] = [listColumns(asking), recallAnswers(susunan)]
  const sheet: ShapedSheet = { layout, columns, said: susunan.jawaban ?? {}, recalled, explained }
  const dividing = listDividingColumns(asking)
  // among many values too, which are not asked about one by one
  const isAgainst = (_: unknown, text: string): boolean =>
    isListOfAid && (speaksPlainlyAgainst(text) || isOnlyProposed(text))
  const isDoubted =
    dividing.length > 0 || columns.some((one) => one.words.some(({ text }) => isAgainst(one, text)))
  return [
    ...doubtPairs(sheet),
    ...doubtAddress(sheet, asking),
    ...doubtRelations(sheet, asking),
    ...(isDoubted ? doubtValues(sheet, { dividing, fields: fillValues(asking), isAgainst }) : []),
    ...(isListOfAid || tujuan === 'usulan' ? listUndecided(asking) : []),
  ]
}

/** "Usulan baru" agrees with a list of proposals, and not with one of recipients. */
function isOnlyProposed(text: string): boolean {
  return suggestKind(text) === 'usulan' && isUsual({ text, rows: 1 })
}

/** The values that refuse their rows, and wait for the sender's word. A replacement's name may only repeat the row's own. */
function listUndecided(asking: Asking): ShapeHold[] {
  return fillValues(asking).flatMap(({ jawaban, bawaan, column: place = -1, word }): ShapeHold | [] => {
    if (!word || (jawaban ?? bawaan) !== '' || listsGone(asking.susunan)) return []
    const refuses = refusalReader(asking.layout.headings[place] ?? '', asking.tujuan === 'usulan')
    const isSuccessor = refuses?.(word.text, []) && !refuses(word.text, [word.text])
    return isSuccessor ? [] : { check: 'isi', place, about: [hashWord(word.text), UNDECIDED] }
  })
}

/** Only lists of residents and proposals are where an address comes from. */
function doubtAddress(sheet: ShapedSheet, asking: Asking): ShapeHold[] {
  const { susunan, tujuan } = asking
  const isOfResidents = !susunan.jenis && (susunan.jawaban?.[DAFTAR] || PLAIN[tujuan]) === PLAIN.register
  const wards = tujuan === 'usulan' || isOfResidents ? doubtLacking(sheet, listLackingWards(asking)) : []
  const columns = findHamletColumns(asking)
    .filter(({ place, sebagai }) => (isOfResidents || sebagai) && wards.every((one) => one.place !== place))
    .map((one) => ({ ...one, sebagai: '' }))
  return [...wards, ...doubtLacking({ ...sheet, columns }, [{ names: ['dusun'], fits: () => true }])]
}

/** An unknown word that many rows have is the office's own, and without it their families lack a head or a spouse. */
function doubtRelations({ columns, said, recalled }: ShapedSheet, { account }: Asking): ShapeHold[] {
  const column = columns.find(({ sebagai }) => sebagai === 'hubungan_keluarga')
  if (!column || said[SHAPE_ANSWER.statuses] === DISMISSED) return []
  const least = Math.max(2, column.rows * SHARE_OF_A_HABIT)
  return account.words
    .filter(({ kolom, kata, jumlah }) => kolom === column.sebagai && jumlah >= least && /\p{L}/u.test(kata))
    .map(({ kata }) => hashWord(kata))
    .filter((hash) => !isRecalled(recalled, column, hash))
    .map((hash) => ({ check: 'isi', place: column.place, about: [hash, UNKNOWN] }))
}

function listLackingWards({ susunan: { kolom }, columns }: Asking): LackingColumn[] {
  const address = columns.find(({ sebagai }) => sebagai === 'alamat')
  const hasWards =
    kolom.some((one) => /^(rt|rw|rt_rw)$/.test(one)) ||
    address?.words.some(({ text }) => /\brt\W*\d/i.test(text))
  if (hasWards) return []
  return [
    { names: ['rt_rw'], fits: (text) => BOTH_WARDS.test(text) },
    { names: ['rt', 'rw'], fits: (text) => WARD.test(text) },
    ...(address ? [] : [{ names: ['alamat'], fits: (text: string) => IN_ADDRESS.test(text) }]),
  ]
}

/** In rows without a card, the column of NIKs may hold some. */
async function doubtCards(
  run: ImporRun,
  { susunan: { kolom, jawaban }, guess }: Asking,
): Promise<ShapeHold[]> {
  const place = kolom.indexOf('nik')
  if (jawaban?.[SHAPE_ANSWER.column(place)] === DISMISSED) return []
  const cards = guess.columns[kolom.indexOf('no_kk')]?.cells ?? []
  const numbers = guess.columns[place]?.cells.filter((cell, n) => !cards[n] && mayBeCard(cell)) ?? []
  const hasCard = numbers.length > 0 && (await run.act((act) => hasSeenCard(act, numbers)))
  return hasCard ? [{ check: 'kolom', place, about: ['no_kk'] }] : []
}

async function doubtVillage(run: ImporRun, asking: Asking): Promise<ShapeHold[]> {
  const { tujuan, susunan, account, layout } = asking
  const [largest] = account.villages.toSorted((a, b) => b.jumlah - a.jumlah)
  const isOpen = tujuan === 'usulan' && susunan.jawaban?.[SHAPE_ANSWER.village] !== DISMISSED
  if (!isOpen || !largest || largest.jumlah <= MOST_UNDOUBTED) return []
  const { kode_desa, jumlah } = largest
  const { rows } = await run.act((act) =>
    sql<{ known: number }>`select count(*)::int as known from individu
      where kode_kabkota = ${kode_desa.slice(0, 4)} and kode_desa = ${kode_desa}
        and status_hidup = 'hidup' and protection_level = 'biasa'`.execute(act.tx),
  )
  const known = rows[0]?.known ?? 0
  const mayBeAll =
    known >= jumlah || jumlah >= SMALL_VILLAGE || findLayout(tujuan, layout.headings)?.layout.census
  return mayBeAll && jumlah * 2 > known ? [{ check: 'desa', place: 0, about: [kode_desa] }] : []
}

/** The lines for what `fillShapes` has found. */
export function listImportShapeChecks(asking: Asking): SheetCheck[] {
  const { account, susunan, columns, tujuan } = asking
  const { jawaban: answers = {} } = susunan
  const daftar = answers[DAFTAR] ?? ''
  const effect =
    isAid(daftar) || tujuan === 'usulan' ? tellMeaning(isAid(daftar) ? daftar : 'biasa', tujuan) : null
  const sheet = {
    columns,
    answers,
    label: columnLabel,
    isOfProposals: tujuan === 'usulan',
    ...(effect && { effect }),
  }
  return [
    ...checkVillage(asking),
    ...(account.checked ? listShapeChecks(account.checked, sheet) : []),
    ...noteRecalled(recallLeftOut(recallAnswers(susunan), columns), sheet),
  ]
}

function checkVillage({ susunan, account, wilayah }: Asking): SheetCheck[] {
  const hold = listShapeHolds(susunan.jawaban ?? {}).find(({ check }) => check === 'desa')
  const village = account.villages.find(({ kode_desa }) => kode_desa === hold?.about[0])
  if (!village) return []
  const { jumlah, kode_desa } = village
  const buttons = [
    { label: say('periksa_lembar.desa.penduduk'), sets: { [DAFTAR]: PLAIN.register } },
    { label: say('periksa_lembar.desa.usulan', { jumlah }), sets: { [SHAPE_ANSWER.village]: DISMISSED } },
  ]
  const text = say('periksa_lembar.desa', { jumlah, desa: tellDesa(kode_desa, wilayah) })
  return [{ state: 'gagal', text, buttons }]
}

/** What to remember of the answers to these checks, for the office's next file with this head. */
export function markShapeAnswers(asking: Asking): string[] {
  const { susunan, columns } = asking
  const { jawaban = {} } = susunan
  const unsaid = Object.entries(jawaban).filter(([name]) => !/^(periksa|saring\.\d+\.)/.test(name))
  const bare = { ...asking, susunan: { ...susunan, jawaban: Object.fromEntries(unsaid), dipastikan: [] } }
  return markAnswers(recallAnswers(susunan), columns, jawaban, doubtShapes(bare))
}
