import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { addUp, type Station } from './progress.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { type Work, defineWork } from '../../core/work/work.ts'

/** Who answers for a place, from the village to the nation. */
export const PROGRESS_READERS: readonly string[] = [
  'operator_desa',
  'camat',
  'verifikator',
  'kepala_opd',
  'admin_kabkota',
  'auditor',
  'provinsi',
  'pusdatin',
  'menteri',
]

/** Roles that see counts but no persons: they never look below a regency. */
const WITHOUT_PERSONS: readonly string[] = ['provinsi', 'pusdatin', 'menteri']

/** What waits in a place, and in each place inside it. */
export interface Progress {
  /** '' is the nation. */
  kode: string
  total: readonly Station[]
  /** By the provinces, regencies, districts or villages inside; empty where the officer may look no deeper. */
  inside: readonly Station[]
  /** When the oldest of these counts was made; null before the first one. */
  dihitung: Date | null
  /** Small counts are closed. */
  isPublicRule: boolean
}

/** Problem wilayah.di_luar_tugas when the officer asks for a place outside their region, or for one that is too small. */
export async function readProgress(act: Act, asked: string | undefined): Promise<Progress> {
  const { tugas, peran } = act.actor
  const kode = asked ?? tugas[0] ?? ''
  const isPublicRule = WITHOUT_PERSONS.includes(peran)
  if (!tugas.some((own) => kode.startsWith(own)) || (isPublicRule && kode.length > 4))
    throw new Problem('sesi.peran_salah')
  const { rows } = await sql<{ dihitung: Date | null }>`
    select min(dihitung) as dihitung from kemajuan
    where starts_with(kode_kabkota, ${kode.slice(0, 4)}) and ${inRegency(act.tx)}`.execute(act.tx)
  const shared = { kode, dihitung: rows[0]?.dihitung ?? null, isPublicRule }
  if (kode.length < 4) {
    const inside = await readRegencies(act, kode)
    return { ...shared, inside, total: addUp(inside, statusOf) }
  }
  const villages = await readVillages(act, kode)
  const total = kode.length === 4 ? await readRegency(act, kode) : addUp(villages, statusOf)
  const length = kode.length === 4 ? 6 : 10
  const placed = villages.map((one) => ({ ...one, kode: one.kode.slice(0, length) }))
  const inside =
    isPublicRule || kode.length === 10 ? [] : addUp(placed, (one) => `${one.kode} ${statusOf(one)}`)
  return { ...shared, total, inside }
}

/** For those who watch an office, and read its counts instead of its cases. */
export const lateKindsWork: Work = defineWork('kemajuan', {
  cost: { kind: 'kantor', class: 'opportunity', unit: 'office', minutes: 5 },
  owners: ['camat', 'admin_kabkota', 'auditor', 'provinsi', 'pusdatin', 'menteri'],
  whenLate: [],
  href: '/petugas/kemajuan',
  undated: 'The deadlines are those of other officers.',
  async waiting(act) {
    const { total } = await readProgress(act, undefined)
    return total.filter(({ terlambat }) => terlambat > 0).map(() => ({ due: null }))
  },
})

function statusOf({ jenis, status }: Station): string {
  return `${jenis} ${status}`
}

const STATION = sql`jenis text, status text, jumlah int, terlambat int, baris int, baris_terlambat int, sejak timestamptz`

/** The sums of provinces, or of the regencies of a province. */
async function readRegencies({ tx, actor }: Act, kode: string): Promise<Station[]> {
  const { rows } = await sql<Station>`
    select left(k.kode_kabkota, ${kode.length + 2}) as kode, x.jenis, x.status, sum(x.jumlah)::int as jumlah,
      sum(x.terlambat)::int as terlambat, min(x.sejak) as sejak
    from kemajuan k cross join lateral jsonb_to_recordset(k.isi) as x (${STATION}, dilindungi boolean)
    where starts_with(k.kode_kabkota, ${kode}) and ${inRegency(tx, 'k')}
      and (x.dilindungi is not true or ${seesProtected(actor)})
    group by 1, 2, 3 order by 1, 2, 3`.execute(tx)
  return rows
}

async function readRegency({ tx, actor }: Act, kode: string): Promise<Station[]> {
  const { rows } = await sql<Station>`
    select k.kode_kabkota as kode, x.jenis, x.status, x.jumlah, x.terlambat, x.baris, x.baris_terlambat, x.sejak
    from kemajuan k cross join lateral jsonb_to_recordset(k.isi) as x (${STATION}, dilindungi boolean)
    where k.kode_kabkota = ${kode} and (x.dilindungi is not true or ${seesProtected(actor)})`.execute(tx)
  return addUp(rows, statusOf)
}

async function readVillages({ tx }: Act, kode: string): Promise<Station[]> {
  const { rows } = await sql<Station>`
    select x.* from kemajuan k cross join lateral jsonb_to_recordset(k.per_desa) as x (kode text, ${STATION})
    where k.kode_kabkota = ${kode.slice(0, 4)} and starts_with(x.kode, ${kode})`.execute(tx)
  return rows
}
