import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { addPeriode } from '../periode/wib.ts'
import { type Entry, placesSql } from './hak/entries.ts'

/** A row of `anggaran`: a regency's or village's own programme, made by form. */
export interface Anggaran {
  anggaran_id: string
  program: string
  nama: string
  /** Its owner. Null: the regency. */
  kode_desa: string | null
  unit: 'individu' | 'keluarga'
  /** Rupiah for one recipient and round. */
  nilai: number
  pagu: number
  mulai: string
  bulan_tahap: number
  jumlah_tahap: number
  /** Unplanned: it has no rate, and each aid is owed once, in its month. */
  mendadak: boolean
  /** What is handed over in place of money. */
  barang: string | null
  lewat: 'tunai' | 'bank'
  sumber_dana: string
  /** The programme file whose rules suggest names. */
  aturan: string | null
  /** A decree counts. */
  ditetapkan: boolean
  kode_kabkota: string
}

/** A row of `anggaran_tahap`: a round that has been opened. */
export interface Tahap {
  periode: string
  jatuh_tempo: string
  /** Keyed signature of the due date. */
  tanda: string | null
  waktu: Date
}

/** The code of such a programme is D, its owner's code, its year and a number: `D3302_2026_1`. */
export function regencyOfCode(program: string): string | null {
  return /^D(\d{4})(?:\d{6})?_\d{4}_\d{1,3}$/.exec(program)?.[1] ?? null
}

export async function findAnggaran(act: Pick<Act, 'tx'>, program: string): Promise<Anggaran | null> {
  const kode_kabkota = regencyOfCode(program)
  const [found] = kode_kabkota ? await listAnggaran(act, kode_kabkota, sql`program = ${program}`) : []
  return found ?? null
}

/** Those of a regency that the session sees. */
export async function listAnggaran(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  which: RawBuilder<unknown> = sql`true`,
): Promise<Anggaran[]> {
  const { rows } = await sql<Anggaran>`
    select *, pagu::float8 as pagu from anggaran where kode_kabkota = ${kode_kabkota} and not dibuang and ${which}
    order by program`.execute(tx)
  return rows
}

/** The months of each planned round. */
export function listRounds({ mulai, bulan_tahap, jumlah_tahap }: Anggaran): string[][] {
  return Array.from({ length: jumlah_tahap }, (_round, round) =>
    Array.from({ length: bulan_tahap }, (_month, month) => addPeriode(mulai, round * bulan_tahap + month)),
  )
}

export async function findTahap(
  { tx }: Pick<Act, 'tx'>,
  { program, kode_kabkota }: Pick<Anggaran, 'program' | 'kode_kabkota'>,
): Promise<Tahap[]> {
  const { rows } = await sql<Tahap>`
    select * from anggaran_tahap where kode_kabkota = ${kode_kabkota} and program = ${program} order by periode`.execute(
    tx,
  )
  return rows
}

/** The lines of an opened round, as last amended. `nilai_enc` is the round's amount; null: the programme's `nilai`. */
export function roundLinesSql(
  { program, kode_kabkota }: Anggaran,
  periode: string,
  tempatIds?: readonly string[],
): RawBuilder<Entry> {
  return placesSql({ kode_kabkota, program, periode: `${periode}.999` }, tempatIds)
}

/** Until the commit, nobody else changes the programme or sends its lines. */
export async function lockAnggaran(act: Pick<Act, 'tx'>, anggaran_id: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtextextended(${`anggaran ${anggaran_id}`}, 0))`.execute(act.tx)
}
