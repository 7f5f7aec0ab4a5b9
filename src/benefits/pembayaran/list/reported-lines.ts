import { sql } from 'kysely'
import { listPeriod, MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { ListedLine, Overrides } from '../payees/recipients.ts'
import { findPlacesOfLines, periodOfList } from '../perintah/find-sent.ts'
import type { DueLine, Outgoing, Repeat } from '../perintah/place-orders.ts'
import { findBalances } from '../susulan/balance.ts'
import type { Claim } from '../susulan/claims.ts'
import { partOf, type Settled, settle } from '../susulan/settle.ts'

/**
 * Takes what was reported as paid before a line's order off its row. The order stays whole, so that nothing else sends the
 * period. Later reports answer the order, and change no copy.
 */
export async function markReportedLines(
  act: Act,
  list: Outgoing,
  lines: readonly ListedLine[],
  repeats: ReadonlyMap<DueLine, Repeat>,
  overrides: Overrides,
): Promise<void> {
  const period = periodOfList(list)
  const reportedAt = (line: ListedLine): number =>
    (repeats.get(line)?.order ?? line).dilaporkan?.getTime() ?? 0
  const early = lines.filter((line) => reportedAt(line) > 0 && (repeats.get(line)?.kind ?? 'copy') === 'copy')
  if (early.length === 0) return
  const months = listPeriod(period.program, period.periode)
  const asked = { ...period, ids: early.map(({ id }) => id), months, arrearsOf: months }
  const balances = await withPlan(act, 'byKeys', () => findBalances(act, asked))
  const places = Map.groupBy(
    balances.flatMap(({ claims }) => claims),
    ({ tempat_id }) => tempat_id,
  )
  const placeOf = await findPlacesOfLines(act, list, early)
  for (const line of early) {
    // also once its report is gone: a bank that takes only changes may have read 0
    overrides.set(line, { ...overrides.get(line), isNews: true })
    const claims = places.get(placeOf(line))
    if (!claims) continue
    // a month whose report was denied is no line any more, and goes out as an arrear
    const settled = claims.filter(({ isLine }) => isLine).map((one) => settleUntil(one, reportedAt(line)))
    const rest = sumBy(settled, ({ outstanding }) => outstanding ?? Infinity)
    const order = repeats.get(line)?.order
    if (rest >= ((order && worthOf(act, order)) ?? line.rupiah ?? Infinity)) continue
    const isPaid = rest === 0 && settled.some(({ paid, returned }) => paid > returned)
    overrides.set(line, {
      ...overrides.get(line),
      ...(months.length === 1 ? { jumlah: rest } : { jumlah_tahap: rest }),
      ...(isPaid && { cara_terima: 'sudah_dibayar' }),
    })
  }
}

function settleUntil(claim: Claim, time: number): Settled {
  // a correction stands for the report that it has replaced
  const shares = claim.shares.filter(({ of, waktu }) => waktu.getTime() <= time || of.ditandai === 'ralat')
  // a claim that has no payment has left them all to an arrear
  if (shares.length === claim.shares.length || claim.paid === 0) return claim
  return settle(
    claim,
    shares.map(({ of, periode, jumlah }) => partOf(of, periode, jumlah)),
  )
}

/** Before they are ordered, notes on each line when a payment of its period was last reported. */
export async function dateReportedLines(
  { tx }: Act,
  list: Outgoing,
  lines: readonly ListedLine[],
): Promise<void> {
  const { kode_kabkota, program, periode } = periodOfList(list)
  const ids = uuidArray(new Set(lines.flatMap(({ id, individu_id }) => [id, individu_id])))
  const { rows } = await sql<{ id: string; waktu: Date }>`
    select coalesce(individu_id, keluarga_id) as id, max(waktu) as waktu from pembayaran
    where kode_kabkota = ${kode_kabkota} and program = ${program} and keadaan = 'dibayar'
      and (keluarga_id = any (${ids}) or individu_id = any (${ids}))
      and (periode = any (${listPeriod(program, periode)}::text[])
        or jumlah_bulan > 1 and periode between ${addPeriode(periode, 1 - MONTHS_IN.tahun)} and ${periode})
    group by 1`.execute(tx)
  const times = new Map(rows.map(({ id, waktu }) => [id, waktu.getTime()]))
  for (const line of lines) {
    const last = Math.max(times.get(line.id) ?? 0, times.get(line.individu_id) ?? 0)
    if (last > 0) line.dilaporkan = new Date(last)
  }
}
