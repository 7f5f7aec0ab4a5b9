import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sealIndividu } from '../../../src/records/individu/protection/seal-individu.ts'
import { sendOffice } from '../cases.ts'
import { orang } from '../people.ts'
import { act, actor, DESA, type Regency } from '../regency.ts'
import { runPindah } from '../../../src/benefits/pbi/move-insured.ts'
import { answerPindah, sendPindah } from '../../../src/records/individu/pindah/move-regency.ts'

/** What somebody who looks for a person can know of her. */
export interface Sought {
  individu_id: string
  keluarga_id: string
  nama_lengkap: string
  nik: string
  no_kk: string
  tanggal_lahir: string
}

/** A woman whose numbers and ids follow from `nomor`. */
export function woman(nama_lengkap: string, nomor: number, tahun = 1990): Sought {
  const serial = String(nomor).padStart(4, '0')
  return {
    individu_id: uuidFrom('individu', serial),
    keluarga_id: uuidFrom('keluarga', serial),
    nama_lengkap,
    nik: `3201015206${String(tahun).slice(2)}${serial}`,
    no_kk: `320101010115${serial}`,
    tanggal_lahir: `${tahun}-06-12`,
  }
}

export const NEIGHBOUR = woman('Sariyem Tetangga', 1, 1961)
export const HUSBAND = { ...woman('Jaya Suami', 2, 1985), nik: '3201011206850002' }
const AT_HOME = { keluarga_id: HUSBAND.keluarga_id, no_kk: HUSBAND.no_kk }
export const MOTHER = { ...woman('Wartini Ibunda', 3), ...AT_HOME }
/** She stays too. A family that only protected people are left in vanishes, like one that has moved away. */
export const GRANDMOTHER = { ...woman('Sumi Nenek', 12, 1958), ...AT_HOME }
export const DAUGHTERS = [
  { ...woman('Zahra Sulung', 4, 2015), ...AT_HOME },
  { ...woman('Qonita Bungsu', 5, 2023), ...AT_HOME },
] as const

/** Stores people of one family in Pondok Rajeg; its head, his mother, his wife, their children. */
export async function enterFamily(regency: Regency, members: readonly [Sought, ...Sought[]]): Promise<void> {
  const [{ keluarga_id, no_kk }] = members
  const people = members.map(({ individu_id, nama_lengkap, nik, tanggal_lahir }) =>
    orang(nama_lengkap, {
      individu_id,
      nik,
      tanggal_lahir,
      jenis_kelamin: nik === HUSBAND.nik ? 'L' : 'P',
      nama_ibu_kandung: 'Nur Hasanah',
      alamat: 'RT 02 RW 05',
      kode_desa: DESA,
      terdaftar_sejak: '2026-10',
    }),
  )
  const relations = [HUBUNGAN.kepala_keluarga, HUBUNGAN.orang_tua, HUBUNGAN.istri]
  const anggota = members.map(({ individu_id }, n) => ({
    individu_id,
    keluarga_id,
    hubungan_keluarga: relations[n] ?? HUBUNGAN.anak,
    dari: '2024-01-01',
    kode_kabkota: '3201',
  }))
  await act(regency, 'sistem', async (a) => {
    await createIndividuBulk(a, people)
    await createKeluargaBulk(a, [{ keluarga_id, no_kk, kode_desa: DESA, sumber: 'impor' }])
    await addAnggotaBulk(a, anggota)
  })
}

/** Budi seals her, and so is of her case team. */
export async function seal(regency: Regency, { individu_id }: Pick<Sought, 'individu_id'>): Promise<void> {
  const peristiwa_id = uuidFrom('segel', individu_id)
  await sendOffice(regency, 'budi', sealIndividu, { peristiwa_id, individu_id, diminta_oleh: 'diri' })
}

/** A protected woman with a family card of her own. */
export async function enterProtected(regency: Regency, one: Sought): Promise<Sought> {
  await enterFamily(regency, [one])
  await seal(regency, one)
  return one
}

/** She moves to Cilacap, whose verifier `appointElsewhere` has appointed as tarno. */
export async function moveAway(
  regency: Regency,
  { individu_id }: Pick<Sought, 'individu_id'>,
  mulai = '2026-12-01',
): Promise<void> {
  const pindah_id = uuidFrom('pindah', individu_id)
  const bukti = 'Surat pindah.'
  const move = { individu_id, sekeluarga: false, kode_kabkota_tujuan: '3301', mulai, bukti }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
  const tarno = {
    ...actor('budi'),
    petugas_id: uuidFrom('petugas', 'tarno', '3301'),
    kabkota: '3301',
    tugas: ['3301'],
  }
  const answer = { pindah_id, setuju: true, bukti, kode_desa: '3301012001' }
  await sendOffice(regency, tarno, answerPindah, { ...answer, peristiwa_id: uuidFrom(pindah_id) })
  await runPindah(regency.setara, actor('sistem'))
}
