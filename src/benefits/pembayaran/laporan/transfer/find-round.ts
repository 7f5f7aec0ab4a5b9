import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { isDate } from '../../../../platform/lib/date.ts'
import type { TableAnswers } from '../../../../platform/lib/formats/table/table-question.ts'
import type { Anggaran } from '../../../../core/kepesertaan/anggaran.ts'
import { dateOf } from '../../../../core/periode/wib.ts'
import { cellReader } from '../../../../core/table/table-cells.ts'
import { walkRows } from '../../../../core/table/table-gather.ts'
import { listLacking, type Reading } from '../../../../core/table/table-reading.ts'
import { isFillerDay } from '../filler-days.ts'
import type { Programs } from '../programs.ts'
import type { Column } from '../read/payment-table.ts'
import { keyOfAccount, readAccount } from './account-number.ts'
import { findTransferOrders, type TransferOrder } from './find-orders.ts'

/** A report about an older file must name its programme: each that is tried has all its accounts decrypted. */
const RECENT_DAYS = 120
const ROWS_COMPARED = 500

interface Transfer {
  /** Its account and amount. */
  key: string
  tanggal: string
}

/**
 * The answers for a report that names no programme or round: those of the one bank file that has at least half its accounts and
 * amounts. Of several, one that was reported with other dates is not meant. What stays in doubt is asked.
 */
export async function findRound(
  act: Act,
  reading: Reading<Column>,
  programs: Programs,
): Promise<TableAnswers> {
  if (!listLacking(reading).some((one) => one === 'program' || one === 'periode')) return {}
  const transfers = await readTransfers(act, reading)
  if (transfers.length === 0) return {}
  const fitting: { program: string; round: string; isAwaited: boolean }[] = []
  for (const anggaran of await listCandidates(act, reading, programs)) {
    const orders = (await findTransferOrders(act, anggaran)).filter(
      ({ day, isSealed }) => day !== '' && (!isSealed || act.actor.peran === 'kepala_opd'),
    )
    for (const [round, own] of Map.groupBy(orders, (one) => one.round)) {
      const byKey = Map.groupBy(
        own,
        ({ rekening, jumlah }) => rekening && `${keyOfAccount(rekening)} ${jumlah}`,
      )
      const isHalf = (fits: (order: TransferOrder, tanggal: string) => boolean): boolean =>
        transfers.filter(({ key, tanggal }) => byKey.get(key)?.some((one) => fits(one, tanggal))).length *
          2 >=
        transfers.length
      if (!isHalf(({ day }, tanggal) => day <= tanggal)) continue
      const isAwaited = isHalf(({ reported }, tanggal) => reported.length === 0 || reported.includes(tanggal))
      fitting.push({ program: anggaran.program, round, isAwaited })
    }
  }
  const awaited = fitting.filter(({ isAwaited }) => isAwaited)
  const [first, ...others] = awaited.length > 0 ? awaited : fitting
  if (!first || others.some(({ program }) => program !== first.program)) return {}
  return { 'semua.program': first.program, ...(others.length === 0 && { 'semua.periode': first.round }) }
}

async function readTransfers({ now }: Act, reading: Reading<Column>): Promise<Transfer[]> {
  const transfers: Transfer[] = []
  const readCells = cellReader(reading, { tanggal: 'date', jumlah: 'number' }, [])
  await walkRows(reading, [], (found) => {
    if (transfers.length === ROWS_COMPARED) return
    const { nomor_rekening, jumlah, tanggal } = readCells(found)
    const key = `${keyOfAccount(readAccount(nomor_rekening))} ${jumlah}`
    transfers.push({ key, tanggal: isDate(tanggal) && !isFillerDay(tanggal) ? tanggal : dateOf(now) })
  })
  return transfers
}

async function listCandidates(
  act: Act,
  { columns, answers }: Reading<Column>,
  { byBank, find }: Programs,
): Promise<Anggaran[]> {
  const written = columns.find(({ sebagai }) => sebagai === 'program')?.words.map(({ text }) => text)
  const [named, other] = written ?? [answers['semua.program']]
  if (named) return other ? [] : find(named).flatMap((program) => byBank.get(program) ?? [])
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<{ program: string }>`select distinct program from anggaran_keluar
      where program = any (${[...byBank.keys()]}::text[]) and lewat = 'bank'
        and waktu > ${act.now}::timestamptz - make_interval(days => ${RECENT_DAYS}::int)
        and (not terpisah or ${act.actor.peran === 'kepala_opd'})`.execute(act.tx),
  )
  return rows.flatMap(({ program }) => byBank.get(program) ?? [])
}
