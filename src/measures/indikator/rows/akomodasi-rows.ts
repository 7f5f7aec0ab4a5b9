import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { combineEntries } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds, type NeedsOf } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { findPertemuan } from '../../../intake/usulan/public.ts'
import { endOf, mergedSql, type Month, type Rows, STANDS, startOf, within } from './month.ts'

/** The statuses of a proposal that nobody has visited yet. */
const BEFORE_VISIT = ['diajukan', 'perlu_dilengkapi', 'daftar_awal', 'daftar_akhir']

interface Wait {
  perkara_id: string
  individu_id: string
  created_at: Date
  sampai: Date
  kunjungan_id: string | null
}

/** The proposals with a need: whose first visit met all needs, whose did not, and the others. */
type Asked = Record<'terpenuhi' | 'belum' | 'diminta', string[]>

/**
 * The proposals that waited for their first visit at any time in the month, so one that nobody visits is in every month. `hari`: the
 * days waited. `akomodasi`: what became of its needs, null without any. Which needs they are is never counted.
 */
export const akomodasiRows: Rows = async (act, month) => {
  const { diminta, terpenuhi, belum } = await findAsked(act, month)
  const isAmong = (ids: readonly string[]): RawBuilder<unknown> => sql`w.perkara_id = any (${ids}::uuid[])`
  // `offset 0`: inlined into a `group by`, the arrays of ids would be searched one by one instead of hashed
  return sql`
    select '' as program, w.kode_desa, w.individu_id, null::uuid as keluarga_id, w.perkara_id,
      extract(epoch from w.sampai - w.created_at) / 86400 as hari,
      case when ${isAmong(terpenuhi)} then 'terpenuhi' when ${isAmong(belum)} then 'belum'
        when not ${isAmong(diminta)} then null
        when w.is_menunggu then 'menunggu' else 'tak_tercatat' end as akomodasi
    from (${waitsSql(month)}) w offset 0`
}

/** A wait lasts `sampai` its first visit, the proposal's end without one, or the month's end. Protected people are left out. */
function waitsSql(month: Month): RawBuilder<unknown> {
  const { kode_kabkota } = month
  const isWaiting = sql`kunjungan_id is null and akhir = any (${BEFORE_VISIT}::text[])`
  const isVisit = sql`e.tindakan in ('recordVerifikasiLapangan', 'skipVisit')`
  return sql`
    select * from (
      select *, ${isWaiting} as is_menunggu,
        case when ${isWaiting} then ${endOf(month)}::timestamptz else coalesce(dikunjungi, berakhir) end as sampai
      from (
        select p.perkara_id, p.individu_id, p.kode_desa, p.created_at, max(e.waktu) as berakhir,
          (array_agg(e.ke order by e.urutan desc))[1] as akhir, min(e.waktu) filter (where ${isVisit}) as dikunjungi,
          (array_agg(e.peristiwa_id order by e.urutan) filter (where ${isVisit}))[1] as kunjungan_id
        from perkara p
        join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        where ${within(month, 'p')} and p.jenis = 'usulan' and p.segel = 0 and p.individu_id is not null
          and not exists (select i.individu_id from individu i where i.individu_id = p.individu_id
            and i.kode_kabkota = p.kode_kabkota and (i.protection_level <> 'biasa' or i.dihapus_pada is not null))
          and e.waktu < ${endOf(month)} and ${STANDS}
          and (p.status = any (${BEFORE_VISIT}::text[]) or p.perkara_id in (select n.perkara_id from peristiwa n
            where n.kode_kabkota = ${kode_kabkota} and n.jenis = 'usulan' and n.waktu >= ${startOf(month)}
              and n.dari = any (${BEFORE_VISIT}::text[])))
        group by p.perkara_id, p.individu_id, p.kode_desa, p.created_at) c) d
    where sampai >= ${startOf(month)}`
}

/** Opens the keys only of those who wait and have a record of needs. */
async function findAsked(act: Act, month: Month): Promise<Asked> {
  const { kode_kabkota } = month
  const { rows } = await sql<Wait>`
    with recursive ${mergedSql(month)}
    select w.perkara_id, w.individu_id, w.created_at, w.sampai, w.kunjungan_id
    from (${waitsSql(month)}) w left join lebur l on l.individu_id = w.individu_id
    where coalesce(l.akar, w.individu_id) in (select coalesce(m.akar, a.individu_id) from akomodasi a
      left join lebur m on m.individu_id = a.individu_id where a.kode_kabkota = ${kode_kabkota})`.execute(
    act.tx,
  )
  const people = rows.map(({ individu_id }) => individu_id)
  const cases = rows.map(({ perkara_id }) => perkara_id)
  const [needs, meetings] = await withScope(act, SCOPE.oneRegency(kode_kabkota), () =>
    withPlan(
      act,
      'bulk',
      async () => [await findNeeds(act, people), await findPertemuan(act, 'hasil', cases)] as const,
    ),
  )
  const found: Asked = { diminta: [], terpenuhi: [], belum: [] }
  for (const wait of rows) {
    const first = meetings
      .get(wait.perkara_id)
      ?.find(({ pertemuan_id }) => pertemuan_id === wait.kunjungan_id)
    if (first?.isFound && first.met !== null && first.asked.length > 0)
      found[first.met.length === first.asked.length ? 'terpenuhi' : 'belum'].push(wait.perkara_id)
    else if (first?.asked.length || hasAsked(needs, wait)) found.diminta.push(wait.perkara_id)
  }
  return found
}

/** A need held at some time of the wait. A visit that replaces her record does not undo the asking. */
function hasAsked(needs: NeedsOf, { individu_id, perkara_id, created_at, sampai }: Wait): boolean {
  const earlier = needs.entries(individu_id, new Date(created_at.getTime() - 1)).length
  const entries = needs.entries(individu_id, sampai)
  for (let known = earlier; known <= entries.length; known += 1)
    if (combineEntries(entries.slice(0, known), [perkara_id]).needs.length > 0) return true
  return false
}
