import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { act, DESA, listCitizen, NOTHING_KNOWN, type Regency } from '../regency.ts'

const FIVE = [
  ['Bapak', HUBUNGAN.kepala_keluarga, '1980-03-01'],
  ['Ibu', HUBUNGAN.istri, '1984-05-02'],
  ['Sulung', HUBUNGAN.anak, '2008-07-03'],
  ['Tengah', HUBUNGAN.anak, '2015-09-04'],
  ['Bayi', HUBUNGAN.anak, '2026-06-05'],
] as const
export type Relative = (typeof FIVE)[number][0]

export interface Five {
  keluarga_id: string
  /** The id of a member. */
  of(relative: Relative): string
}

/** A family of five in the register: "Bapak <nama>", "Ibu <nama>" and three children. `desil`: it is ranked, and everybody is listed. */
export async function createFive(
  regency: Regency,
  nama: string,
  { desil, without, addressed }: { desil?: number; without?: Relative; addressed?: Relative } = {},
): Promise<Five> {
  const keluarga_id = uuidFrom('keluarga', nama)
  const of = (relative: Relative): string => uuidFrom(relative, nama)
  const people = FIVE.filter(([relative]) => relative !== without).map(
    ([relative, hubungan_keluarga, tanggal_lahir]) => ({
      ...NOTHING_KNOWN,
      individu_id: of(relative),
      keluarga_id,
      nama_lengkap: `${relative} ${nama}`,
      hubungan_keluarga:
        without === 'Bapak' && relative === 'Ibu' ? HUBUNGAN.kepala_keluarga : hubungan_keluarga,
      tanggal_lahir,
      alamat: relative === (addressed ?? relative) ? 'Kampung Sawah RT 2 RW 5' : null,
      kode_desa: DESA,
      kode_kabkota: '3201',
      dari: '2026-07-01',
      sumber: 'warga',
      tanggal_sumber: '2026-11-01',
    }),
  )
  await act(regency, 'sistem', async (a) => {
    await createIndividuBulk(a, people)
    await createKeluargaBulk(a, [{ keluarga_id, kode_desa: DESA, no_kk: null, sumber: 'warga' }])
    await addAnggotaBulk(a, people)
  })
  if (desil !== undefined) {
    await regency.testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'dtsen', '1', '2026-10-01', $2, '3201')`,
      [keluarga_id, desil],
    )
    for (const { individu_id } of people) await listCitizen(regency, individu_id, '2026-05')
  }
  return { keluarga_id, of }
}

/** The family receives a programme, and its payer has reported these states for October, November and so on. */
export async function payFive(
  { testDb }: Regency,
  { keluarga_id }: Pick<Five, 'keluarga_id'>,
  program: string,
  states: readonly string[],
): Promise<void> {
  await testDb.owner.query(
    `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan)
     values (gen_random_uuid(), $2, 'ikut', $1, 'program', '2026-01-05', '3201', true)`,
    [keluarga_id, program],
  )
  for (const [n, keadaan] of states.entries())
    await testDb.owner.query(
      `insert into pembayaran (pembayaran_id, program, periode, keadaan, tanggal, jumlah, keluarga_id, berkas_id, kode_kabkota)
       values (gen_random_uuid(), $2, $3::text, $4, ($3::text || '-05')::date, 600000, $1, gen_random_uuid(), '3201')`,
      [keluarga_id, program, `2026-${10 + n}`, keadaan],
    )
}
