// Frozen: how version 5 of the rules followed a place. Only its lists are computed again with this.
import { type RawBuilder, sql } from 'kysely'
import type { Tx } from '../../../platform/db/transaction.ts'
import { holderSql } from './places.ts'
import type { Listed } from '../programs.ts'
import type { Scope } from '../scope.ts'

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
