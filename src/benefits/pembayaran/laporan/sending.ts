import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { listMonthsFrom } from '../../penetapan/owed-months.ts'

/** One sending of a file, or one batch of ticks, while its rows are stored. */
export interface Sending {
  kiriman_id: string
  berkas_id: string
  /** This file, and those that had the same bytes. */
  sameFiles: ReadonlySet<string>
  mitra_id: string | null
  /** A row that differs from a stored one replaces it. */
  isCorrection: boolean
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
      rows.map((row) => ({ ...row, berkas_id, kode_kabkota })),
    )
  }
}

export interface Digest {
  kiriman_id: string
  jumlah: number
  sidik: string
}

const WHEN = `tanggal - date '2000-01-01', floor(extract(epoch from waktu) * 1000)::bigint`
/** What never changes in a row. Stored digests depend on these lists, so a released one can't be changed. */
const SIGNED = {
  pembayaran: `pembayaran_id, berkas_id, program, periode, keadaan, jumlah, lewat, individu_id, keluarga_id, ${WHEN},
    jatuh_tempo - date '2000-01-01', jumlah_bulan, baris, disebut_id, ulangan, ditandai, meralat, mitra_id, pengambil_id`,
  pembayaran_lepas: `lepas_id, berkas_id, program, periode, jumlah, individu_id, ${WHEN}, baris, kunci`,
}

/** The digest of each sending, over the rows that `which` selects. */
export function digestsSql(kode_kabkota: string, which: RawBuilder<unknown>): RawBuilder<Digest> {
  const rows = Object.entries(SIGNED).map(
    ([
      table,
      columns,
    ]) => sql`select kiriman_id, sha256(convert_to(row(${sql.raw(columns)})::text, 'UTF8')) as sidik
      from ${sql.table(table)} where kode_kabkota = ${kode_kabkota} and ${which}`,
  )
  return sql`select kiriman_id, count(*)::int as jumlah,
      left(encode(sha256(string_agg(sidik, '' order by sidik)), 'hex'), 32)::uuid as sidik
    from (${sql.join(rows, sql` union all `)}) r group by kiriman_id`
}
