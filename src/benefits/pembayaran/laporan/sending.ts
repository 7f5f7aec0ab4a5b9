import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { digestsSql } from '../../../core/kepesertaan/laporan-sidik.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'

/** One sending of a file, or one batch of ticks, while its rows are stored. */
export interface Sending {
  kiriman_id: string
  berkas_id: string
  /** This file, and those that had the same bytes. */
  sameFiles: ReadonlySet<string>
  mitra_id: string | null
  /** A row that differs from a stored one replaces it. */
  isCorrection: boolean
  /** An undated payment or failure that repeats one of another day is a second one, where the money is still owed. */
  hasInstalments: boolean
  /** Ticks on a list: each says all about its place. */
  isCash: boolean
  /** It will be rolled back, so nobody is told of it. */
  isTrial: boolean
  /** The stored rows that a row of this sending has repeated or replaced. */
  taken: Set<string>
  touched: Touched
}

/** By regency and programme. */
export type Touched = Map<string, Months>

export interface Months {
  kode_kabkota: string
  program: string
  months: Set<string>
  /** Those of rows that the sender was told of. */
  told: Set<string>
}

export function createSending(act: Act, sent: Pick<Sending, 'berkas_id'> & Partial<Sending>): Sending {
  return {
    kiriman_id: uuid7(act.now),
    sameFiles: new Set([sent.berkas_id]),
    mitra_id: act.actor.mitra?.mitra_id ?? null,
    isCorrection: false,
    hasInstalments: false,
    isCash: false,
    isTrial: false,
    taken: new Set(),
    touched: new Map(),
    ...sent,
  }
}

export function addTouched(
  touched: Touched,
  kode_kabkota: string,
  { program, periode, jumlah_bulan }: { program: string; periode: string; jumlah_bulan: number | null },
  isTold = false,
): void {
  const key = `${kode_kabkota} ${program}`
  const own = touched.get(key) ?? { kode_kabkota, program, months: new Set(), told: new Set() }
  touched.set(key, own)
  for (const month of jumlah_bulan ? listMonthsFrom(periode, jumlah_bulan) : [periode]) {
    own.months.add(month)
    if (isTold) own.told.add(month)
  }
}

/** Who stores or reverses reports in a regency must see what the one before has done. */
export async function lockReports({ tx }: Act, kode_kabkota: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtextextended(${`pembayaran ${kode_kabkota}`}, 0))`.execute(tx)
}

/** Signs one digest for each regency in which the sending has stored rows. */
export async function signSending(act: Act, { kiriman_id, berkas_id, touched }: Sending): Promise<void> {
  for (const kode_kabkota of new Set([...touched.values()].map((one) => one.kode_kabkota))) {
    const digests = digestsSql(kode_kabkota, sql`berkas_id = ${berkas_id} and kiriman_id = ${kiriman_id}`)
    const { rows } = await withScope(act, SCOPE.allReports, () => digests.execute(act.tx))
    await insertGuarded(
      act,
      'pembayaran_kiriman',
      rows.map((row) => ({ ...row, berkas_id, pencatat_id: act.actor.petugas_id, kode_kabkota })),
    )
  }
}
