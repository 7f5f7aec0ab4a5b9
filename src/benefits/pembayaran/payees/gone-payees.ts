import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { listPeriod } from '../../penetapan/owed/owed-months.ts'

/** News of a family's aid in a month. */
interface Reported {
  keluarga_id: string | null
  program: string
  periode: string
}

/**
 * Leaves out the news of orders whose payee is sealed or has left the regency, unless she is among `individuIds`. Those who stayed
 * never hear of a sealed payee's money, so they must not hear of a mover's. A period that is owed to them too stays.
 */
export async function withoutGonePayees<T extends Reported>(
  act: Act,
  { kode_kabkota, individuIds }: { kode_kabkota: string; individuIds: readonly string[] },
  news: readonly T[],
): Promise<T[]> {
  const families = [...new Set(news.flatMap(({ keluarga_id }) => keluarga_id ?? []))]
  if (families.length === 0) return [...news]
  const periodOf = ({ program, periode }: Reported): string => listPeriod(program, periode)[0] ?? periode
  const keyOf = (one: Reported): string => `${one.keluarga_id} ${one.program} ${periodOf(one)}`
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<Reported>`
      select h.keluarga_id, o.program, o.periode from hak h
      join individu i on i.individu_id = h.individu_id and i.kode_kabkota = h.kode_kabkota
      join perintah o on o.tempat_id = h.tempat_id and o.program = h.program and o.kode_kabkota = h.kode_kabkota
        and o.periode = any (${[...new Set(news.map(periodOf))]}::text[]) and o.batal = 0 and o.individu_id = h.individu_id
      where h.kode_kabkota = ${kode_kabkota} and h.keluarga_id = any (${families}::uuid[])
        and (i.protection_level = 'tersegel' or i.status_hidup = 'pindah') and i.individu_id <> all (${individuIds}::uuid[])
        and not exists (select s.susulan_id from susulan s
          where s.tempat_id = o.tempat_id and s.program = o.program and s.periode = o.periode
            and s.kode_kabkota = o.kode_kabkota and s.individu_id <> o.individu_id)`.execute(act.tx),
  )
  const gone = new Set(rows.map(keyOf))
  return news.filter((one) => !gone.has(keyOf(one)))
}
