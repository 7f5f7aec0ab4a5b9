import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { listRowChecks, offerDismissal } from '../../../core/table/checks/list-row-checks.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import { askPlace, tellColumn } from '../../../core/table/table-choose.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { type Account, findRow } from '../account/account.ts'
import type { Waiting } from '../account/survey-file.ts'
import { isDay, listOpenDays } from '../read/check-rows.ts'
import { columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { Verdicts } from '../sheet/verdict.ts'
import { checkCount, checkUnaided, formatUnaided } from './check-count.ts'
import { countRows, type Rows } from './guard.ts'
import { lacksVillage } from '../susunan/fill-village.ts'

/** The checks of an import's rows. `verdicts`: of those around the ones that a page shows. `ofWhole`: about whom the list lacks. */
export function listSheetChecks(
  waiting: Waiting,
  verdicts: Verdicts = new Map(),
  ofWhole: readonly SheetCheck[] = [],
): SheetCheck[] {
  const { account, columns, susunan } = waiting
  const ofRows = account.checked
    ? listRowChecks(account.checked, { columns, answers: susunan.jawaban ?? {}, takesCards: true })
    : []
  const sample = account.isWhole ? '' : ` ${say('tabel.sebagian', { jumlah: account.rows.isi ?? 0 })}`
  return [
    ...checkStored(waiting, verdicts),
    ...ofRows.map((one, n) => (n === 0 ? { ...one, text: one.text + sample } : one)),
    ...checkTaken(waiting, verdicts),
    ...checkDeaths(waiting),
    ...checkStaying(account, susunan),
    ...ofWhole,
    ...checkUnaided(waiting),
    ...checkCount(waiting),
  ]
}

/** For the pages after the sheet: its failed checks that `formatHeld` does not name. */
export function formatUnanswered(account: Account, susunan: Susunan): string[] {
  const unaided = susunan.jawaban?.[CHECK.unaided] ? '' : formatUnaided({ account, susunan })
  const staying = checkStaying(account, susunan).filter(({ state }) => state === 'gagal')
  return [unaided, ...staying.map(({ text }) => text)].filter(Boolean)
}

/** Says so when no row of the whole file would be stored. A missing village has its own field. */
function checkStored(waiting: Waiting, verdicts: Verdicts): SheetCheck[] {
  const { isWhole, rows, held = {} } = waiting.account
  // a failed check says it
  if (Object.keys(held).length > 0) return []
  const isAllJudged = isWhole && verdicts.size > 0 && verdicts.size >= (rows.isi ?? 0)
  const isNone = [...verdicts.values()].every(({ kind, isUnstored }) => isUnstored || kind === 'keluar')
  if (!isAllJudged || !isNone || (waiting.susunan.pintu !== 'desil' && lacksVillage(waiting))) return []
  return [{ state: 'perhatikan', isAbove: true, text: say('periksa_lembar.kosong') }]
}

/** The rows whose NIK the register has under another name. */
function checkTaken({ account, susunan: { jawaban = {} } }: Waiting, verdicts: Verdicts): SheetCheck[] {
  const count = (how: string): Rows =>
    countRows([...verdicts].flatMap(([baris, { taken }]) => (taken === how ? baris : [])))
  const field = offerDismissal(CHECK.holder, say('periksa_lembar.nik.simpan'), jawaban)
  const line = ({ jumlah, baris: [first] }: Rows, state: SheetCheck['state']): SheetCheck[] =>
    first
      ? [{ state, text: say('periksa_lembar.nik', { jumlah, state }), row: findRow(first, { account }) }]
      : []
  const sure = line(account.held?.nik ?? count('lain'), field.jawaban ? 'lulus' : 'gagal')
  return [...sure.map((one) => ({ ...one, fields: [field] })), ...line(count('ragu'), 'catatan')]
}

/** In a list of the dead and gone, the rows that report neither. */
function checkStaying({ staying }: Account, { jawaban = {} }: Susunan): SheetCheck[] {
  if (!staying) return []
  const label = say('periksa_lembar.tinggal.tanya')
  const field = { ...offerDismissal(CHECK.staying, say('isi_lembar.penduduk'), jawaban), label }
  const state = field.jawaban ? 'lulus' : 'gagal'
  const text = say('periksa_lembar.tinggal', { jumlah: staying.jumlah, state })
  return [{ state, text, row: staying.row, fields: [field], isAbove: true }]
}

function checkDeaths({ account, columns, susunan }: Waiting): SheetCheck[] {
  const { dated, undated } = account.deaths ?? {}
  const read = columns.find(({ sebagai }) => sebagai === 'tanggal_meninggal')
  const checks: SheetCheck[] = []
  if (dated && read) {
    const text = say('periksa_lembar.hari.dibaca', { jumlah: dated.jumlah, judul: tellColumn(read) })
    checks.push({ state: 'lulus', text, column: read.place })
  }
  if (!undated) return checks
  const open = columns.filter(({ place }) => listOpenDays(susunan).includes(place))
  const question = askPlace('tanggal_meninggal', columnLabel('tanggal_meninggal').toLowerCase(), open)
  const pilihan = [...question.pilihan, { nilai: UNREAD, label: say('periksa_lembar.hari.tanpa') }]
  const field = askQuestion({ ...question, pilihan, bawaan: '' }, susunan.jawaban)
  const mayHaveDays = columns.some(({ sebagai, words }) => !sebagai && words.some(({ text }) => isDay(text)))
  const isOpen = mayHaveDays && !field.jawaban
  const state = account.held?.hari && !field.jawaban ? 'gagal' : isOpen ? 'perhatikan' : 'catatan'
  const text = say('periksa_lembar.hari', { jumlah: undated.jumlah, state })
  return [...checks, { state, text, row: undated.row, fields: open.length > 0 ? [field] : [] }]
}
