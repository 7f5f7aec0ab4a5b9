import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { setLocal } from '../../platform/db/citus.ts'
import { previousPeriode } from '../../core/periode/wib.ts'
import { findCounted } from './indikator-store.ts'
import { findIndikator, KELOMPOK, type Key } from './indikator.ts'
import { quarterRemovalRows, withKelompok } from './rows/kelompok-rows.ts'
import { type Month, planForMany, within } from './rows/month.ts'
import { isTriwulan, lastMonthIn } from './triwulan.ts'
import { peopleRows } from './rows/people-rows.ts'

/** One of the things that a figure counts. Whom it is about is null where it is about nobody, as a meeting is. */
export interface Behind {
  program: string
  kode_desa: string
  perkara_id: string | null
  individu_id: string | null
  nama_lengkap: string | null
}

/** Those in the figure's part, or the rest of its whole. */
export type Side = 'bagian' | 'sisa'

const PAGE_ROWS = 50
/** A list by these would tell what only a person's own page may. */
const UNLISTED: readonly string[] = ['disabilitas', 'adat']

/** Complaints are read only by the inspectorate, and nobody is listed by a trait that must stay private. */
export function isListed({ kode, kelompok }: Key): boolean {
  return Boolean(findIndikator(kode)?.query?.listed) && !UNLISTED.includes(kelompok)
}

/**
 * One page of what a regency's figure counts, read in the officer's own session. Everybody named gets an audit entry that they can read.
 * Sealed and erased people are left out. Null: that month was not counted.
 */
export async function findCases(
  act: Act,
  key: Key,
  { side, page }: { side: Side; page: number },
): Promise<{ rows: Behind[]; hasMore: boolean } | null> {
  const { dari = 'true', bagian = 'true', rows: rowsKind } = findIndikator(key.kode)?.query ?? {}
  const isOfPeople = rowsKind === peopleRows && key.kelompok === '' && !isTriwulan(key.periode)
  if (!isOfPeople) await planForMany(act)
  const source = await rowsOf(act, key)
  if (source === null) return null
  let rows: Row[] = []
  // the list goes by village, and where it holds many people the first villages fill a page
  for (const last of [...(isOfPeople ? await findEarlyVillages(act, key, page) : []), null]) {
    const found = await sql<Row>`
      select distinct kode_desa, program, individu_id, keluarga_id, perkara_id from (${source}) r
      where (${sql.raw(dari)}) and (${sql.raw(bagian)}) = ${side === 'bagian'} and ${key.program} in ('', program)
        and ${last === null ? sql`true` : sql`kode_desa <= ${last}`}
      order by 1, 2, 3, 4, 5 offset ${(page - 1) * PAGE_ROWS} limit ${PAGE_ROWS + 1}`.execute(act.tx)
    rows = found.rows
    if (rows.length > PAGE_ROWS) break
  }
  // the page's few people are found by their keys
  await setLocal(act.tx, { enable_nestloop: 'on' })
  const named = await namePeople(act, key.kode_wilayah, rows.slice(0, PAGE_ROWS))
  const people = new Set(named.flatMap(({ individu_id }) => individu_id ?? []))
  await recordAuditBulk(
    act,
    [...people].map((subject_id) => ({
      jenis: 'individu.open',
      kode_kabkota: key.kode_wilayah,
      subject_id,
      isi: { keperluan: 'diperiksa' },
    })),
  )
  return { rows: named, hasMore: rows.length > PAGE_ROWS }
}

type Row = Omit<Behind, 'nama_lengkap'> & { keluarga_id: string | null }

/** The villages up to which there live 2 and 40 times as many people as these pages hold. */
async function findEarlyVillages({ tx }: Act, { kode_wilayah }: Key, pages: number): Promise<Set<string>> {
  const villages = new Set<string>()
  for (const times of [2, 40]) {
    const { rows } = await sql<{ kode_desa: string }>`
      select i.kode_desa from individu i where ${within({ kode_kabkota: kode_wilayah }, 'i')}
      order by 1 offset ${times * pages * PAGE_ROWS} limit 1`.execute(tx)
    if (rows[0]) villages.add(rows[0].kode_desa)
  }
  return villages
}

async function rowsOf(
  act: Act,
  { kode, periode, kode_wilayah, kelompok }: Key,
): Promise<RawBuilder<unknown> | null> {
  const counted = await findCounted(act)
  const last = lastMonthIn(periode)
  const dihitung = counted.get(last)
  const { query, kala } = findIndikator(kode) ?? {}
  if (!dihitung || !query) return null
  const dihitung_lalu = counted.get(previousPeriode(last)) ?? null
  const month: Month = { kode_kabkota: kode_wilayah, periode: last, dihitung, dihitung_lalu }
  const rows = await (kala === 'bulan' && isTriwulan(periode) ? quarterRemovalRows : query.rows)(act, month)
  if (kelompok === '') return rows
  const group = KELOMPOK.find((one) => one === kelompok)
  if (group)
    return sql`select * from (${await withKelompok(act, month, rows, [group])}) r where ${sql.ref(group)}`
  return sql`select * from (${rows}) r where ${kelompok} in ('kanal.' || kanal, 'jalur.' || jalur)`
}

/** A family is named by its head. */
async function namePeople({ tx }: Act, kode_kabkota: string, rows: readonly Row[]): Promise<Behind[]> {
  const families = rows.flatMap(({ individu_id, keluarga_id }) => (individu_id === null && keluarga_id) || [])
  const { rows: people } = await sql<{
    id: string
    individu_id: string
    nama_lengkap: string | null
    protection_level: string
  }>`
    select individu_id as id, individu_id, nama_lengkap, protection_level, 0 as urutan from individu
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${rows.flatMap((row) => row.individu_id ?? [])}::uuid[])
    union all
    select a.keluarga_id, i.individu_id, i.nama_lengkap, i.protection_level, a.hubungan_keluarga
    from anggota_keluarga a join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and a.keluarga_id = any (${families}::uuid[]) and a.sampai is null
    order by urutan, individu_id`.execute(tx)
  return rows.flatMap(({ keluarga_id, ...row }): Behind[] => {
    const id = row.individu_id ?? keluarga_id
    if (id === null) return [{ ...row, nama_lengkap: null }]
    const one = people.find((person) => person.id === id)
    if (one?.protection_level !== 'biasa' || one.nama_lengkap === null) return []
    return [{ ...row, individu_id: one.individu_id, nama_lengkap: one.nama_lengkap }]
  })
}
