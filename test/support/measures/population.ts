import * as fc from 'fast-check'
import { createKeystoreForTest } from '../keystore.ts'
import { sealRentan } from '../../../src/core/penduduk/protection/rentan.ts'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import type { Tx } from '../../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { Desil, Hunian, OwnCaseRef, Condition, Previous, Orang, Populasi } from '../month/facts.ts'

/** The month of the populations below. */
export const PERIODE = '2026-11'
export const PERIODE_LALU = '2026-10'

/** Birth dates just before and after the limits of 70 and 6 years on the first of the month. */
const EDGES = [
  null,
  '1956-11-01',
  '1956-11-02',
  '2009-11-01',
  '2009-11-02',
  '2020-11-01',
  '2020-11-02',
  '2026-11-20',
]
const DESA = ['3201011001', '3201022001']
const keluargaId = (n: number) => uuidFrom('keluarga uji', String(n))
const individuId = (n: number) => uuidFrom('individu uji', String(n))

/**
 * Generates small populations of one regency. They use few different values, so that equal ranks, limits and
 * contradictions occur: people without a family, families without a desil or with several, dead and merged people,
 * people who ask to join and to leave, places of families that no longer exist.
 */
export function anyPopulation(): fc.Arbitrary<Populasi> {
  return fc
    .record({
      orang: fc.array(anyOrang(), { minLength: 1, maxLength: 16 }),
      kasus: fc.array(anyCase(), { maxLength: 12 }),
      desil: fc.array(anyDesil(), { minLength: 6, maxLength: 20 }),
      hunian: fc.array(anyHunian(), { maxLength: 3 }),
      lalu: fc.array(anyPrevious(), { maxLength: 6 }),
    })
    .map(({ orang, kasus, desil, hunian, lalu }) => ({
      orang: orang.map((row, i) => ({ ...row, individu_id: individuId(i), digabung_ke: mergedInto(row, i) })),
      kasus: kasus.map((row, i) => ({
        ...row,
        perkara_id: uuidFrom('usulan uji', String(i)),
        individu_id: individuId(Number(row.individu_id) % orang.length),
      })),
      desil: uniqueBy(desil, (row) => `${row.keluarga_id}/${row.versi}/${row.sumber}`),
      hunian: uniqueBy(hunian, (row) => `${row.keluarga_id}/${row.versi}`),
      lalu: uniqueBy(lalu, (row) => row.keluarga_id),
    }))
}

/** Merges only into an earlier record, so that there are no cycles; or into a record of another regency. */
function mergedInto({ digabung_ke }: Orang, at: number): string | null {
  if (digabung_ke === null) return null
  const target = Number(digabung_ke)
  return target < at ? individuId(target) : individuId(99)
}

export function anyCondition(): fc.Arbitrary<Condition> {
  return fc.record({
    periode: fc.constant(PERIODE),
    benih: fc.constantFrom('padi', 'jagung', 'sagu'),
    program: fc.constant('BPNT'),
    perlu_nik: fc.boolean(),
    kuota: fc.nat(4),
  })
}

function anyOrang(): fc.Arbitrary<Orang> {
  return fc.record({
    individu_id: fc.constant(''),
    kode_desa: fc.constantFrom(...DESA),
    keluarga_id: fc.oneof({ weight: 6, arbitrary: fc.nat(5).map(keluargaId) }, fc.constant(null)),
    hubungan_keluarga: fc.constantFrom(null, 1, 2, 3, 4),
    terdaftar_sejak: fc.constantFrom(null, '2024-01', '2026-09', '2026-10'),
    status_hidup: fc.constantFrom<'hidup' | 'meninggal'>('hidup', 'hidup', 'hidup', 'meninggal'),
    digabung_ke: fc.oneof({ weight: 3, arbitrary: fc.constant(null) }, fc.nat(12).map(String)),
    ada_nik: fc.boolean(),
    status_padan: fc.constantFrom('padan', 'belum_dicek', 'tidak_padan', 'nik_tidak_ditemukan', 'ganda'),
    tanggal_lahir: fc.oneof(
      { weight: 2, arbitrary: fc.constantFrom(...EDGES) },
      { weight: 5, arbitrary: fc.constant('1980-02-29') },
    ),
    hamil_sampai: fc.constantFrom(null, null, null, '2026-10-31', '2026-11-01'),
    disabilitas: fc.constantFrom(null, null, null, null, null, [], ['netra']),
  })
}

function anyCase(): fc.Arbitrary<OwnCaseRef> {
  return fc
    .record({
      perkara_id: fc.constant(''),
      individu_id: fc.nat(20).map(String),
      jenis_usulan: fc.constantFrom<OwnCaseRef['jenis_usulan']>('masuk_dtks', 'bansos', 'keluar'),
      program: fc.constantFrom(null, 'BPNT', 'BPNT', 'PKH'),
      status: fc.constantFrom<OwnCaseRef['status']>('lolos', 'lolos', 'ditetapkan'),
      dibuat: fc.constantFrom(
        '2026-10-05T00:00:00.000Z',
        '2026-11-05T00:00:00.000Z',
        '2026-11-06T00:00:00.000Z',
      ),
    })
    .map((kasus) => {
      if (kasus.jenis_usulan === 'bansos') return { ...kasus, program: kasus.program ?? 'BPNT' }
      // nobody can leave a programme that is not in the table of programmes
      return kasus.jenis_usulan === 'keluar' && kasus.program === 'PKH' ? { ...kasus, program: null } : kasus
    })
}

function anyDesil(): fc.Arbitrary<Desil> {
  return fc.record({
    keluarga_id: fc.nat(5).map(keluargaId),
    sumber: fc.constantFrom('DTSEN', 'daerah'),
    versi: fc.constantFrom('2026-1', '2026-2'),
    tanggal: fc.constantFrom('2026-03-01', '2026-03-01', '2026-11-30', '2026-12-01'),
    desil: fc.constantFrom(null, 1, 1, 1, 1, 1, 4, 5),
  })
}

function anyHunian(): fc.Arbitrary<Hunian> {
  return fc.record({
    keluarga_id: fc.nat(5).map(keluargaId),
    versi: fc.integer({ min: 1, max: 3 }),
    kriteria_262: fc.nat(8),
    tanpa_tempat_tinggal: fc.constantFrom(null, false, true),
  })
}

function anyPrevious(): fc.Arbitrary<Previous> {
  return fc
    .record({
      keluarga_id: fc.nat(8).map(keluargaId),
      individu_id: fc.nat(15).map(individuId),
      nomor: fc.constantFrom(null, 1, 2),
      sejak: fc.constantFrom('2025-09', '2026-09', '2026-10'),
      alasan: fc.constantFrom('program.menunggu_desil', 'program.di_luar_kuota'),
    })
    .map((row) => (row.nomor === null ? row : { ...row, alasan: 'program.masuk_kuota' }))
}

function uniqueBy<T>(rows: readonly T[], key: (row: T) => string): T[] {
  return [...new Map(rows.map((row) => [key(row), row])).values()]
}

const CRITERIA = [
  ...['kepala_tidak_bekerja', 'khawatir_makan', 'pangan_lebih_separuh', 'tanpa_belanja_pakaian'],
  ...['lantai_tanah', 'dinding_bambu', 'tanpa_jamban', 'listrik_450'],
]
const kode_kabkota = '3201'
const SOURCES = { sumber: 'uji', tanggal_sumber: '2026-10-01' }

/**
 * Writes a population into the tables as their owner. The transaction must be rolled back, because the cases have no
 * steps, and deaths and merges have no proof (`DROP_PROOFS`).
 */
export async function writePopulation(tx: Tx, populasi: Populasi): Promise<void> {
  await writeOrang(tx, populasi)
  await writeCase(tx, populasi)
  const hunian = populasi.hunian.map(({ keluarga_id, versi, tanpa_tempat_tinggal, kriteria_262 }, i) => ({
    ...{
      hunian_id: uuidFrom('hunian uji', String(i)),
      keluarga_id,
      versi,
      tanpa_tempat_tinggal,
      ...SOURCES,
      kode_kabkota,
    },
    ...Object.fromEntries(CRITERIA.map((kolom, n) => [kolom, n < kriteria_262])),
  }))
  await insertRows(tx, 'hunian', hunian)
  await insertRows(
    tx,
    'desil',
    populasi.desil.map((row) => ({ ...row, kode_kabkota })),
  )
  const lines = populasi.lalu.map((row) => ({
    ...{ ...row, baru: false, periode: PERIODE_LALU, program: 'BPNT', kode_desa: DESA[0], kode_kabkota },
  }))
  await insertRows(tx, 'penetapan_butir', lines)
}

/** The keys of the people below. */
export const KEYSTORE = createKeystoreForTest()

/** Allows dead and merged people to be written without proof. */
export const DROP_PROOFS =
  'alter table individu drop constraint individu_kematian, drop constraint if exists individu_penggabungan'

async function writeOrang(tx: Tx, { orang, desil, hunian }: Populasi): Promise<void> {
  const families = new Set([
    ...orang.flatMap((row) => row.keluarga_id ?? []),
    ...[...desil, ...hunian].map((row) => row.keluarga_id),
  ])
  await insertRows(
    tx,
    'keluarga',
    [...families].map((keluarga_id) => ({ keluarga_id, kode_desa: DESA[0], sumber: 'uji', kode_kabkota })),
  )
  const people = orang.map(({ individu_id, kode_desa, digabung_ke, ada_nik, status_hidup, ...row }) => ({
    ...{
      individu_id,
      kode_desa,
      digabung_ke,
      nama_lengkap: 'Siti',
      nama_norm: 'siti',
      ...SOURCES,
      kode_kabkota,
    },
    ...{ rentan_enc: sealRentan(KEYSTORE, { ...row, individu_id }), tanggal_lahir: row.tanggal_lahir },
    ...{ status_padan: row.status_padan, terdaftar_sejak: row.terdaftar_sejak, fakta_enc: Buffer.of(0) },
    nik_bi: ada_nik ? Buffer.from(individu_id.replaceAll('-', ''), 'hex') : null,
    kematian_id: status_hidup === 'meninggal' ? individu_id : null,
    penggabungan_id: digabung_ke,
  }))
  await insertRows(tx, 'individu', people)
  const members = orang.flatMap(({ keluarga_id, individu_id, hubungan_keluarga }) =>
    keluarga_id === null
      ? []
      : [{ keluarga_id, individu_id, hubungan_keluarga, dari: '2020-01-01', kode_kabkota }],
  )
  await insertRows(tx, 'anggota_keluarga', members)
}

async function writeCase(tx: Tx, { orang, kasus }: Populasi): Promise<void> {
  const desaOf = new Map(orang.map((row) => [row.individu_id, row.kode_desa]))
  const cases = kasus.map(({ perkara_id, individu_id, status, jenis_usulan, dibuat }) => ({
    ...{ perkara_id, akar_id: perkara_id, individu_id, urutan: 1 },
    ...(jenis_usulan === 'keluar'
      ? { jenis: 'kelayakan', jalur: 'lain', status: status === 'lolos' ? 'disahkan' : 'dikecualikan' }
      : { jenis: 'usulan', jalur: 'langsung', status }),
    ...{
      kode_desa: desaOf.get(individu_id),
      periode: PERIODE,
      kanal: 'web',
      created_at: new Date(dibuat),
      kode_kabkota,
    },
    tenggat: status === 'lolos' ? new Date(dibuat) : null,
  }))
  await insertRows(tx, 'perkara', cases)
  const isLeaving = ({ jenis_usulan }: OwnCaseRef) => jenis_usulan === 'keluar'
  const details = kasus
    .filter((row) => !isLeaving(row))
    .map(({ perkara_id, jenis_usulan, program }) => ({
      ...{ perkara_id, jenis_usulan, program, sumber_usulan: 'warga', kode_kabkota },
    }))
  await insertRows(tx, 'usulan', details)
  const leaving = kasus.filter(isLeaving).map(({ perkara_id, individu_id, program }) => ({
    ...{ perkara_id, individu_id, program: program ?? 'DTKS', jalur: 'lain', kode_kabkota },
    ...{
      sumber_kelayakan: 'lapangan',
      alasan: 'menolak',
      terbuka: false,
      kode_desa: desaOf.get(individu_id),
    },
  }))
  await insertRows(tx, 'kelayakan', leaving)
}
