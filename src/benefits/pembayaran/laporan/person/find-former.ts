import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { findMonthsLines } from '../../../../core/kepesertaan/hak/entries.ts'
import { arrivedIdOf } from '../../../../core/penduduk/leavers.ts'
import { addPeriode } from '../../../../core/periode/wib.ts'
import { findPeople, type Recipient } from '../../payees/find-recipients.ts'
import type { PaymentRow } from '../payment-row.ts'
import { listRowMonths } from '../../list/row-months.ts'
import { findMovesInto } from '../../../../records/individu/public.ts'

type Holders = ReadonlyMap<string, readonly Recipient[]>

/** The old regency's list may keep a mover for so many months. */
const MONTHS_KEPT = 3

/**
 * To a sender who sees both of a mover's regencies, her NIK is the new record's. Returns a function that gives the old record instead,
 * if only that had a place for the row's months by the day of its news.
 */
export async function findFormer(
  act: Act,
  rows: readonly PaymentRow[],
  holders: Holders,
): Promise<(one: Recipient, row: PaymentRow) => Recipient> {
  const former = /[*,]/.test(act.actor.kabkota)
    ? await findOldRecords(act, rows, holders)
    : new Map<never, never>()
  if (former.size === 0) return (one) => one
  const chosen = new Map<string, Recipient>()
  const keyOf = ({ individu_id }: Recipient, { program, periode, tanggal }: PaymentRow): string =>
    `${individu_id} ${program} ${periode} ${tanggal}`
  const askedOf = (row: PaymentRow): string =>
    `${row.nik} ${row.program} ${row.periode} ${row.jumlah_bulan} ${row.tanggal}`
  for (const row of new Map(rows.map((one) => [askedOf(one), one])).values())
    for (const one of holders.get(row.nik) ?? []) {
      const old = former.get(one.individu_id ?? '')
      if (old && (await hasPlace(act, old, row)) && !(await hasPlace(act, one, row)))
        chosen.set(keyOf(one, row), old)
    }
  return (one, row) => chosen.get(keyOf(one, row)) ?? one
}

/** By the record of today. */
async function findOldRecords(
  act: Act,
  rows: readonly PaymentRow[],
  holders: Holders,
): Promise<Map<string, Recipient>> {
  const people = [...holders.values()].flat()
  const [first] = [...new Set(rows.map(({ periode }) => periode))].toSorted()
  if (first === undefined || people.length === 0) return new Map()
  const moves = await findMovesInto(
    act,
    [...new Set(people.map((one) => one.kode_kabkota))],
    `${addPeriode(first, -MONTHS_KEPT)}-01`,
  )
  if (moves.length === 0) return new Map()
  const { rows: left } = await sql<{ individu_id: string; pindah_id: string }>`
    select individu_id, pindah_id from individu where kode_kabkota = any (${moves.map(({ asal }) => asal)}::text[])
      and pindah_id is not null and pindah_id = any (${moves.map(({ pindah_id }) => pindah_id)}::uuid[])`.execute(
    act.tx,
  )
  const named = new Set(people.map(({ individu_id }) => individu_id))
  const movers = left
    .map(({ individu_id, pindah_id }) => ({ individu_id, today: arrivedIdOf(pindah_id, individu_id) }))
    .filter(({ today }) => named.has(today))
  const records = await findPeople(
    act,
    movers.map(({ individu_id }) => individu_id),
  )
  return new Map(
    movers.flatMap(({ individu_id, today }) => {
      const old = records.get(individu_id)
      return old ? [[today, old] as const] : []
    }),
  )
}

async function hasPlace(
  act: Act,
  { individu_id, kode_kabkota }: Recipient,
  row: PaymentRow,
): Promise<boolean> {
  const { program, periode: first, tanggal } = row
  for (const periode of listRowMonths(row).filter((month) => month === first || month < tanggal))
    if ((await findMonthsLines(act, { kode_kabkota, program, periode }, [individu_id ?? ''])).length > 0)
      return true
  return false
}
