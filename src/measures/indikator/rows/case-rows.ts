import { sql } from 'kysely'
import { codesWhere, NEWS } from '../../../core/kabar/kabar-rules.ts'
import { countsIn, inMonth, type Month, type Rows, STANDS, within } from './month.ts'

const CASE = sql`'' as program, p.kode_desa, p.individu_id, p.keluarga_id, p.perkara_id`
const DAY_60 = sql`p.created_at + interval '60 days'`

/** The statuses in which a proposal ends, by how it ended. */
export const USULAN_ENDS = {
  ditetapkan: ['ditetapkan', 'ditetapkan_daerah'],
  tidak: ['tidak_ditetapkan', 'tidak_ditetapkan_daerah', 'tidak_layak', 'tidak_disepakati'],
  ditarik: ['ditarik', 'duplikat'],
} as const

/** Proposals that reach their 60th day. `is_selesai`: decided, withdrawn or merged by then. */
export const usulanRows: Rows = (_act, month) =>
  reachingSql(month, 'usulan', Object.values(USULAN_ENDS).flat())

/** Referrals for a NIK that reach their 60th day. `is_selesai`: the person had one by then. */
export const rujukanRows: Rows = (_act, month) => reachingSql(month, 'rujukan', ['selesai'])

function reachingSql(month: Month, jenis: string, ends: readonly string[]) {
  return sql`
    select ${CASE}, exists (select from peristiwa e where e.perkara_id = p.perkara_id
      and e.kode_kabkota = ${month.kode_kabkota} and e.ke = any (${ends}::text[]) and e.waktu <= ${DAY_60} and ${STANDS}) as is_selesai
    from perkara p where ${within(month, 'p')} and p.jenis = ${jenis} and ${inMonth(month, DAY_60)}`
}

/** Appeals that were decided. */
export const keberatanRows: Rows = (_act, month) => sql`
  select ${CASE}, e.ke = 'dikabulkan' as is_dikabulkan
  from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
  where ${within(month, 'p')} and p.jenis = 'keberatan' and e.ke in ('dikabulkan', 'ditolak')
    and ${inMonth(month, sql`e.waktu`)} and ${STANDS}`

/** Complaints that something was taken from the aid. */
export const deductionRows: Rows = (_act, month) => sql`
  select ${CASE} from perkara p join pengaduan a on a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota
  where p.kode_kabkota = ${month.kode_kabkota} and a.jenis_pengaduan = 'potongan' and ${inMonth(month, sql`p.created_at`)}`

/** The answers of re-interviews that can be compared with those of the visit. */
export const interviewRows: Rows = (_act, month) => sql`
  select ${CASE}, (j.value ->> 'sama')::boolean as is_sama
  from verifikasi v join perkara p on p.perkara_id = v.perkara_id and p.kode_kabkota = v.kode_kabkota
  cross join jsonb_each(v.jawaban) j
  where v.kode_kabkota = ${month.kode_kabkota} and v.jenis = 'mutu' and jsonb_typeof(v.jawaban) = 'object'
    and ${inMonth(month, sql`v.waktu`)} and j.value ->> 'sama' is not null`

const DAY_14 = sql`k.created_at + interval '14 days'`

/** Kinds of notice, each a column of the rows. They travel differently, so their mix moves the share that arrives. */
export const KABAR_KINDS = [
  'kabar_tugas',
  'kabar_hasil',
  'kabar_usulan',
  'kabar_pbi',
  'kabar_daerah',
  'kabar_lain',
] as const

const KIND = sql`case when k.kode = any (${codesWhere(({ kind }) => kind === 'task')}::text[]) then 'kabar_tugas'
  else case split_part(k.kode, '.', 1) when 'penetapan' then 'kabar_hasil' when 'usulan' then 'kabar_usulan'
    when 'pbi' then 'kabar_pbi' when 'anggaran' then 'kabar_daerah' else 'kabar_lain' end end`

/** Decisions and tasks that become 14 days old and were not taken back. Nobody carries news, so its arrival is seldom known. */
export const kabarRows: Rows = (_act, month) => sql`
  select '' as program, k.kode_desa, k.individu_id, null::uuid as keluarga_id, k.perkara_id,
    coalesce(k.sampai_pada <= ${DAY_14}, false) as is_sampai,
    ${sql.join(KABAR_KINDS.map((one) => sql`${KIND} = ${sql.lit(one)} as ${sql.ref(one)}`))}
  from kabar k where k.kode_kabkota = ${month.kode_kabkota} and k.status <> 'batal' and k.kode <> all (${NEWS}::text[])
    and ${inMonth(month, DAY_14)}`

export const musyawarahRows: Rows = (_act, month) => sql`
  select '' as program, m.kode_desa, null::uuid as individu_id, null::uuid as keluarga_id, null::uuid as perkara_id,
    m.kuorum_inklusi
  from musyawarah m where m.kode_kabkota = ${month.kode_kabkota} and ${countsIn(month, sql`m.tanggal`, sql`m.waktu`)}`

/** What recipients said in the month: the newest answer about each place. */
export const penilaianRows: Rows = (_act, month) => sql`
  select distinct on (n.kode_kabkota, n.program, n.individu_id, n.keluarga_id) n.program, n.kode_desa, n.individu_id,
    n.keluarga_id, n.perkara_id, n.sampai, n.utuh, n.tepat_waktu, n.berguna
  from penilaian n where n.kode_kabkota = ${month.kode_kabkota} and ${inMonth(month, sql`n.waktu`)}
  order by n.kode_kabkota, n.program, n.individu_id, n.keluarga_id, n.waktu desc, n.urutan desc`
