import { sql } from 'kysely'
import type pg from 'pg'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { nextPeriode } from '../../../core/periode/periode.ts'
import { MACHINES } from '../../../records/individu/due-families.ts'
import { receivesSql } from '../../../core/kepesertaan/receives.ts'
import { dateOf, lastOf, startOfDate } from '../../../core/periode/wib.ts'
import {
  ALASAN,
  type Angka,
  type Figures,
  type MonthCounts,
  type Penduduk,
  type PerKabkota,
} from './angka.ts'
import { standsSql } from '../../../core/perkara/standing.ts'

/** Regencies with people in the register. */
export async function findKabkota({ tx }: Act): Promise<string[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from individu order by 1`.execute(tx)
  return rows.map((row) => row.kode_kabkota)
}

/** A month of one regency. */
export async function countAngka(act: Act, periode: string, kode_kabkota: string): Promise<MonthCounts> {
  const [dari, sampai] = [startOfDate(`${periode}-01`), startOfDate(`${nextPeriode(periode)}-01`)]
  const month = { kode_kabkota, dari, sampai }
  const [cases] = (await selectCases(month).execute(act.tx)).rows
  const [people] = (await selectPeople(month).execute(act.tx)).rows
  const [appeals] = (await selectKeberatan(month).execute(act.tx)).rows
  if (!cases || !people || !appeals) throw new Error('counts have a row')
  const { median_hari, ...flow } = cases
  const refused = (await selectTidak(month).execute(act.tx)).rows
  return {
    ...{ kode_kabkota, median_hari, jumlah: { ...flow, ...people, ...appeals } },
    tidak: Object.fromEntries(refused.map(({ alasan, jumlah }) => [alasan, jumlah])),
    menyusul: (await selectMenyusul(month).execute(act.tx)).rows[0]?.jumlah ?? 0,
    program: (await selectProgram(act, kode_kabkota, periode).execute(act.tx)).rows,
    desa: await findDesa(act, kode_kabkota),
  }
}

async function findDesa({ tx }: Act, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ kode: string }>`
    select d.kode from wilayah k join wilayah d on d.kode_induk = k.kode
    where k.kode_induk = ${kode_kabkota} order by 1`.execute(tx)
  return rows.map(({ kode }) => kode)
}

interface Month {
  kode_kabkota: string
  dari: Date
  sampai: Date
}

const REFUSED = sql`('tidak_ditetapkan', 'tidak_ditetapkan_daerah', 'tidak_layak', 'tidak_disepakati')`
/** Step `e` was not taken back, by itself or with a recorded answer: nobody decided that. */
const STANDS = sql`${standsSql()} and not exists (select from peristiwa t
  where t.perkara_id = e.perkara_id and t.kode_kabkota = e.kode_kabkota and t.urutan = e.urutan + 1
    and t.tindakan = 'takeBackDecision')`
const VISITS = sql`('recordVerifikasiLapangan', 'verifyUsulan')`

const inMonth = ({ dari, sampai }: Month, at: string) =>
  sql`${sql.ref(at)} >= ${dari} and ${sql.ref(at)} < ${sampai}`

/** Also filters on kode_desa: the indexes that find a regency's people and cases start with the village. */
const within = ({ kode_kabkota }: Month, table: string) =>
  sql`${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}
    and ${sql.ref(`${table}.kode_desa`)} between ${`${kode_kabkota}000000`} and ${`${kode_kabkota}999999`}`

type FromCases = 'masuk' | 'ditetapkan' | 'ditarik' | 'jatuh_tempo' | 'tanpa_putusan'

/** Cases that came in, cases that were decided, and cases that waited longer than 60 days. */
function selectCases(month: Month) {
  return sql<Pick<MonthCounts['jumlah'], FromCases> & Pick<MonthCounts, 'median_hari'>>`
    with kasus as materialized (
      select p.perkara_id, p.created_at, p.created_at + interval '60 days' as hari_60 from perkara p
      where ${within(month, 'p')} and p.jenis = 'usulan' and p.created_at < ${month.sampai}
    ), akhir as materialized (
      select k.perkara_id, k.created_at, e.ke, e.waktu
      from kasus k join peristiwa e on e.perkara_id = k.perkara_id and e.kode_kabkota = ${month.kode_kabkota}
      where e.ke in ('ditetapkan', 'tidak_ditetapkan', 'tidak_layak', 'tidak_disepakati', 'ditarik', 'duplikat',
          'ditetapkan_daerah', 'tidak_ditetapkan_daerah')
        and e.waktu < ${month.sampai} and ${STANDS}
    ), putus as (
      select count(*) filter (where ke in ('ditetapkan', 'ditetapkan_daerah')) as ditetapkan,
        count(*) filter (where ke in ('ditarik', 'duplikat')) as ditarik,
        percentile_cont(0.5) within group (order by extract(epoch from waktu - created_at) / 86400)
          filter (where ke not in ('ditarik', 'duplikat')) as median_hari
      from akhir where ${inMonth(month, 'waktu')}
    ), alir as (
      select count(*) filter (where ${inMonth(month, 'created_at')}) as masuk,
        count(*) filter (where ${inMonth(month, 'hari_60')}) as jatuh_tempo,
        count(*) filter (where ${inMonth(month, 'hari_60')} and not exists (
          select from akhir a where a.perkara_id = k.perkara_id and a.waktu <= k.hari_60)) as tanpa_putusan
      from kasus k
    )
    select masuk::int, ditetapkan::int, ditarik::int, round(median_hari::numeric, 1)::float8 as median_hari,
      jatuh_tempo::int, tanpa_putusan::int
    from alir, putus`
}

/** For so many days after an outreach event, the proposals of its village count as following it. */
const FOLLOW_DAYS = 30

/** Proposals from a village that was reached shortly before, and people who were listed on the spot for a `kejadian`. */
function selectMenyusul(month: Month) {
  return sql<{ jumlah: number }>`
    select count(*)::int as jumlah from perkara p
    where ${within(month, 'p')} and p.jenis = 'usulan' and ${inMonth(month, 'p.created_at')}
      and (exists (select from penjangkauan j
          where j.kode_kabkota = ${month.kode_kabkota} and j.kode_desa = p.kode_desa
            and (p.created_at at time zone 'Asia/Jakarta')::date between j.tanggal and j.tanggal + ${FOLLOW_DAYS}::int)
        or exists (select from kejadian_orang o
          where o.kode_kabkota = ${month.kode_kabkota} and o.perkara_id = p.perkara_id))`
}

/** Refused proposals by reason. A reason that isn't in the catalogue counts as `lain`. */
function selectTidak(month: Month) {
  return sql<{ alasan: string; jumlah: number }>`
    select case when e.alasan = any (${ALASAN}::text[]) then e.alasan else 'lain' end as alasan, count(*)::int as jumlah
    from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = ${month.kode_kabkota}
    where ${within(month, 'p')} and p.jenis = 'usulan' and e.ke in ${REFUSED} and ${inMonth(month, 'e.waktu')}
      and ${STANDS}
    group by 1`
}

/** Appeals that were decided, and those that changed the decision. */
function selectKeberatan(month: Month) {
  return sql<Pick<Record<PerKabkota, number>, 'keberatan' | 'dikabulkan'>>`
    select count(*)::int as keberatan, (count(*) filter (where e.ke = 'dikabulkan'))::int as dikabulkan
    from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = ${month.kode_kabkota}
    where ${within(month, 'p')} and p.jenis = 'keberatan' and e.ke in ('dikabulkan', 'ditolak')
      and ${inMonth(month, 'e.waktu')} and ${STANDS}`
}

/**
 * By village: people in the register, and by programme who receives and who waits for a place, a rank or a NIK. That is the month's
 * decision; where the ministry decides elsewhere, what held on the month's last day.
 */
function selectProgram({ luar }: Act, kode_kabkota: string, periode: string) {
  const isRecorded = luar.includes('kementerian')
  const hari = dateOf(lastOf(startOfDate(`${nextPeriode(periode)}-01`)))
  const waits = sql`(alasan = 'program.di_luar_kuota' or starts_with(alasan, 'program.menunggu'))`
  // the regency's own lists have corrections of their own
  const local = sql`select program, max(periode) from daftar_daerah
    where kode_kabkota = ${kode_kabkota} and left(periode, 7) = ${periode} group by program`
  return sql<MonthCounts['program'][number]>`
    select case when program = 'DTKS' then 'terdaftar' else 'menunggu.' || program end as hal, kode_desa as kode_wilayah,
      count(*)::int as jumlah
    from penetapan_butir
    where kode_kabkota = ${kode_kabkota}
      and periode = coalesce((select max(periode) from penetapan_kabkota where kode_kabkota = ${kode_kabkota}
        and periode >= ${periode} and periode < ${nextPeriode(periode)}), ${periode})
      and nomor is null and (alasan = 'dtks.ditetapkan' and not ${isRecorded} or ${waits})
      and program not in (select program from (${local}) l)
    group by 1, 2
    union all
    select 'menunggu.' || program, kode_desa, count(*)::int from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and (program, periode) in (${local}) and nomor is null and ${waits}
    group by 1, 2
    union all
    select 'terdaftar', kode_desa, count(*)::int from individu
    where ${isRecorded} and kode_kabkota = ${kode_kabkota} and terdaftar_sejak < ${nextPeriode(periode)}
      and status_hidup = 'hidup' and digabung_ke is null
    group by 2
    union all
    select 'penerima.' || r.program, coalesce(r.kode_desa, k.kode_desa, i.kode_desa), count(*)::int
    from (${receivesSql({ kode_kabkota, hari })}) r
    left join keluarga k on k.keluarga_id = r.keluarga_id and k.kode_kabkota = r.kode_kabkota and r.kode_desa is null
    left join individu i on i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota and r.kode_desa is null
    where r.status = 'ikut' and (${isRecorded} or starts_with(r.periode, ${periode}))
      and (i.individu_id is null or i.status_hidup = 'hidup')
    group by 1, 2`
}

/**
 * Who was in the register when the month began, and for how many of them a human checked or changed something during
 * it: a visit, a verification, an event in their life, new facts. A file that was imported again is none. A person with
 * several records counts once: registered since the oldest record, and updated when any of the records was.
 */
function selectPeople(month: Month) {
  return sql<Pick<Record<PerKabkota, number>, 'individu_awal' | 'diperbarui'>>`
    with recursive menunjuk as (
      select i.individu_id, i.digabung_ke as akar, i.created_at from individu i
      where ${within(month, 'i')} and i.digabung_ke is not null
      union all
      select m.individu_id, i.digabung_ke, m.created_at from menunjuk m
      join individu i on i.individu_id = m.akar and i.kode_kabkota = ${month.kode_kabkota}
      where i.digabung_ke is not null
    ), sentuh as (
      -- the row of a version says when the next one was written, and the next one says by whom
      select i.individu_id from individu i
      join individu_versi v on v.individu_id = i.individu_id and v.kode_kabkota = ${month.kode_kabkota}
      left join individu_versi n on n.individu_id = v.individu_id and n.versi = v.versi + 1
        and n.kode_kabkota = ${month.kode_kabkota}
      where ${within(month, 'i')} and i.versi > 1 and ${inMonth(month, 'v.created_at')}
        and coalesce(n.sumber, i.sumber) <> all (${MACHINES}::text[])
      union
      select p.individu_id from peristiwa_penting p
      where p.kode_kabkota = ${month.kode_kabkota} and p.petugas_id is not null and ${inMonth(month, 'p.waktu')}
      union
      select a.individu_id from kunjungan_keluarga k
      join anggota_keluarga a on a.keluarga_id = k.keluarga_id and a.kode_kabkota = ${month.kode_kabkota} and a.sampai is null
      where k.kode_kabkota = ${month.kode_kabkota} and k.hasil = 'ditemui'
        and k.dikunjungi_pada >= ${dateOf(month.dari)}::date and k.dikunjungi_pada < ${dateOf(month.sampai)}::date
      union
      select p.individu_id from perkara p
      join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = ${month.kode_kabkota}
      where ${within(month, 'p')} and p.jenis = 'usulan' and e.tindakan in ${VISITS} and ${inMonth(month, 'e.waktu')}
        and ${STANDS}
    )
    select count(*)::int as individu_awal, count(s.individu_id)::int as diperbarui
    from individu i
    left join (select akar, min(created_at) as created_at from menunjuk group by akar) t on t.akar = i.individu_id
    left join (
      select distinct coalesce(m.akar, s.individu_id) as individu_id from sentuh s
      left join menunjuk m on m.individu_id = s.individu_id) s on s.individu_id = i.individu_id
    where ${within(month, 'i')} and i.digabung_ke is null and i.status_hidup <> 'batal'
      and least(i.created_at, t.created_at) < ${month.dari}`
}

/** Numbers of more than one regency belong to none. */
const ABOVE = '0000'
const KABKOTA_DIGITS = 4

/** Writes the numbers of a finished month. Idempotent: a second call changes nothing. */
export async function insertAngka({ tx }: Act, periode: string, rows: readonly Angka[]): Promise<void> {
  const kodeOf = (kode: string) => (kode.length < KABKOTA_DIGITS ? ABOVE : kode.slice(0, KABKOTA_DIGITS))
  await insertRows(
    tx,
    'angka',
    rows.map((row) => ({ ...row, periode, kode_kabkota: kodeOf(row.kode_wilayah) })),
    sql`do nothing`,
  )
}

/** The first month with a proposal, a record or a decided list, YYYY-MM, or null: a register that was imported may have no proposals. */
export async function findFirstPeriode({ tx }: Act): Promise<string | null> {
  const { rows } = await sql<{ periode: string | null }>`
    select least(
      (select to_char(min(created_at) at time zone 'Asia/Jakarta', 'YYYY-MM') from perkara where jenis = 'usulan'),
      (select to_char(min(hari), 'YYYY-MM') from pencatatan), (select min(bulan) from penetapan)) as periode`.execute(
    tx,
  )
  return rows[0]?.periode ?? null
}

/** Months that have numbers. */
export async function findPeriodeAngka({ tx }: Act): Promise<Set<string>> {
  const { rows } = await sql<{ periode: string }>`
    select distinct periode from angka where kode_kabkota = ${ABOVE}`.execute(tx)
  return new Set(rows.map((row) => row.periode))
}

/** All months of one place, the newest first, as the public may read them. */
export async function findMonths(publik: pg.Pool, kode_wilayah: string): Promise<Map<string, Figures>> {
  const { rows } = await publik.query<Angka & { periode: string }>(
    'select periode, hal, jumlah from angka_wilayah($1)',
    [kode_wilayah],
  )
  return groupFigures(rows, ({ periode }) => periode)
}

/** The places inside one place in a month, down to codes of `digits`, by code. The place itself is the first. */
export async function findInside(
  publik: pg.Pool,
  periode: string,
  kode_wilayah: string,
  digits: number,
): Promise<Map<string, Figures>> {
  const { rows } = await publik.query<Angka>(
    'select hal, kode_wilayah, jumlah from angka_bulan($1, $2, $3)',
    [periode, kode_wilayah, digits],
  )
  return groupFigures(rows, (row) => row.kode_wilayah)
}

/** How many people live in a place and in the places inside it, down to codes of `digits`, by the newest year until this month. */
export async function findPenduduk(
  publik: pg.Pool,
  periode: string,
  kode_wilayah: string,
  digits: number,
): Promise<Map<string, Penduduk>> {
  const { rows } = await publik.query<Penduduk & { kode_wilayah: string }>(
    'select kode_wilayah, jumlah, tahun, sumber from penduduk_bulan($1, $2, $3)',
    [periode, kode_wilayah, digits],
  )
  return new Map(rows.map(({ kode_wilayah: kode, ...one }) => [kode, one]))
}

function groupFigures<R extends Angka>(rows: readonly R[], keyOf: (row: R) => string): Map<string, Figures> {
  const groups = new Map<string, Record<string, number>>()
  for (const row of rows) {
    const group = groups.get(keyOf(row)) ?? {}
    group[row.hal] = row.jumlah
    groups.set(keyOf(row), group)
  }
  return groups
}
