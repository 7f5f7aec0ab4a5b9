import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { canonicalJson } from '../../../platform/lib/codes/jcs.ts'
import { dateOf } from '../../../core/periode/wib.ts'

/** What was compared. `catatan`: the recorded facts about aid. `log`: the check's own state. */
export interface Compared {
  hal: 'daftar' | 'catatan' | 'peristiwa' | 'audit' | 'log'
  kode_wilayah: string
  /** Of a list its month, then the programme of a regency's own; of history a slice of the rows. */
  bagian: string
}

export type Keadaan = 'berbeda' | 'cocok' | 'diterima'

export const SELISIH_ENTRY = 'log.record_selisih'

/**
 * Stores the result of a comparison, and announces a change in the log. `found`: a digest of the rows that differ, or null when none
 * does. Returns whether the rows may be used: they match, or two officers have accepted exactly this state.
 */
export async function recordResult(act: Act, compared: Compared, found: string | null): Promise<boolean> {
  const { hal, kode_wilayah, bagian } = compared
  const sign = createSign(act.keystore)
  const selisih_id = found === null ? null : sign('selisih', hal, kode_wilayah, bagian, found)
  const same = sql`hal = ${hal} and kode_wilayah = ${kode_wilayah} and bagian = ${bagian}`
  const { rows } = await sql<{ selisih_id: string; keadaan: string; tanda: string | null }>`
    select selisih_id, keadaan, tanda from log_selisih where ${same}`.execute(act.tx)
  const known = rows.find((row) => row.selisih_id === selisih_id)
  const isUsable = selisih_id === null || known?.tanda === signAcceptance(sign, selisih_id)
  if (!isUsable && known?.keadaan === 'berbeda') return false
  if (rows.some(({ keadaan }) => keadaan === 'berbeda')) {
    await sql`update log_selisih set keadaan = ${isUsable ? 'cocok' : 'berubah'}, selesai_pada = ${act.now}
      where ${same} and keadaan = 'berbeda'`.execute(act.tx)
    if (isUsable) await announce(act, compared, selisih_id === null ? 'cocok' : 'diterima')
  }
  if (isUsable) return true
  await insertRows(
    act.tx,
    'log_selisih',
    [{ selisih_id, hal, kode_wilayah, bagian, keadaan: 'berbeda', waktu: act.now }],
    sql`(selisih_id) do update set keadaan = excluded.keadaan, waktu = excluded.waktu, selesai_pada = null`,
  )
  await announce(act, compared, 'berbeda')
  return false
}

export function signAcceptance(sign: Sign, selisih_id: string): string {
  return sign('diterima', selisih_id)
}

/** Writes the audit entry from which the sequencer makes an open leaf. It is signed, so that nobody else can end an alarm. */
export async function announce(
  act: Act,
  { hal, kode_wilayah, bagian }: Compared,
  keadaan: Keadaan,
  kode_kabkota: string = kode_wilayah,
): Promise<void> {
  const sign = createSign(act.keystore)
  // the number of a slice would tell how many rows there are
  const part = hal === 'daftar' ? bagian : sign('bagian', hal, kode_wilayah, bagian).slice(0, 8)
  // the real time orders them: the demo's clock jumps
  const said = {
    hal,
    kode_kabkota: kode_wilayah,
    bagian: part,
    keadaan,
    waktu: dateOf(act.now),
    urutan: Date.now(),
  }
  const isi = { said, tanda: sign('umum', canonicalJson(said)) }
  await recordAudit(act, { jenis: SELISIH_ENTRY, kode_kabkota, subject_id: null, isi })
}

export interface Selisih extends Compared {
  selisih_id: string
  waktu: Date
}

/** The differences that nobody has mended or accepted, the oldest first. */
export async function listOpen({ tx }: Pick<Act, 'tx'>): Promise<Selisih[]> {
  const { rows } = await sql<Selisih>`
    select selisih_id, hal, kode_wilayah, bagian, waktu from log_selisih where keadaan = 'berbeda'
    order by waktu, hal, kode_wilayah, bagian`.execute(tx)
  return rows
}
