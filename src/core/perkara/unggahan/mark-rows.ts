import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { isHold, type WrongRow } from '../../table/read-table.ts'
import type { DoorResult, SheetResults } from '../../table/sheet-results.ts'
import { sayColumn } from '../../table/table-columns.ts'
import type { RowPlace } from '../../table/table-gather.ts'
import { formatCellFault } from '../tell-table.ts'
import { type ComparedRow, findShownNames, readsPeople } from './compared-rows.ts'

const MOST_NAMED = 50

/** Puts its faults beside each wrong row. */
export function markWrong(sheet: SheetResults, skipped: readonly WrongRow[]): void {
  // a check speaks for the rows that it holds
  const wrong = skipped.filter(({ faults }) => !faults.some(({ galat }) => isHold(galat)))
  if (wrong.length === 0) return
  sheet.set(wrong, ({ faults }) => ({
    kind: 'dilihat',
    text: faults.map((fault) => `${sayColumn({}, fault.column)}: ${formatCellFault(fault)}`).join('; '),
    marks: faults.map(({ column }) => column),
  }))
  const jumlah = wrong.length
  const lacksAmount = wrong.every(({ faults }) => faults.every(({ column }) => sheet.isAmountUnsaid(column)))
  const tell = (): string =>
    lacksAmount
      ? say('hasil_baris.bayar_tanpa', { what: 'jumlah', jumlah })
      : say('hasil_baris.keliru', { jumlah })
  sheet.addCheck(() => ({ state: 'gagal', text: tell() }), wrong[0])
}

/**
 * Puts a comparison beside its rows. It repeats only what the file says, never the register's value. `resultOf`: for the rows that
 * the door stores otherwise than their kind suggests.
 */
export function markCompared<R extends ComparedRow>(
  sheet: SheetResults,
  rows: readonly R[],
  resultOf: (row: R) => DoorResult | null = () => null,
): void {
  sheet.set(rows, (row) => {
    const { kind, after } = row
    if (kind === 'ragu') return undefined
    if (kind === 'tak_ada') return resultOf(row) ?? { kind: 'keluar', text: say('hasil_baris.tak_ada') }
    return resultOf(row) ?? (kind === 'sama' ? { kind } : { kind, text: after })
  })
  markMisnamed(
    sheet,
    rows.filter(({ kind }) => kind === 'ragu'),
    rows.some(({ kind, nama }) => kind !== 'tak_ada' && nama !== ''),
  )
}

/** The rows whose name is not that of their number's holder. `isCompared`: some name was compared with the register. */
export function markMisnamed(sheet: SheetResults, rows: readonly RowPlace[], isCompared: boolean): void {
  const jumlah = rows.length
  const marks = ['nik', 'nama', 'nama_lengkap']
  sheet.set(rows, () => ({ kind: 'dilihat', text: say('hasil_baris.nama_lain'), marks }))
  if (jumlah > 0)
    sheet.addCheck(() => ({ state: 'gagal', text: say('hasil_baris.dua_orang', { jumlah }) }), rows[0])
  else if (isCompared) sheet.addCheck(() => ({ state: 'lulus', text: say('hasil_baris.satu_orang') }))
}

/** Names those whom a whole list lacks. A protected person is neither named nor counted. */
export async function checkAbsent(
  act: Act,
  sheet: SheetResults,
  absent: { ids: readonly string[]; kode_kabkota: string },
  describe: (jumlah: number) => string,
): Promise<void> {
  if (absent.ids.length === 0 || !readsPeople(act)) return
  const { rows } = await sql<{ individu_id: string; jumlah: number }>`
    select individu_id, (count(*) over ())::int as jumlah from individu
    where individu_id = any (${absent.ids}::uuid[]) and kode_kabkota = ${absent.kode_kabkota}
      and protection_level = 'biasa' and status_hidup = 'hidup'
    order by kode_desa, nama_lengkap, individu_id limit ${MOST_NAMED}`.execute(act.tx)
  const jumlah = rows[0]?.jumlah
  if (!jumlah) return
  const ids = rows.map(({ individu_id }) => individu_id)
  const names = await findShownNames(act, ids)
  const items = ids.map((id) => ({ text: names.get(id) ?? '' }))
  sheet.addCheck(() => ({
    state: 'perhatikan',
    text: describe(jumlah),
    list: { label: say('hasil_baris.nama', { jumlah: items.length }), items },
  }))
}
