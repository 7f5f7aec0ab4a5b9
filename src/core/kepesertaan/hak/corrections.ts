import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { worthOf } from './arrears.ts'
import type { Entry } from './entries.ts'
import { sealAmount, type Valued } from './sealed-amount.ts'

/** The members who count otherwise for a place in a period than its list says. */
export interface Uncounted {
  /** Another place had them first. */
  terhitung: string[]
  /** They had died before it. */
  meninggal: string[]
  /** Their birth or joining was taken back. */
  batal: string[]
  /** The top-ups that were owed for those, and lapse. */
  gugur: string[]
  /** They split off before it had an order, and count where they went. */
  dilepas: string[]
  /** Its order has them, so they count here although a corrected list has them elsewhere. */
  dipegang: string[]
  /** They count under another record of the same person. */
  ganda: string[]
}

export function createUncounted(): Uncounted {
  return { terhitung: [], meninggal: [], batal: [], gugur: [], dilepas: [], dipegang: [], ganda: [] }
}

/** A row of `hak_ralat`. `periode` is the period's first month. */
export interface Correction extends Valued, Uncounted {
  tempat_id: string
  nomor: number
  /** The list that priced the period. */
  daftar: string
  /**
   * `pulih`: less is taken off than before. `susulan`: this part of the rate is an arrear of its own. `dibawa`: another regency
   * had priced the period.
   */
  sebab:
    | 'terhitung'
    | 'meninggal'
    | 'batal'
    | 'pulih'
    | 'susulan'
    | 'dilepas'
    | 'dipegang'
    | 'dibawa'
    | 'ganda'
  /** The amount is added to the rate. */
  naik: boolean
  nilai_enc: Buffer | null
  tanda: string
  waktu: Date
  kode_kabkota: string
}

/** By `keyOfPeriod`, oldest first. */
export type Corrections = ReadonlyMap<string, readonly Correction[]>

export function keyOfPeriod(place: Pick<Entry, 'program' | 'tempat_id' | 'periode'>): string {
  return `${place.program} ${place.tempat_id} ${place.periode}`
}

/** Those that are not as they were signed are left out. */
export async function findCorrections(
  act: Act,
  kode_kabkota: string,
  which: RawBuilder<unknown>,
): Promise<Corrections> {
  const rows = await readRows(act, kode_kabkota, which)
  if (rows.length === 0) return new Map()
  const sign = createSign(act.keystore)
  const sound = rows.filter((row) => row.tanda === signCorrection(sign, row))
  return Map.groupBy(sound, keyOfPeriod)
}

/** Of one regency's places. */
export async function findCorrectionsOf(
  act: Act,
  places: readonly Pick<Entry, 'tempat_id' | 'kode_kabkota'>[],
): Promise<Corrections> {
  if (!places[0]) return new Map()
  const ids = uuidArray(new Set(places.map(({ tempat_id }) => tempat_id)))
  return await findCorrections(act, places[0].kode_kabkota, sql`tempat_id = any (${ids})`)
}

/** The one of a period's corrections that says which members count. */
export function selectStanding(own: readonly Correction[]): Correction | undefined {
  return own.findLast(({ sebab }) => sebab !== 'susulan')
}

/** Rupiah that one correction takes off the list's rate, or adds if negative. Infinity: all, whatever the rate is. */
export function deductionOf(act: Act, correction: Correction | undefined): number {
  return correction ? (worthOf(act, correction) ?? Infinity) * (correction.naik ? -1 : 1) : 0
}

/** The same for all corrections of a place's period. */
export function sumDeductions(act: Act, own: readonly Correction[]): number {
  const apart = own.filter(({ sebab }) => sebab === 'susulan')
  return sumBy([selectStanding(own), ...apart], (one) => deductionOf(act, one))
}

type Said = Omit<Correction, 'nomor' | 'nilai_enc' | 'naik' | 'tanda' | 'waktu'>

/** The signed row that follows `earlier`. */
export function draftCorrection(
  act: Act,
  earlier: readonly Correction[],
  said: Said,
  deduction: number,
): Correction {
  const unsigned = {
    ...said,
    nomor: (earlier.at(-1)?.nomor ?? 0) + 1,
    nilai_enc: deduction === Infinity ? null : sealAmount(act, said, Math.abs(deduction)),
    naik: deduction < 0,
    waktu: act.now,
  }
  return { ...unsigned, tanda: signCorrection(createSign(act.keystore), unsigned) }
}

/** Appends one, as the system. Null: another process has just done so. */
export async function appendCorrection(
  act: Act,
  earlier: readonly Correction[],
  said: Said,
  deduction: number,
): Promise<Correction | null> {
  const row = draftCorrection(act, earlier, said, deduction)
  return (await insertRows(act.tx, 'hak_ralat', [row], sql`do nothing`)) > 0 ? row : null
}

/** The periods with a correction that is not as it was signed, or that follows a missing one. */
export async function findAlteredCorrections(act: Act, kode_kabkota: string): Promise<string[]> {
  const sign = createSign(act.keystore)
  const isSound = (row: Correction, at: number): boolean =>
    row.nomor === at + 1 && row.tanda === signCorrection(sign, row)
  const periods = Map.groupBy(await readRows(act, kode_kabkota, sql`true`), keyOfPeriod)
  return [...periods].flatMap(([key, own]) => (own.every(isSound) ? [] : key)).toSorted()
}

async function readRows(
  { tx }: Act,
  kode_kabkota: string,
  which: RawBuilder<unknown>,
): Promise<Correction[]> {
  const { rows } = await sql<Correction>`
    select tempat_id, keluarga_id, individu_id, tanda, waktu, nomor, program, periode, daftar, sebab,
      terhitung::text[], meninggal::text[], batal::text[], gugur::text[], dilepas::text[], dipegang::text[],
      ganda::text[], naik, nilai_enc, kode_kabkota
    from hak_ralat where kode_kabkota = ${kode_kabkota} and ${which} order by nomor`.execute(tx)
  return rows
}

function signCorrection(sign: Sign, row: Omit<Correction, 'tanda'>): string {
  const people = [
    row.keluarga_id,
    row.individu_id,
    row.terhitung,
    row.meninggal,
    row.batal,
    row.gugur,
    row.dilepas,
    row.dipegang,
    // rows from before this column keep their signatures
    ...(row.ganda.length > 0 ? [row.ganda] : []),
  ].join(';')
  const what = [row.nomor, row.daftar, row.sebab, String(row.naik), row.nilai_enc?.toString('hex') ?? '']
  return sign('hak_ralat', row.kode_kabkota, keyOfPeriod(row), people, ...what)
}
