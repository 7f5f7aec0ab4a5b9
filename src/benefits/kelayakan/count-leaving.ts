import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { receivesSql } from '../../core/kepesertaan/receives.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { firstIdSql } from '../../platform/db/statements/by-ids.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { addPeriode, previousPeriode } from '../../core/periode/wib.ts'
import { type Counted, countGroups, type Member } from './count-groups.ts'
import { judgeLeaving, type Leaving, NOBODY, sumLeaving } from './leaving.ts'
import { findLastList, listPlacesSql, registerLinesSql } from '../../core/kepesertaan/ask/list-lines.ts'

interface Month {
  kode_kabkota: string
  periode: string
}

/**
 * Runs before a list of people who leave is frozen: counts whom it would hit, and stores the counts with the list.
 * Problems: kelayakan.terlalu_banyak; kelayakan.perlu_penjelasan, without a text that says why so many leave a village.
 */
export async function admitLeaving<
  C extends { perkara_id: string; individu_id: string | null; kode_desa: string },
>(
  act: Act,
  batch: Month & { pengesahan_id: string; penjelasan?: string },
  cases: readonly C[],
): Promise<readonly C[]> {
  const { penjelasan = '' } = batch
  const ids = cases.map(({ perkara_id }) => perkara_id)
  const counts = await countLeaving(act, batch, ids)
  const verdicts = counts.map(judgeLeaving)
  if (verdicts.includes('terlalu_banyak')) throw new Problem('kelayakan.terlalu_banyak')
  if (verdicts.includes('perlu_penjelasan') && penjelasan.trim() === '')
    throw new Problem('kelayakan.perlu_penjelasan', { isian: 'penjelasan' })
  const { rows } = await sql<{ perkara_id: string; program: string }>`
    select perkara_id, program from kelayakan where perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  const programOf = new Map(rows.map(({ perkara_id, program }) => [perkara_id, program]))
  const leavers = cases.flatMap((one) => {
    const program = programOf.get(one.perkara_id)
    return program ? [{ ...one, program }] : []
  })
  const explained = counts.map((row, n) => ({ ...row, alasan: verdicts[n] === null ? null : penjelasan }))
  await recordLeaving(act, batch, explained, leavers)
  return cases
}

/** Somebody who leaves a programme by a letter. */
export interface Leaver {
  perkara_id: string
  individu_id: string | null
  program: Leaving['program']
  kode_desa: string
  /** A proven death: it is no part of a wave, and not counted. */
  kematian_id?: string | null
}

/** Stores with a letter how many leave, and who: each numbered within the programme, as the database checks it. */
export async function recordLeaving(
  act: Act,
  { pengesahan_id, kode_kabkota }: { pengesahan_id: string; kode_kabkota: string },
  counts: readonly (Leaving & { alasan: string | null })[],
  leavers: readonly Leaver[],
): Promise<void> {
  const batch = { pengesahan_id, kode_kabkota }
  await insertRows(
    act.tx,
    'kelayakan_batas',
    counts.map((row) => ({ ...row, ...batch })),
  )
  const numbered = [...Map.groupBy(leavers, ({ program }) => program)].flatMap(([program, own]) => {
    const keluar = counts.find((row) => row.program === program && row.kode_wilayah === kode_kabkota)?.keluar
    let last = 0
    return own.map(({ perkara_id, individu_id, kode_desa, kematian_id = null }) => {
      const nomor = kematian_id === null ? (last += 1) : null
      return { ...batch, perkara_id, individu_id, program, nomor, kematian_id, keluar, kode_desa }
    })
  })
  await insertRows(act.tx, 'kelayakan_keluar', numbered)
}

/**
 * How many people these cases take out of each programme, in the regency and its villages. Somebody who leaves the
 * register counts for what the family receives, too, unless others of the family stay in the register: then it keeps its
 * aid through them.
 */
export async function countLeaving(
  act: Act,
  month: Month,
  perkara_ids: readonly string[],
): Promise<Leaving[]> {
  if (perkara_ids.length === 0) return []
  const { kode_kabkota } = month
  const lalu = await findLastList(act, kode_kabkota)
  const leaving = await countLeavers(act, { kode_kabkota, lalu }, perkara_ids)
  const programs = [...new Set(leaving.map(({ program }) => program))]
  const recipients = await countRecipients(act, { kode_kabkota, lalu }, programs)
  const before = await countBefore(act, month)
  const keyOf = (row: { program: string; kode_wilayah: string }) => `${row.program} ${row.kode_wilayah}`
  const [left, given] = [
    new Map(before.map((row) => [keyOf(row), row])),
    new Map(leaving.map((row) => [keyOf(row), row])),
  ]
  const villages = recipients.map((row) => ({
    ...NOBODY,
    ...row,
    ...left.get(keyOf(row)),
    ...given.get(keyOf(row)),
  }))
  const known = new Set(recipients.map(keyOf))
  const others = leaving.filter((row) => !known.has(keyOf(row)))
  return sumLeaving(kode_kabkota, [
    ...villages,
    ...others.map((row) => ({ ...NOBODY, ...row, ...left.get(keyOf(row)) })),
  ])
}

type Place = Pick<Leaving, 'program' | 'kode_wilayah'>
const REGISTER = 'DTKS'

/** Who leaves, by village, with the groups that the month's preview counts too. */
async function countLeavers(
  act: Act,
  { kode_kabkota, lalu }: { kode_kabkota: string; lalu: string },
  perkara_ids: readonly string[],
): Promise<Counted[]> {
  const { rows } = await sql<Member>`
    with kasus as (
      select p.perkara_id, p.individu_id, coalesce(p.keluarga_id, p.individu_id) as keluarga_id, k.program, p.kode_desa,
        k.program = 'DTKS' or k.komponen_bi is not null as sendiri
      from perkara p join kelayakan k on k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota
      where p.perkara_id = any (${perkara_ids}::uuid[]) and p.kode_kabkota = ${kode_kabkota}),
    pergi as (
      select program, perkara_id as id, individu_id, keluarga_id, kode_desa, sendiri from kasus
      union
      select l.program, l.holder_id, k.individu_id, l.holder_id, k.kode_desa, false
      from kasus k join (${listPlacesSql(kode_kabkota)}) l on l.holder_id = k.keluarga_id and l.periode = ${lalu}
      where k.program = 'DTKS' and not exists (
        select from anggota_keluarga a
        join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
        where a.keluarga_id = k.keluarga_id and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
          and i.terdaftar_sejak is not null and i.status_hidup = 'hidup'
          and i.individu_id not in (select x.individu_id from kasus x where x.program = 'DTKS')))
    select g.program, g.id, g.kode_desa as kode_wilayah, i.individu_id,
      coalesce(i.tanggal_lahir <= jam() - interval '70 years', false) as lansia,
      coalesce(i.tanggal_lahir > jam() - interval '6 years', false) as anak,
      uuid_send(i.individu_id) || i.rentan_enc as rentan
    from pergi g
    left join anggota_keluarga a on a.keluarga_id = g.keluarga_id and a.kode_kabkota = ${kode_kabkota}
      and a.sampai is null and not g.sendiri
    join individu i on i.individu_id = ${firstIdSql('a.individu_id', 'g.individu_id')} and i.kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  return countGroups(act, rows)
}

/** Who receives each programme now, and who is in the register by the last decision, by village. */
async function countRecipients(
  act: Act,
  { kode_kabkota, lalu }: { kode_kabkota: string; lalu: string },
  programs: readonly string[],
): Promise<(Place & Pick<Leaving, 'penerima'>)[]> {
  const others = programs.filter((one) => one !== REGISTER)
  const { rows } = await sql<Place & Pick<Leaving, 'penerima'>>`
    select r.program, coalesce(r.kode_desa, k.kode_desa) as kode_wilayah, count(*)::int as penerima
    from (${receivesSql({ kode_kabkota })}) r
    left join (select * from keluarga where kode_kabkota = ${kode_kabkota}) k
      on k.keluarga_id = r.keluarga_id and k.kode_kabkota = r.kode_kabkota and r.kode_desa is null
    where r.status = 'ikut' and r.program = any (${others}::text[]) and coalesce(r.kode_desa, k.kode_desa) is not null
    group by 1, 2
    union all
    select program, kode_desa, count(*)::int from (${registerLinesSql(kode_kabkota)}) l
    where ${programs.includes(REGISTER)} and periode = ${lalu} and is_registered
    group by program, kode_desa order by 1, 2`.execute(act.tx)
  return rows
}

/** Who left by the letters of the last six months. */
async function countBefore(
  act: Act,
  { kode_kabkota, periode }: Month,
): Promise<(Place & Pick<Leaving, 'keluar_enam_bulan' | 'keluar_bulan_lalu'>)[]> {
  const { rows } = await sql<Place & Pick<Leaving, 'keluar_enam_bulan' | 'keluar_bulan_lalu'>>`
    select b.program, b.kode_wilayah, sum(b.keluar)::int as keluar_enam_bulan,
      coalesce(sum(b.keluar) filter (where s.periode = ${previousPeriode(periode)}), 0)::int as keluar_bulan_lalu
    from kelayakan_batas b
    join pengesahan s on s.pengesahan_id = b.pengesahan_id and s.kode_kabkota = b.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and s.status = 'disahkan' and s.periode < ${periode}
      and s.periode >= ${addPeriode(periode, -6)} and length(b.kode_wilayah) = 10
    group by b.program, b.kode_wilayah`.execute(act.tx)
  return rows
}
