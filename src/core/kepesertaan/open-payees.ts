import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { say } from '../../platform/lib/language.ts'
import type { IndividuVersi } from '../penduduk/individu.ts'
import { findVersionsBulk } from '../penduduk/open-individu.ts'
import type { Anggaran } from './anggaran.ts'
import type { Nama } from './keputusan.ts'
import { findKriteriaBlt, type KriteriaBlt } from './kriteria-blt.ts'

export interface Rekening {
  bank: string
  nomor: string
}

/** Whom a row of a decree names. */
export interface Payee {
  /** As they were when the row was frozen. A bank pays by these. */
  fakta: IndividuVersi
  /** For pages and cash papers. Only a village's own register follows corrections: elsewhere one officer could redirect the aid. */
  shown: IndividuVersi
  rekening: Rekening | null
  kriteria: KriteriaBlt | null
  /** They have left a village that has its own register. */
  hasMoved: boolean
}

/**
 * By `nama_id`, those who may be named on paper: no sealed or erased person. In a regency's register a village's programme also
 * names nobody who has left the village, so that the two look alike. `sealedIds`: who may be named all the same, on a page of her
 * case team. Writes no audit entry.
 */
export async function openPayees(
  act: Act,
  { kode_kabkota, kode_desa }: Anggaran,
  names: readonly Nama[],
  sealedIds: readonly string[] = [],
): Promise<Map<string, Payee>> {
  const isHere = kode_desa === null ? sql`true` : sql`kode_desa = ${kode_desa} and status_hidup <> 'pindah'`
  const readVersions = async (which: RawBuilder<unknown>): Promise<Versions> => {
    const { rows } = await sql<{ individu_id: string }>`
      select individu_id from individu
      where kode_kabkota = ${kode_kabkota} and individu_id = any (${names.map((one) => one.individu_id)}::uuid[])
        and (${which})`.execute(act.tx)
    return findVersionsBulk(
      act,
      rows.map((row) => row.individu_id),
    )
  }
  const versions = await readVersions(
    sql`protection_level = 'biasa' and ${isHere} or individu_id = any (${sealedIds}::uuid[])`,
  )
  const movers: Versions = isVillageRegister(act)
    ? await withScope(act, SCOPE.movers, () =>
        readVersions(sql`protection_level = 'biasa' and not (${isHere})`),
      )
    : new Map()
  const payees = new Map<string, Payee>()
  for (const nama of names) {
    const hasMoved = movers.has(nama.individu_id)
    const all = versions.get(nama.individu_id) ?? movers.get(nama.individu_id)
    const newest = all?.at(-1)
    const fakta = nama.sk_id === null ? newest : all?.findLast(({ versi }) => versi <= nama.versi)
    if (!fakta || !newest) continue
    const today = hasMoved ? { ...newest, alamat: fakta.alamat, kode_desa: fakta.kode_desa } : newest
    const shown = isVillageRegister(act) ? today : fakta
    const kriteria = openKriteria(act, nama)
    payees.set(nama.nama_id, { fakta, shown, rekening: openRekening(act, nama), kriteria, hasMoved })
  }
  return payees
}

/** A corrected name has the decree's beside it, unless only its capitals differ. */
export function formatPayeeName({ shown, fakta }: Pick<Payee, 'shown' | 'fakta'>): string {
  const [nama, lama] = [shown.nama_lengkap, fakta.nama_lengkap]
  return nama.toLowerCase() === lama.toLowerCase() ? nama : say('anggaran.nama_di_sk', { nama, lama })
}

type Versions = ReadonlyMap<string, readonly IndividuVersi[]>
type Owner = Pick<Nama, 'anggaran_id' | 'individu_id'>

function cellOf(
  { anggaran_id, individu_id }: Owner,
  column = 'rekening_enc',
): { table: string; column: string; id: string } {
  return { table: 'anggaran_nama', column, id: `${anggaran_id} ${individu_id}` }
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

/** All criteria are stored at one length, so that it tells nothing. */
const KRITERIA_LENGTH = 32

/** The payee's key must be open. */
export function sealKriteria(act: Act, owner: Owner, kriteria: KriteriaBlt): Buffer {
  const key = openedSubjectKey(act, owner.individu_id)
  return act.keystore.encryptField(key, cellOf(owner, 'kriteria_enc'), kriteria.padEnd(KRITERIA_LENGTH))
}

/** The payee's key must be open. */
export function openKriteria(act: Act, nama: Nama): KriteriaBlt | null {
  if (nama.kriteria_enc === null) return null
  const key = openedSubjectKey(act, nama.individu_id)
  const code = act.keystore.decryptField(key, cellOf(nama, 'kriteria_enc'), nama.kriteria_enc)
  return findKriteriaBlt(code.trimEnd()) ?? null
}
