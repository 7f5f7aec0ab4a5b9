import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { type Circle, inCircle } from './circle.ts'
import { boundsOf, UNKNOWN } from './conditions.ts'
import type { Filter } from './filter.ts'
import type { Holders } from './holders.ts'
import { familySql, livingSql, type Read } from './people-sql.ts'
import { INSURANCE } from './programs.ts'

type Sql = RawBuilder<unknown>

/** Looking a family up costs about as much as reading so many people in whole tables. */
const PEOPLE_PER_LOOKUP = 8

/**
 * For a list of families that asks only about their heads, aid, deciles and houses: those of a regency that can meet the filter,
 * and the people to read for them. The rule is still asked of each. Null: too many can.
 */
export async function findCandidates(act: Act, filter: Filter, read: Read): Promise<Circle['keys']> {
  const { circle, held } = read
  const { bantuan, tidak_menerima } = filter.conditions
  const possible = possibleSql(filter, read)
  if (!possible) return null
  const barred = held.receiving.filter(
    ({ program }) => bantuan?.join() === 'tidak' || tidak_menerima?.includes(program),
  )
  const families = await findFew(
    act,
    circle,
    sql`select distinct id from (${possible}) c where not ${isAmong('id', barred.filter(isOfFamily))}`,
  )
  if (!families) return null
  // somebody without a family stands under their own id, or in the family of a merged record
  const query = sql<Record<'families' | 'people', Buffer>>`
    with calon as (
      select c.id, case when m.is_barred is null then m.everybody || c.id else m.few end as people
      from unnest(${families}::uuid[]) c (id), lateral (${membersSql(read, barred)}) m
      where m.is_barred is not true)
    select array_send(array(select id from calon)) as families, array_send(array(select unnest(people) from calon
      ${circle.merged ? sql`union all select g.akar_id from ${circle.merged}` : sql``})) as people`
  const [found] = (await withPlan(act, 'listHashed', () => query.execute(act.tx))).rows
  return { individu_id: sql`${found?.people}::uuid[]`, keluarga_id: sql`${found?.families}::uuid[]` }
}

function possibleSql({ conditions }: Filter, { circle, held }: Read): Sql | null {
  const { menerima, desil } = conditions
  const asked = menerima?.find((kode) => kode !== INSURANCE)
  if (asked)
    return holdingSql(
      circle,
      held.receiving.filter(({ program }) => program === asked),
    )
  if (!desil || desil.includes(UNKNOWN)) return null
  const bounds = desil.flatMap(boundsOf)
  const [from, to] = [Math.min(...bounds), Math.max(...bounds)]
  return sql`select d.keluarga_id as id from desil d where ${inCircle(circle, 'd')} and d.desil between ${from} and ${to}`
}

/** The values of `id` as a binary array, or null if it is quicker to read the regency. */
async function findFew(act: Act, circle: Circle, query: Sql): Promise<Buffer | null> {
  const few = sql<{ ids: Buffer }>`
    select ids from (select array_send(coalesce(array_agg(id order by id), '{}')) as ids, count(*) as n from (${query}) q) f
    where exists (select a.individu_id from anggota_keluarga a where ${inCircle(circle, 'a')} offset f.n * ${PEOPLE_PER_LOOKUP})`
  const { rows } = await withPlan(act, 'listHashed', () => few.execute(act.tx))
  return rows[0]?.ids ?? null
}

/** The families that hold something, themselves or by a member. */
function holdingSql(circle: Circle, all: readonly Holders[]): Sql {
  const parts = all.map(({ isFamily, ids }) => {
    if (isFamily) return sql`select unnest(${ids})`
    return sql`select ${familySql(circle)} from unnest(${ids}) i (individu_id)
      left join (select a.individu_id, a.keluarga_id from anggota_keluarga a
        where ${inCircle(circle, 'a')} and a.sampai is null and a.individu_id = any (${ids})) a on a.individu_id = i.individu_id
      ${circle.merged ? sql`left join ${circle.merged} on g.catatan_id = i.individu_id` : sql``}`
  })
  return sql.join([sql`select null::uuid as id where false`, ...parts], sql` union all `)
}

/**
 * One row about the members of family `c`. `is_barred` is null unless a recorded head counts. Then it says whether that head has
 * barred aid, and `few` are all who matter: the head, and holders of aid that the family does not hold itself.
 */
function membersSql({ circle, held: { receiving } }: Read, barred: readonly Holders[]): Sql {
  const others = receiving.filter((one) => !barred.includes(one))
  const adding = [...Map.groupBy(others, ({ program }) => program).values()].map(
    (own) =>
      sql`or ${isAmong('a.individu_id', own.filter(isOfPerson))} and not ${isAmong('a.keluarga_id', own.filter(isOfFamily))}`,
  )
  const isAlive = circle.merged
    ? sql`a.individu_id not in (select g.akar_id from ${circle.merged} where g.meninggal)`
    : sql`true`
  // with the offsets each `is_barred` is worked out once
  return sql`
    select array_agg(a.individu_id) as everybody,
      array_agg(a.individu_id) filter (where a.hubungan_keluarga = 1 or a.is_barred ${sql.join(adding, sql` `)}) as few,
      bool_or(a.is_barred) filter (where a.hubungan_keluarga = 1 and ${isAlive}
        and (select true from individu i where i.individu_id = a.individu_id and ${livingSql(circle)})) as is_barred
    from (select a.individu_id, a.keluarga_id, a.hubungan_keluarga, ${isAmong('a.individu_id', barred.filter(isOfPerson))} as is_barred
      from anggota_keluarga a where ${inCircle(circle, 'a')} and a.keluarga_id = c.id and a.sampai is null offset 0) a offset 0`
}

const isOfFamily = ({ isFamily }: Holders): boolean => isFamily
const isOfPerson = ({ isFamily }: Holders): boolean => !isFamily

function isAmong(column: string, all: readonly Holders[]): Sql {
  const parts = all.map(({ ids }) => sql`${sql.ref(column)} = any (${ids})`)
  return sql`(${sql.join([sql`false`, ...parts], sql` or `)})`
}
