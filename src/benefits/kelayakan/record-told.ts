import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { standsSql } from '../../core/perkara/undo/standing.ts'
import { ANSWER_DAYS } from './details.ts'

/**
 * Notices of these cases have reached their people, by a letter or on the case's page: notes the day, once, when it
 * was the notice of the current proposal that aid or health insurance ends. The time to answer starts then.
 */
export async function recordDiberitahu(act: Act, perkara_ids: readonly string[]): Promise<void> {
  const { rows } = await sql<{ perkara_id: string; urutan: number; ke: string; kode_kabkota: string }>`
    select p.perkara_id, max(e.urutan) as urutan, p.status as ke, p.kode_kabkota
    from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
      and e.ke = p.status and e.dari <> p.status
    join kabar k on k.individu_id = p.individu_id and k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota
      and k.status = 'sampai' and k.created_at >= e.waktu
    where p.perkara_id = any (${perkara_ids}::uuid[])
      and (p.status, k.kode) in (('diusulkan_tidak_layak', 'kelayakan.diusulkan'), ('penghapusan_diusulkan', 'pbi.akan_berakhir'))
      and ${standsSql()}
    group by p.perkara_id, p.status, p.kode_kabkota`.execute(act.tx)
  const { petugas_id } = act.actor
  await insertRows(
    act.tx,
    'diberitahu',
    rows.map((row) => ({ ...row, petugas_id })),
    sql`do nothing`,
  )
}

/** The day on which the person learned of the first step of the row's case. */
export function firstToldOnSql(table: string): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`(select s.hari from diberitahu s where s.perkara_id = ${row}.perkara_id and s.kode_kabkota = ${row}.kode_kabkota
    and s.urutan = 1)`
}

/** The person of the case `p` was told of its last proposal for removal, and her days to answer have passed. */
export function isAnswerTimeOverSql(tx: Act['tx']): RawBuilder<unknown> {
  return wasToldSql(tx, sql`d.hari + ${sql.lit(ANSWER_DAYS)} < (jam() at time zone 'Asia/Jakarta')::date`)
}

/**
 * The removal `p` waits for its person: for the notice to reach her, and then for her days to answer, if she `mayAnswer`.
 * Once a notice that never reached her has made the case late, the head has to decide what becomes of it.
 */
export function awaitsPersonSql(
  tx: Act['tx'],
  mayAnswer: RawBuilder<unknown> = sql`true`,
): RawBuilder<unknown> {
  return sql`(case when ${wasToldSql(tx, sql`true`)} then ${mayAnswer} and not ${isAnswerTimeOverSql(tx)}
    else p.tenggat > jam() end)`
}

function wasToldSql(tx: Act['tx'], where: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`exists (select from diberitahu d
    where d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'd')} and ${where}
      and d.urutan = (select max(e.urutan) from peristiwa e
        where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'e')}
          and e.tindakan in ('assessKelayakan', 'proposePenghapusan') and ${standsSql('e', tx)}))`
}
