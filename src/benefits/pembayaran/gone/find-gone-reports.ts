import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { say } from '../../../platform/lib/language.ts'
import type { People } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { findDisputed } from '../../../core/penduduk/kematian/bantahan-kematian.ts'
import { findLastReport } from '../../../core/penduduk/kematian/kematian.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { undecidedGoneSql } from '../../../intake/impor/public.ts'
import { findAwaitedMoves } from '../../../records/individu/public.ts'
import { absentPeopleSql } from '../../verifikasi/public.ts'
import { readDeathStatements, readPayerRemarks } from './read-sources.ts'

/** A report that somebody has died or moved away, while the register still counts them as living here. */
export interface GoneReport {
  /** `absen`: a file of residents no longer has them, which may mean either. */
  hal: 'meninggal' | 'pindah' | 'absen'
  /** Who must confirm it. `bantahan`: the person says that they live. `kasus`: the move waits only for open cases. */
  awaits: 'petugas_kedua' | 'desa' | 'verifikator' | 'kepala_opd' | 'daerah_tujuan' | 'kasus' | 'bantahan'
  /** A move that the office is recording. If a village saw these, whoever vanished without one would be known to hide. */
  isOfficeOnly?: true
}

type Found = GoneReport & { individu_id: string }

const MOVERS_READERS: readonly string[] = ['verifikator', 'kepala_opd']

/**
 * The weightiest unconfirmed report about each of these people, whom the reader must be allowed to know. It never names its
 * source, which the reader may not see. A protected person's move is never reported.
 */
export async function findGoneReports(act: Act, people: People): Promise<Map<string, GoneReport>> {
  const { kode_kabkota, individuIds } = people
  if (individuIds.length === 0) return new Map()
  const moves = MOVERS_READERS.includes(act.actor.peran) ? await findAwaitedMoves(act, kode_kabkota) : []
  const recordsOf = await withScope(act, SCOPE.goneReports, () => findSeorangBulk(act, individuIds))
  const awaited = moves.map((one): Found => ({ ...one, hal: 'pindah', isOfficeOnly: true }))
  return findGoneReportsOfRecords(act, kode_kabkota, recordsOf, awaited)
}

/** The same for people whose records are known, the standing one first. Their own pages tell of the office's moves already. */
export function findGoneReportsOfRecords(
  act: Act,
  kode_kabkota: string,
  recordsOf: ReadonlyMap<string, readonly string[]>,
  moves: readonly Found[] = [],
): Promise<Map<string, GoneReport>> {
  return withScope(act, SCOPE.goneReports, async () => {
    const records = { kode_kabkota, individuIds: [...new Set([...recordsOf.values()].flat())] }
    const found: Found[] = [...(await readRegisterReports(act, records)), ...moves]
    if (found.length === 0) return new Map()
    const byRecord = Map.groupBy(found, (one) => one.individu_id)
    const reported = [...recordsOf].filter(([, own]) => own.some((id) => byRecord.has(id)))
    const roots = reported.flatMap(([, own]) => own.slice(0, 1))
    const isOpenOf = await findLivingRecords(act, { kode_kabkota, individuIds: roots })
    const disputed = new Set(await findDisputed(act, kode_kabkota))
    const reports = new Map<string, GoneReport>()
    for (const [id, own] of reported) {
      const [root = id] = own
      if (!isOpenOf.has(root)) continue
      const all = own.flatMap((record) => byRecord.get(record) ?? [])
      const left = isOpenOf.get(root) ? (all.find(({ hal }) => hal === 'pindah') ?? all[0]) : undefined
      const report = all.find(({ hal }) => hal === 'meninggal') ?? left
      if (!report) continue
      const isDenied = report.hal === 'meninggal' && disputed.has(root)
      reports.set(id, isDenied ? { hal: 'meninggal', awaits: 'bantahan' } : report)
    }
    return reports
  })
}

/** "Dilaporkan meninggal, menunggu verifikator". */
export function formatGoneReport({ hal, awaits }: GoneReport): string {
  return say(`dilaporkan.${hal}`, { siapa: say(`dilaporkan.menunggu.${awaits}`) })
}

/** Statements about deaths, imported files, visits, the civil registry's answers and payers' remarks, in this order. */
async function readRegisterReports(act: Act, people: People): Promise<Found[]> {
  const { kode_kabkota, individuIds } = people
  const ids = uuidArray(individuIds)
  // most people have none, so one statement also asks whether the first and the last source need reading
  const { rows } = await sql<Omit<Found, 'awaits'> & { awaits: Found['awaits'] | null }>`
    select individu_id, hal, awaits from (
      select individu_id, hal, 'verifikator' as awaits from (${undecidedGoneSql(kode_kabkota)}) f
      union all select individu_id, hal, 'verifikator' from (${absentPeopleSql(act.tx, kode_kabkota)}) v
      union all select individu_id, 'pindah', 'desa' from perkara
      where kode_kabkota = ${kode_kabkota} and jenis = 'perbaikan' and jalur = 'pindah_ln' and tenggat is not null
      union all select individu_id, 'meninggal', null from kematian_keterangan where kode_kabkota = ${kode_kabkota}
      union all select coalesce(disebut_id, individu_id), 'meninggal', null from pembayaran
      where kode_kabkota = ${kode_kabkota} and keadaan in ('exclude_meninggal', 'lain')) r
    where individu_id = any (${ids}) order by awaits desc`.execute(act.tx)
  const listed = rows.flatMap(({ awaits, ...one }) => (awaits ? { ...one, awaits } : []))
  const unread = { kode_kabkota, individuIds: rows.flatMap((one) => (one.awaits ? [] : one.individu_id)) }
  if (unread.individuIds.length === 0) return listed
  const statements = await readDeathStatements(act, unread)
  const stated = [...statements].flatMap(([individu_id, said]): Found[] => {
    const last = findLastReport(said)
    if (!last) return []
    return [{ individu_id, hal: 'meninggal', awaits: last.sumber === 'dukcapil' ? 'desa' : 'petugas_kedua' }]
  })
  const remarks = await readPayerRemarks(act, unread, statements)
  return [
    ...stated,
    ...listed,
    ...remarks.map(({ individu_id, hal }): Found => ({ individu_id, hal, awaits: 'desa' })),
  ]
}

/** Those who count as living here, each with whether they are unprotected. */
async function findLivingRecords(
  { tx }: Act,
  { kode_kabkota, individuIds }: People,
): Promise<Map<string, boolean>> {
  const { rows } = await sql<{ individu_id: string; isOpen: boolean }>`
    select individu_id, protection_level = 'biasa' as "isOpen" from individu
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${uuidArray(individuIds)})
      and status_hidup = 'hidup'`.execute(tx)
  return new Map(rows.map(({ individu_id, isOpen }) => [individu_id, isOpen]))
}
