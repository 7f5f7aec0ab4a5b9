import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { nameColumns } from '../individu-store.ts'
import { findFakta } from '../open-individu.ts'
import type { ProtectionLevel } from '../individu.ts'
import { noteAbout } from '../../../platform/db/follow-protection.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

/**
 * Seals a person because another record of the same person is sealed, or unseals them. Changes only the name columns
 * and makes no new version, so that undoing a merge restores everything. Returns the number of the newest version.
 */
export async function setTersegel(
  act: Act,
  individu_id: string,
  protection_level: ProtectionLevel,
): Promise<number> {
  const fakta = await findFakta(act, individu_id)
  const { nama_lengkap, nama_norm, kunci_cari, lahir_nama_bi } = nameColumns(act, {
    ...fakta,
    protection_level,
  })
  await changeRows(
    act.tx,
    'individu',
    sql`update individu set protection_level = ${protection_level}, nama_lengkap = ${nama_lengkap},
      nama_norm = ${nama_norm}, kunci_cari = ${kunci_cari}::integer[], lahir_nama_bi = ${lahir_nama_bi}
    where individu_id = ${individu_id} and kode_kabkota = ${fakta.kode_desa.slice(0, 4)}`,
  )
  noteAbout(act.tx, 'diubah', individu_id, fakta.kode_desa.slice(0, 4))
  return fakta.versi
}

/**
 * Unseals a person who was sealed by a merge. Returns false and changes nothing if there are newer facts since then:
 * an officer must decide.
 */
export async function undoTersegel(act: Act, individu_id: string, versi: number): Promise<boolean> {
  const fakta = await findFakta(act, individu_id)
  if (fakta.versi !== versi) return false
  await setTersegel(act, individu_id, 'biasa')
  return true
}
