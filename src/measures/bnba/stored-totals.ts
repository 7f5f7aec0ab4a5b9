import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { type Count, countBnba } from './totals.ts'
import type { Filter } from './filter.ts'
import { listReady } from './ready-lists.ts'
import { READERS } from './conditions.ts'
import { countWaitingFamilies, WAITING_TOTAL } from './place-figures.ts'
import { findPopulatedKabkota } from '../../core/penduduk/populated-kabkota.ts'
import { listBases, listLacking } from './lacking.ts'
import { type AidKnowledge, countAidKnowledge, findAidLists } from '../../core/kepesertaan/aid-lists.ts'
import { PROGRAM_BANTUAN } from '../../core/kepesertaan/program-bantuan.ts'
import { isAidUnrecorded } from '../../core/kepesertaan/say-aid-lists.ts'
import {
  aidListKeyOf,
  listAskedAid,
  MAIN_PROGRAMS,
  MOST_PEOPLE_LIVE,
  selectStoredAid,
  type StoredRow,
  VILLAGES_KEY,
} from './aid-basis.ts'

export const TOTALS_JOB = 'bnba.hitung'

/** The totals of an officer's region by the key of their list, and when the oldest was counted. */
export interface StoredTotals {
  totals: ReadonlyMap<string, StoredCount>
  dihitung: Date
  aid: readonly AidKnowledge[]
}

export interface StoredCount extends Count {
  /** It is zero for want of data. */
  isUnrecorded: boolean
  /** It counts people without aid, and no list of that aid is recorded. */
  lacksAidLists: boolean
}

/** Stored beside a list, under its key with these endings: the counts of `listLacking`, and those of `listBases`. */
const LACKING = '_kurang'
const BASE = '_dasar'

/** A regency is counted again after a minute for each 1,000 people, and at least daily. */
const MS_PER_PERSON = 60

/** The lists on a role's home page. */
function listCounted({ actor, now }: Act, peran: string): Map<string, Filter> {
  const of = (unit: Filter['unit'], conditions: Filter['conditions']): Filter => ({
    unit,
    conditions,
    wilayah: '',
    dilindungi: false,
  })
  const ready = listReady({ actor: { ...actor, peran }, now }).filter(
    ({ key, group }) => group === 'tertinggal' || ['penerima', 'gagal_bayar'].includes(key),
  )
  return new Map([
    ['penduduk', of('individu', {})],
    ['orang', of('individu', { terdaftar: ['ya'] })],
    ['terdaftar', of('keluarga', { keluarga_terdaftar: ['ya'] })],
    ...ready.map(({ key, filter }) => [key, filter] as const),
  ])
}

/** Null before the first count, and for a role that reads none. */
export async function readStoredTotals(act: Act): Promise<StoredTotals | null> {
  const { peran, tugas } = act.actor
  const isRegent = peran === 'penandatangan'
  if (!READERS.includes(peran) && !isRegent) return null
  // the regency's own row has totals about health
  const isLocal = isRegent || NEIGHBOURS.includes(peran) || tugas.some((kode) => kode.length > 4)
  const { rows } = await sql<StoredRow>`
    select daftar, sum(jumlah)::int as jumlah, max(periode) as periode, min(dihitung) as dihitung from jumlah_daftar
    where ${isLocal ? sql`kode_wilayah <> kode_kabkota` : sql`kode_wilayah = kode_kabkota`} and ${inRegency(act.tx)}
    group by daftar order by 4`.execute(act.tx)
  if (!rows[0]) return null
  const totalOf = (key: string): number => rows.find(({ daftar }) => daftar === key)?.jumlah ?? 0
  const totals = [...listCounted(act, isLocal ? 'operator_desa' : peran)].map(([key, filter]) => {
    const total = totalOf(key)
    const needsBase = key === 'gagal_bayar' || listBases(filter).length > 0
    const lacksData =
      totalOf('penduduk') === 0 || totalOf(key + LACKING) > 0 || (needsBase && totalOf(key + BASE) === 0)
    const lacksAidLists =
      total > 0 && key !== 'penerima' && isAidUnrecorded(selectStoredAid(rows, listAskedAid(filter)))
    return [key, { filter, total, isUnrecorded: total === 0 && lacksData, lacksAidLists }] as const
  })
  return { totals: new Map(totals), dihitung: rows[0].dihitung, aid: selectStoredAid(rows, MAIN_PROGRAMS) }
}

/** Job bnba.hitung: counts a regency; without one, starts a job for each whose count is old. */
export function storeTotals(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { kode_kabkota } = Object(isi)
  if (typeof kode_kabkota !== 'string') return runAct(deps, sistem, enqueueStale)
  return runAct(deps, { ...sistem, kabkota: kode_kabkota }, (act) => countRegency(act, kode_kabkota))
}

/** After bulk work. Until it is counted, a regency that has become large would be taken for small, and read whole by each list. */
export async function recountLarge({ tx }: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql`select individu_id from ringkas_orang
    where kode_kabkota = ${kode_kabkota} offset ${sql.lit(MOST_PEOPLE_LIVE)} limit 1`.execute(tx)
  if (rows.length > 0) await enqueue(tx, { nama: TOTALS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

async function enqueueStale(act: Act): Promise<void> {
  const { tx, now } = act
  const counted = await sql<{ kode_kabkota: string; jumlah: number; dihitung: Date }>`
    select kode_kabkota, jumlah, dihitung from jumlah_daftar
    where kode_wilayah = kode_kabkota and daftar = 'penduduk'`.execute(tx)
  const stale = new Set([
    ...(await findPopulatedKabkota(act)),
    ...counted.rows.map((one) => one.kode_kabkota),
  ])
  for (const { kode_kabkota, jumlah, dihitung } of counted.rows)
    if (now.getTime() - dihitung.getTime() < Math.min(jumlah * MS_PER_PERSON, DAY_MS))
      stale.delete(kode_kabkota)
  for (const kode_kabkota of stale)
    await enqueue(tx, { nama: TOTALS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

async function countRegency(act: Act, kode_kabkota: string): Promise<void> {
  const asHead = { ...act, actor: { ...act.actor, peran: 'kepala_opd', tugas: [kode_kabkota] } }
  const local = listCounted(act, 'operator_desa')
  const counts = new Map<string, ByPlace>()
  for (const [daftar, listed] of new Map([...listCounted(act, 'kepala_opd'), ...local])) {
    const by = local.has(daftar) ? 'desa' : undefined
    const filter = { ...listed, wilayah: kode_kabkota }
    const found = await countPlaces(asHead, [filter], by)
    counts.set(daftar, found)
    const places = by ? [...(counts.get('penduduk')?.keys() ?? [])] : [kode_kabkota]
    // only a zero needs explaining
    if (places.every((kode) => found.get(kode))) continue
    const lacking = listLacking(filter, asHead.actor).map((one) => one.filter)
    counts.set(daftar + LACKING, await countPlaces(asHead, lacking, by))
    counts.set(daftar + BASE, await countPlaces(asHead, listBases(filter), by))
    if (daftar === 'gagal_bayar' && (await hasPaymentReport(act, kode_kabkota)))
      counts.set(daftar + BASE, new Map(places.map((kode) => [kode, 1])))
  }
  const villages = [...(counts.get('penduduk')?.keys() ?? [])].filter((kode) => kode !== kode_kabkota)
  const none = villages.map((kode) => [kode, 0] as const)
  counts.set(WAITING_TOTAL, new Map([...none, ...(await countWaitingFamilies(act))]))
  const totals = [...counts].flatMap(([daftar, found]) =>
    [...found].map(([kode_wilayah, jumlah]) => ({ kode_wilayah, daftar, jumlah, periode: null })),
  )
  const aid = await countAidLists(act, kode_kabkota, villages)
  const rows = [...totals, ...aid].map((row) => ({ ...row, dihitung: act.now, kode_kabkota }))
  await sql`delete from jumlah_daftar where kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  await insertRows(act.tx, 'jumlah_daftar', rows)
}

/** For the regency and each village: how many villages it has, and how many of them have each programme's list. */
async function countAidLists(
  act: Act,
  kode_kabkota: string,
  villages: readonly string[],
): Promise<(Omit<StoredRow, 'dihitung'> & { kode_wilayah: string })[]> {
  const programs = Object.keys(PROGRAM_BANTUAN)
  const lists = await findAidLists(act, kode_kabkota, programs)
  return [kode_kabkota, ...villages].flatMap((kode_wilayah) => {
    const own = kode_wilayah === kode_kabkota ? villages : [kode_wilayah]
    const listed = programs.flatMap((program) => {
      const { desa, periode } = countAidKnowledge(lists, program, own)
      return desa > 0 ? { kode_wilayah, daftar: aidListKeyOf(program), jumlah: desa, periode } : []
    })
    return [{ kode_wilayah, daftar: VILLAGES_KEY, jumlah: own.length, periode: null }, ...listed]
  })
}

type ByPlace = Map<string, number>

/** The sum of these filters' totals, for their regency and perhaps its villages. */
async function countPlaces(act: Act, filters: readonly Filter[], by: 'desa' | undefined): Promise<ByPlace> {
  const sums: ByPlace = new Map()
  for (const filter of filters) {
    const { total, places } = await countBnba(act, filter, { by })
    for (const place of [{ kode: filter.wilayah, total }, ...places])
      sums.set(place.kode, (sums.get(place.kode) ?? 0) + place.total)
  }
  return sums
}

/** By the sums without protected people, because villages learn the answer. */
async function hasPaymentReport({ tx }: Act, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql`select from rekonsiliasi
    where kode_kabkota = ${kode_kabkota} and not lengkap and (isi ->> 'paid')::float8 > 0 limit 1`.execute(tx)
  return rows.length > 0
}
