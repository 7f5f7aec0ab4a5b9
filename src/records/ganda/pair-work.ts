import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { DRAWN_ROWS } from '../../core/work/draw-rows.ts'
import { countByVillage } from '../../core/work/capped-count.ts'
import { defineWork, dueAfterSql, type Work, type WorkItem } from '../../core/work/work.ts'
import { pairsSql } from './list-pasangan.ts'
import { PERAN_TELAAH } from './telaah/telaah.ts'
import { findDecreed } from './aided-pairs.ts'

const DAYS_TO_JUDGE = 30
/** A proposal that waits longer misses its month. */
const DAYS_FOR_USULAN = 7

export const CERTAIN_PAGE = '/petugas/pasangan/judgePasanganPasti'

const IS_OPEN = sql`p.status = 'terbuka'`

const tasks = defineWork('telaah', {
  cost: { kind: 'identitas', class: 'task', unit: 'family', minutes: 5 },
  owners: PERAN_TELAAH,
  whenLate: ['kepala_opd'],
  href: '/petugas/telaah',
  waiting: (act) => (act.actor.peran === 'pusdatin' ? tasksSql(act) : findUndecreed(act)),
})

function tasksSql(act: Act): RawBuilder<WorkItem> {
  return sql`${pairsSql(act, isTaskSql(act))}
    select case when pilahan = 'usulan' then ${dueAfterSql('sejak', DAYS_FOR_USULAN)}
        else ${dueAfterSql('sejak', DAYS_TO_JUDGE)} end as due,
      individu_id, '/petugas/telaah/' || pasangan_id as href
    from daftar where saringan in ('terbuka', 'kedua')`
}

/** A pair that decrees name twice is the work `penerima_mirip`, which is due sooner. */
async function findUndecreed(act: Act): Promise<WorkItem[]> {
  const { rows } = await tasksSql(act).execute(act.tx)
  const decreed = rows.length > 0 ? await findDecreed(act) : []
  return rows.filter(({ href }) => !decreed.some(({ pasangan_id }) => href?.endsWith(pasangan_id)))
}

/** In a regency, the pairs from a doubt are the work `penerima_mirip`. */
function isTaskSql({ actor }: Act): RawBuilder<unknown> {
  const isTask = sql`${IS_OPEN} and coalesce(p.pilahan, '') not in ('pasti', 'luang')`
  if (actor.peran === 'pusdatin') return isTask
  return sql`${isTask} and not exists (select r.ditahan_id from pasangan_ragu r where r.kode_kabkota = p.kode_kabkota
    and r.ditahan_id in (p.individu_id, p.individu_id_lain) and r.dikenal_id in (p.individu_id, p.individu_id_lain))`
}

const batch = defineWork('telaah_pasti', {
  cost: { kind: 'identitas', class: 'batch', unit: 'office', minutes: 5 },
  owners: PERAN_TELAAH,
  whenLate: ['kepala_opd'],
  href: '/petugas/telaah?saringan=pasti',
  waiting: (act) => sql`${pairsSql(act, sql`${IS_OPEN} and p.pilahan = 'pasti'`)}
    select min(${dueAfterSql('sejak', DAYS_TO_JUDGE)}) as due, count(*)::int as jumlah,
      least(count(*), ${sql.lit(DRAWN_ROWS)})::int as drawn, w.nama as subject,
      ${sql.lit(`${CERTAIN_PAGE}?kode_kabkota=`)} || w.kode as href
    from daftar d join wilayah w on w.kode = d.kode_kabkota where saringan = 'pasti' group by w.kode, w.nama`,
})

const opportunities = defineWork('telaah_luang', {
  cost: { kind: 'identitas', class: 'opportunity', unit: 'village', minutes: 5 },
  owners: PERAN_TELAAH,
  whenLate: [],
  href: '/petugas/telaah?saringan=luang',
  undated: 'No aid and no proposal depends on these pairs. The night after one does, the pair is a task.',
  waiting: (act) =>
    countByVillage(
      act,
      sql`${pairsSql(act, sql`${IS_OPEN} and p.pilahan = 'luang'`)} select kode_desa from daftar where saringan = 'luang'`,
      (kode_desa) => `/petugas/telaah?saringan=luang&wilayah=${kode_desa}`,
    ),
})

export const PAIR_WORK: readonly Work[] = [tasks, batch, opportunities]
