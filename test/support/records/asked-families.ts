import type { NewIndividu } from '../../../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { generateBatas } from '../../../src/demo/simulasi/generate-batas.ts'
import { insertBatas } from '../../../src/measures/peta/batas-store.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { payFive } from './family-of-five.ts'
import { orang } from '../people.ts'
import { act, DESA, DESA_LAIN, type Regency } from '../regency.ts'
import { seal } from '../twin/people.ts'

type Member = readonly [nama: string, sex: 'L' | 'P', born: number, more?: Partial<NewIndividu>]
interface Family {
  kode_desa: string
  alamat: string | null
  desil: number | null
  isListed: boolean
  members: readonly Member[]
}

const DISABLED = { disabilitas: ['berjalan'] }
const FARMER = 9
export const HIDDEN = 'Qomariyah'

// biome-ignore format: one family, one paragraph
const NAMED: readonly Family[] = [
  { kode_desa: DESA, alamat: 'Dusun Krajan RT 01 RW 02', desil: 1, isListed: true, members: [
    ['Sutarno', 'L', 1980], ['Wati', 'P', 1990, { hamil_sampai: '2027-03-01' }], ['Tole', 'L', 2012, { pekerjaan: FARMER }]] },
  { kode_desa: DESA, alamat: 'Dusun Krajan RT 02 RW 02', desil: 2, isListed: true, members: [
    ['Mbah Karto', 'L', 1950, { nik: null }]] },
  { kode_desa: DESA, alamat: 'Dusun Sawah RT 01 RW 03', desil: 2, isListed: true, members: [
    ['Sariyem', 'P', 1975], ['Dedi', 'L', 2000, DISABLED]] },
  { kode_desa: DESA, alamat: null, desil: 8, isListed: false, members: [
    ['Haji Umar', 'L', 1960], ['Salamah', 'P', 1970]] },
  { kode_desa: DESA_LAIN, alamat: 'RT 04 RW 01', desil: null, isListed: true, members: [
    ['Euis', 'P', 1985], ['Ujang', 'L', 2005, DISABLED]] },
  { kode_desa: DESA_LAIN, alamat: 'RT 05 RW 01', desil: 3, isListed: true, members: [['Sunandar', 'L', 1972]] },
  { kode_desa: DESA, alamat: 'Dusun Krajan RT 01 RW 02', desil: 1, isListed: true, members: [
    [HIDDEN, 'P', 1950, DISABLED]] },
]

/** They live alone in other districts, are not listed, and nobody asked them about disability. */
function listOthers(): Family[] {
  const districts = loadWilayah().children('3201').slice(1)
  return Array.from({ length: 60 }, (_, n) => {
    const [village] = loadWilayah().children(districts[Math.floor(Math.sqrt(n))]?.kode ?? '')
    const members = [[`Warga ${n + 10}`, 'L', 1990, { disabilitas: null }]] as const
    return { kode_desa: village?.kode ?? '', alamat: 'RT 01 RW 01', desil: 5, isListed: false, members }
  })
}

const familyOf = (head: string): string => uuidFrom('keluarga', head)

/**
 * A regency small enough to count by eye: 71 people in 66 families, and one protected woman whom Budi has sealed. Sariyem's
 * family receives PKH, whose last payment failed; Sunandar receives BPNT.
 */
export async function createAskedFamilies(regency: Regency): Promise<void> {
  const families = [...NAMED, ...listOthers()].map((one) => ({
    ...one,
    keluarga_id: familyOf(one.members[0]?.[0] ?? ''),
  }))
  const people = families.flatMap((family, n) =>
    family.members.map((member, at) => personOf(family, member, n, at)),
  )
  await act(regency, 'sistem', async (a) => {
    await createIndividuBulk(a, people)
    await createKeluargaBulk(
      a,
      families.map(({ keluarga_id, kode_desa }) => ({
        keluarga_id,
        kode_desa,
        no_kk: null,
        sumber: 'impor',
      })),
    )
    await addAnggotaBulk(a, people)
    await insertBatas(
      a,
      generateBatas(['3201']).filter(({ kode }) => kode.startsWith('3201')),
      { sumber: 'Test shapes', buatan: false },
    )
  })
  const ranked = families.filter(({ desil }) => desil !== null)
  await regency.testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     select id, 'dtsen', '1', '2026-10-01', desil, '3201' from unnest($1::uuid[], $2::int[]) as d (id, desil)`,
    [ranked.map((one) => one.keluarga_id), ranked.map((one) => one.desil)],
  )
  await payFive(regency, { keluarga_id: familyOf('Sariyem') }, 'PKH', ['dibayar', 'gagal_omspan'])
  await payFive(regency, { keluarga_id: familyOf('Sunandar') }, 'BPNT', ['dibayar'])
  await seal(regency, orang(HIDDEN))
}

function personOf(
  family: Family & { keluarga_id: string },
  [nama, sex, born, more]: Member,
  n: number,
  at: number,
) {
  const { keluarga_id, kode_desa, alamat, isListed } = family
  const person = orang(nama, {
    nik: `320101${sex === 'P' ? 52 : 12}06${String(born).slice(2)}${1000 + n * 10 + at}`,
    jenis_kelamin: sex,
    tanggal_lahir: `${born}-06-12`,
    disabilitas: [],
    kode_desa,
    alamat,
    terdaftar_sejak: isListed ? '2026-05' : null,
    ...more,
  })
  const relative = born < 2000 ? HUBUNGAN.istri : HUBUNGAN.anak
  const hubungan_keluarga = at === 0 ? HUBUNGAN.kepala_keluarga : relative
  return { ...person, keluarga_id, hubungan_keluarga, dari: '2024-01-01', kode_kabkota: '3201' }
}
