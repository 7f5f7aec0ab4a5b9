import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { previousPeriode } from '../../../core/periode/wib.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { findInhabitants, findRecordedLines, replaceLines } from '../recorded-places.ts'
import { openAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import type { ListAsk, Recipient, Split, Written } from './recipients.ts'

export interface Line {
  /** The id of the place. */
  id: string
  keluarga_id: string
  individu_id: string
  kode_desa: string
  nilai_enc: Buffer | null
  /** The same place in the month before; all null: there was none. */
  individu_lalu: string | null
  desa_lalu: string | null
  nilai_lalu: Buffer | null
  isEnded: boolean
}

export interface Wanted {
  ask: ListAsk
  regency: Written
  program: Program
  /** Everybody gets another amount than in the month before. */
  isRepriced: boolean
  split: Split
}

export async function findListed(
  act: Act,
  wanted: Wanted,
  villages: readonly string[],
): Promise<{ line: Line; perubahan: Recipient['perubahan'] }[]> {
  const { ask, regency } = wanted
  const recorded = regency.isRecorded && (await findRecordedMonths(act, ask, regency, villages))
  const read = (): Promise<Line[]> =>
    findLines(act, wanted, sql`and b.kode_desa = any (${villages}::text[])`, recorded)
  // a round that was just booked has no statistics, and a nested loop would read one month for each line of the other
  const lines = await (regency.urutan === undefined ? read() : withPlan(act, 'hashJoins', read))
  return lines
    .flatMap((line) => endWithheld(wanted.split, line))
    .map((line) => ({ line, perubahan: changeOf(act, wanted, line) }))
}

export function isShown({ isi_daftar }: ListAsk, { perubahan }: Pick<Recipient, 'perubahan'>): boolean {
  return isi_daftar !== 'perubahan' || perubahan !== 'tetap'
}

/** A withheld place ends, so that a bank with a standing list stops. One that no bank knows is left out. */
function endWithheld({ withheld }: Split, line: Line): Line[] {
  const one = withheld.get(line.id)
  if (!one) return [line]
  return line.individu_lalu === null && !one.isCarried ? [] : [{ ...line, isEnded: true }]
}

/** The lines of a recorded list and of the month before, by month. */
export async function findRecordedMonths(
  act: Act,
  { program, periode }: ListAsk,
  regency: Written,
  villages?: readonly string[],
): Promise<Map<string | null, RawBuilder<unknown>>> {
  const list = { ...regency, program, periode }
  const before = { ...list, periode: previousPeriode(periode), urutan: regency.urutan_lalu }
  const whose = villages && (await findInhabitants(act, list, villages))
  return new Map([
    [periode, replaceLines(await findRecordedLines(act, list, whose), regency.deferred?.unbooked)],
    [before.periode, replaceLines(await findRecordedLines(act, before, whose), regency.stale)],
  ])
}

/**
 * The places `b` of this month that `here` chooses, each with that of the month before; and those that ended since.
 * `recorded`: the lines of a recorded list, by month.
 */
async function findLines(
  { tx, actor }: Act,
  { ask, regency: { kode_kabkota, periode_lalu }, program, split }: Wanted,
  here: RawBuilder<unknown>,
  recorded: ReadonlyMap<string | null, RawBuilder<unknown>> | undefined,
): Promise<Line[]> {
  const linesOf = (periode: string | null, inside: RawBuilder<unknown>) => sql`
    select b.keluarga_id, b.individu_id, b.kode_desa, b.kode_kabkota, n.nilai_enc from penetapan_butir b
    left join penetapan_nilai n on n.kode_kabkota = b.kode_kabkota and n.program = b.program
      and n.keluarga_id = b.keluarga_id and n.individu_id = b.individu_id and n.periode = b.periode
    where b.kode_kabkota = ${kode_kabkota} and b.program = ${ask.program} and b.periode = ${periode ?? ''}
      and b.nomor is not null ${inside}`
  const placesOf = (periode: string | null, inside: RawBuilder<unknown>) =>
    recorded ? sql`select * from (${recorded.get(periode)}) b where true ${inside}` : linesOf(periode, inside)
  const isSame = (one: string, other: string) =>
    sql.raw(
      `${one}.kode_kabkota = ${other}.kode_kabkota and ${one}.keluarga_id = ${other}.keluarga_id` +
        (program.isPersonal ? ` and ${one}.individu_id = ${other}.individu_id` : ''),
    )
  const id = sql.ref(program.isPersonal ? 'p.individu_id' : 'p.keluarga_id')
  // to a district's payer a place ends when it leaves, or a standing list would pay it beside the new one's
  const permitted =
    actor.peran === 'mitra' && actor.desa !== ''
      ? sql`and b.kode_desa ^@ any (${actor.tugas}::text[])`
      : sql``
  const isHeld = sql`(i.protection_level = 'tersegel' or ${id} = any (${split.held}::uuid[]))`
  const { rows } = await sql<Line>`
    select ${id} as id, p.* from (
      select k.keluarga_id, k.individu_id, k.kode_desa, k.nilai_enc, l.individu_id as individu_lalu,
        l.kode_desa as desa_lalu, l.nilai_enc as nilai_lalu, false as "isEnded", k.kode_kabkota
      from (${placesOf(ask.periode, here)}) k left join (${placesOf(periode_lalu, sql``)}) l on ${isSame('l', 'k')}
      union all
      select l.keluarga_id, l.individu_id, l.kode_desa, null, l.individu_id, l.kode_desa, l.nilai_enc, true, l.kode_kabkota
      from (${placesOf(periode_lalu, here)}) l
      where not exists (select k.keluarga_id from (${placesOf(ask.periode, permitted)}) k where ${isSame('k', 'l')})) p
    where (select ${ask.isi_daftar === 'dilindungi' ? isHeld : sql`not ${isHeld}`} from individu i
      where i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota and i.kode_kabkota = ${kode_kabkota})`.execute(
    tx,
  )
  return rows
}

function changeOf(act: Act, wanted: Wanted, line: Line): Recipient['perubahan'] {
  const { individu_id, individu_lalu, kode_desa, desa_lalu, nilai_enc, nilai_lalu, isEnded } = line
  if (isEnded) return 'berakhir'
  if (individu_lalu === null || wanted.split.returned.has(line.id)) return 'baru'
  if (individu_lalu !== individu_id || desa_lalu !== kode_desa) return 'berubah'
  if (wanted.split.rearranged.has(individu_id)) return 'berubah'
  if (!nilai_enc || !nilai_lalu) return wanted.isRepriced || nilai_enc || nilai_lalu ? 'berubah' : 'tetap'
  const before = { ...wanted, ask: { ...wanted.ask, periode: wanted.regency.periode_lalu ?? '' } }
  return openWorth(act, wanted, line, nilai_enc) === openWorth(act, before, line, nilai_lalu)
    ? 'tetap'
    : 'berubah'
}

export function openWorth(
  act: Act,
  { ask, program }: Wanted,
  { keluarga_id, individu_id }: Line,
  nilai_enc: Buffer,
): number {
  return openAmount(
    act,
    { keluarga_id, individu_id, program: program.program, periode: ask.periode },
    nilai_enc,
  )
}
