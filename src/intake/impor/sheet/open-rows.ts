import type {
  RowResult,
  SheetCheck,
  SheetPage,
  SheetRow,
  SheetView,
} from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { decidingCellFinder } from '../../../core/table/table-splits.ts'
import type { Waiting } from '../account/survey-file.ts'
import { checkWhole } from '../check/check-whole.ts'
import { listSheetChecks } from '../check/sheet-checks.ts'
import { openNames } from '../mend/tell-ralat.ts'
import { GIVES } from '../read/layout/arrange-cells.ts'
import { isReadable } from '../../../core/table/vocabulary/column-names.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { findClashes } from '../read/layout/twin-columns.ts'
import { arrangeRecords } from '../read/open-file.ts'
import type { Refusal } from '../read/refusal.ts'
import { recordOpening } from '../result-store.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { type Impor, isChecked } from '../store/impor-store.ts'
import { judgeBlock } from './judge-block.ts'
import { readBlock } from './read-block.ts'
import type { Verdict, Verdicts } from './verdict.ts'
import { findOtherKind } from '../list-kinds.ts'
import { rangeReader, TAKES_PART } from '../../../core/table/sheet-ranges.ts'
import { findRefusingColumn, quoteDoubt } from '../read/doubt-rows.ts'
import { leftOutWordFinder } from '../read/list-steps.ts'
import type { PersonRecord } from '../read/guard-answers.ts'
import { readUnplaced, withHomes } from '../susunan/find-homes.ts'

export interface OpenRows {
  page: SheetPage
  checks: readonly SheetCheck[]
  /** One of these rows would bring a new person. */
  hasNew?: boolean
  /** Read in this way, the whole file would be refused. */
  refusal: Refusal | null
}

const LONGEST_REASON = 30
/** Columns that go into a fact of another name. */
const FACTS: Readonly<Record<string, string>> = {
  rt: 'alamat',
  rw: 'alamat',
  rt_rw: 'alamat',
  hamil: 'hamil_sampai',
}

/** A page of a file's rows, each with its result. It stores only who was compared, in the audit log. */
export async function openRows(
  run: ImporRun,
  sent: Impor,
  waiting: Waiting,
  view: SheetView,
): Promise<OpenRows> {
  const { layout, susunan, kamus, account } = waiting
  const impor = { ...sent, susunan, kamus }
  const placed = await placeBlock(run, sent, waiting, view)
  const read = arrangeRecords(layout, { ...impor, susunan: placed, wilayah: run.wilayah })
  const { window, records, refusal: broken } = await readBlock(layout, read, view)
  // the other door will compare them in its own way
  if (findOtherKind(impor)) return { page: window.toPage(), checks: [], refusal: broken }
  const isDoubled = findClashes(layout, susunan).size > 0
  const hasPeople = records.length > 1 && !isDoubled && isReadable(susunan.kolom)
  const judged = hasPeople ? await judgeBlock(run, impor, records) : broken
  const verdicts: Verdicts = judged instanceof Map ? judged : new Map()
  const refusal = judged instanceof Map ? null : judged
  const lacking = isDoubled ? 'hasil_baris.dua_kali' : 'hasil_baris.tanpa_kolom'
  const unread = say(refusal ? 'hasil_baris.ditolak' : lacking)
  const people = new Map(records.map((one) => [one.baris, one]))
  const findSifted = siftedFinder(susunan)
  for (const row of window.rows) {
    // a check has held it while it was read
    if (row.result?.kind === 'dilihat' && !refusal) continue
    const verdict = verdicts.get(row.number) ?? { kind: 'dilihat', texts: [unread] }
    if (row.fate === 'isi') row.result = toResult(markUnclear(verdict), susunan, people.get(row.number))
    else if (row.fate === 'disaring') row.result = findSifted(row)
  }
  const page = window.toPage()
  const shown = page.rows.flatMap(({ number }) => verdicts.get(number)?.people ?? [])
  await run.act(async (act) => {
    // `readKept` has logged a checked file
    if (!isChecked(sent)) await recordOpening(act, sent)
    await openNames(act, shown)
  })
  // the pass has ended before the later sheets
  const sheets = account.sheets.map(({ nama, isJoined = false }, n) => ({
    nama,
    isRead: isJoined || (susunan.lembar?.includes(n) ?? false),
  }))
  const ofWhole = verdicts.size > 0 ? await checkWhole(run, impor, account) : []
  const checks = listSheetChecks(waiting, verdicts, ofWhole)
  const hasNew = [...verdicts.values()].some(({ kind }) => kind === 'baru')
  return { page: { ...page, sheets }, checks, hasNew, refusal }
}

/** Of a long file, only the first rows were looked up in the register. */
async function placeBlock(run: ImporRun, sent: Impor, waiting: Waiting, view: SheetView): Promise<Susunan> {
  const { layout, susunan, kamus, columns } = waiting
  if (!susunan.desa_tercatat || !columns.some(({ isSample }) => isSample)) return susunan
  const impor = { ...sent, susunan, kamus }
  const { records } = await readBlock(layout, readUnplaced(run, impor, layout), view)
  return withHomes(run, impor, async function* () {
    yield records
  })
}

/** A word that is not understood asks for a look, whatever else becomes of its row. */
function markUnclear(verdict: Verdict): Verdict {
  if (!verdict.isUnclear) return verdict
  const outcome = say(`lembaran.hasil.${verdict.kind}`).toLowerCase()
  return { ...verdict, kind: 'dilihat', texts: [outcome, ...verdict.texts, say('hasil_baris.tetap_ikut')] }
}

function toResult(
  { kind, texts, names = [] }: Verdict,
  { kolom }: Susunan,
  person?: PersonRecord,
): RowResult {
  const isMeant = (one: Susunan['kolom'][number]): boolean =>
    one !== '' && [one, FACTS[one] ?? '', ...(GIVES[one] ?? [])].some((name) => names.includes(name))
  const columns = kolom.flatMap((one, at) => (isMeant(one) ? at : []))
  if (!person || !names.includes('status_dasar')) return { kind, text: texts.join('; '), columns }
  const at = person.remarkAt ?? findRefusingColumn(person)
  const kata = kind === 'dilihat' ? quoteDoubt(person).trim() : ''
  const short = kata.length > LONGEST_REASON ? `${kata.slice(0, LONGEST_REASON)}…` : kata
  if (!kata && kind === 'dilihat' && person.waits && person.awaits)
    return { kind, text: say('isi_lembar.menunggu', { hal: person.awaits }), columns: [] }
  const text = kata ? say('isi_lembar.tertulis', { kata: short }) : texts.join('; ')
  return { kind, text, columns: at === undefined ? columns : [at] }
}

/** Names the cell that leaves a row out. */
function siftedFinder(susunan: Susunan): (row: SheetRow) => RowResult {
  const { kolom, jawaban = {} } = susunan
  const [findRange, findWord] = [rangeReader(jawaban), leftOutWordFinder(susunan)]
  const find = decidingCellFinder(jawaban, kolom, [...kolom.keys()])
  return ({ cells: written, places, ...row }) => {
    if (findRange(row)?.[TAKES_PART]) return { kind: 'keluar', text: say('isi_lembar.rentang') }
    const cells = kolom.map(() => '')
    for (const [n, at] of places.entries()) if (at >= 0) cells[at] = written[n] ?? ''
    const found = find(cells)
    const place = found?.said === 'tidak' ? found.at : findWord(cells)
    if (place === undefined) return { kind: 'keluar', text: say('hasil_baris.catatan') }
    const text = cells[place]?.trim().slice(0, LONGEST_REASON) || say('pratinjau.kosong')
    return { kind: 'keluar', text, columns: [place] }
  }
}
