import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { openedSubjectKey } from '../../platform/keys/keys-store.ts'
import type { IndividuVersi } from '../penduduk/individu.ts'
import { findVersionsBulk } from '../penduduk/open-individu.ts'
import type { Anggaran } from './anggaran.ts'
import type { Nama } from './keputusan.ts'

export interface Rekening {
  bank: string
  nomor: string
}

/** Whom a row of a decree names. */
export interface Payee {
  /** As they were when the row was frozen. */
  fakta: IndividuVersi
  rekening: Rekening | null
}

/**
 * By `nama_id`, those who may be named on paper: no sealed or erased person, and in a village's programme nobody who has left the
 * village, so that the two look alike. `sealedIds`: who may be named all the same, on a page of her case team. Writes no audit entry.
 */
export async function openPayees(
  act: Act,
  { kode_kabkota, kode_desa }: Anggaran,
  names: readonly Nama[],
  sealedIds: readonly string[] = [],
): Promise<Map<string, Payee>> {
  const isHere = kode_desa === null ? sql`true` : sql`kode_desa = ${kode_desa} and status_hidup <> 'pindah'`
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${names.map((one) => one.individu_id)}::uuid[])
      and (protection_level = 'biasa' and ${isHere} or individu_id = any (${sealedIds}::uuid[]))`.execute(
    act.tx,
  )
  const versions = await findVersionsBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const payees = new Map<string, Payee>()
  for (const nama of names) {
    const all = versions.get(nama.individu_id)
    const fakta = nama.sk_id === null ? all?.at(-1) : all?.findLast(({ versi }) => versi <= nama.versi)
    if (fakta) payees.set(nama.nama_id, { fakta, rekening: openRekening(act, nama) })
  }
  return payees
}

type Owner = Pick<Nama, 'anggaran_id' | 'individu_id'>

function cellOf({ anggaran_id, individu_id }: Owner): { table: string; column: string; id: string } {
  return { table: 'anggaran_nama', column: 'rekening_enc', id: `${anggaran_id} ${individu_id}` }
}

/** The payee's key must be open. */
export function sealRekening(act: Act, owner: Owner, rekening: Rekening): Buffer {
  return act.keystore.encryptField(
    openedSubjectKey(act, owner.individu_id),
    cellOf(owner),
    JSON.stringify(rekening),
  )
}

/** The payee's key must be open. */
export function openRekening(act: Act, nama: Nama): Rekening | null {
  if (nama.rekening_enc === null) return null
  return JSON.parse(
    act.keystore.decryptField(openedSubjectKey(act, nama.individu_id), cellOf(nama), nama.rekening_enc),
  )
}
