import { insertRows } from '../../src/platform/db/insert-rows.ts'
import { PIHAK, type Pihak, recordPihakLuar } from '../../src/platform/db/installation/pihak.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { type Act, type ActDeps, runAct } from '../../src/platform/audit/act.ts'
import { createKeystoreForTest } from './keystore.ts'
import { type FileStore, openFileStore } from '../../src/platform/keys/file-store.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createIndividuBulk } from '../../src/core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../src/core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../src/core/penduduk/keluarga/keluarga-store.ts'
import { certificateOf, EXAMPLE_ROOT } from '../../src/demo/simulasi/example-signer.ts'
import { createPenugasan, createPetugas } from '../../src/core/petugas/petugas-store.ts'
import { actorOf, type PeranPetugas } from '../../src/core/petugas/petugas.ts'
import type { TestDatabase } from './database.ts'

/** Two villages of Kabupaten Bogor: Pondok Rajeg and Karadenan. */
export const DESA = '3201011001'
export const DESA_LAIN = '3201011002'
/** A day on which every window of the month is open. */
export const WINDOW_OPEN = '2026-11-10T09:00:00+07:00'
/** A day on which every window of the month is closed. */
export const WINDOW_CLOSED = '2026-11-20T09:00:00+07:00'

/** The environment of a test: its own database, a keystore, and the officers of one regency. */
export interface Regency {
  testDb: TestDatabase
  setara: ActDeps & { berkas: FileStore }
  petugas: Readonly<Record<OfficerName, string>>
}

const PETUGAS = {
  rina: ['operator_desa'],
  asep: ['petugas_lapangan'],
  dewi: ['petugas_lapangan'],
  budi: ['verifikator'],
  sri: ['verifikator'],
  hendra: ['kepala_opd'],
  ratna: ['pusdatin'],
  wayan: ['perguruan_tinggi'],
  ayu: ['peneliti'],
  bayu: ['peneliti'],
  gita: ['provinsi'],
  dian: ['kemendagri'],
  lestari: ['menteri'],
  // the officer of Karadenan
  mimin: ['operator_desa'],
  // officers who only supervise
  agus: ['admin_kabkota'],
  tuti: ['pengawas'],
  nani: ['pengawas'],
  darma: ['camat'],
  intan: ['dpo'],
  surya: ['penandatangan'],
  melati: ['auditor'],
  // answers for PKH
  galih: ['pemilik_program'],
  putri: ['dukcapil'],
  // the social worker of a hospital
  warni: ['petugas_faskes'],
  joko: ['pusdatin'],
  // A small office where one person has many roles. The rules must apply to him too.
  yanto: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'],
} as const satisfies Record<string, readonly PeranPetugas[]>
export type OfficerName = keyof typeof PETUGAS

const SISTEM: Actor = {
  ...{ petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' },
  dasar: 'SK Uji 1/2026',
}

/** Creates the officers with their roles in Kabupaten Bogor (the minister and pusdatin for the whole nation). */
export async function createRegency(testDb: TestDatabase): Promise<Regency> {
  const roots = [certificateOf(EXAMPLE_ROOT)]
  const keystore = createKeystoreForTest()
  const setara = { db: testDb.db, keystore, roots, berkas: openFileStore(testDb.db, keystore) }
  await testDb.setJam(WINDOW_OPEN)
  const petugas = Object.fromEntries(
    Object.keys(PETUGAS).map((nama) => [nama, uuidFrom('petugas', nama)]),
  ) as Record<OfficerName, string>
  const regency = { testDb, setara, petugas }
  // at once: one after the other took a fifth of a second in each test file
  await act(regency, 'sistem', async ({ tx }) => {
    const names = Object.keys(PETUGAS) as OfficerName[]
    await insertRows(
      tx,
      'petugas',
      names.map((nama) => ({ petugas_id: petugas[nama], nama })),
    )
    const roles = names.flatMap((nama) =>
      PETUGAS[nama].map((peran) => ({
        ...{ penugasan_id: uuidFrom('penugasan', nama, peran), petugas_id: petugas[nama], peran },
        ...{ kode_wilayah: wilayahOf(nama, peran), mulai: '2022-01-01', dasar: 'SK Bupati 821/1/2022' },
        program: programOf(peran).program ?? null,
      })),
    )
    await insertRows(tx, 'penugasan', roles)
  })
  return regency
}

/** Where an officer works, if not in the whole regency. */
const WILAYAH: { readonly [N in OfficerName]?: string } = {
  rina: DESA,
  mimin: DESA_LAIN,
  darma: DESA.slice(0, 6),
  gita: DESA.slice(0, 2),
}
const NATION: readonly string[] = [
  'pemilik_program',
  'pusdatin',
  'menteri',
  'kemendagri',
] satisfies PeranPetugas[]

/** From now on the regency works without these parties: by default, with nobody else on the installation. */
export function runWithout(
  { testDb }: Pick<Regency, 'testDb'>,
  luar: readonly Pihak[] = PIHAK,
): Promise<void> {
  return recordPihakLuar(testDb.owner, luar)
}

/** Who is absent where an act stands in for this party. The social office is absent only with all others. */
export function listAbsentWith(pihak: Pihak | undefined): readonly Pihak[] {
  if (pihak === undefined) return []
  return pihak === 'dinas' ? [...PIHAK, pihak] : PIHAK
}

/** What the appointment of this role also names. */
export function programOf(peran: string): { program?: string } {
  return peran === 'pemilik_program' ? { program: 'PKH' } : {}
}

function wilayahOf(nama: OfficerName, peran: PeranPetugas): string {
  return WILAYAH[nama] ?? (NATION.includes(peran) ? '' : DESA.slice(0, 4))
}

/**
 * An officer by name, in the given role or their first one; `warga` is a citizen with a ticket, `sistem` the system.
 */
export function actor(nama: OfficerName | 'warga' | 'sistem', peran?: PeranPetugas): Actor {
  if (nama === 'sistem') return SISTEM
  if (nama === 'warga')
    return { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: DESA.slice(0, 4), desa: '' }
  const role = peran ?? PETUGAS[nama][0]
  const kode_wilayah = wilayahOf(nama, role)
  // of the province's regencies, only this one has cases
  const kabkota = kode_wilayah.length === 2 ? [DESA.slice(0, 4)] : null
  const tugas = { peran: role, kode_wilayah, kabkota, ...programOf(role) }
  const found = actorOf(uuidFrom('petugas', nama), role, [tugas])
  if (!found) throw new Error(`${nama} holds no such role`)
  return found
}

/** A verifikator of another regency. The name makes the id. */
export async function appointElsewhere(
  regency: Regency,
  nama: string,
  kode_wilayah: string,
  peran: 'verifikator' | 'kepala_opd' = 'verifikator',
): Promise<Actor> {
  const petugas_id = uuidFrom('petugas', nama, kode_wilayah)
  const role = { peran, kode_wilayah }
  await act(regency, 'sistem', async (sistem) => {
    await createPetugas(sistem, { petugas_id, nama })
    await createPenugasan(sistem, {
      petugas_id,
      ...role,
      mulai: '2022-01-01',
      sampai: null,
      dasar: 'SK 1/2022',
    })
  })
  const found = actorOf(petugas_id, role.peran, [{ ...role, kabkota: null }])
  if (!found) throw new Error(`${nama} holds no role`)
  return found
}

/** Runs an act as an officer, by name. */
export function act<T>(
  regency: Regency,
  nama: OfficerName | 'warga' | 'sistem' | Actor,
  fn: (act: Act) => Promise<T>,
): Promise<T> {
  return runAct(regency.setara, typeof nama === 'string' ? actor(nama) : nama, fn)
}

export interface Citizen {
  individu_id: string
  keluarga_id: string
  kode_desa: string
}

/**
 * Creates a person with a family of their own. The ids are derived from the name, so use each name once per database.
 */
export async function createCitizen(regency: Regency, nama: string, kode_desa = DESA): Promise<Citizen> {
  const warga = {
    individu_id: uuidFrom('individu', nama),
    keluarga_id: uuidFrom('keluarga', nama),
    kode_desa,
  }
  const anggota = {
    hubungan_keluarga: HUBUNGAN.kepala_keluarga,
    dari: '2020-01-01',
    kode_kabkota: kode_desa.slice(0, 4),
  }
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(sistem, [
      { ...NOTHING_KNOWN, ...warga, nama_lengkap: nama, sumber: 'warga', tanggal_sumber: '2026-11-01' },
    ])
    await createKeluargaBulk(sistem, [{ ...warga, no_kk: null, sumber: 'warga' }])
    await addAnggotaBulk(sistem, [{ ...warga, ...anggota }])
  })
  return warga
}

export const NOTHING_KNOWN = {
  nik: null,
  nama_ibu_kandung: null,
  tempat_lahir: null,
  tanggal_lahir: '1961-08-17',
  presisi_tanggal: 'hari',
  jenis_kelamin: 'P',
  telepon: null,
  alamat: null,
  status_kawin: null,
  pendidikan: null,
  pekerjaan: null,
  disabilitas: null,
  hamil_sampai: null,
} as const

/** Puts somebody into the register since this month, as its decision would; null: takes them out. */
export async function listCitizen(
  { testDb }: Regency,
  individu_id: string,
  since: string | null,
): Promise<void> {
  await testDb.owner.query('update individu set terdaftar_sejak = $2 where individu_id = $1', [
    individu_id,
    since,
  ])
}
