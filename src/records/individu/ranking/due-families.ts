import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { receivesSql } from '../../../core/kepesertaan/receives.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { expectedBirth } from '../../../core/penduduk/kehamilan.ts'
import { findLastReport, type KeteranganKematian } from '../../../core/penduduk/kematian/kematian.ts'
import { openRentan } from '../../../core/penduduk/protection/rentan.ts'
import { dateOf, periodeOf, addPeriode } from '../../../core/periode/wib.ts'
import { type FamilyState, FRESH_MONTHS } from './rank-families.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'
import { findUnanswered } from '../find-questions.ts'
import { relationOrderSql } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { lastListSql, listLinesSql } from '../../../core/kepesertaan/ask/list-lines.ts'

/** Sources behind which no human looked at the person: a file that was imported again, a record that moved. */
export const MACHINES: readonly string[] = ['impor', 'daerah_asal']
/** Answers of the civil registry that contradict nothing. */
const AGREED: readonly string[] = ['belum_dicek', 'padan', 'tanpa_dokumen', 'layanan_gangguan']

export interface DueFamily extends FamilyState {
  /** Whom the officer asks for: the head, or the first member. */
  individu_id: string
  /** Somebody is to visit them already. */
  isAssigned: boolean
}

/**
 * Every family of a village, with what a visit could change. A check is real when a human visited, verified, recorded an event or
 * corrected something; a machine's touch is none. Protected people are on no list: their case team visits them.
 */
export async function findFamilies(act: Act, kode_desa: string): Promise<DueFamily[]> {
  const today = dateOf(act.now)
  const kode_kabkota = kode_desa.slice(0, 4)
  const since = `${addPeriode(periodeOf(act.now), -FRESH_MONTHS)}${today.slice(7)}`
  const asked = [...(await findBirths(act, kode_desa)), ...(await findDeaths(act, kode_desa))]
  const keluargaIds = await findKeluargaIds(act, kode_desa)
  const unanswered = await findUnanswered(act, keluargaIds, kode_kabkota)
  const { rows } = await sql<DueFamily>`
    with orang as materialized (
      select i.individu_id, i.status_padan, a.keluarga_id, a.hubungan_keluarga,
        case when i.sumber <> all (${MACHINES}::text[]) then i.tanggal_sumber end as diisi
      from individu i
      join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
      where i.kode_desa = ${kode_desa} and i.kode_kabkota = ${kode_kabkota} and i.status_hidup = 'hidup'
        and i.digabung_ke is null and i.protection_level = 'biasa'),
    kasus as (
      select p.individu_id, max(e.hari) as hari from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
      where p.kode_desa = ${kode_desa} and p.kode_kabkota = ${kode_kabkota}
        and e.tindakan in ('recordVerifikasiLapangan', 'verifyUsulan') and ${standsSql()} group by 1),
    hidup as (
      select p.individu_id, max(p.hari) filter (where p.petugas_id is not null) as hari,
        max(p.tinjau_pada) filter (where p.tinjau_pada <= ${today}::date and b.membatalkan_id is null) as tinjau
      from peristiwa_penting p join orang o on o.individu_id = p.individu_id
      left join peristiwa_penting b on b.membatalkan_id = p.peristiwa_penting_id and b.kode_kabkota = p.kode_kabkota
      where p.kode_kabkota = ${kode_kabkota} group by 1),
    lahir as (
      select individu_id, max(hari) as hari from unnest(${asked.map((one) => one.individu_id)}::uuid[], ${asked.map((one) => one.hari)}::date[])
        as n (individu_id, hari) group by 1),
    datang as (
      select keluarga_id, max(dikunjungi_pada) filter (where hasil = 'ditemui') as hari, bool_or(hasil is null) as menunggu
      from kunjungan_keluarga where kode_desa = ${kode_desa} and kode_kabkota = ${kode_kabkota} group by 1),
    peringkat as (
      select distinct on (keluarga_id) keluarga_id, desil from desil
      where kode_kabkota = ${kode_kabkota} and keluarga_id in (select keluarga_id from orang)
      order by keluarga_id, tanggal desc, versi desc),
    bantuan as (
      select distinct keluarga_id from (${receivesSql({ kode_kabkota, keluargaIds })}) r where status = 'ikut'),
    tunggu as (${awaitedSql(kode_desa, unanswered)}),
    periksa as (
      select o.*, greatest(o.diisi, k.hari, h.hari, d.hari) as hari,
        greatest(h.tinjau, l.hari) = ${today}::date
          or greatest(h.tinjau, l.hari) > coalesce(greatest(h.hari, d.hari), '-infinity') as ditunggu
      from orang o left join kasus k using (individu_id) left join hidup h using (individu_id)
      left join lahir l using (individu_id) left join datang d using (keluarga_id))
    select o.keluarga_id, (array_agg(o.individu_id order by ${relationOrderSql('o')}, o.individu_id))[1] as individu_id,
      count(*)::int as people, count(*) filter (where o.hari is null or o.hari < ${since}::date)::int as stale,
      case when bool_or(o.hari is null) then null else min(o.hari) end as oldest,
      count(*) filter (where o.status_padan <> all (${AGREED}::text[]))::int as contradictions,
      count(*) filter (where o.ditunggu)::int as events,
      bool_or(r.desil is null or r.desil in (4, 5) or b.keluarga_id is not null)
        and bool_or(o.hari is null or o.hari < ${since}::date) as "isUndecided",
      bool_or(t.keluarga_id is not null) as "isAwaited", coalesce(bool_or(d.menunggu), false) as "isAssigned"
    from periksa o left join peringkat r using (keluarga_id) left join bantuan b using (keluarga_id)
    left join datang d using (keluarga_id) left join tunggu t using (keluarga_id)
    group by o.keluarga_id order by o.keluarga_id`.execute(act.tx)
  return rows
}

/** Families whose place, or its amount, waits for a fact that a visit can bring. Reads `orang`. */
function awaitedSql(kode_desa: string, unanswered: readonly string[]): RawBuilder<unknown> {
  const kode_kabkota = kode_desa.slice(0, 4)
  return sql`
    select distinct holder_id as keluarga_id from (${listLinesSql(kode_kabkota)}) l
    where kode_desa = ${kode_desa} and awaits_fact
      and alasan not in ('program.menunggu_desil', 'program.menunggu_nik')
      and periode = (${lastListSql(kode_kabkota)})
    union select keluarga_id from orang where individu_id = any (${unanswered}::uuid[])`
}

async function findKeluargaIds({ tx }: Act, kode_desa: string): Promise<string[]> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from keluarga
    where kode_desa = ${kode_desa} and kode_kabkota = ${kode_desa.slice(0, 4)}`.execute(tx)
  return rows.map(({ keluarga_id }) => keluarga_id)
}

/** Nearly every child is born until then, counted from the expected day. */
const LATEST_BIRTH_DAYS = 14

/**
 * Whose child should have been born by now, wherever the pregnancy was said. It stands in clear text only here. Who was visited before
 * the child had come is asked once more two weeks later.
 */
async function findBirths(
  { tx, now, keystore }: Act,
  kode_desa: string,
): Promise<{ individu_id: string; hari: string }[]> {
  const { rows } = await sql<{ isi: Buffer | null }>`
    select string_agg(uuid_send(individu_id) || rentan_enc, '') as isi from individu
    where kode_desa = ${kode_desa} and kode_kabkota = ${kode_desa.slice(0, 4)} and rentan_enc is not null
      and status_hidup = 'hidup' and digabung_ke is null and protection_level = 'biasa'`.execute(tx)
  const today = dateOf(now)
  return openRentan(keystore, rows[0]?.isi ?? Buffer.alloc(0)).flatMap(({ individu_id, hamil_sampai }) => {
    if (hamil_sampai === null || hamil_sampai < today) return []
    const first = expectedBirth(hamil_sampai)
    const hari = [addDays(first, LATEST_BIRTH_DAYS), first].find((day) => day <= today)
    return hari === undefined ? [] : [{ individu_id, hari }]
  })
}

/** Who is said to have died, by one source so far: a visit is the second. */
async function findDeaths({ tx }: Act, kode_desa: string): Promise<{ individu_id: string; hari: string }[]> {
  const { rows } = await sql<KeteranganKematian & { individu_id: string; hari: string }>`
    select k.individu_id, k.hari, k.arah, k.sumber, k.petugas_id from kematian_keterangan k
    join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota and i.status_hidup = 'hidup'
    where k.kode_desa = ${kode_desa} and k.kode_kabkota = ${kode_desa.slice(0, 4)}
    order by k.individu_id, k.urutan`.execute(tx)
  return [...Map.groupBy(rows, (row) => row.individu_id).values()].flatMap(
    (said) => findLastReport(said) ?? [],
  )
}
