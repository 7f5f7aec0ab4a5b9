import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { monthOf } from '../../periode/wib.ts'
import type { Terms } from './entries.ts'
import { sealAmount, openAmount, type Valued } from './sealed-amount.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'

/** Why a month is owed. */
export type ArrearCause =
  | 'terlewat' // nobody decided the month
  | 'hidup' // wrongly recorded dead
  | 'dipulihkan' // restored after a removal
  | 'dikabulkan' // an appeal was won
  | 'pindah' // between the lists of two regencies
  | 'ditahan' // withheld at download; no later download of that month may carry the row
  | 'tertunda' // the place itself was approved late
  | 'disetujui' // a higher amount was approved late, or after the period had gone out: only the difference
  | 'gagal' // the month's own line was reported failed or returned; as a top-up, a part of any payment
  | 'ulang' // replaces an arrear whose payment was reported failed or returned
  | 'dibawa' // replaces an arrear of the regency that the holder has left

/** A row of `susulan`. */
export interface Arrear extends Terms {
  susulan_id: string
  tempat_id: string
  program: string
  /** The month that is owed. */
  periode: string
  sebab: ArrearCause
  /** On top of what the month's own list pays. */
  tambahan: boolean
  /** Its authority: a round's signature, a case, a download, an approval, or the arrear that it replaces. */
  dasar_id: string
  tanda: string
  kode_kabkota: string
}

/** A month to be owed. */
export interface Owed extends Omit<Arrear, 'susulan_id' | 'nilai_enc' | 'tambahan' | 'tanda'> {
  /** Rupiah in the unit of the programme's list, so for PKH a year's. Null: the programme's rate. */
  nilai: number | null
  /** By default, only for `disetujui`. */
  tambahan?: boolean
}

/**
 * Owes these months, as the system or within the minister's list. A place's month is owed once, and a top-up once for
 * each authority: a repetition is ignored. Returns how many are new. `putusan_id`: the two officers' correction that owes them.
 */
export function oweArrears(
  act: Pick<Act, 'tx' | 'keystore'>,
  owed: readonly Owed[],
  putusan_id?: string,
): Promise<number> {
  const sign = createSign(act.keystore)
  const rows = owed
    .filter(({ nilai }) => nilai !== 0)
    .map((one) => {
      const { tempat_id, keluarga_id, individu_id, program, sebab, dasar_id, kode_desa, kode_kabkota } = one
      const periode = monthOf(one.periode)
      const row = {
        susulan_id: uuidFrom('susulan', kode_kabkota, tempat_id, program, periode, dasar_id),
        tempat_id,
        keluarga_id,
        individu_id,
        program,
        periode,
        sebab,
        tambahan: one.tambahan ?? sebab === 'disetujui',
        dasar_id,
        nilai_enc: one.nilai === null ? null : sealAmount(act, { ...one, periode }, one.nilai),
        kode_desa,
        kode_kabkota,
      }
      return { ...row, tanda: signArrear(sign, row), ...(putusan_id && { putusan_id }) }
    })
  return insertRows(act.tx, 'susulan', rows, sql`do nothing`)
}

/** The key is not in the database, so its owner can neither add an arrear nor change one. */
export function signArrear(sign: Sign, row: Omit<Arrear, 'tanda'>): string {
  const ids = [row.susulan_id, row.tempat_id, row.keluarga_id, row.individu_id, row.dasar_id]
  const what = [
    row.program,
    row.periode,
    row.sebab,
    String(row.tambahan),
    row.nilai_enc?.toString('hex') ?? '',
  ]
  return sign('susulan', row.kode_kabkota, row.kode_desa, ids.join().toLowerCase(), ...what)
}

/** The `nilai` of an arrear, an entry or a line. */
export function worthOf(act: Pick<Act, 'keystore'>, row: Valued & Pick<Terms, 'nilai_enc'>): number | null {
  return row.nilai_enc && openAmount(act, row, row.nilai_enc)
}

/** Job: arrears follow who has moved, and what was reported about their payment. */
export const ARREARS_JOB = 'pembayaran.susulan'

/** Starts that job, if the regency has any arrears. */
export async function enqueueArrears({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<void> {
  const { rows } =
    await sql`select susulan_id from susulan where kode_kabkota = ${kode_kabkota} limit 1`.execute(tx)
  if (rows.length > 0) await enqueue(tx, { nama: ARREARS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

/** The ids of a regency's arrears that are not as they were signed. */
export async function findAlteredArrears({ tx, keystore }: Act, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<Arrear>`select * from susulan where kode_kabkota = ${kode_kabkota}`.execute(tx)
  const sign = createSign(keystore)
  return rows.flatMap((row) => (row.tanda === signArrear(sign, row) ? [] : row.susulan_id)).toSorted()
}
