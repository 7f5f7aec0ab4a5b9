import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { keyOfPeriod } from './corrections.ts'
import { openAmount, sealAmount, type Valued } from './sealed-amount.ts'

/** What two officers have set a place's period to, in rupiah. `periode` is its first month. */
export interface OwedDecision extends Valued {
  putusan_id: string
  tempat_id: string
  nomor: number
  /** It undoes those before it. */
  batal: boolean
  /** The months over which the period's own payment is spread. */
  bulan: readonly string[]
  /** For the whole period. Null: the ledger says it again. */
  nilai: number | null
  /** With which the period's own payment, apart from top-ups, has gone out or will. */
  pokok: number | null
  /** Before the first correction. Null: unknown. */
  semula: number | null
  petugas_pertama: string
  petugas_id: string
  waktu: Date
  kode_kabkota: string
}

/** A row of `hak_putusan`. */
type Row = Omit<OwedDecision, 'nilai' | 'pokok' | 'semula'> &
  Record<'nilai_enc' | 'pokok_enc' | 'semula_enc', Buffer | null> & { tanda: string }

/** By `keyOfPeriod`, oldest first. */
export type OwedDecisions = ReadonlyMap<string, readonly OwedDecision[]>

/** Those that are not as they were signed are left out. */
export async function findOwedDecisions(
  act: Act,
  kode_kabkota: string,
  which: RawBuilder<unknown>,
): Promise<OwedDecisions> {
  const rows = await readDecisionRows(act, kode_kabkota, which)
  if (rows.length === 0) return new Map()
  const sign = createSign(act.keystore)
  const decisions = rows
    .filter((row) => row.tanda === signOwedDecision(sign, row))
    .map((row) => ({
      ...row,
      nilai: row.nilai_enc && openAmount(act, row, row.nilai_enc),
      pokok: row.pokok_enc && openAmount(act, row, row.pokok_enc),
      semula: row.semula_enc && openAmount(act, row, row.semula_enc),
    }))
  return Map.groupBy(decisions, keyOfPeriod)
}

/** Of one regency's places. */
export async function findOwedDecisionsOf(
  act: Act,
  places: readonly Pick<OwedDecision, 'tempat_id' | 'kode_kabkota'>[],
): Promise<OwedDecisions> {
  if (!places[0]) return new Map()
  const ids = uuidArray(new Set(places.map(({ tempat_id }) => tempat_id)))
  return await findOwedDecisions(act, places[0].kode_kabkota, sql`tempat_id = any (${ids})`)
}

/** What the period's own payment is owed. Top-ups carry the rest. Null: the ledger says it. */
export function ownPaymentOf({ nilai, pokok }: OwedDecision): number | null {
  return nilai === null ? null : Math.min(nilai, pokok ?? nilai)
}

/** In the second officer's session. The database wants the first one's request. */
export async function recordOwedDecision(act: Act, decision: OwedDecision): Promise<void> {
  const { nilai, pokok, semula, ...plain } = decision
  const seal = (rupiah: number | null): Buffer | null =>
    rupiah === null ? null : sealAmount(act, decision, rupiah)
  const row = { ...plain, nilai_enc: seal(nilai), pokok_enc: seal(pokok), semula_enc: seal(semula) }
  await insertRows(act.tx, 'hak_putusan', [
    { ...row, tanda: signOwedDecision(createSign(act.keystore), row) },
  ])
}

/** The periods with a decision that is not as it was signed, or that follows a missing one. */
export async function findAlteredOwedDecisions(act: Act, kode_kabkota: string): Promise<string[]> {
  const sign = createSign(act.keystore)
  const isSound = (row: Row, at: number): boolean =>
    row.nomor === at + 1 && row.tanda === signOwedDecision(sign, row)
  const periods = Map.groupBy(await readDecisionRows(act, kode_kabkota, sql`true`), keyOfPeriod)
  return [...periods].flatMap(([key, own]) => (own.every(isSound) ? [] : key)).toSorted()
}

async function readDecisionRows(
  { tx }: Act,
  kode_kabkota: string,
  which: RawBuilder<unknown>,
): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select putusan_id, tempat_id, keluarga_id, individu_id, petugas_pertama, petugas_id, tanda, waktu, nomor, batal,
      program, periode, bulan, nilai_enc, pokok_enc, semula_enc, kode_kabkota
    from hak_putusan where kode_kabkota = ${kode_kabkota} and ${which} order by nomor`.execute(tx)
  return rows
}

function signOwedDecision(sign: Sign, row: Omit<Row, 'tanda'>): string {
  const ids = [row.putusan_id, row.keluarga_id, row.individu_id, row.petugas_pertama, row.petugas_id]
  const amounts = [row.nilai_enc, row.pokok_enc, row.semula_enc].map((one) => one?.toString('hex') ?? '')
  const what = [row.nomor, String(row.batal), row.bulan.join(), row.waktu.getTime(), ...amounts]
  return sign('hak_putusan', row.kode_kabkota, keyOfPeriod(row), ids.join().toLowerCase(), ...what)
}
