import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { arrayOf } from '../../../platform/db/insert-rows.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import { judgeAmounts, type Payment } from './judge-amounts.ts'
import { isLocalSql } from './local-programs.ts'
import { countsIn, type Month, type Rows, within } from './month.ts'
import { findRoundLines } from './round-lines.ts'
import { holdersSql, ofHolders } from '../../../core/kepesertaan/ask/month-recipients.ts'
import { isPaidSql } from '../../../core/kepesertaan/denied-reports.ts'

/** News about aid for a month that is longer ago is not counted. */
const LONGEST_MONTHS = 24

/** Whom a row is about. */
export interface About {
  program: string
  kode_desa: string | null
  individu_id: string | null
  keluarga_id: string | null
}

/** The month's payments whose due amount the ledger knows. `is_penuh`: exactly that was paid. */
export const amountRows: Rows = async (act, month) => {
  const payments = [...(await findPayments(act, month)), ...(await findUnmatched(act, month))]
  const verdicts = await judgeAmounts(act, month, payments)
  return rowsSql(
    payments.filter((one) => verdicts.has(one)),
    'is_penuh',
    (one) => verdicts.get(one) === true,
  )
}

/**
 * What fell due in the month. `is_tepat`: it was paid by then. A programme in a file has due dates only in its reports, so its
 * silence is unknown, not late. One made by form has a date for every line of a round.
 */
export const timeRows: Rows = async (act, month) => sql`
  select b.program, ${villageSql(month)} as kode_desa, b.individu_id, b.keluarga_id, null::uuid as perkara_id,
    coalesce(b.tanggal <= b.jatuh_tempo, false) as is_tepat
  from (
    select program, individu_id, keluarga_id, kode_kabkota,
      min(tanggal) filter (where ${isPaidSql('b', { asOf: month.dihitung })}) as tanggal,
      min(jatuh_tempo) as jatuh_tempo, min(waktu) filter (where jatuh_tempo is not null) as dicatat
    from pembayaran b where ${isKnown(month)} and ${ofHolders(month, 'b')} and not ${isLocalSql(sql`program`)}
    group by program, periode, individu_id, keluarga_id, kode_kabkota) b
  ${joinFamily(month)}
  where ${countsIn(month, sql`b.jatuh_tempo`, sql`b.dicatat`)}
  union all
  ${rowsSql(await findRoundLines(act, month), 'is_tepat', (line) => line.isPunctual)}`

/** One for each holder and first month for which money went out. A row that was sent again with more columns is no new payment. */
async function findPayments({ tx }: Act, month: Month): Promise<(Payment & About)[]> {
  const { rows } = await sql<Payment & About>`
    select b.program, b.periode, b.months, coalesce(b.individu_id, b.keluarga_id) as pemilik_id, b.individu_id, b.keluarga_id,
      ${villageSql(month)} as kode_desa
    from (
      select program, periode, individu_id, keluarga_id, kode_kabkota, max(months) as months
      from (
        select program, periode, individu_id, keluarga_id, kode_kabkota, tanggal, min(waktu) as dicatat, max(jumlah_bulan) as months
        from pembayaran b where ${isKnown(month)} and ${ofHolders(month, 'b')} and keadaan = 'dibayar'
        group by program, periode, individu_id, keluarga_id, kode_kabkota, tanggal, jumlah, ulangan) b
      group by 1, 2, 3, 4, 5 having bool_or(${countsIn(month, sql`tanggal`, sql`dicatat`)})) b
    ${joinFamily(month)}`.execute(tx)
  return rows
}

/** Payments that count for nobody. They have no village, so no list shows them. */
async function findUnmatched({ tx }: Act, month: Month): Promise<(Payment & About)[]> {
  if (month.holders || month.isFormer) return []
  const { rows } = await sql<Payment>`
    select program, periode, null::int as months, lepas_id as pemilik_id from pembayaran_lepas
    where ${isKnown(month)} and ${countsIn(month, sql`tanggal`, sql`waktu`)}`.execute(tx)
  return rows.map((row) => ({ ...row, kode_desa: null, individu_id: null, keluarga_id: null }))
}

function isKnown({ kode_kabkota, periode, dihitung }: Month): RawBuilder<unknown> {
  return sql`kode_kabkota = ${kode_kabkota} and periode > ${addPeriode(periode, -LONGEST_MONTHS)} and waktu <= ${dihitung}`
}

function joinFamily(month: Month): RawBuilder<unknown> {
  return sql`left join ${holdersSql(month, 'keluarga')} k
    on k.keluarga_id = b.keluarga_id and k.kode_kabkota = b.kode_kabkota and ${within(month, 'k')}`
}

function villageSql({ kode_kabkota }: Month): RawBuilder<unknown> {
  return sql`coalesce(k.kode_desa, (select i.kode_desa from individu i
    where i.individu_id = b.individu_id and i.kode_kabkota = ${kode_kabkota}))`
}

/** Rows that the program has judged, with the verdict in `column`. */
function rowsSql<T extends About>(
  rows: readonly T[],
  column: string,
  isRight: (row: T) => boolean,
): RawBuilder<unknown> {
  const all = (name: keyof About): RawBuilder<unknown> =>
    arrayOf(
      name.endsWith('_id') ? 'uuid' : 'text',
      rows.map((row) => row[name]),
    )
  return sql`
    select program, kode_desa, individu_id, keluarga_id, null::uuid as perkara_id, benar as ${sql.ref(column)}
    from unnest(${all('program')}, ${all('kode_desa')}, ${all('individu_id')},
      ${all('keluarga_id')}, ${arrayOf('boolean', rows.map(isRight))}) u (program, kode_desa, individu_id, keluarga_id, benar)`
}
