import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { type Aid, type Decided, findAid } from '../../benefits/penetapan/public.ts'
import type { Perkara, PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { findDaysOffBulk } from '../../core/periode/holidays.ts'
import { addWorkingDays, dateOf, monthOf } from '../../core/periode/wib.ts'
import type { Keberatan } from './details.ts'

/** Deadline for an appeal, in working days after the day on which the decision reached the person. */
export const KEBERATAN_WORKDAYS = 30

/** The last day on which a decision can be contested that reached the person at this time. */
export async function findLastDay(act: Act, kode_kabkota: string, told: Date): Promise<string> {
  return (await findLastDays(act, kode_kabkota, [told]))[0] ?? ''
}

/** The same for many decisions of a regency. */
export async function findLastDays(act: Act, kode_kabkota: string, told: readonly Date[]): Promise<string[]> {
  const starts = told.map((waktu) => ({ kode_kabkota, waktu }))
  const daysOffOf = await findDaysOffBulk(act, starts)
  return starts.map((start) => addWorkingDays(dateOf(start.waktu), KEBERATAN_WORKDAYS, daysOffOf(start)))
}

/** Who waits for a fact was not refused, and who is counted next month needs no appeal. */
const NOT_YET = /^program\.(menunggu|bulan_depan$)/

/** Did the month decide that this aid does not go to them? */
export function isRefused({
  isReceiving,
  decided,
  alasan,
}: Pick<Aid, 'isReceiving' | 'decided' | 'alasan'>): boolean {
  return decided !== null && !isReceiving && !NOT_YET.test(alasan)
}

/** The newest month that decided about this programme, when the person or family of this case did not get it. */
export async function findRefused(act: Act, decided: PerkaraRow, program: string): Promise<Decided | null> {
  const { individu_id, kode_kabkota } = decided
  if (individu_id === null) return null
  const records = (await findSeorangBulk(act, [individu_id])).get(individu_id) ?? [individu_id]
  const aid = await findAid(act, { individu_id, records, kode_kabkota })
  const line = aid?.list.find((one) => one.program.program === program)
  return line && isRefused(line) ? line.decided : null
}

/** A granted appeal gives the place in the next month's decision; the months since then are owed. */
export async function giveBack(act: Act, cases: readonly { perkara: Perkara<Keberatan> }[]): Promise<void> {
  const refused = await findRefusedByRegent(act, cases)
  const rows = cases.flatMap(({ perkara: { perkara_id, individu_id, urutan, kode_kabkota, rinci } }) => {
    const { program, periode } = refused.get(perkara_id) ?? rinci
    return program === null
      ? []
      : [
          {
            perkara_id,
            urutan: urutan + 1,
            ke: 'dikabulkan',
            individu_id,
            program,
            dari: monthOf(periode ?? ''),
            kode_kabkota,
          },
        ]
  })
  // the same month may have been contested with two tickets
  await insertRows(act.tx, 'kelayakan_utang', rows, sql`do nothing`)
}

/**
 * For appeals against the refusal of a proposal by a regency's own list: that list. By its rule alone, the next list would refuse the
 * proposal again.
 */
async function findRefusedByRegent(
  { tx }: Act,
  cases: readonly { perkara: Perkara<Keberatan> }[],
): Promise<ReadonlyMap<string, Pick<Decided, 'program' | 'periode'>>> {
  const { rows } = await sql<Pick<Decided, 'program' | 'periode'> & { perkara_id: string }>`
    select k.perkara_id, d.program, d.periode from keberatan k
    join peristiwa e on e.perkara_id = k.akar_id and e.urutan = k.atas_urutan and e.kode_kabkota = k.kode_kabkota
    join daftar_daerah d on d.penetapan_id = e.acuan and d.kode_kabkota = e.kode_kabkota
    where k.perkara_id = any (${cases.map(({ perkara }) => perkara.perkara_id)}::uuid[])
      and k.atas = 'tidak_ditetapkan_daerah' and k.program is null`.execute(tx)
  return new Map(rows.map((row) => [row.perkara_id, row]))
}

/** The appeals of these cases against what months decided about programmes: `BPNT 2026-11`. Withdrawn ones don't count. */
export async function findContested({ tx }: Act, akarIds: readonly string[]): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ program: string; periode: string }>`
    select program, periode from keberatan where akar_id = any (${akarIds}::uuid[]) and berlaku and program is not null`.execute(
    tx,
  )
  return new Set(rows.map(({ program, periode }) => `${program} ${periode}`))
}
