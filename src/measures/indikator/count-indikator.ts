import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { nextPeriode, periodeOf } from '../../core/periode/wib.ts'
import { FIGURES, KELOMPOK } from './indikator.ts'
import type { Counted, Split } from './publish.ts'
import { corongRows } from './rows/corong-rows.ts'
import { quarterRemovalRows, withKelompok } from './rows/kelompok-rows.ts'
import { PUBLISHED_PROGRAM } from './rows/local-programs.ts'
import type { Month } from './rows/month.ts'

/** The exact counts of a regency's month, by village. Indicators that read the same rows share one pass over them. */
export async function countMonth(act: Act, month: Month): Promise<Counted[]> {
  const isCurrent = nextPeriode(month.periode) === periodeOf(month.dihitung)
  const queries = FIGURES.flatMap(({ kode, kala, query }) =>
    kala === 'bulan' && query && (isCurrent || !query.isCurrent) ? [{ kode, ...query }] : [],
  )
  const counted: Counted[] = []
  for (const [source, own] of Map.groupBy(queries, ({ rows }) => rows)) {
    const counts = own.flatMap(({ dari = 'true', bagian, diketahui = 'true' }) =>
      [bagian, 'true', diketahui].map(
        (one) => sql`count(*) filter (where (${sql.raw(dari)}) and (${sql.raw(one)}))`,
      ),
    )
    const { rows } = await sql<{ program: string; kode_desa: string; jumlah: number[] }>`
      select ${PUBLISHED_PROGRAM} as program, kode_desa, array[${sql.join(counts)}]::int[] as jumlah
      from (${await source(act, month)}) r group by 1, 2`.execute(act.tx)
    for (const { program, kode_desa, jumlah } of rows)
      for (const [at, { kode }] of own.entries()) {
        const [bagian = 0, dari = 0, diketahui = 0] = jumlah.slice(3 * at)
        counted.push({ kode, program, kode_desa, bagian, dari, diketahui })
      }
  }
  return counted
}

/** The exact funnel that is counted with the month's quarter. */
export async function countCorong(act: Act, month: Month): Promise<Split[]> {
  const ways = sql`array['kanal.' || kanal, 'jalur.' || jalur]`
  return countSplit(act, month, await corongRows(act, month), { hasil: sql`tahap`, ways })
}

/** The exact removals of the month's quarter. */
export async function countRemoval(act: Act, month: Month): Promise<Split[]> {
  const rows = await quarterRemovalRows(act, month)
  return countSplit(act, month, rows, { hasil: sql`is_keluar::int`, ways: sql`array[]::text[]` })
}

async function countSplit(
  act: Act,
  month: Month,
  source: RawBuilder<unknown>,
  by: { hasil: RawBuilder<unknown>; ways: RawBuilder<unknown> },
): Promise<Split[]> {
  const counts = KELOMPOK.map((one) => sql`count(*) filter (where ${sql.ref(one)})`)
  const { rows } = await sql<Omit<Split, 'kelompok'> & { ways: string[]; groups: number[] }>`
    select program, ${by.hasil} as hasil, ${by.ways} as ways, count(*)::int as jumlah, array[${sql.join(counts)}]::int[] as groups
    from (${await withKelompok(act, month, source, KELOMPOK)}) r group by 1, 2, 3`.execute(act.tx)
  return rows.flatMap(({ program, hasil, ways, jumlah, groups }) => [
    ...['', ...ways].map((kelompok) => ({ program, kelompok, hasil, jumlah })),
    ...KELOMPOK.map((kelompok, at) => ({ program, kelompok, hasil, jumlah: groups[at] ?? 0 })),
  ])
}
