import { defineExport } from '../../../core/export/define-export.ts'
import type { Row, Table } from '../../../core/export/write-file.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findAgreedCases, findUntypedCases, getMusyawarah } from '../../verifikasi/public.ts'
import { formatDtsenTable, readDtsenRecords, type TypedPerson } from './read-dtsen.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { type CaseMember, groupFamilies, readMembers } from '../../../core/perkara/families.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import {
  DESIL_REQUEST,
  findUsulanRequests,
  joinRequests,
  UNTYPED_SHEET,
} from '../../../intake/usulan/public.ts'
import { getFamily } from '../../../records/individu/public.ts'

const COLUMNS = [
  ['No. keluarga', 12],
  ['Nomor KK', 18],
  ['NIK', 18],
  ['Nama', 28],
  ['Hubungan', 16],
  ['Alamat', 32],
  ['Yang diminta', 48],
] as const
const WIDTH = 20

interface AgreedCase {
  perkara_id: string
  keluarga_id: string | null
}

type Asking = TypedPerson & { asked: string }

/** The people whom a meeting agreed to propose, family by family, and their variables for typing into SIKS-NG. It has no protected person. */
export const exportAgreedFamilies = defineExport('musyawarah_disepakati', {
  path: '/petugas/musyawarah/:musyawarah_id/disepakati.xlsx',
  roles: ['operator_desa'],
  people: { purpose: 'berkas_musyawarah' },
  formats: ['xlsx'],
  params: { musyawarah_id: Uuid },
  async open(act, { musyawarah_id }) {
    const meeting = await getMusyawarah(act, musyawarah_id)
    return {
      name: `disepakati-${kodeOf(musyawarah_id)}`,
      kode_kabkota: meeting.kode_kabkota,
      from: '/petugas/musyawarah',
      tables: await writeAgreedTables(act, 'Disepakati', await findAgreedCases(act, meeting)),
    }
  },
})

/** The same for all that a village's own register has yet to type, also what has passed no meeting. Problem perkara.pihak_hadir. */
export const exportUntypedFamilies = defineExport('belum_diketik', {
  path: UNTYPED_SHEET,
  roles: ['operator_desa'],
  people: { purpose: 'penyerahan' },
  formats: ['xlsx'],
  async open(act) {
    const [kode_desa] = act.actor.tugas
    if (!isVillageRegister(act) || !kode_desa) throw new Problem('perkara.pihak_hadir')
    return {
      name: `belum-diketik-${todayOf(act)}`,
      kode_kabkota: kode_desa.slice(0, 4),
      from: '/petugas/desa',
      tables: await writeAgreedTables(act, 'Belum diketik', await findUntypedCases(act, kode_desa)),
    }
  },
})

async function writeAgreedTables(act: Act, name: string, cases: readonly AgreedCase[]): Promise<Table[]> {
  const people = await readAgreed(act, cases)
  const [headings = [], ...typed] = formatDtsenTable(
    await readDtsenRecords(act, people, todayOf(act)),
    !isVillageRegister(act),
  )
  const rowOf = (cells: Row['cells'], n: number): Row => ({
    cells,
    people: people[n] ? [people[n].fakta] : [],
  })
  const listed = people.map(({ family, no_kk, fakta, hubungan_keluarga, asked }) => [
    family,
    no_kk,
    fakta.nik,
    fakta.nama_lengkap,
    hubungan_keluarga === null ? null : tellHubungan(hubungan_keluarga),
    fakta.alamat,
    asked,
  ])
  const tables: Table[] = [
    { name, columns: COLUMNS, rows: listed.map(rowOf) },
    { name: 'Isian DTSEN', columns: headings.map((one) => [one, WIDTH] as const), rows: typed.map(rowOf) },
  ]
  return tables.filter(({ columns }) => columns.length > 0)
}

/** Each person once, the head first. */
async function readAgreed(act: Act, cases: readonly AgreedCase[]): Promise<Asking[]> {
  const caseIds = cases.map((one) => one.perkara_id)
  const requests = await findUsulanRequests(act, caseIds)
  const rows: CaseMember[] = []
  for (const one of await readMembers(act, caseIds)) {
    const isOfAll = isVillageRegister(act) && requests.get(one.perkara_id)?.program === DESIL_REQUEST
    rows.push(...(isOfAll ? await spreadOverFamily(act, one) : [one]))
  }
  const ids = rows.map((one) => one.individu_id)
  const [facts, cards] = [await findFaktaBulk(act, ids), await findNoKkBulk(act, ids)]
  const homes = new Map(cases.map((one) => [one.perkara_id, one.keluarga_id]))
  return groupFamilies(rows).flatMap((members, n) =>
    [...Map.groupBy(members, (one) => one.individu_id)].flatMap(([individu_id, own]): Asking[] => {
      const [fakta, last] = [facts.get(individu_id), own.at(-1)]
      if (!fakta || !last) return []
      const { perkara_id, kode_desa, hubungan: hubungan_keluarga } = last
      const place = { keluarga_id: homes.get(perkara_id) ?? null, kode_desa, hasPlace: true, family: n + 1 }
      const asked = joinRequests(requests, own)
      return [{ ...place, fakta, no_kk: cards.get(individu_id) ?? null, hubungan_keluarga, asked }]
    }),
  )
}

/** A decile is reviewed with the data of every member. */
async function spreadOverFamily(act: Act, asker: CaseMember): Promise<CaseMember[]> {
  const { members } = await getFamily(act, asker.individu_id)
  return members.map(({ individu_id, fakta, hubungan_keluarga }) => ({
    ...asker,
    individu_id,
    nama: fakta.nama_lengkap,
    lahir: fakta.tanggal_lahir?.slice(0, 4) ?? null,
    hubungan: hubungan_keluarga,
  }))
}
