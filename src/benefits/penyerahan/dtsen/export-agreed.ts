import { defineExport } from '../../../core/export/define-export.ts'
import type { Row, Table } from '../../../core/export/write-file.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findAgreedCases, getMusyawarah } from '../../verifikasi/public.ts'
import { formatDtsenTable, readDtsenRecords, type TypedPerson } from './read-dtsen.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { groupFamilies, readMembers } from '../../../core/perkara/families.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

const COLUMNS = [
  ['No. keluarga', 12],
  ['Nomor KK', 18],
  ['NIK', 18],
  ['Nama', 28],
  ['Hubungan', 16],
  ['Alamat', 32],
] as const
const WIDTH = 20

/** The people whom a meeting agreed to propose, family by family, and their variables for typing into SIKS-NG. It has no protected person. */
export const exportAgreedFamilies = defineExport('musyawarah_disepakati', {
  path: '/petugas/musyawarah/:musyawarah_id/disepakati.xlsx',
  roles: ['operator_desa'],
  people: { purpose: 'berkas_musyawarah' },
  formats: ['xlsx'],
  params: { musyawarah_id: Uuid },
  async open(act, { musyawarah_id }) {
    const meeting = await getMusyawarah(act, musyawarah_id)
    const people = await readAgreed(act, await findAgreedCases(act, meeting))
    const [headings = [], ...typed] = formatDtsenTable(
      await readDtsenRecords(act, people, todayOf(act)),
      !isVillageRegister(act),
    )
    const rowOf = (cells: Row['cells'], n: number): Row => ({
      cells,
      people: people[n] ? [people[n].fakta] : [],
    })
    const listed = people.map(({ family, no_kk, fakta, hubungan_keluarga }) => [
      family,
      no_kk,
      fakta.nik,
      fakta.nama_lengkap,
      hubungan_keluarga === null ? null : tellHubungan(hubungan_keluarga),
      fakta.alamat,
    ])
    const tables: Table[] = [
      { name: 'Disepakati', columns: COLUMNS, rows: listed.map(rowOf) },
      { name: 'Isian DTSEN', columns: headings.map((one) => [one, WIDTH] as const), rows: typed.map(rowOf) },
    ]
    const name = `disepakati-${kodeOf(musyawarah_id)}`
    return {
      name,
      kode_kabkota: meeting.kode_kabkota,
      from: '/petugas/musyawarah',
      tables: tables.filter(({ columns }) => columns.length > 0),
    }
  },
})

/** Each person once, the head first. */
async function readAgreed(
  act: Act,
  cases: readonly { perkara_id: string; keluarga_id: string | null }[],
): Promise<TypedPerson[]> {
  const families = groupFamilies(
    await readMembers(
      act,
      cases.map((one) => one.perkara_id),
    ),
  )
  const ids = families.flat().map((one) => one.individu_id)
  const [facts, cards] = [await findFaktaBulk(act, ids), await findNoKkBulk(act, ids)]
  const homes = new Map(cases.map((one) => [one.perkara_id, one.keluarga_id]))
  return families.flatMap((members, n) =>
    [...new Map(members.map((one) => [one.individu_id, one])).values()].flatMap(
      ({ individu_id, perkara_id, hubungan, kode_desa }) => {
        const fakta = facts.get(individu_id)
        const place = { keluarga_id: homes.get(perkara_id) ?? null, kode_desa, hasPlace: true, family: n + 1 }
        return fakta
          ? { ...place, fakta, no_kk: cards.get(individu_id) ?? null, hubungan_keluarga: hubungan }
          : []
      },
    ),
  )
}
