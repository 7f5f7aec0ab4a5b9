import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { inForce } from '../../../core/petugas/petugas-store.ts'
import type { RelationCodes } from '../../../core/penduduk/cells/code-tables.ts'
import { maskOf } from '../read/values/codes.ts'
import { listTarik, type Tarik } from '../take-back/tarik-store.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { RefusalReason, Refusal } from '../read/refusal.ts'
import type { CheckCounts, Tujuan } from '../check/check-types.ts'
import type { DifferenceKind, Differences } from '../../../core/perkara/differences.ts'
import { forgetConfirmed } from '../../../core/table/office-layout.ts'

export type Stage = 'disusun' | 'diperiksa' | 'ditinjau' | 'disimpan' | 'selesai' | 'ditolak' | 'ditarik'

/** A file beside the register, as it was compared. */
export interface Ringkasan {
  counts: Differences['counts']
  /** The first rows of each kind that are about nobody in the register. */
  rows: Partial<Record<DifferenceKind, number[]>>
  /** How many of the rows in doubt say that their person has died or left. */
  doubtedGone?: number
  /** See `Differences`. */
  aidOnly?: number
}

export interface Impor {
  impor_id: string
  /** Keyed hash of the file. All ids of its rows are derived from it. */
  sidik_bi: Buffer
  /** The hash that the same file had under the earlier reading; null for an import of that time. */
  sidik_lama: Buffer | null
  nama_berkas: string
  tujuan: Tujuan
  /** Which register the data are from; null for proposals. */
  asal: string | null
  /** Since which month the people are on the ministry's list; null: the file does not say so. */
  terdaftar_sejak: string | null
  kamus: RelationCodes
  /** The date of the check. */
  tanggal: string
  tahap: Stage
  /** The last stored record. */
  kursor: number
  /** Its records; while the file is being checked, those that were read so far. */
  jumlah: number
  jumlah_tersimpan: number
  jumlah_diperbarui: number
  jumlah_ditolak: number
  /** People who were in the register before, by NIK and name. */
  jumlah_tercatat: number
  /** Null for a file that an earlier version has checked. */
  ringkasan: Ringkasan | null
  /** A person sent it on a page. */
  lewat_halaman: boolean | null
  penolakan: RefusalReason | null
  penolakan_kolom: string | null
  penolakan_baris: number | null
  penolakan_teks: Pick<Refusal, 'pesan' | 'langkah'> | null
  /** Its account: see `findAccount`. */
  rincian_enc: Buffer | null
  /** The cursor at which its job last failed. */
  macet_di: number | null
  /** The row of another import that this one corrects; null for a normal file. */
  mengganti_id: string | null
  mengganti_baris: number | null
  petugas_id: string
  peran: string
  created_at: Date
  selesai_at: Date | null
  /** What it changed about people who were here is noted; null for a file that an earlier version began to store. */
  berjejak: true | null
  /** How the file is read; null for a file that is read plainly, or was not looked at yet. */
  susunan: Susunan | null
  /** See `fileKeyIdOf`. */
  kunci_id: string | null
  /** When an erasure last changed its file. Since then the file holds the rows that were read, or is destroyed. */
  dihapus_pada: Date | null
  /** The rows that `dropSecretRows` has emptied. */
  baris_rahasia: number[] | null
  kode_wilayah: string
  kode_kabkota: string
}

export type NewImpor = Pick<
  Impor,
  | 'impor_id'
  | 'sidik_bi'
  | 'sidik_lama'
  | 'kunci_id'
  | 'nama_berkas'
  | 'lewat_halaman'
  | 'tujuan'
  | 'asal'
  | 'terdaftar_sejak'
  | 'kamus'
  | 'tanggal'
  | 'mengganti_id'
  | 'mengganti_baris'
  | 'petugas_id'
  | 'peran'
  | 'kode_wilayah'
  | 'kode_kabkota'
>

/** The subject whose key encrypts the file and its account. Earlier versions used the import's own, which also opens its audit entries. */
export function fileKeyIdOf({ kunci_id, impor_id }: Impor): string {
  return kunci_id ?? impor_id
}

/** Its sender has said that it lists people who died or left. */
export function isListOfGone({ susunan }: Pick<Impor, 'susunan'>): boolean {
  return ['meninggal', 'pindah', 'pergi'].includes(susunan?.jawaban?.['daftar'] ?? '')
}

/** Has its check ended with a code for each row? */
export function isChecked({ tahap }: Pick<Impor, 'tahap'>): boolean {
  return !['disusun', 'diperiksa', 'ditolak'].includes(tahap)
}

/** An erasure leaves only the rows as they were read. */
export function mayReread(impor: Impor): boolean {
  const hasEnded = ['ditinjau', 'selesai', 'ditolak', 'ditarik'].includes(impor.tahap)
  return hasEnded && impor.susunan !== null && impor.dihapus_pada === null && impor.mengganti_id === null
}

/** Only a file that has stored nothing can get another day. */
export function mayRedate({ tujuan, tahap }: Pick<Impor, 'tujuan' | 'tahap'>): boolean {
  return tujuan !== 'usulan' && (tahap === 'disusun' || tahap === 'ditinjau')
}

/** Starts an import, or finds the one that this officer started with the same file. */
export async function beginImpor(act: Act, baru: NewImpor): Promise<Impor> {
  const { rows } = await sql<Impor>`select * from impor
    where petugas_id = ${baru.petugas_id} and sidik_bi = ${baru.sidik_bi} and kode_wilayah = ${baru.kode_wilayah}
      and kode_kabkota = ${baru.kode_kabkota}`.execute(act.tx)
  const [begun] = rows
  // a file whose import was taken back or destroyed starts a new one, and one of ranks too: more families may be here by now
  const isDestroyed = begun?.tahap === 'ditolak' && begun.dihapus_pada !== null
  if (begun?.tahap === 'ditarik' || isDestroyed || (begun?.tahap === 'selesai' && begun.tujuan === 'desil'))
    return beginImpor(act, { ...baru, sidik_bi: act.keystore.blindIndex('berkas', begun.impor_id) })
  if (begun?.tahap === 'disimpan' || begun?.tahap === 'selesai') return begun
  // the same goes for another officer's import of this file, whose ids are spent
  const spent = baru.tujuan === 'register' ? await findSpent(act, baru) : undefined
  if (spent) return beginImpor(act, { ...baru, sidik_bi: act.keystore.blindIndex('berkas', spent.impor_id) })
  if (begun) return begun
  await insertRows(act.tx, 'impor', [await followEarlier(act, baru)])
  return getImpor(act, baru.impor_id)
}

/** The import of the same file that was taken back. */
export async function findSpent(act: Act, { sidik_bi, kode_kabkota }: NewImpor): Promise<Tarik | undefined> {
  const all = await listTarik(act, kode_kabkota)
  return all.findLast((one) => one.selesai_at !== null && one.sidik_bi.equals(sidik_bi))
}

/** A file that the earlier reading stored keeps that import's date: its data are no newer for being sent again. */
async function followEarlier(act: Act, baru: NewImpor): Promise<NewImpor> {
  if (baru.tujuan === 'desil') return baru
  const { rows } = await sql<Pick<Impor, 'impor_id' | 'tahap' | 'tanggal'>>`
    select impor_id, tahap, tanggal from impor
    where sidik_bi = ${baru.sidik_lama} and kode_kabkota = ${baru.kode_kabkota} and tahap in ('disimpan', 'selesai', 'ditarik')
    order by tahap = 'ditarik' desc, created_at limit 1`.execute(act.tx)
  const [earlier] = rows
  if (earlier?.tahap === 'ditarik')
    return followEarlier(act, { ...baru, sidik_lama: act.keystore.blindIndex('berkas', earlier.impor_id) })
  return earlier ? { ...baru, tanggal: earlier.tanggal } : baru
}

/** The import with this id, if the session may see it; else null. */
export async function findImpor(act: Act, impor_id: string): Promise<Impor | null> {
  const { rows } =
    await sql<Impor>`select * from impor where impor_id = ${impor_id} and ${inRegency(act.tx)}`.execute(
      act.tx,
    )
  return rows[0] ?? null
}

export async function getImpor(act: Act, impor_id: string): Promise<Impor> {
  const impor = await findImpor(act, impor_id)
  if (!impor) throw new Error('the import is not there, or out of scope')
  return impor
}

const MOST_WAITING = 200

/** The newest imports that the session may see. Older ones that wait for an officer follow. */
export async function listImpor(act: Act, jumlah: number): Promise<Impor[]> {
  const { rows } = await sql<Impor>`
    (select * from impor where mengganti_id is null or tujuan = 'register' order by created_at desc, impor_id limit ${jumlah})
    union (select * from impor where tahap in ('disusun', 'ditinjau') or tahap = 'selesai' and susunan ->> 'ditahan' = 'tanya'
      order by created_at limit ${MOST_WAITING})
    order by created_at desc, impor_id`.execute(act.tx)
  return rows
}

/** Does the program still have to work on it, without an officer? */
export function isOpen({ tahap }: Pick<Impor, 'tahap'>): boolean {
  return tahap === 'diperiksa' || tahap === 'disimpan'
}

/** These imports, oldest first. `is_left`: whoever sent the file has that role no longer, so it can't be continued. */
export async function findOpenImpor(act: Act): Promise<(Impor & { is_left: boolean })[]> {
  const { rows } = await sql<Impor & { is_left: boolean }>`
    select i.*, not exists (select from penugasan g
      where g.petugas_id = i.petugas_id and g.peran = i.peran and ${inForce('g')}) as is_left
    from impor i where i.tahap in ('diperiksa', 'disimpan') order by i.created_at, i.impor_id`.execute(act.tx)
  return rows
}

/** The imports that wait for a colleague. */
export async function findLeftImpor(act: Act): Promise<string[]> {
  return (await findOpenImpor(act)).filter((one) => one.is_left).map(({ impor_id }) => impor_id)
}

/** Which of these imports exist. */
export async function findKnownImpor(act: Act, impor_ids: readonly string[]): Promise<Map<string, string>> {
  const { rows } = await sql<Pick<Impor, 'impor_id' | 'nama_berkas'>>`
    select impor_id, nama_berkas from impor where impor_id = any (${impor_ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map((row) => [row.impor_id, row.nama_berkas]))
}

/**
 * Locks the import for this transaction and returns its current stage and cursor. Its key stays free: a later batch refers to it
 * by a foreign key while it waits for this one.
 */
export async function lockImpor(act: Act, impor: Impor): Promise<Pick<Impor, 'tahap' | 'kursor'>> {
  const { rows } = await sql<Pick<Impor, 'tahap' | 'kursor'>>`select tahap, kursor from impor
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota} for no key update`.execute(
    act.tx,
  )
  if (!rows[0]) throw new Error('the import is out of scope')
  return rows[0]
}

/** The result of storing a batch: numbers of new and updated proposals. */
export interface Stored {
  tersimpan: number
  diperbarui: number
  /** Rows that wait for an officer to say whom they mean. */
  ditolak?: number
}

/** Moves the cursor, in the same transaction as the records before it. */
export async function moveCursor(act: Act, impor: Impor, kursor: number, stored: Stored): Promise<void> {
  await sql`update impor set kursor = ${kursor}, jumlah_tersimpan = jumlah_tersimpan + ${stored.tersimpan},
      jumlah_diperbarui = jumlah_diperbarui + ${stored.diperbarui}, jumlah_ditolak = jumlah_ditolak + ${stored.ditolak ?? 0}
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}`.execute(act.tx)
}

/** How many records of a file the check has read so far. */
export async function noteRead(act: Act, impor: Impor, jumlah: number): Promise<void> {
  await sql`update impor set jumlah = ${jumlah} where impor_id = ${impor.impor_id}
    and kode_kabkota = ${impor.kode_kabkota} and tahap = 'diperiksa'`.execute(act.tx)
}

/**
 * Marks the check as finished, after its codes are stored. A register then waits for an officer, and so do
 * proposals from a page that differ from the register.
 */
export async function markChecked(
  act: Act,
  impor: Impor,
  { jumlah, ditolak, tercatat }: CheckCounts,
): Promise<void> {
  if (ditolak === jumlah) await forgetConfirmed(act, impor)
  const { mungkin, ragu, berubah } = (await getImpor(act, impor.impor_id)).ringkasan?.counts ?? {}
  const isShown = impor.lewat_halaman && (mungkin || ragu || berubah)
  const tahap = impor.tujuan === 'usulan' && !isShown ? 'disimpan' : 'ditinjau'
  await sql`update impor set tahap = ${tahap}, jumlah = ${jumlah}, jumlah_ditolak = ${ditolak},
      jumlah_tercatat = ${tercatat}
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}`.execute(act.tx)
}

/** Its job has failed. It is tried again, and until it gets further the page says so. */
export async function markStuck(act: Act, { impor_id, kode_kabkota }: Impor): Promise<void> {
  await sql`update impor set macet_di = kursor
    where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}

export function isStuck(impor: Impor): boolean {
  return isOpen(impor) && impor.macet_di === impor.kursor
}

export async function markRefused(act: Act, impor: Impor, penolakan: Refusal): Promise<void> {
  const { alasan, kolom, baris, pesan, langkah } = penolakan
  await forgetConfirmed(act, impor)
  await sql`update impor set tahap = 'ditolak', penolakan = ${alasan}, penolakan_kolom = ${kolom ?? null},
      penolakan_baris = ${baris ?? null}, penolakan_teks = ${JSON.stringify({ pesan, langkah })}::jsonb,
      selesai_at = jam()
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}`.execute(act.tx)
}

/** Its proposals are withdrawn, or what it stored is undone. */
export async function markTakenBack(act: Act, { impor_id, kode_kabkota }: Impor): Promise<void> {
  await forgetConfirmed(act, { impor_id, kode_kabkota })
  await sql`update impor set tahap = 'ditarik'
    where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}

/** Returns true only for the call that finishes the import. */
export async function markDone(act: Act, impor: Impor): Promise<boolean> {
  const { numAffectedRows } = await sql`update impor set tahap = 'selesai', selesai_at = jam()
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota} and tahap = 'disimpan'
  `.execute(act.tx)
  return numAffectedRows === 1n
}

/** The codes of the records from `first` to `last`, as bits. */
export async function findMasks(
  act: Act,
  impor: Impor,
  first: number,
  last: number,
): Promise<Map<number, number>> {
  const { rows } = await sql<{ baris: number; kode: string }>`select baris, kode from impor_baris
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}
      and baris between ${first} and ${last}`.execute(act.tx)
  return new Map(rows.map(({ baris, kode }) => [baris, maskOf(kode.split(' '), impor.tujuan)]))
}

/** Proposals that this import has updated, with the record that did it. */
export async function findUpdated(act: Act, impor: Impor): Promise<Map<string, number>> {
  const { rows } = await sql<{ baris: number; perkara_id: string }>`select baris, perkara_id from impor_baris
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota} and perkara_id is not null
  `.execute(act.tx)
  return new Map(rows.map((row) => [row.perkara_id, row.baris]))
}
