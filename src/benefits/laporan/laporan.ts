import { sql } from 'kysely'
import { type Static, type TObject, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findTahap, listRounds, regencyOfCode } from '../../core/kepesertaan/anggaran.ts'
import { findLastRound, getDecrees } from '../../core/kepesertaan/keputusan.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { KodeKabkota } from '../../core/perkara/fields.ts'
import {
  findActiveMonths,
  findScheme,
  listPeriods,
  readTotals,
  type Scheme,
  type StoredTotals,
} from '../pembayaran/public.ts'
import { listMonthsFrom, MONTHS_IN } from '../../core/aturan/owed-months.ts'
import { PROGRAM_PAGE } from '../program/public.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { listRecoveries, type Recovery } from '../../core/petugas/undangan-store.ts'

/** Who may have the account by name: a village for its own programme only. */
export const NAME_READERS: readonly string[] = [
  'kepala_opd',
  'verifikator',
  'operator_desa',
  'auditor',
  'pengawas',
]
export const CHECK_READERS: readonly string[] = ['kepala_opd', 'auditor', 'pengawas']

export const LAPORAN_QUERY = {
  tahun: Type.Optional(Type.String({ pattern: '^20[0-9]{2}$' })),
  kode_kabkota: Type.Optional(KodeKabkota),
}
export type Asked = Static<TObject<typeof LAPORAN_QUERY>> & { program: string }

/** A programme's year in one regency, for one reader. */
export interface Laporan {
  scheme: Scheme
  tahun: string
  actor: Actor
  luar: Act['luar']
  now: Date
  /** The first month of each period that has a list or a report. */
  periods: readonly string[]
  /** The year's other periods. Nothing is known of them. */
  missing: readonly string[]
  /** Its decrees pay nobody in the rounds that are not open. */
  isStopped: boolean
  /** What the programme's page shows. */
  stored: readonly StoredTotals[]
  mayName: boolean
  hasChecks: boolean
  /** Only in a village's own register: each time that somebody was let in again by a command. */
  recoveries?: readonly Recovery[]
}

/** Problems: halaman.tidak_ada; sesi.peran_salah; masukan.tidak_sah for an officer of several regencies who names none. */
export async function openLaporan(act: Act, asked: Asked): Promise<Laporan> {
  const { actor, luar, now } = act
  const scheme = await getScheme(act, asked)
  const { anggaran, program, kode_kabkota } = scheme
  const ownYear = (anggaran?.mulai ?? periodeOf(now)).slice(0, 4)
  const { tahun = ownYear } = asked
  if (anggaran && tahun !== ownYear) throw new Problem('halaman.tidak_ada')
  const months = anggaran ? listRounds(anggaran).flat() : listMonthsFrom(`${tahun}-01`, MONTHS_IN.tahun)
  const isOwn = (periode: string): boolean => anggaran !== null || periode.startsWith(tahun)
  const counted = await readTotals(act, sql`kode_kabkota = ${kode_kabkota} and program = ${program}`)
  const stored = counted.filter(({ periode }) => isOwn(periode))
  const known = [...stored.map(({ periode }) => periode), ...(await findActiveMonths(act, scheme, tahun))]
  const periods = listPeriods(scheme, known).filter(isOwn)
  const missing = listPeriods(scheme, months).filter((one) => isOwn(one) && !periods.includes(one))
  const mayName = canReadNames(actor, scheme)
  const hasChecks = mayName && CHECK_READERS.includes(actor.peran)
  const isStopped = missing.length > 0 && (await hasStopped(act, scheme))
  const village = isVillageRegister(act) && { recoveries: await listRecoveries(act, tahun) }
  return {
    scheme,
    tahun,
    actor,
    luar,
    now,
    periods,
    missing,
    isStopped,
    stored,
    mayName,
    hasChecks,
    ...village,
  }
}

export function canReadNames({ peran, tugas }: Actor, { anggaran, kode_kabkota }: Scheme): boolean {
  const region = anggaran?.kode_desa ?? kode_kabkota
  return NAME_READERS.includes(peran) && tugas.some((kode) => region.startsWith(kode))
}

async function hasStopped(act: Act, { anggaran }: Scheme): Promise<boolean> {
  if (!anggaran?.ditetapkan || anggaran.mendadak) return false
  const { signed } = await getDecrees(act, anggaran)
  return findLastRound(anggaran, signed) <= (await findTahap(act, anggaran)).length
}

/** The regency that is meant. Null: the officer has several, and has to choose. */
export function findRegency({ kabkota }: Actor, { program, kode_kabkota }: Asked): string | null {
  return regencyOfCode(program) ?? kode_kabkota ?? (/^\d{4}$/.test(kabkota) ? kabkota : null)
}

async function getScheme(act: Act, asked: Asked): Promise<Scheme> {
  const { peran, kabkota, program = [asked.program] } = act.actor
  const kode_kabkota = findRegency(act.actor, asked)
  if (kode_kabkota === null) throw new Problem('masukan.tidak_sah', { isian: 'kode_kabkota' })
  const isInScope = kabkota === '*' || kabkota.split(',').includes(kode_kabkota)
  const scheme = isInScope ? await findScheme(act, kode_kabkota, asked.program) : null
  if (!scheme) throw new Problem('halaman.tidak_ada')
  if (!program.includes(scheme.program) || (NEIGHBOURS.includes(peran) && !scheme.anggaran?.kode_desa))
    throw new Problem('sesi.peran_salah')
  return scheme
}

/** The account's page; with an `ending` such as `.pdf`, one of its files. */
export function addressOf({ scheme, tahun, actor }: Laporan, ending = ''): string {
  const { program, kode_kabkota } = scheme
  const isClear = findRegency(actor, { program }) !== null
  return `${PROGRAM_PAGE}/${program}/laporan${ending}?${new URLSearchParams({ tahun, ...(!isClear && { kode_kabkota }) })}`
}
