import { type RawBuilder, sql } from 'kysely'
import type { Tx } from '../../platform/db/transaction.ts'
import type { Scope } from './scope.ts'
import type { Listed } from './programs.ts'

/** Whose place it is: that of the person `o`, under the record that stands for them, or of their family. */
export function holderSql({ rule }: Pick<Listed, 'rule'>): RawBuilder<unknown> {
  return rule.isPersonal
    ? sql`case when o.lebur then o.digabung_ke else o.individu_id end`
    : sql`o.keluarga_id`
}

/** Last month's lines, by holder. */
export function lastLines(
  { kode_kabkota, lalu }: Scope,
  { rule }: Pick<Listed, 'rule'>,
): RawBuilder<unknown> {
  const id = sql.ref(rule.isPersonal ? 'individu_id' : 'keluarga_id')
  // each has one line: said, so that the planner builds its hash table of them and not of the whole regency
  return sql`
    select distinct on (${id}) ${id} as id, kode_kabkota, nomor, sejak, alasan
    from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and program = ${rule.program} and periode = ${lalu ?? ''}
    order by ${id}`
}

/** Who received for families of which nobody is listed any more. */
async function findGone({ tx }: { tx: Tx }, scope: Scope, own: Listed): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select l.individu_id from penetapan_butir l where ${lastPlaces(scope, own)} and ${isGone(scope, own)}`.execute(
    tx,
  )
  return rows.map(({ individu_id }) => individu_id)
}

/**
 * Places whose holder is somebody else now: a family split or has a new id, and the current family of the person who received the
 * aid gets it; or the person's record was merged into another one. The few families that are gone are asked for first: joining them to
 * all people of the regency for each programme takes much longer.
 */
export async function movedPlaces(act: { tx: Tx }, scope: Scope, own: Listed): Promise<RawBuilder<unknown>> {
  const { kode_kabkota } = scope
  const gone = own.rule.isPersonal ? [] : await findGone(act, scope, own)
  const isMoved = own.rule.isPersonal
    ? sql`o.lebur`
    : sql`o.individu_id = any (${gone}::uuid[]) and l.individu_id = any (${gone}::uuid[]) and ${isGone(scope, own)}`
  return sql`
    select distinct on (${holderSql(own)}, o.kode_kabkota) ${holderSql(own)} as id, o.kode_kabkota, l.nomor, l.sejak, l.alasan
    from penetapan_butir l
    join fakta_orang o on o.individu_id = l.individu_id and o.kode_kabkota = l.kode_kabkota
    where ${lastPlaces(scope, own)} and o.kode_kabkota = ${kode_kabkota} and ${isMoved}
    order by ${holderSql(own)}, o.kode_kabkota, l.sejak, l.keluarga_id`
}

const lastPlaces = ({ kode_kabkota, lalu }: Scope, { rule }: Listed) => sql`
  l.kode_kabkota = ${kode_kabkota} and l.program = ${rule.program} and l.periode = ${lalu ?? ''} and l.nomor is not null`

const isGone = ({ kode_kabkota }: Scope, { asksRegister }: Listed) => sql`
  not exists (select from fakta_keluarga k where k.keluarga_id = l.keluarga_id and k.kode_kabkota = l.kode_kabkota
    and k.kode_kabkota = ${kode_kabkota} ${asksRegister ? sql`and k.terdaftar` : sql``})`
