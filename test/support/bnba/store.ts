import type pg from 'pg'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { NewIndividu } from '../../../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { orang } from '../people.ts'
import { act, type Regency } from '../regency.ts'
import { storeUnguarded } from '../measures/store-population.ts'
import { goodsOf, isIll, type Family, type Person } from './population.ts'

type Rows = Readonly<Record<string, unknown>>[]

const REGENCIES = ['3201', '3202']
/** The day of the visit for a proposal. */
export const CASE_VISIT = '2025-08-01'

const NO_GOODS = { kepemilikan: null, air: null, bahan_bakar: null, pembuangan: null, aset: null }

export const secondId = ({ id }: Person): string => uuidFrom('second', id)
/** The record that has their aid and their cases. */
const holderOf = (one: Person): string => (one.second ? secondId(one) : one.id)
const oldFamilyOf = ({ id }: Person): string => uuidFrom('old family', id)

/** Stores the people with their keys, and then what a history would have left about them. */
export async function storeBnba(regency: Regency, people: readonly Person[]): Promise<void> {
  const { owner } = regency.testDb
  const records = people.flatMap(recordsOf)
  await act(regency, 'sistem', (sistem) => createIndividuBulk(sistem, records))
  await changeRecords(owner, people)
  const tables = REGENCIES.map((kode) => {
    const own = people.filter(({ desa }) => desa.startsWith(kode))
    const families = [...Map.groupBy(own, ({ family }) => family.id).values()].flatMap((members) =>
      members.slice(0, 1),
    )
    const all = {
      ...homesOf(own, families),
      ...aidOf(own, families),
      ...casesOf(own, regency.petugas.hendra),
    }
    return [kode, all] as const
  })
  for (const [kode, all] of tables) await storeUnguarded(owner, all, kode)
  for (const kode of REGENCIES) await owner.query(`select ikuti_segel($1, '{}', '{}', '{}', null)`, [kode])
}

export function addressOf({ dusun, rt }: Person): string {
  return ['Jl. Mawar', dusun && `Dusun ${dusun}`, rt && `RT ${rt} RW 05`].filter(Boolean).join(', ')
}

function recordsOf(one: Person): NewIndividu[] {
  const { born, disability, second } = one
  const own = orang(one.nama, {
    individu_id: one.id,
    kode_desa: one.desa,
    tanggal_lahir: born?.length === 4 ? `${born}-07-01` : born,
    presisi_tanggal: born?.length === 4 ? 'tahun' : 'hari',
    jenis_kelamin: one.sex,
    alamat: addressOf(one),
    pekerjaan: one.pekerjaan,
    mulai_sekolah: one.mulai_sekolah,
    hamil_sampai: one.hamil_sampai,
    sakit_menahun: isIll(one),
    disabilitas: disability === '?' ? null : disability === 'tidak' ? [] : ['melihat'],
    disabilitas_berat: { berat: true, ringan: false }[disability] ?? null,
    terdaftar_sejak: one.listed,
    protection_level: ['tersegel', 'klien'].includes(one.state) ? 'tersegel' : 'biasa',
  })
  if (!second) return [own]
  return [own, { ...own, individu_id: secondId(one), terdaftar_sejak: second.isListed ? '2024-01' : null }]
}

async function changeRecords(owner: pg.Client, people: readonly Person[]): Promise<void> {
  await storeUnguarded(owner, { individu: [] }, '')
  const set = async (change: string, ids: readonly string[]): Promise<unknown> =>
    owner.query(`update individu set ${change} where individu_id = any ($1)`, [ids])
  const own = (is: (one: Person) => boolean): string[] => people.filter(is).map(({ id }) => id)
  const seconds = (is: (one: Person) => boolean | undefined): string[] => people.filter(is).map(secondId)
  await set('nik_bi = uuid_send(individu_id)', [
    ...own((one) => one.nik !== 'tanpa'),
    ...seconds((one) => one.second?.hasNik),
  ])
  await set(
    `status_padan = 'nik_nonaktif'`,
    own((one) => one.nik === 'nik_nonaktif'),
  )
  await set('kematian_id = individu_id', [
    ...own((one) => one.state === 'meninggal'),
    ...seconds((one) => one.second?.isDead),
  ])
  await set(
    'pindah_id = individu_id',
    own((one) => one.state === 'pindah'),
  )
  await set(
    `dihapus_pada = '2026-01-01'`,
    own((one) => one.state === 'dihapus'),
  )
  for (const one of people.filter(({ second }) => second))
    await set(`digabung_ke = '${one.id}'`, [secondId(one)])
}

/** `firsts`: one member of each family. */
function homesOf(people: readonly Person[], firsts: readonly Person[]): Record<string, Rows> {
  const families = firsts.map(({ family }) => family)
  const member = (individu_id: string, keluarga_id: string, hubungan_keluarga: number | null) => {
    return { individu_id, keluarga_id, hubungan_keluarga, dari: '2026-10-25', sampai: null }
  }
  return {
    keluarga: families
      .filter(({ hasCard }) => hasCard)
      .map(({ id, desa }) => ({ keluarga_id: id, kode_desa: desa })),
    anggota_keluarga: people.flatMap((one) => [
      ...(one.family.hasCard
        ? [member(one.second?.hasFamily ? secondId(one) : one.id, one.family.id, one.hubungan)]
        : []),
      { ...member(holderOf(one), oldFamilyOf(one), 4), dari: '2020-01-01', sampai: '2026-10-25' },
    ]),
    desil: families.flatMap(ranksOf),
    hunian: families.flatMap(({ id, house, ...family }) =>
      house === null
        ? []
        : [
            {
              keluarga_id: id,
              versi: 1,
              lantai_tanah: !house.lantai_tanah,
              tanpa_tempat_tinggal: true,
              ...NO_GOODS,
            },
            { keluarga_id: id, versi: 2, ...house, ...goodsOf({ ...family, id, house }).codes },
          ],
    ),
    kunjungan_keluarga: families.flatMap(({ id, desa, visited }) => {
      const about = { keluarga_id: id, kode_desa: desa }
      return [
        { ...about, hasil: 'tidak_ditemukan', dikunjungi_pada: '2026-10-01' },
        ...(visited ? [{ ...about, hasil: 'ditemui', dikunjungi_pada: visited }] : []),
      ]
    }),
  }
}

/** The rank of today stands between an older one and one that holds from next month. */
function ranksOf({ id, desil }: Family): Rows {
  const [from = null, to = null] = desil?.split('-') ?? []
  return [
    { keluarga_id: id, tanggal: '2025-01-01', desil: 9, desil_sampai: null },
    { keluarga_id: id, tanggal: '2026-11-30', desil: from, desil_sampai: to },
    { keluarga_id: id, tanggal: '2026-12-01', desil: 1, desil_sampai: null },
  ]
}

/** PKH and PIP by the month's lists, village aid by the regency's own, BPNT and insurance by what was recorded. */
function aidOf(people: readonly Person[], firsts: readonly Person[]): Record<string, Rows> {
  const line = (program: string, one: Person, keluarga_id: string) => {
    return {
      program,
      keluarga_id,
      individu_id: holderOf(one),
      kode_desa: one.desa,
      periode: '2026-10',
      nomor: 1,
    }
  }
  const homeOf = (one: Person): string => (one.family.hasCard ? one.family.id : holderOf(one))
  const familyOf = (one: Person) =>
    one.family.hasCard
      ? { individu_id: null, keluarga_id: one.family.id }
      : { individu_id: holderOf(one), keluarga_id: null }
  const selfOf = (one: Person) => ({ individu_id: holderOf(one), keluarga_id: null })
  const said = (status: string, tanggal_sumber: string, warisan = true) => ({
    status,
    tanggal_sumber,
    warisan,
  })
  const BPNT: Record<string, object[]> = {
    ikut: [said('berhenti', '2025-01-01'), said('ikut', '2026-01-01')],
    berhenti: [said('ikut', '2025-01-01'), said('berhenti', '2026-01-01')],
    menolak: [said('menolak', '2026-01-01')],
    belum_dipastikan: [said('ikut', '2026-01-01', false)],
  }
  const PKH: Record<string, object[]> = {
    ikut: [{}],
    antre: [{ nomor: null }],
    dulu: [{ periode: '2026-09' }],
  }
  const failed = { keadaan: 'gagal_omspan', tanggal: '2026-09-10', periode: '2026-09' }
  const PAID: Record<string, object[]> = {
    gagal: [failed],
    gagal_lalu_dibayar: [failed, { ...failed, keadaan: 'dibayar', tanggal: '2026-09-20' }],
  }
  const months = ['2026-09', '2026-10']
  return {
    penetapan_kabkota: months.map((periode) => ({ periode })),
    penetapan_program: months.flatMap((periode) => ['PKH', 'PIP'].map((program) => ({ periode, program }))),
    daftar_daerah: [{ program: 'BLT_DESA', periode: '2026-10' }],
    penetapan_butir: [
      ...firsts.flatMap((one) =>
        (PKH[one.family.pkh] ?? []).map((how) => ({ ...line('PKH', one, homeOf(one)), ...how })),
      ),
      ...firsts.filter(({ family }) => family.blt).map((one) => line('BLT_DESA', one, homeOf(one))),
      ...people.filter(({ pip }) => pip).map((one) => line('PIP', one, oldFamilyOf(one))),
    ],
    kepesertaan: [
      ...firsts.flatMap((one) =>
        (BPNT[one.family.bpnt] ?? []).map((how) => ({ program: 'BPNT', ...familyOf(one), ...how })),
      ),
      ...people
        .filter(({ pbi }) => pbi)
        .map((one) => ({ program: 'PBI', ...selfOf(one), ...said('ikut', '2026-01-01') })),
    ],
    pembayaran: [
      ...firsts.flatMap((one) =>
        (PAID[one.family.payment] ?? []).map((how) => ({ program: 'PKH', ...familyOf(one), ...how })),
      ),
      ...people
        .filter(({ isUnpaid }) => isUnpaid)
        .map((one) => ({ program: 'PIP', ...selfOf(one), ...failed })),
    ],
  }
}

const CASES: Record<string, { jenis: string; jalur: string; status: string }> = {
  lolos: { jenis: 'usulan', jalur: 'langsung', status: 'lolos' },
  dikunjungi: { jenis: 'usulan', jalur: 'langsung', status: 'terverifikasi_lapangan' },
  keluar: { jenis: 'kelayakan', jalur: 'keinginan_sendiri', status: 'disahkan' },
  dikecualikan: { jenis: 'kelayakan', jalur: 'lain', status: 'dikecualikan' },
}

function casesOf(people: readonly Person[], petugas_id: string): Record<string, Rows> {
  const withCase = (...kinds: string[]) =>
    people
      .filter((one) => kinds.includes(one.case))
      .map((one) => ({
        one,
        about: { perkara_id: uuidFrom('case', one.id), individu_id: holderOf(one), kode_desa: one.desa },
      }))
  return {
    perkara: withCase(...Object.keys(CASES)).map(({ one, about }) => {
      return { ...about, ...CASES[one.case], akar_id: about.perkara_id, periode: '2026-11' }
    }),
    kelayakan: withCase('keluar', 'dikecualikan').map(({ one, about }) => {
      return { ...about, program: one.case === 'keluar' ? 'DTKS' : 'PKH' }
    }),
    verifikasi: withCase('dikunjungi').map(({ about: { perkara_id } }) => {
      return { perkara_id, jenis: 'lapangan', hasil: 'layak', waktu: `${CASE_VISIT}T12:00:00+07:00` }
    }),
    perlindungan: people
      .filter(({ state }) => state === 'klien')
      .map(({ id }) => ({ individu_id: id, arah: 'tersegel', petugas_id })),
  }
}
