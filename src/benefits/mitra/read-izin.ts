import { createPublicKey } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { addDays } from '../../platform/lib/date.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { daerahOf } from '../../core/petugas/regency-signatures.ts'
import { SERVED } from '../../core/aturan/load-programs.ts'
import { readAddress } from './alamat-balik.ts'
import { type CaraTanda, isKolomMitra } from './mitra.ts'

/** A permission as two officers wrote it. */
export interface IzinInput {
  peristiwa_id: string
  mitra_id?: string
  nama_mitra: string
  kode_mitra: string
  tujuan_data: string
  dasar: string
  program_mitra: string[]
  /** A region a line, by name or code; "Indonesia" is the whole nation. */
  wilayah_mitra: string
  kolom_mitra: string[]
  membayar?: 'ya' | 'tidak'
  hari_terakhir: string
  batas_semenit: number
  cara_tanda: CaraTanda
  /** PEM */
  kunci_publik?: string
  /** An address a line. */
  alamat_balik?: string
}

const MOST_DAYS = 366

/** The columns of a permission (`mitra_izin`). Problem masukan.tidak_sah with what is wrong beside each field. */
export async function readIzin(act: Act, input: IzinInput) {
  const wilayah = await findWilayah(act, linesOf(input.wilayah_mitra))
  const alamat_balik = linesOf(input.alamat_balik).map(readAddress)
  const kunci_publik = readKunciPublik(input.kunci_publik)
  const kolom = input.kolom_mitra.filter((one) => isKolomMitra(one))
  const membayar = input.membayar ?? (await findMembayar(act, input.mitra_id))
  const faults = {
    ...(membayar === null && kolom.includes('bantuan') && { membayar: 'galat.required' }),
    ...(!input.program_mitra.every((one) => SERVED.some(({ program }) => program === one)) && {
      program_mitra: 'galat.enum',
    }),
    ...(kolom.length < input.kolom_mitra.length && { kolom_mitra: 'galat.enum' }),
    ...(input.membayar === 'ya' && !kolom.includes('bantuan') && { membayar: 'galat.membayar' }),
    ...(wilayah.some((kode) => !kode?.startsWith(daerahOf(act) ?? '')) && {
      wilayah_mitra: 'galat.wilayah_sendiri',
    }),
    ...(wilayah.includes(undefined) && { wilayah_mitra: 'galat.wilayah_mitra' }),
    ...(alamat_balik.includes(null) && { alamat_balik: 'galat.alamat_balik' }),
    ...(kunci_publik === undefined && { kunci_publik: 'galat.kunci_publik' }),
    ...(kunci_publik === null && input.cara_tanda !== 'tanpa' && { kunci_publik: 'galat.required' }),
    ...(!isWithinYear(input.hari_terakhir, dateOf(act.now)) && { hari_terakhir: 'galat.setahun' }),
  }
  if (Object.keys(faults).length > 0) throw new Problem('masukan.tidak_sah', {}, undefined, faults)
  return {
    ...{ nama: input.nama_mitra, tujuan: input.tujuan_data, program: input.program_mitra, wilayah },
    ...{
      kolom,
      membayar,
      batas_semenit: input.batas_semenit,
      sampai: addDays(input.hari_terakhir, 1),
    },
    ...{ cara_tanda: input.cara_tanda, kunci_publik: kunci_publik ?? null, alamat_balik },
  }
}

/** The answer that the partner's permission has given so far. */
async function findMembayar({ tx }: Act, mitra_id: string | undefined): Promise<string | null> {
  if (mitra_id === undefined) return null
  const { rows } = await sql<{ membayar: string | null }>`
    select nullif(membayar, 'lama') as membayar from mitra_izin where mitra_id = ${mitra_id}
    order by waktu desc limit 1`.execute(tx)
  return rows[0]?.membayar ?? null
}

function linesOf(text = ''): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
}

/** The codes of regions written by code or name. Undefined for one that does not exist, or that several have as name. */
async function findWilayah({ tx }: Act, lines: readonly string[]): Promise<(string | undefined)[]> {
  const { rows } = await sql<{ kode: string; nama: string }>`
    select kode, lower(nama) as nama from wilayah
    where kode = any (${lines}::text[])
      or (tingkat <= 2 and lower(nama) = any (${lines.map((line) => line.toLowerCase())}::text[]))`.execute(
    tx,
  )
  return lines.map((line) => {
    if (line.toLowerCase() === 'indonesia') return ''
    const named = rows.filter(({ kode, nama }) => kode === line || nama === line.toLowerCase())
    return named.length === 1 ? named[0]?.kode : undefined
  })
}

/** Null: none was written. Undefined: it can't be read. */
function readKunciPublik(text = ''): string | null | undefined {
  if (text.trim() === '') return null
  try {
    const key = createPublicKey(text)
    const isKnown = key.asymmetricKeyType === 'ed25519' || key.asymmetricKeyType === 'rsa'
    return isKnown ? key.export({ type: 'spki', format: 'pem' }) : undefined
  } catch {
    return undefined // the form says so
  }
}

function isWithinYear(day: string, today: string): boolean {
  return day >= today && day <= addDays(today, MOST_DAYS)
}
