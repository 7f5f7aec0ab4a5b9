import { setImmediate } from 'node:timers/promises'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit, recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { OpenModel } from '../../../records/linkage/score-online.ts'
import type { Value } from '../columns.ts'
import { describeBnba } from '../describe.ts'
import { VILLAGE_DIGITS } from '../filter.ts'
import { findHolders, findNamesakes } from './find-candidates.ts'
import { type Certainty, type Ground, judgeByName, judgeByNik, type Match } from './judge-match.ts'
import type { OtherList } from './read-list.ts'
import type { RowFault, Wanted } from './read-wanted.ts'

/** Who sent the list: the purpose of checking it. */
export const ORIGINS = ['sekolah', 'faskes', 'desa', 'instansi', 'lembaga'] as const

export interface ListToCheck {
  list: OtherList
  asal_daftar: (typeof ORIGINS)[number]
  kode_kabkota: string
  /** The officer's own part of that regency, or all of it. */
  kode_wilayah: string
}

const ROWS_AT_ONCE = 50

export const ANSWERED = ['terdaftar', 'desil', 'bantuan'] as const
export type Standing = Readonly<Partial<Record<(typeof ANSWERED)[number], Value>>>

/** One row of the list with its answer. */
export interface Checked {
  /** Its row in the file, and its cells there. */
  baris: number
  sel: readonly string[]
  kepastian: Certainty
  dasar: Ground | null
  tidak_terpakai: readonly RowFault[]
  /** Who in the register is or may be meant. */
  orang: readonly Meant[]
  /** Only for `cocok`, and not for the dead. */
  jawaban: Standing | null
  /** The same for `mungkin`: it may be a stranger's. */
  bila_benar: Standing | null
}

export interface Meant {
  individu_id: string
  /** As on the identity card: the result may go back to the sender, who must not learn a chosen name. */
  nama_lengkap: string
  tahun_lahir: string | null
  kode_desa: string
  meninggal: boolean
}

/**
 * Answers each row of somebody else's list from the officer's region. A protected person is found as little as an unknown one.
 * It stores only audit entries: one for the list, and one for each person whom the answer names. Problem bukaan.habis.
 */
export async function checkList(
  act: Act,
  padan: OpenModel,
  { list, asal_daftar, kode_kabkota, kode_wilayah }: ListToCheck,
  keperluan: 'cocok' | 'cocok_berkas',
): Promise<Checked[]> {
  const wanted = list.rows.map((row) => row.wanted)
  const matches = await matchRows(act, padan, kode_wilayah, wanted)
  const named = new Set(matches.flatMap(({ people }) => people.map(({ individu_id }) => individu_id)))
  await recordAuditBulk(
    act,
    [...named].map((subject_id) => ({
      jenis: 'individu.list',
      kode_kabkota,
      subject_id,
      isi: { keperluan },
    })),
  )
  const isi = { asal_daftar, baris: wanted.length }
  await recordAudit(act, { jenis: 'bnba.check_list', kode_kabkota, subject_id: null, isi })
  const answered = matches.flatMap(({ certainty, people }) => (certainty === 'ragu' ? [] : people))
  const ids = answered.map(({ individu_id }) => individu_id)
  const described = await describeBnba(act, ids, { columns: ANSWERED })
  return list.rows.map(({ baris, cells, wanted: { faults } }, n): Checked => {
    const { certainty = 'tidak_terbaca', ground = null, people = [] } = matches[n] ?? {}
    const standing = described.get(people[0]?.individu_id ?? '')?.values ?? null
    return {
      baris,
      sel: cells,
      kepastian: certainty,
      dasar: ground,
      tidak_terpakai: faults,
      orang: people.map(({ individu_id, nama_lengkap, lahir, kode_desa, isDead: meninggal }) => {
        return { individu_id, nama_lengkap, tahun_lahir: lahir?.slice(0, 4) ?? null, kode_desa, meninggal }
      }),
      jawaban: certainty === 'cocok' ? standing : null,
      bila_benar: certainty === 'mungkin' ? standing : null,
    }
  })
}

/** Only the rows that their NIK does not settle are searched by name. */
async function matchRows(
  act: Act,
  padan: OpenModel,
  kode_wilayah: string,
  rows: readonly Wanted[],
): Promise<Match[]> {
  const kode_kabkota = kode_wilayah.slice(0, 4)
  const isVillage = kode_wilayah.length === VILLAGE_DIGITS
  const holders = await findHolders(act, kode_kabkota, rows)
  const settled = rows.map((row, n) => judgeByNik(padan, row, holders[n] ?? []))
  const open = rows.map((row, n) => (settled[n] ? { ...row, nama: null } : row))
  const namesakes = await findNamesakes(act, kode_kabkota, open)
  const matches: Match[] = []
  for (const [n, row] of rows.entries()) {
    // other requests go on meanwhile
    if (n % ROWS_AT_ONCE === 0) await setImmediate()
    const found = { holders: holders[n] ?? [], namesakes: namesakes[n] ?? [], isVillage }
    matches.push(settled[n] ?? judgeByName(padan, row, found))
  }
  return matches
}
