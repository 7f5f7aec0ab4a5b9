import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { listsSql } from '../../../core/kepesertaan/receives.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import { readDecided } from '../../../benefits/program/published-store.ts'
import { countsIn, holdersSql, type Month, ofHolders, type Rows, within } from './month.ts'
import { MONTHS_IN } from './place-rows.ts'
import { openAmounts, type Valued } from '../../../core/kepesertaan/hak/sealed-amount.ts'

/** News about aid for a month that is longer ago is not counted. */
const LONGEST_MONTHS = 24

/**
 * The payments that fall due or were made. `is_tepat`: paid by its due date; null: that is not known, or not in this month. `is_penuh`: at
 * least what the place is worth for its months; null: either is not known, or it was not paid in this month.
 */
export const paymentRows: Rows = async (act, month) => {
  const isDue = countsIn(month, sql`b.jatuh_tempo`, sql`b.tempo_dicatat`)
  const isPaid = countsIn(month, sql`b.tanggal`, sql`b.dicatat`)
  const worth = await findWorth(act, month)
  const known = (own: readonly Worth[]) => {
    const column = (name: keyof Worth) => own.map((one) => one[name])
    return sql`unnest(${column('program')}::text[], ${column('periode')}::text[], ${column('pemilik_id')}::uuid[],
      ${column('setahun')}::bigint[])`
  }
  return sql`
    select b.program,
      coalesce(k.kode_desa, (select i.kode_desa from individu i
        where i.individu_id = b.individu_id and i.kode_kabkota = ${month.kode_kabkota})) as kode_desa,
      b.individu_id, b.keluarga_id, null::uuid as perkara_id,
      case when ${isDue} then coalesce(b.tanggal <= b.jatuh_tempo, false) end as is_tepat,
      case when ${isPaid} then b.jumlah >= coalesce(own.setahun, flat.setahun) * b.jumlah_bulan / ${MONTHS_IN.tahun} end as is_penuh
    from (${paymentsSql(month)}) b
    left join ${holdersSql(month, 'keluarga')} k
      on k.keluarga_id = b.keluarga_id and k.kode_kabkota = b.kode_kabkota and ${within(month, 'k')}
    left join ${known(worth.filter(({ pemilik_id }) => pemilik_id !== null))} own (program, periode, pemilik_id, setahun)
      on own.program = b.program and own.periode = b.periode and own.pemilik_id = coalesce(b.individu_id, b.keluarga_id)
    left join ${known(worth.filter(({ pemilik_id }) => pemilik_id === null))} flat (program, periode, pemilik_id, setahun)
      on flat.program = b.program and flat.periode = b.periode
    where ((${isDue}) or (${isPaid})) and ${ofHolders(month, 'b')}`
}

/**
 * All news about one place and first month is one payment. Instalments are added; the same amount on the same day, sent again with more
 * columns, is not. Of two due dates the earlier holds, so that moving one makes nothing punctual.
 */
function paymentsSql({ kode_kabkota, periode, dihitung }: Month) {
  return sql`
    select program, periode, individu_id, keluarga_id, kode_kabkota, sum(jumlah) as jumlah, min(tanggal) as tanggal,
      min(dicatat) as dicatat, max(jumlah_bulan) as jumlah_bulan, min(jatuh_tempo) as jatuh_tempo, min(tempo_dicatat) as tempo_dicatat
    from (
      select program, periode, individu_id, keluarga_id, kode_kabkota, case when keadaan = 'dibayar' then jumlah end as jumlah,
        case when keadaan = 'dibayar' then tanggal end as tanggal, min(waktu) filter (where keadaan = 'dibayar') as dicatat,
        max(jumlah_bulan) as jumlah_bulan, min(jatuh_tempo) as jatuh_tempo,
        min(waktu) filter (where jatuh_tempo is not null) as tempo_dicatat
      from pembayaran
      where kode_kabkota = ${kode_kabkota} and periode > ${addPeriode(periode, -LONGEST_MONTHS)} and waktu <= ${dihitung}
      group by 1, 2, 3, 4, 5, 6, 7) b
    group by 1, 2, 3, 4, 5`
}

/** Rupiah a year. `pemilik_id` null: the same for everybody. */
interface Worth {
  program: string
  periode: string
  pemilik_id: string | null
  setahun: number
}

/** What the paid places were worth in their first month. An amount that depends on the members is known only from an own list. */
async function findWorth(act: Act, month: Month): Promise<Worth[]> {
  const { kode_kabkota } = month
  const { rows } = await sql<{ program: string; periode: string }>`
    select distinct program, periode from pembayaran b
    where kode_kabkota = ${kode_kabkota} and keadaan = 'dibayar' and ${ofHolders(month, 'b')}
      and ${countsIn(month, sql`tanggal`, sql`waktu`)}`.execute(act.tx)
  const found: Worth[][] = []
  for (const { program, periode } of rows) {
    const lists = await sql<{ periode: string }>`${listsSql({ kode_kabkota, program, periode })}`.execute(
      act.tx,
    )
    const list = lists.rows[0]?.periode
    const programs = await readDecided(act, {
      kode_kabkota,
      periode: list?.startsWith(periode) ? list : periode,
    })
    const { file, komponen = [] } = programs.find((one) => one.program === program) ?? {}
    const own = list === undefined ? [] : await findSealed(act, month, { program, periode: list })
    if (komponen.length > 0) {
      found.push(own.map((one) => ({ program, periode, ...one })))
    } else if (file?.jumlah) {
      const times = MONTHS_IN.tahun / MONTHS_IN[file.jumlah.per]
      found.push([{ program, periode, pemilik_id: null, setahun: file.jumlah.nilai * times }])
      // places that still keep a higher rate
      found.push(
        own.map(({ pemilik_id, setahun: rate }) => ({ program, periode, pemilik_id, setahun: rate * times })),
      )
    }
  }
  return found.flat()
}

async function findSealed(
  act: Act,
  month: Month,
  { program, periode }: { program: string; periode: string },
): Promise<Pick<Worth, 'pemilik_id' | 'setahun'>[]> {
  const { rows } = await sql<Valued & { nilai_enc: Buffer }>`
    select program, periode, keluarga_id, individu_id, nilai_enc from penetapan_nilai n
    where kode_kabkota = ${month.kode_kabkota} and program = ${program} and periode = ${periode}
      and ${ofHolders(month, 'n')}`.execute(act.tx)
  const amounts = openAmounts(act, rows)
  // a payment names the person or the family; a family with several places is paid their sum
  const sums = new Map<string, number>()
  for (const [at, { keluarga_id, individu_id }] of rows.entries())
    for (const id of new Set([keluarga_id, individu_id]))
      sums.set(id, (sums.get(id) ?? 0) + (amounts[at] ?? 0))
  return [...sums].map(([pemilik_id, setahun]) => ({ pemilik_id, setahun }))
}
