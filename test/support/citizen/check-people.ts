import { createKeystoreForTest } from '../keystore.ts'
import { normalizeNama } from '../../../src/platform/lib/text/name.ts'
import { hashLahirNama } from '../../../src/core/penduduk/search/birth-name-key.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { TestDatabase } from '../database.ts'

// People whom the public check is asked about, for its tests and its benchmark.

/** Whose keys the stored hashes are made with: an app that is asked about these people needs it. */
export const CHECK_KEYSTORE = createKeystoreForTest()

const DESA = '3201011003'

export interface Orang {
  nama: string
  lahir: string
  terdaftar?: boolean
  tersegel?: boolean
  meninggal?: boolean
}

export const SARIYEM: Orang = { nama: 'Sariyem', lahir: '1961-03-07', terdaftar: true }
export const MADE: Orang = { nama: 'I Made Sudarsana', lahir: '1980-01-31', terdaftar: false }
export const MELATI: Orang = { nama: 'Melati Kusuma', lahir: '1990-05-05', terdaftar: true, tersegel: true }
export const KARTO: Orang = { nama: 'Karto', lahir: '1940-12-31', terdaftar: true, meninggal: true }
export const HASAN: Orang = { nama: 'Hasan Basri', lahir: '1970-02-02', terdaftar: true }
export const NOBODY: Orang = { nama: 'Tidak Pernah Ada', lahir: '1975-06-06' }

/** Stores them, and lets the planner know. */
export async function insertChecked(testDb: TestDatabase): Promise<void> {
  // the proof of death is not part of this test
  await testDb.owner.query('alter table individu drop constraint individu_kematian')
  for (const orang of [SARIYEM, MADE, MELATI, KARTO, HASAN]) await insertOrang(testDb, orang)
  await testDb.owner.query('analyze individu')
}

async function insertOrang(testDb: TestDatabase, orang: Orang): Promise<void> {
  const nama = orang.tersegel ? null : orang.nama
  await testDb.owner.query(
    `insert into individu (individu_id, kode_desa, kode_kabkota, nama_lengkap, nama_norm, tanggal_lahir, fakta_enc,
       protection_level, kematian_id, terdaftar_sejak, lahir_nama_bi, sumber, tanggal_sumber)
     values ($1, $2, left($2, 4), $3, $4, $5, '', $6, $7, $8, $9, 'musdes', '2026-10-01')`,
    [
      uuidFrom('uji', orang.nama),
      DESA,
      nama,
      nama && normalizeNama(nama).norm,
      orang.lahir,
      orang.tersegel ? 'tersegel' : 'biasa',
      orang.meninggal ? uuidFrom('kematian', orang.nama) : null,
      orang.terdaftar ? '2026-10' : null,
      nama &&
        hashLahirNama(CHECK_KEYSTORE, {
          ...{ nama_norm: normalizeNama(nama).norm, tanggal_lahir: orang.lahir, presisi_tanggal: 'hari' },
        }),
    ],
  )
}

/** The form of the public check, filled in about a person. */
export function form(orang: Orang, part: Record<string, string> = {}): string {
  const [tahun = '', bulan = '', hari = ''] = orang.lahir.split('-')
  return new URLSearchParams({
    kode_desa: DESA,
    nama_lengkap: orang.nama,
    hari,
    bulan,
    tahun,
    ...part,
  }).toString()
}
