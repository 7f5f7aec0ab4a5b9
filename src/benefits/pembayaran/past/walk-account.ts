import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { type Book, openBook } from '../reconcile/book.ts'
import { type Finding, isRepeat, type Line } from '../reconcile/line.ts'
import { isInOutsideSums } from '../reconcile/count-periods.ts'
import {
  levelFor,
  type Run,
  selectMovers,
  selectVisible,
  withoutComplaints,
} from '../reconcile/walk-lines.ts'
import { reconcile } from '../reconcile/reconcile.ts'
import type { TracedFinding, TracedLine } from './trace-findings.ts'
import { walkWithPast } from './walk-past.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import type { Scheme } from '../reconcile/scheme.ts'

/** Who reads the account, and of which programme. */
interface Reader {
  actor: Actor
  luar: Act['luar']
  scheme: Scheme
}

/** A line that counts in the reader's sums, unless it is past. Its `findings` are those that the reader may know of it. */
export interface AccountLine extends TracedLine {
  /**
   * `sealed`: a protected person's, for a reader who must not know whose. `gone`: somebody's who has left a village's programme,
   * or hides from it. `nobody`: a reported row whose person is unknown.
   */
  shown: 'named' | 'sealed' | 'gone' | 'nobody'
  /** Recipients' complaints that this reader may only count. */
  counted: readonly TracedFinding[]
  /** Some recipient disputes a payment of its period. Every line says so, since the reader must not learn which. */
  isInDispute?: boolean
}

export function openPeriod(run: Run, { scheme }: Reader, periode: string): Promise<Book> {
  return run((act) => openBook(act, scheme, [periode]))
}

/** The lines of a period in batches, as `countPeriods` sums them for this reader, and its past lines. */
export async function* walkAccount(run: Run, reader: Reader, book: Book): AsyncGenerator<AccountLine[]> {
  const isInDispute = book.complaints.size > 0 && (await run((act) => hasDispute(act, reader, book)))
  for await (const batch of walkWithPast(run, book, levelFor(reader.actor, reader.scheme))) {
    // in the order of all holders, so that no batch's end shows how many lines were left out
    const sorted = batch.toSorted(
      (a, b) => Number(a.holder_id > b.holder_id) - Number(a.holder_id < b.holder_id),
    )
    const lines = sorted.flatMap(withoutRepeats).flatMap((line) => selectLine(reader, line))
    for (const line of lines) line.isInDispute = isInDispute
    const isPlaced = lines.every((line) => line.kode_desa !== null || line.shown !== 'named')
    yield isPlaced ? lines : await run((act) => addVillages(act, reader, lines))
  }
}

function withoutRepeats(line: TracedLine): TracedLine[] {
  if (!line.findings.some(isRepeat)) return [line]
  return line.isPast ? [] : [{ ...line, findings: line.findings.filter((one) => !isRepeat(one)) }]
}

async function hasDispute(act: Act, reader: Reader, book: Book): Promise<boolean> {
  return (await reconcile(act, book, [...book.complaints.keys()]))
    .flatMap((line) => selectLine(reader, line))
    .flatMap(({ counted }) => counted)
    .some(
      ({ jenis, putusan, isDenied }) => jenis === 'tidak_sampai' && putusan?.hasil !== 'sesuai' && !isDenied,
    )
}

function selectLine(reader: Reader, line: TracedLine): AccountLine[] {
  const { actor, scheme } = reader
  const heard = withoutComplaints(line, ({ isUnheard }: TracedFinding) => !isUnheard)
  const [visible] = selectVisible(actor, scheme, [heard])
  if (!visible) {
    const shown = selectMovers(reader, scheme, [line]).length > 0 ? 'named' : 'gone'
    return isInOutsideSums(scheme, line) ? [{ ...line, shown, findings: [], counted: [] }] : []
  }
  const isCounted = ({ jenis }: Finding): boolean =>
    seesProtected(actor) ||
    (jenis === 'tidak_sampai' && (actor.peran === 'auditor' || !scheme.anggaran?.kode_desa))
  const counted = line.findings.filter((one) => !visible.findings.includes(one) && isCounted(one))
  if (line.source === 'lepas' && line.individu_id === null) return [{ ...visible, shown: 'nobody', counted }]
  const isMasked = line.segel > 1 && actor.peran !== 'kepala_opd'
  return [{ ...visible, shown: isMasked ? 'sealed' : 'named', counted }]
}

/** A place that no list has stands under the village where its holder lives. */
async function addVillages(
  act: Act,
  { scheme }: Reader,
  lines: readonly AccountLine[],
): Promise<AccountLine[]> {
  const ids = lines.flatMap((line) => (line.kode_desa === null ? line.holder_id : []))
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ id: string; kode_desa: string }>`
      select keluarga_id as id, kode_desa from keluarga
      where kode_kabkota = ${scheme.kode_kabkota} and keluarga_id = any (${ids}::uuid[])
      union all select individu_id, kode_desa from individu
      where kode_kabkota = ${scheme.kode_kabkota} and individu_id = any (${ids}::uuid[])`.execute(act.tx),
  )
  const villages = new Map(rows.map(({ id, kode_desa }) => [id, kode_desa]))
  return lines.map((line) => ({ ...line, kode_desa: line.kode_desa ?? villages.get(line.holder_id) ?? null }))
}

/** Whom a list or a report names for the line. */
export function payeeOf({ individu_id, reports }: Line): string | null {
  return individu_id ?? reports.findLast(({ of }) => of.disebut_id)?.of.disebut_id ?? null
}
