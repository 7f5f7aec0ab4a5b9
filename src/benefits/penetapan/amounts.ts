import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { hashKomponen, KOMPONEN } from '../kelayakan/details.ts'
import { addPeriode } from '../../core/periode/periode.ts'
import { priceAnswers } from '../program/answers-sql.ts'
import { type Before, countedPlaces } from './candidates.ts'
import type { Scope } from './scope.ts'
import type { Listed } from './programs.ts'
import { isExcludedSql } from '../../core/penduduk/awaited.ts'
import { sealAmount } from '../../core/kepesertaan/hak/sealed-amount.ts'

interface Counted {
  keluarga_id: string
  individu_id: string
  tanda: number[]
}

/**
 * Stores what each place is worth where that depends on the members: rupiah, sealed, because an amount may say who is pregnant or has
 * a disability. The other programmes give everybody the amount of their file.
 */
export async function insertAmounts(
  act: Pick<Act, 'tx' | 'keystore'>,
  scope: Scope,
  own: Listed,
  before: Before,
) {
  const { rule } = own
  if (rule.komponen.length === 0) return
  const { kode_kabkota, periode } = scope
  const { rows } =
    await sql<Counted>`${countedPlaces(scope, own, before, await findEnded(act, scope, rule.program))}`.execute(
      act.tx,
    )
  const prices = priceAnswers(
    rule,
    rows.map(({ tanda }) => tanda),
  )
  const sealed = rows.map(({ keluarga_id, individu_id }, n) => {
    const place = { keluarga_id, individu_id, program: rule.program, periode }
    return { ...place, nilai_enc: sealAmount(act, place, prices[n] ?? 0), kode_kabkota }
  })
  await insertRows(act.tx, 'penetapan_nilai', sealed)
}

/** A component that ended by a letter is not paid again while the facts that led to it are corrected: for a year. */
const ENDED_MONTHS = 12

/** Who no longer counts for a component, by its code: decided earlier, or by this month's letter. */
async function findEnded(
  act: Pick<Act, 'tx' | 'keystore'>,
  { kode_kabkota, periode, keluar }: Scope,
  program: string,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const { rows } = await sql<{ individu_id: string; komponen_bi: Buffer }>`
    select k.individu_id, k.komponen_bi from kelayakan k
    join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${kode_kabkota} and k.program = ${program} and k.komponen_bi is not null
      and p.periode >= ${addPeriode(periode, -ENDED_MONTHS)}
      and (${isExcludedSql('p')} or p.perkara_id = any (${keluar}::uuid[]))`.execute(act.tx)
  const ended = rows.flatMap(({ individu_id, komponen_bi }) =>
    KOMPONEN.filter((kode) => hashKomponen(act, individu_id, kode).equals(komponen_bi)).map((kode) => ({
      kode,
      individu_id,
    })),
  )
  return new Map(
    [...Map.groupBy(ended, ({ kode }) => kode)].map(([kode, own]) => [
      kode,
      own.map((one) => one.individu_id),
    ]),
  )
}
