import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import type { Tx } from '../../../src/platform/db/transaction.ts'
import type { Keystore } from '../../../src/platform/keys/keys.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sealRentan } from '../../../src/core/penduduk/protection/rentan.ts'

/** The month in which the families are asked about. */
export const PERIODE = '2026-11'

/** Left out: alive, listed, with a NIK that agrees, without a disability, not at school, not working, the first is head. */
interface MadeMember {
  umur: number | null
  /** Only the year of birth is known. */
  tahunnya?: true
  hamil?: true
  sakit_menahun?: true
  sekolah?: keyof typeof BEGAN
  disabilitas?: 'berat' | 'ringan' | 'ada' | null
  nik?: 'tanpa' | 'nik_nonaktif'
  pekerjaan?: number | null
  pendidikan?: number
  mati?: true
  /** Another record of the first member. */
  ganda?: true
  belumTerdaftar?: true
  /** A proposal has passed; a wish to leave has been endorsed. */
  kasus?: 'lolos' | 'keluar'
}

/**
 * A made-up family and what programmes must answer: `PKH` for the family, `PBI/2` for its second member. `ya` with rupiah, `tidak`
 * with the reason, `belum` with the worklist.
 */
export interface MadeFamily {
  nama: string
  desil: number | null
  desil_sampai?: number
  /** Answers about the dwelling; without it nobody has seen it. */
  hunian?: Readonly<Record<string, boolean | number | string[]>>
  ikut?: string
  menolak?: string
  desa?: string
  anggota: readonly MadeMember[]
  harap: Readonly<Record<string, string>>
}

/** A class in the middle of each school, in the school year 2026, and class 9. */
const BEGAN = { sd: 2024, smp: 2019, sma: 2016, smp_akhir: 2018 } as const
const DISABILITY = { berat: true, ringan: false, ada: null } as const
const kode_kabkota = '3201'
const SOURCE = { sumber: 'uji', tanggal_sumber: '2026-10-01' }

export const familyId = (nama: string) => uuidFrom('keluarga', nama)
export const memberId = (nama: string, n: number) => uuidFrom('anggota', nama, String(n))

/**
 * Writes these families into the register's tables as their owner. The transaction must be rolled back: cases have no steps, and deaths
 * and merges no proof (DROP_PROOFS in ../population.ts).
 */
export async function writeFamilies(
  tx: Tx,
  keystore: Keystore,
  families: readonly MadeFamily[],
): Promise<void> {
  const homes = families.map(({ nama, desa: kode_desa = '3201011001', ...family }) => {
    return { ...family, nama, kode_desa, keluarga_id: familyId(nama) }
  })
  await insertRows(
    tx,
    'keluarga',
    homes.map(({ keluarga_id, kode_desa }) => ({ keluarga_id, kode_desa, sumber: 'uji', kode_kabkota })),
  )
  const people = homes.flatMap(({ anggota, ...home }) => anggota.map((one, n) => ({ one, n, home })))
  await insertRows(
    tx,
    'individu',
    people.map(({ one, n, home }) => rowOf(keystore, one, memberId(home.nama, n + 1), home)),
  )
  await insertRows(
    tx,
    'anggota_keluarga',
    people.map(({ n, home: { nama, keluarga_id } }) => ({
      ...{ keluarga_id, individu_id: memberId(nama, n + 1), hubungan_keluarga: n === 0 ? 1 : 4 },
      ...{ dari: '2020-01-01', kode_kabkota },
    })),
  )
  await writeWelfare(tx, homes)
  for (const { one, n, home } of people)
    if (one.kasus) await writeCase(tx, one.kasus, memberId(home.nama, n + 1), home)
}

function rowOf(
  keystore: Keystore,
  one: MadeMember,
  individu_id: string,
  { nama, kode_desa }: { nama: string; kode_desa: string },
) {
  const { disabilitas, pekerjaan = 1, pendidikan = null, sekolah } = one
  const told = {
    ...{ individu_id, pekerjaan, pendidikan, hamil_sampai: one.hamil ? '2027-02-01' : null },
    disabilitas: disabilitas === undefined ? [] : disabilitas === null ? null : ['melihat'],
    disabilitas_berat: disabilitas ? DISABILITY[disabilitas] : null,
    sakit_menahun: one.sakit_menahun ?? null,
    mulai_sekolah: sekolah ? BEGAN[sekolah] : null,
  }
  return {
    ...{
      individu_id,
      kode_desa,
      nama_lengkap: nama,
      nama_norm: nama,
      ...SOURCE,
      kode_kabkota,
      fakta_enc: Buffer.of(0),
    },
    tanggal_lahir: one.umur === null ? null : `${2026 - one.umur}-03-15`,
    presisi_tanggal: one.tahunnya ? 'tahun' : 'hari',
    rentan_enc: sealRentan(keystore, told),
    nik_bi: one.nik === 'tanpa' ? null : Buffer.from(individu_id.replaceAll('-', ''), 'hex'),
    status_padan: one.nik === 'nik_nonaktif' ? 'nik_nonaktif' : 'padan',
    terdaftar_sejak: one.belumTerdaftar ? null : '2026-05',
    kematian_id: one.mati ? individu_id : null,
    digabung_ke: one.ganda ? memberId(nama, 1) : null,
    penggabungan_id: one.ganda ? memberId(nama, 1) : null,
  }
}

type Home = Omit<MadeFamily, 'anggota' | 'desa'> & { kode_desa: string; keluarga_id: string }

async function writeWelfare(tx: Tx, homes: readonly Home[]): Promise<void> {
  await insertRows(
    tx,
    'desil',
    homes
      .filter(({ desil }) => desil !== null)
      .map(({ keluarga_id, desil, desil_sampai = null }) => ({
        desil_sampai,
        ...{ keluarga_id, desil, sumber: 'DTSEN', versi: '1', tanggal: '2026-09-01', kode_kabkota },
      })),
  )
  for (const { keluarga_id, hunian } of homes)
    if (hunian) {
      const row = { hunian_id: keluarga_id, keluarga_id, versi: 1, ...SOURCE, ...hunian, kode_kabkota }
      await insertRows(tx, 'hunian', [row])
    }
  const aid = homes.flatMap(({ keluarga_id, ikut, menolak }) => [
    ...(ikut ? [{ keluarga_id, program: ikut, status: 'ikut' }] : []),
    ...(menolak ? [{ keluarga_id, program: menolak, status: 'menolak' }] : []),
  ])
  await insertRows(
    tx,
    'kepesertaan',
    aid.map((row) => ({
      ...row,
      ...SOURCE,
      kepesertaan_id: uuidFrom(row.keluarga_id, row.program),
      warisan: true,
      kode_kabkota,
    })),
  )
}

async function writeCase(
  tx: Tx,
  kasus: 'lolos' | 'keluar',
  individu_id: string,
  { kode_desa }: Home,
): Promise<void> {
  const perkara_id = uuidFrom('perkara', individu_id)
  const isLeaving = kasus === 'keluar'
  const row = {
    ...{
      perkara_id,
      akar_id: perkara_id,
      individu_id,
      urutan: 1,
      kode_desa,
      periode: PERIODE,
      kanal: 'web',
      kode_kabkota,
    },
    ...{ jenis: isLeaving ? 'kelayakan' : 'usulan', jalur: isLeaving ? 'keinginan_sendiri' : 'langsung' },
    ...{ status: isLeaving ? 'disahkan' : 'lolos', tenggat: new Date('2026-11-30') },
  }
  await insertRows(tx, 'perkara', [row])
  if (!isLeaving) return
  const leaving = {
    perkara_id,
    individu_id,
    program: 'DTKS',
    jalur: 'keinginan_sendiri',
    kode_desa,
    kode_kabkota,
  }
  await insertRows(tx, 'kelayakan', [
    { ...leaving, sumber_kelayakan: 'keinginan_sendiri', alasan: 'menolak' },
  ])
}
