import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { levelOf } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { uuidText } from '../../../platform/lib/uuid.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import { MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { isAboutHealth } from '../../../core/aturan/rules/facts-in.ts'
import { SERVED } from '../../../core/aturan/load-programs.ts'
import type { Book } from './book.ts'
import { listDays, receiversSql } from './find-expected.ts'
import { ABOUT_PAYMENT, COMPLAINTS, type Finding, isAmong, type Line } from './line.ts'
import { reconcile } from './reconcile.ts'
import type { Scheme } from './scheme.ts'
import type { writeLine, Written } from './write-line.ts'

/** Holders that are reconciled at once. */
export const BATCH = 2000
const ID_BYTES = 16

/** Runs a step in a transaction: the caller's own, or for a long download a new one each time. */
export type Run = <T>(step: (act: Act) => Promise<T>) => Promise<T>

/** Every line of the book's periods once, in batches, protected people's too. Of all holders only the ids are kept. */
export async function* walkLines(run: Run, book: Book, write?: typeof writeLine): AsyncGenerator<Written[]> {
  const all = await run((act) => listHolders(act, book))
  for (let at = 0; at < all.length; at += BATCH * ID_BYTES) {
    const ids = new Set<string>()
    for (let from = at; from < Math.min(at + BATCH * ID_BYTES, all.length); from += ID_BYTES)
      ids.add(uuidText(all.toString('hex', from, from + ID_BYTES)))
    const lines = await run((act) => reconcile(act, book, [...ids], write))
    yield lines.filter(({ holder_id }) => ids.has(holder_id))
  }
}

async function listHolders(act: Act, book: Book): Promise<Buffer> {
  const { kode_kabkota, program, isPersonal, anggaran } = book.scheme
  const months = book.periods.flatMap((period) => period.months)
  const [first, last] = [months[0], months.at(-1)]
  if (!first) return Buffer.alloc(0)
  const own = sql`kode_kabkota = ${kode_kabkota} and program = ${program}`
  const holder = sql.ref(isPersonal ? 'individu_id' : 'keluarga_id')
  const unbooked = anggaran ? [] : book.periods.filter(({ ledger }) => ledger === null)
  const expected = [...new Set(unbooked.flatMap((period) => listDays(book, period)))].map(
    (hari): RawBuilder<unknown> =>
      sql`select ${isPersonal ? sql`coalesce(individu_id, penerima_id, keluarga_id)` : sql`coalesce(keluarga_id, individu_id)`}
        from (${receiversSql(book, hari)}) r`,
  )
  const sources = [
    sql`select ${holder} as id from hak where ${own} and berjalan and periode <= ${`${last}.999`}`,
    sql`select ${holder} from susulan where ${own} and periode = any (${months}::text[])`,
    sql`select lepas_id from pembayaran_lepas where ${own} and periode = any (${months}::text[])`,
    sql`select coalesce(individu_id, keluarga_id) from pembayaran
      where ${own} and periode between ${addPeriode(first, 1 - MONTHS_IN.tahun)} and ${last}
        and (periode >= ${first} or jumlah_bulan > 1)`,
    ...expected,
  ]
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    withPlan(act, 'figures', () =>
      sql<{ ids: Buffer | null }>`
        select string_agg(uuid_send(id), '' order by id) as ids from (${sql.join(sources, sql` union `)}) h`.execute(
        act.tx,
      ),
    ),
  )
  return rows[0]?.ids ?? Buffer.alloc(0)
}

/** The highest `segel` of a line whose person this reader may know. In a village's programme movers and sealed people look alike. */
export function levelFor(actor: Actor, { anggaran }: Scheme): number {
  const level = Number(levelOf(actor))
  return anggaran?.kode_desa && level < 2 ? 0 : level
}

/** Those who may know who has answered the scorecard. */
const HEAR_COMPLAINTS: readonly string[] = ['kepala_opd', 'pusdatin', 'menteri', 'sistem']

/** The lines, and their findings, that may be shown to this reader by name. */
export function selectVisible<T extends Line>(actor: Actor, scheme: Scheme, lines: readonly T[]): T[] {
  const level = levelFor(actor, scheme)
  const allowed = lines.filter(({ segel }) => segel <= level)
  const visible = wouldRevealHealth(actor, scheme) ? allowed.map(hideAmounts) : allowed
  const isHeard = ({ owner, recorder }: Finding): boolean =>
    recorder?.petugas_id !== actor.petugas_id &&
    (HEAR_COMPLAINTS.includes(actor.peran) || owner === actor.peran)
  return actor.peran === 'sistem' ? visible : visible.map((line) => withoutComplaints(line, isHeard))
}

/** The lines that `selectVisible` hides and a village's own register still names: a mover's. Their findings stay the head's. */
export function selectMovers<T extends Line>(
  reader: Pick<Act, 'actor' | 'luar'>,
  scheme: Scheme,
  lines: readonly T[],
): T[] {
  if (!isVillageRegister(reader) || levelFor(reader.actor, scheme) > 0) return []
  return lines.filter(({ segel }) => segel === 1).map((line) => ({ ...line, findings: [] }))
}

const PRICED_BY_HEALTH: ReadonlySet<string> = new Set(
  SERVED.filter(({ komponen }) => komponen.some(isAboutHealth)).map(({ program }) => program),
)
/** They read a family's health in the register, or take the payment list, which has every amount. */
const KNOW_AMOUNTS: readonly string[] = [
  'verifikator',
  'kepala_opd',
  'pusdatin',
  'admin_kabkota',
  'pemilik_program',
  'sistem',
]

/** Whether one family's amount could tell this reader of a pregnancy or a disability. */
export function wouldRevealHealth({ peran }: Actor, { program }: Scheme): boolean {
  return PRICED_BY_HEALTH.has(program) && !KNOW_AMOUNTS.includes(peran)
}

/** An audit needs the amount only of a payment that is itself in question. */
function hideAmounts<T extends Line>(line: T): T {
  const isQuestioned = line.findings.some(({ jenis }) => jenis === 'kurang' || isAmong(ABOUT_PAYMENT, jenis))
  return isQuestioned ? line : { ...line, hidesAmounts: true }
}

export function withoutComplaints<T extends Line>(line: T, isKept: (complaint: Finding) => boolean): T {
  const findings = line.findings.filter((one) => !isAmong(COMPLAINTS, one.jenis) || isKept(one))
  return findings.length === line.findings.length ? line : { ...line, findings }
}
