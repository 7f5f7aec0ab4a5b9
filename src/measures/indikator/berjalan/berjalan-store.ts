import { type QueryExecutorProvider, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { boundSpans, boundsOf, type Span } from '../../../core/disclosure/share.ts'
import type { Stored } from '../publish.ts'

/** Figures of more than one regency belong to none. */
const ABOVE = '0000'
const COLUMNS = sql`periode, diusulkan_pada, kode, kode_wilayah, kelompok, bagian, dari, batas`

/** `batas`: the ends of part and whole, and in a perturbed figure of the rest. */
type Row = Omit<Stored, 'program' | 'batas'> & { batas: number[] }

/** Writes the running funnels of a finished month. Of two calls for one month the first counts. */
export async function insertBerjalan({ tx }: Act, periode: string, rows: readonly Stored[]): Promise<void> {
  const mark = {
    periode,
    diusulkan_pada: '',
    kode: '',
    kode_wilayah: '',
    kelompok: '',
    bagian: 0,
    dari: 0,
    batas: [],
    kode_kabkota: ABOVE,
  }
  if ((await insertRows(tx, 'corong_berjalan', [mark], sql`do nothing`)) === 0) return
  const placed = rows.map(({ program: _program, diusulkan_pada = '', batas, ...row }) => {
    const { part, whole, rest } = batas ?? boundsOf(row.bagian, row.dari)
    const kode_kabkota = row.kode_wilayah.length < ABOVE.length ? ABOVE : row.kode_wilayah
    return { ...row, diusulkan_pada, batas: [...part, ...whole, ...rest], kode_kabkota }
  })
  await insertRows(tx, 'corong_berjalan', placed)
}

export async function hasBerjalan({ tx }: Act, periode: string): Promise<boolean> {
  const { rows } = await sql`
    select from corong_berjalan where kode_kabkota = ${ABOVE} and periode = ${periode} and kode = ''`.execute(
    tx,
  )
  return rows.length > 0
}

/** All months of a place, the newest first; with `periode`, that month of it and of the places in it. */
export async function readBerjalan(
  from: QueryExecutorProvider,
  kode_wilayah: string,
  periode: string | null = null,
): Promise<Stored[]> {
  const { rows } =
    await sql<Row>`select ${COLUMNS} from corong_berjalan_di(${periode}, ${kode_wilayah})`.execute(from)
  return rows.map(readRow)
}

/** All that was published of these cohorts so far. */
export async function findCohorts({ tx }: Act, quarters: readonly string[]): Promise<Stored[]> {
  const { rows } = await sql<Row>`
    select ${COLUMNS} from corong_berjalan where diusulkan_pada = any (${quarters}::text[])`.execute(tx)
  return rows.map(readRow)
}

function readRow({ batas, ...row }: Row): Stored {
  const spanAt = (at: number): Span => [batas[at] ?? 0, batas[at + 1] ?? 0]
  const bounds = boundSpans(spanAt(0), spanAt(2))
  return { ...row, program: '', batas: batas[4] === undefined ? bounds : { ...bounds, rest: spanAt(4) } }
}
