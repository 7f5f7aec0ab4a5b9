import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { enterScope, SCOPE } from '../../platform/db/scopes.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { createSubjectKeys, openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import { hashLahirNama } from './search/birth-name-key.ts'
import { faktaOf, type NewIndividu, nomorSementara } from './individu.ts'
import { hashIbu } from './search/mother-name.ts'
import { claimNikBulk } from './nik-store.ts'
import { sealRentan } from './protection/rentan.ts'
import { kunciOf } from './search/search-keys.ts'
import { noteCreated } from './ubahan/mark-changes.ts'

/**
 * Stores people with their keys and claims their NIKs; the number of statements does not depend on the number of
 * people. Writes no audit entry: the calling act does. Returns the people whose NIK another person already has, with
 * that person's id. They are stored too, and an officer must check them. Errors: an id that exists, a village outside
 * the session's scope.
 */
export async function createIndividuBulk(
  act: Act,
  rows: readonly NewIndividu[],
): Promise<ReadonlyMap<string, string>> {
  await createSubjectKeys(
    act,
    rows.map(({ individu_id: subject_id, kode_desa }) => ({
      subject_id,
      kode_kabkota: kode_desa.slice(0, 4),
    })),
  )
  const sealed = rows.map((row) => ({
    ...sealRow(act, { ...row, versi: 1 }),
    terdaftar_sejak: row.terdaftar_sejak ?? null,
    bahasa: row.bahasa ?? null,
    created_at: act.now,
  }))
  await insertRows(act.tx, 'individu', sealed)
  noteCreated(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  // an outside role sees the protected people whom it enters, to store the rest of their form
  const hidden = rows.flatMap((row) => (row.protection_level === 'tersegel' ? row.individu_id : []))
  if (!seesProtected(act.actor)) enterScope(act, SCOPE.alsoPeople(hidden))
  return claimNikBulk(
    act,
    rows.flatMap(({ nik }, n) => {
      const { nik_bi = null, individu_id = '', kode_kabkota = '' } = sealed[n] ?? {}
      return nik !== null && nik_bi ? [{ nik, individu_id, kode_kabkota }] : []
    }),
  )
}

/**
 * Builds a person's row. All facts are in one ciphertext, encrypted with the person's own key; searchable values have
 * their own columns.
 */
export function sealRow(act: Act, row: NewIndividu & { versi: number }) {
  const { individu_id, versi } = row
  const nik = row.nik !== null && !row.nik_diragukan && isWellFormed(row.nik) ? row.nik : null
  const key = openedSubjectKey(act, individu_id)
  const fakta = JSON.stringify(faktaOf(row))
  const { protection_level, nama_lengkap, nama_norm, kunci_cari, lahir_nama_bi } = nameColumns(act, row)
  return {
    individu_id,
    versi,
    kode_desa: row.kode_desa,
    kode_kabkota: row.kode_desa.slice(0, 4),
    protection_level,
    nama_lengkap,
    nama_norm,
    kunci_cari,
    lahir_nama_bi,
    tanggal_lahir: row.tanggal_lahir,
    presisi_tanggal: row.presisi_tanggal,
    jenis_kelamin: row.jenis_kelamin,
    nomor_sementara: nik === null ? nomorSementara(individu_id) : null,
    nik_bi: nik === null ? null : act.keystore.blindIndex('nik', nik),
    nama_ibu_kandung_bi: hashIbu(act.keystore, row.nama_ibu_kandung),
    rentan_enc: sealRentan(act.keystore, row),
    sumber: row.sumber,
    tanggal_sumber: row.tanggal_sumber,
    fakta_enc: act.keystore.encryptField(key, faktaCell(individu_id, versi), fakta),
  }
}

/** The columns that are used to find a person by name. All are null for a sealed person. */
export function nameColumns(act: Act, row: NewIndividu) {
  const protection_level = row.protection_level ?? 'biasa'
  if (protection_level === 'tersegel')
    return { protection_level, nama_lengkap: null, nama_norm: null, kunci_cari: null, lahir_nama_bi: null }
  const nama_norm = normalizeNama(row.nama_lengkap).norm
  const { nama_lengkap, tanggal_lahir, presisi_tanggal, kode_desa } = row
  return {
    protection_level,
    nama_lengkap,
    nama_norm,
    kunci_cari: kunciOf({ nama_norm, tanggal_lahir, kode_desa }),
    lahir_nama_bi: hashLahirNama(act.keystore, { nama_norm, tanggal_lahir, presisi_tanggal }),
  }
}

/**
 * Where a version of the facts is stored. The cell contains the version number, so that the ciphertext can be copied
 * to `individu_versi` unchanged.
 */
export function faktaCell(individu_id: string, versi: number) {
  return { table: 'individu', column: 'fakta_enc', id: `${individu_id}/${versi}` }
}

export type SealedIndividu = ReturnType<typeof sealRow>
