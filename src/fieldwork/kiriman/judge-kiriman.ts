import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { applyKejadian, applyCacah } from './apply/apply-lists.ts'
import { applyUsulan, findDoubtful } from './apply/apply-usulan.ts'
import { applyInterview, applyVisit } from './apply/apply-visit.ts'
import { holdAll, type Sebab } from './bagian.ts'
import {
  type KirimanRow,
  listKiriman,
  lockKiriman,
  type Outcome,
  openBytes,
  recordOutcome,
} from './kiriman-store.ts'
import { inheritFoto } from './kiriman-foto.ts'
import { openFindings } from './findings/open-findings.ts'
import type { Kiriman } from './protocol.ts'
import { type Read, readEnvelope, readKiriman } from './read-kiriman.ts'
import { hasTujuan } from './roles.ts'

/** What the acts of a submission did. */
export type Applied = Required<Pick<Outcome, 'bagian'>> & Pick<Outcome, 'tanda' | 'balasan' | 'tentang'>

/**
 * Runs the acts of a stored submission as the officer who sent it, and writes what came of each part. Parts that were
 * applied before are not run again.
 */
export async function judgeKiriman(act: Act, terima_id: string): Promise<void> {
  const row = await lockKiriman(act, terima_id)
  const bytes = await openBytes(act, row)
  if (bytes === null) return
  // the phone sends a correction first, and makes it from these answers
  if (!isApplied(row) && (await isReplaced(act, row))) return recordOutcome(act, row, { status: 'diganti' })
  const sent = readEnvelope(bytes, row.kiriman_id)
  const read = sent && readKiriman(sent)
  if (!read) return recordOutcome(act, row, { status: 'ditahan', bagian: holdAll(sent ? 'versi' : 'rusak') })
  await openFindings(act, row, read.kiriman)
  await inheritFoto(act, row)
  const doubt = isApplied(row) ? null : await findDoubt(act, row, read)
  const applied = doubt ? { bagian: holdAll(doubt) } : await applyKiriman(act, row, read)
  const isHeld = applied.bagian.some(({ sebab }) => sebab !== null)
  await recordOutcome(act, row, { ...applied, status: isHeld ? 'ditahan' : 'diterapkan' })
}

export function applyKiriman(act: Act, row: KirimanRow, read: Read): Promise<Applied> {
  const { sasaran, jawaban } = read.kiriman
  if (jawaban['setuju'] === false) return Promise.resolve({ bagian: holdAll('menolak') })
  switch (sasaran.tujuan) {
    case 'kunjungan':
      return applyVisit(act, row, read)
    case 'wawancara':
      return applyInterview(act, row, read)
    case 'cacah':
      return applyCacah(act, row, read.kiriman)
    case 'bencana':
      return applyKejadian(act, row, read.kiriman)
    case 'usulan':
    case 'tawaran':
      return applyUsulan(act, row, read)
  }
}

/** True when the register has taken any part of it. */
export function isApplied({ bagian }: Pick<KirimanRow, 'bagian'>): boolean {
  return bagian.some(({ sebab }) => sebab === null)
}

/** Its correction has arrived first. */
async function isReplaced(act: Act, { kiriman_id, petugas_id }: KirimanRow): Promise<boolean> {
  const where = sql`k.mengganti = ${kiriman_id} and k.kiriman_id <> ${kiriman_id} and k.petugas_id = ${petugas_id}`
  return (await listKiriman(act, where)).length > 0
}

/** Why a person must look at the whole submission before anything is done. */
async function findDoubt(act: Act, row: KirimanRow, read: Read): Promise<Sebab | null> {
  const { kiriman, faults } = read
  if (row.dari_berkas) return 'berkas'
  if (row.kembar) return 'kembar'
  if (faults.length > 0) return 'jawaban'
  if (!hasTujuan(act, kiriman.sasaran.tujuan)) return 'peran'
  if (!isPlausibleDay(act, row, kiriman)) return 'tanggal'
  if (!(await replaceEarlier(act, row))) return 'koreksi'
  return (await findDoubtful(act, read)).length > 0 ? 'mirip' : null
}

/** A phone's clock can be anything. The plain page also takes the paper sheets of earlier days. */
export function isPlausibleDay(
  { actor }: Act,
  { waktu, ponsel_id }: KirimanRow,
  { tanggal, daftar_id }: Kiriman,
): boolean {
  const downloaded_ms = readDownloaded(daftar_id)
  if (tanggal > todayOf({ now: waktu, actor })) return false
  return (
    ponsel_id === null || (downloaded_ms <= waktu.getTime() && tanggal >= dateOf(new Date(downloaded_ms)))
  )
}

/** The id of a list holds the time of its download, in milliseconds. */
export function readDownloaded(daftar_id: string): number {
  return Number.parseInt(daftar_id.replace('-', '').slice(0, 12), 16)
}

/** Ends the submission that this one corrects. False when the register has taken that one already, or one before it. */
export async function replaceEarlier(act: Act, row: KirimanRow): Promise<boolean> {
  const { mengganti, kiriman_id, petugas_id } = row
  if (mengganti === null || mengganti === kiriman_id) return true
  const earlier: KirimanRow[] = []
  const where = sql`k.kiriman_id = ${mengganti} and k.petugas_id = ${petugas_id}`
  for (const { terima_id } of await listKiriman(act, where)) earlier.push(await lockKiriman(act, terima_id))
  if (earlier.some((one) => isApplied(one))) return false
  for (const one of earlier) if (one.tenggat !== null) await recordOutcome(act, one, { status: 'diganti' })
  return !(await findCorrected(act, row)).some(isApplied)
}

/** The submission that this one corrects, and those that it corrected in turn. */
export async function findCorrected(act: Act, row: KirimanRow): Promise<KirimanRow[]> {
  const found: KirimanRow[] = []
  const ids = new Set([row.mengganti])
  // a set is walked to its growing end, and takes no id twice
  for (const id of ids) {
    if (id === null || id === row.kiriman_id) continue
    const earlier = await listKiriman(act, sql`k.kiriman_id = ${id} and k.petugas_id = ${row.petugas_id}`)
    found.push(...earlier)
    for (const { mengganti } of earlier) ids.add(mengganti)
  }
  return found
}
